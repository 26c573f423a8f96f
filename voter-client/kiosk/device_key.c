/*
 * device_key.c: generates the key of a kiosk or gateway, saves it encrypted, and writes the
 * public-key file.
 */
#include "voter-client/kiosk/device_key.h"

#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/office/office.h"
#include "common/wire/pubfile.h"

#include <stdio.h>

static enum status write_public(const struct keyfile *key, const char *path, struct fault *fault)
{
	char text[PUBFILE_TEXT_MAX];
	struct pubfile p;
	size_t len;
	enum status st;

	if ((st = pubfile_of(&p, key)) != ST_OK ||
	    (st = pubfile_format(&p, text, sizeof(text), &len)) != ST_OK)
		return fault_set(fault, st, "the public keys cannot be written: %s", fault_reason(st));
	return office_write(path, text, len, fault);
}

static enum status join(char out[static LIMIT_PATH_BYTES], const char *folder, const char *name,
                        const char *suffix)
{
	char file[32];

	(void)snprintf(file, sizeof(file), "%s.%s", name, suffix);
	return file_join(out, LIMIT_PATH_BYTES, folder, file);
}

enum status device_key_make(char public_path[static LIMIT_PATH_BYTES], const char *folder,
                            const char *name, const char *passphrase_file, struct fault *fault)
{
	char secret_path[LIMIT_PATH_BYTES];
	struct keyfile *key = NULL;
	enum status st = file_make_folder(folder, FILE_PRIVATE);

	if (st != ST_OK && st != ST_EXISTS)
		return fault_set(fault, st, "the folder %s cannot be made: %s", folder, fault_reason(st));
	if (join(secret_path, folder, name, "key") != ST_OK ||
	    join(public_path, folder, name, "pub") != ST_OK)
		return fault_set(fault, ST_LIMIT, "the folder's name is too long");
	if ((st = office_new_pair(&key, secret_path, public_path, KEYFILE_KIOSK, passphrase_file,
	                          fault)) == ST_OK) {
		crash_point("keygen-key");
		st = write_public(key, public_path, fault);
	}
	office_forget(key);
	if (st == ST_OK)
		printf("key=%s\npublic=%s\n", secret_path, public_path);
	return st;
}
