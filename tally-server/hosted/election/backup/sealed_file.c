/*
 * sealed_file.c: the format of an encrypted backup.
 *
 * The file is MAGIC, a fresh key in a sealed box (box.h), a random id of 16 bytes, and the tar file
 * in chunks that are sealed with that key.  The purpose of each chunk names the id, its position
 * and whether it is the last, so none can be moved or left out.  The public key is not in the file,
 * so the backup server cannot forge one.  A backup without MAGIC is from an earlier release: it
 * begins with the id, and its key is the recovery key itself.
 */
#include "tally-server/hosted/election/backup/sealed_file.h"

#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/seal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

enum { ID_BYTES = 16, CHUNK_BYTES = 1 << 20, SEALED_BYTES = CHUNK_BYTES + SEAL_KEY_OVERHEAD_BYTES };
enum { MAGIC_BYTES = 16, BOX_BYTES = SEAL_KEY_BYTES + BOX_OVERHEAD_BYTES };

static const char MAGIC[MAGIC_BYTES + 1] = "KALPIS-BACKUP-2\n";

/* Seals or opens the chunks.  A chunk that is not full is the last. */
static enum status convert(FILE *out, FILE *in, const uint8_t *key, bool is_sealing)
{
	const size_t full = is_sealing ? CHUNK_BYTES : SEALED_BYTES;
	uint8_t id[ID_BYTES], *from = malloc(2 * (size_t)SEALED_BYTES), *to;
	char id_text[2 * ID_BYTES + 1], purpose[SEAL_PURPOSE_MAX];
	size_t len = full, to_len = 0;
	enum status st = ST_OK;

	if (from == NULL)
		return ST_NO_MEMORY;
	to = from + SEALED_BYTES;
	rng_bytes(id, sizeof(id));
	if ((is_sealing ? fwrite(id, sizeof(id), 1, out) : fread(id, sizeof(id), 1, in)) != 1)
		st = is_sealing ? ST_IO : ST_SEAL;
	hex_encode(id_text, id, sizeof(id));
	for (unsigned int i = 0; st == ST_OK && len == full; i++) {
		len = fread(from, 1, full, in);
		to_len = len + SEAL_KEY_OVERHEAD_BYTES;
		(void)snprintf(purpose, sizeof(purpose), "backup-%s-%u%s", id_text, i,
		               len == full ? "" : "-last");
		st = is_sealing ? seal_key_close(to, from, len, purpose, key) :
		                  seal_key_open(to, &to_len, from, len, purpose, key);
		if (st == ST_OK && (ferror(in) != 0 || fwrite(to, 1, to_len, out) != to_len))
			st = ST_IO;
	}
	wipe_and_free(from, 2 * (size_t)SEALED_BYTES);
	return st;
}

static enum status seal_stream(FILE *out, FILE *in, const uint8_t *public_key)
{
	uint8_t key[SEAL_KEY_BYTES], box[BOX_BYTES];
	enum status st;

	rng_bytes(key, sizeof(key));
	if ((st = box_seal(box, key, sizeof(key), public_key)) == ST_OK)
		st = fputs(MAGIC, out) >= 0 && fwrite(box, sizeof(box), 1, out) == 1 ?
		     convert(out, in, key, true) : ST_IO;
	mem_wipe(key, sizeof(key));
	return st;
}

static enum status open_stream(FILE *out, FILE *in, const uint8_t *recovery_key)
{
	uint8_t magic[MAGIC_BYTES], key[SEAL_KEY_BYTES], box[BOX_BYTES];
	size_t len = fread(magic, 1, sizeof(magic), in);
	enum status st;

	if (len < sizeof(magic) || memcmp(magic, MAGIC, sizeof(magic)) != 0) {
		while (len > 0)   /* the input may be a pipe; glibc can push back any number of bytes */
			(void)ungetc(magic[--len], in);
		return convert(out, in, recovery_key, false);
	}
	st = fread(box, sizeof(box), 1, in) == 1 ? box_open(key, box, sizeof(box), recovery_key) :
	                                           ST_SEAL;
	if (st == ST_OK)
		st = convert(out, in, key, false);
	mem_wipe(key, sizeof(key));
	return st;
}

/* Encrypts or decrypts `in` to the file `name` with `stream`, and closes `in`. If the result is
 * ST_SEAL, the caller must set the fault. */
static enum status convert_file(const struct dir *dir, const char *name, FILE *in,
                                enum status (*stream)(FILE *, FILE *, const uint8_t *),
                                const uint8_t *key, struct fault *fault)
{
	FILE *out = fopen(dir_path(dir, name).text, "we");
	enum status st = out == NULL ? file_status(errno) : stream(out, in, key);

	if (st == ST_OK && fflush(out) != 0)
		st = file_status(errno);
	if (st != ST_OK && st != ST_SEAL)
		(void)dir_refuse(dir, fault, st, name);
	if (out != NULL)
		(void)fclose(out);
	(void)fclose(in);
	return st;
}

enum status sealed_file_write(const struct dir *dir, const char *to, const char *from,
                              const uint8_t public_key[static SEALED_FILE_KEY_BYTES],
                              struct fault *fault)
{
	const struct path path = dir_path(dir, from);
	FILE *in = fopen(path.text, "re");

	if (in == NULL)
		return fault_set(fault, ST_IO, "%s cannot be read: %s", path.text, strerror(errno));
	return convert_file(dir, to, in, seal_stream, public_key, fault);
}

static enum status decode_key(uint8_t out[static SEALED_FILE_KEY_BYTES], const char *typed,
                              struct fault *fault)
{
	const enum status st = hex_decode_typed(out, SEALED_FILE_KEY_BYTES, typed, strlen(typed));

	return st == ST_OK ? ST_OK : fault_set(fault, st, "a recovery key has 64 hexadecimal digits");
}

enum status sealed_file_read(const struct dir *dir, const char *to, FILE *in,
                             const char *recovery_key, struct fault *fault)
{
	uint8_t key[SEALED_FILE_KEY_BYTES];
	enum status st = decode_key(key, recovery_key, fault);

	if (st != ST_OK) {
		(void)fclose(in);
	} else if ((st = convert_file(dir, to, in, open_stream, key, fault)) == ST_SEAL) {
		(void)fault_set(fault, st, "the backup cannot be opened with this key");
		fault_next(fault, "Check the recovery key, and copy the file kalpis-backup again.");
	}
	mem_wipe(key, sizeof(key));
	if (st != ST_OK)
		(void)dir_remove(dir, to);
	return st;
}

enum status sealed_file_public_key(uint8_t out[static SEALED_FILE_KEY_BYTES],
                                   const char *recovery_key, struct fault *fault)
{
	uint8_t seed[SEALED_FILE_KEY_BYTES];
	const enum status st = decode_key(seed, recovery_key, fault);

	if (st == ST_OK)
		box_public_key(out, seed);
	mem_wipe(seed, sizeof(seed));
	return st;
}
