/*
 * parts.c: names, encrypts and unpacks the archives ("parts") that make up the server's backup.
 */
#include "tally-server/hosted/supervisor/operator/parts.h"

#include "common/base/clock.h"
#include "common/text/hex.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#define LOCK_FILE "lock"   /* in PARTS_WORK: held during a backup or a restore */

enum { LOCK_TRIES = 6000, LOCK_PAUSE_US = 100000 };
enum { DIGEST_TEXT = 32 + 1, KEY_NAME_BYTES = 6 };

static const char TAR[] = "part.tar", SEALED[] = "part.sealed";

/* The backup folder's name is a hash of the public key to which backups are encrypted. The name
 * must not reveal that key, with which the backup server could forge a backup. */
enum status parts_open(struct parts *out, const struct dir *home,
                       const uint8_t key[static SEALED_FILE_KEY_BYTES], struct fault *fault)
{
	uint8_t digest[HASH256_BYTES];
	char text[2 * KEY_NAME_BYTES + 1];
	struct hash h;
	enum status st;

	hash256_purpose(&h, "backup-folder");
	hash_field(&h, key, SEALED_FILE_KEY_BYTES);
	hash256_final(&h, digest);
	hex_encode(text, digest, KEY_NAME_BYTES);
	(void)snprintf(out->name, sizeof(out->name), "kalpis-server-%s", text);
	memcpy(out->key, key, sizeof(out->key));
	out->work = dir_child(home, PARTS_WORK);
	out->folder = dir_child(&out->work, out->name);
	st = dir_make(&out->work, fault, ".", FILE_PRIVATE);
	return st == ST_OK ? dir_make(&out->folder, fault, ".", FILE_PRIVATE) : st;
}

enum status parts_lock(const struct parts *p, int *lock, struct fault *fault)
{
	const enum status st = dir_lock(&p->work, lock, LOCK_FILE, LOCK_TRIES, LOCK_PAUSE_US);

	if (st == ST_AGAIN)
		return fault_set(fault, st, "the service is busy; try again in a minute");
	return st == ST_OK ? ST_OK : dir_refuse(&p->work, fault, st, LOCK_FILE);
}

void parts_clean(const struct parts *p, const struct dir *home)
{
	const struct dir stage = dir_child(&p->work, PARTS_STAGE);
	const struct dir scratch = dir_child(&p->work, PARTS_SCRATCH);

	folders_discard(home, &stage);
	folders_remove(&scratch);
	(void)dir_remove(&p->work, TAR);
}

enum status parts_list(const struct parts *p, struct file_names *out, struct fault *fault)
{
	const enum status st = dir_list_all(&p->folder, ".", out, PARTS_MAX);

	if (st == ST_OK)
		return ST_OK;
	*out = (struct file_names){ 0 };
	return fault_set(fault, st, "%s cannot be read: %s", p->folder.path, fault_reason(st));
}

enum status parts_print(const struct parts *p, struct fault *fault)
{
	char time[CLOCK_TEXT_BYTES];
	struct file_names names;
	const enum status st = parts_list(p, &names, fault);

	for (size_t i = 0; i < names.count; i++) {
		const struct generations_part part = generations_parse(names.name[i]);

		clock_format(time, part.unix_s, true);
		if (part.election != 0 && part.mark != GENERATIONS_SET_ASIDE)
			printf("election=%llu time=%s\n", (unsigned long long)part.election, time);
	}
	file_names_free(&names);
	return st;
}

struct part_name parts_find(const struct file_names *names, const char *subject)
{
	const size_t len = strlen(subject);
	struct part_name found = { "" };

	for (size_t i = 0; i < names->count; i++)
		if (strncmp(names->name[i], subject, len) == 0 && names->name[i][len] == '.' &&
		    generations_parse(names->name[i]).mark != GENERATIONS_SET_ASIDE)
			(void)snprintf(found.text, sizeof(found.text), "%s", names->name[i]);
	return found;
}

uint64_t parts_minutes(const char *name)
{
	return generations_parse(name).unix_s / 60;
}

/* Computes the last field of a part's name from the file at `path` and the first `name_len` bytes
 * of that name. The backup server lacks the key, so it cannot rename a part. Also syncs the file to
 * disk, before a new part gets its name. */
static enum status digest_file(char out[static DIGEST_TEXT], const struct parts *p,
                               struct path path, const char *name, size_t name_len,
                               struct fault *fault)
{
	const int fd = open(path.text, O_RDONLY | O_CLOEXEC);
	uint8_t buffer[1 << 16], digest[HASH256_BYTES];
	ssize_t len = -1;
	struct hash h;
	int error;

	hash256_purpose(&h, "backup-part");
	hash_field(&h, p->key, sizeof(p->key));
	hash_field(&h, name, name_len);
	while (fd >= 0 && (len = read(fd, buffer, sizeof(buffer))) > 0)
		hash_update(&h, buffer, (size_t)len);
	error = len == 0 && fsync(fd) == 0 ? 0 : errno;
	if (fd >= 0)
		(void)close(fd);
	hash256_final(&h, digest);
	hex_encode(out, digest, DIGEST_TEXT / 2);
	return error == 0 ? ST_OK : fault_set(fault, file_status(error), "%s cannot be read: %s",
	                                      path.text, strerror(error));
}

bool parts_is_current(const struct part_name *name, const struct snapshot *s,
                      enum generations_stage stage)
{
	char stamp[SNAPSHOT_STAMP_TEXT];

	return snapshot_stamp(s, stamp, NULL) == ST_OK &&
	       strstr(name->text, FORMAT(".%s-%d", stamp, (int)stage)) != NULL;
}

/* Parts that are dated after the current one get deleted. So unless the clock is known to be right,
 * a part is never dated before the one that it replaces. */
static uint64_t date_after(const struct part_name *last)
{
	const uint64_t now_s = clock_unix_s(), last_s = generations_parse(last->text).unix_s;

	return last_s > now_s && !clock_guard_is_synchronised() ? last_s + 1 : now_s;
}

enum status parts_pack(const struct parts *p, struct part_name *name, const char *subject,
                       const struct snapshot *s, enum generations_stage stage,
                       enum generations_mark mark, struct fault *fault)
{
	const unsigned long long begun = mark == GENERATIONS_SET_ASIDE ? clock_unix_s() :
	                                                                 date_after(name);
	const char label[] = { (char)('0' + stage), (char)mark, '\0' };
	char stamp[SNAPSHOT_STAMP_TEXT];
	struct part_name made = { "" };
	enum status st;

	if ((st = snapshot_pack(s, stamp, &p->work, TAR, fault)) == ST_OK &&
	    (st = sealed_file_write(&p->work, SEALED, TAR, p->key, fault)) == ST_OK) {
		const size_t len = (size_t)snprintf(made.text, sizeof(made.text), "%.20s.%llu.%s-%s.",
		                                    subject, begun, stamp, label);

		st = digest_file(made.text + len, p, dir_path(&p->work, SEALED), made.text, len, fault);
	}
	if (st == ST_OK)
		st = dir_rename(&p->work, fault, SEALED, dir_path(&p->folder, made.text).text);
	(void)dir_remove(&p->work, TAR);
	(void)dir_remove(&p->work, SEALED);
	if (st == ST_OK)
		*name = made;
	return st;
}

enum status parts_check(const struct parts *p, const char *name)
{
	const char *expected = strrchr(name, '.');
	char digest[DIGEST_TEXT];
	enum status st;

	if (expected++ == NULL)
		return ST_SEAL;
	st = digest_file(digest, p, dir_path(&p->folder, name), name, (size_t)(expected - name), NULL);
	return st != ST_OK || strcmp(digest, expected) == 0 ? st : ST_SEAL;
}

enum status parts_refuse(const char *name, struct fault *fault)
{
	(void)fault_set(fault, ST_SEAL, "the file %s of the backup is missing or damaged", name);
	fault_next(fault, "Use --list to see the generations, and --at to restore an earlier one.");
	return ST_SEAL;
}

enum status parts_refuse_missing(const struct parts *p, const char *place, struct fault *fault)
{
	(void)fault_set(fault, ST_NOT_FOUND, "%s holds no backup for this recovery key", place);
	fault_next(fault, "Check the key, and give the folder that contains %s.", p->name);
	return ST_NOT_FOUND;
}

enum status parts_unpack(const struct parts *p, const char *name, const struct dir *to,
                         const char *recovery_key, struct fault *fault)
{
	FILE *in = parts_check(p, name) == ST_OK ? fopen(dir_path(&p->folder, name).text, "re") : NULL;
	enum status st = in == NULL ? ST_SEAL :
	                 sealed_file_read(&p->work, TAR, in, recovery_key, fault);

	if (st == ST_SEAL)
		return parts_refuse(name, fault);
	if (st == ST_OK && (st = dir_make(to, fault, ".", FILE_PRIVATE)) == ST_OK)
		st = tool_run(to, fault, ARGV("tar", "-xpf", dir_path(&p->work, TAR).text,
		                              "--no-same-owner"));
	(void)dir_remove(&p->work, TAR);
	return st;
}
