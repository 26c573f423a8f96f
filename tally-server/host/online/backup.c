/*
 * backup.c: packs, encrypts and transfers the work folder.
 *
 * The nodes are paused while it is packed, so it holds them as a power failure would leave them.
 *
 * The file is MAGIC, a fresh key in a sealed box (box.h), a random id of 16 bytes, and the tar file
 * in chunks that are sealed with that key.  The purpose of each chunk names the id, its position
 * and whether it is the last, so none can be moved or left out.  The public key is not in the file,
 * so the backup server cannot forge one.  A backup without MAGIC is from an earlier release: it
 * begins with the id, and its key is the recovery key itself.
 */
#include "tally-server/host/online/backup.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/box.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/seal.h"
#include "tally-server/host/online/online.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ID_BYTES = 16, CHUNK_BYTES = 1 << 20, SEALED_BYTES = CHUNK_BYTES + SEAL_KEY_OVERHEAD_BYTES };
enum { BACKUP_EVERY_MS = 60000, MAGIC_BYTES = 16, BOX_BYTES = SEAL_KEY_BYTES + BOX_OVERHEAD_BYTES };

#define BACKUP "kalpis-backup"
#define PUBLIC_KEY "backup-key.pub"
static const char MAGIC[MAGIC_BYTES + 1] = "KALPIS-BACKUP-2\n";

/* --- encryption ------------------------------------------------------------------------------- */

enum status backup_take_recovery_key(struct online *o, struct fault *fault)
{
	char *typed = o->answer[ANSWER_RECOVERY_KEY];
	uint8_t seed[BACKUP_RECOVERY_KEY_BYTES], key[BOX_KEY_BYTES];
	enum status st;

	if (typed[0] == '\0')
		return ST_OK;
	st = hex_decode_typed(seed, sizeof(seed), typed, strlen(typed));
	box_public_key(key, seed);
	mem_wipe(seed, sizeof(seed));
	mem_wipe(typed, TALK_LINE);
	if (st != ST_OK)
		return fault_set(fault, st, "a recovery key has 64 hexadecimal digits");
	st = dir_write(&o->dir.work, fault, PUBLIC_KEY, key, sizeof(key), FILE_PRIVATE);
	return st == ST_OK ? answer_save(o, ANSWER_RECOVERY_KEY, fault) : st;
}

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
	mem_wipe(from, 2 * (size_t)SEALED_BYTES);
	free(from);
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

/* Writes the file `name` in the work folder, and closes in.  ST_SEAL sets no fault. */
static enum status convert_file(const struct online *o, const char *name, FILE *in,
                                enum status (*stream)(FILE *, FILE *, const uint8_t *),
                                const uint8_t *key, struct fault *fault)
{
	FILE *out = fopen(dir_path(&o->dir.work, name).text, "we");
	enum status st = out == NULL ? file_status(errno) : stream(out, in, key);

	if (st == ST_OK && fflush(out) != 0)
		st = file_status(errno);
	if (st != ST_OK && st != ST_SEAL)
		(void)dir_refuse(&o->dir.work, fault, st, name);
	if (out != NULL)
		(void)fclose(out);
	(void)fclose(in);
	return st;
}

static enum status encrypt(const struct online *o, struct fault *fault)
{
	const struct path key_path = dir_path(&o->dir.work, PUBLIC_KEY);
	const struct path tar = dir_path(&o->dir.work, BACKUP_TAR);
	uint8_t key[BOX_KEY_BYTES] = { 0 };
	size_t len;
	enum status st = file_read_into(key_path.text, key, &len, sizeof(key));
	FILE *in;

	if (st != ST_OK || len != sizeof(key))
		return fault_set(fault, ST_KEY, "%s cannot be read: %s", key_path.text,
		                 fault_reason(st == ST_OK ? ST_KEY : st));
	if ((in = fopen(tar.text, "re")) == NULL)
		return fault_set(fault, ST_IO, "%s cannot be read: %s", tar.text, strerror(errno));
	return convert_file(o, BACKUP, in, seal_stream, key, fault);
}

enum status backup_decrypt(const struct online *o, FILE *in, const char *recovery_key,
                           struct fault *fault)
{
	uint8_t key[BACKUP_RECOVERY_KEY_BYTES];
	enum status st = hex_decode_typed(key, sizeof(key), recovery_key, strlen(recovery_key));

	if (st != ST_OK) {
		(void)fclose(in);
		(void)fault_set(fault, st, "a recovery key has 64 hexadecimal digits");
	} else if ((st = convert_file(o, BACKUP_TAR, in, open_stream, key, fault)) == ST_SEAL) {
		(void)fault_set(fault, st, "the backup cannot be opened with this key");
		fault_next(fault, "Check the recovery key, and copy the file kalpis-backup again.");
	}
	mem_wipe(key, sizeof(key));
	if (st != ST_OK)
		(void)dir_remove(&o->dir.work, BACKUP_TAR);
	return st;
}

/* --- the destination -------------------------------------------------------------------------- */

enum status backup_ssh_key(const struct online *o, char out[static DIR_TEXT], struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	enum status st = ST_OK;

	if (!dir_has(work, "ssh-key.pub")) {
		(void)dir_remove(work, "ssh-key");
		st = tool_run(work, fault, ARGV("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C",
		                                "kalpis-online", "-f", "ssh-key"));
	}
	(void)dir_get(work, out, DIR_TEXT, "ssh-key.pub");
	out[strcspn(out, "\n")] = '\0';
	return st;
}

/* Chooses the advice by the message of ssh or rsync, and returns the status for that cause. */
static enum status advise(const struct online *o, struct fault *fault)
{
	static const struct {
		const char *message, *advice;
		enum status st;
	} CAUSES[] = {
		{ "Could not resolve", WORDS("Check the name of the backup server."), ST_IO },
		{ "connect to host", WORDS("Check that the backup server is running, and that its SSH port "
		                           "is right and open."), ST_TIMEOUT },
		{ "IDENTIFICATION HAS CHANGED", WORDS("The backup server's host key has changed. If you "
		  "expected that, delete the file private/known-hosts in the election's folder."), ST_IO },
		{ "rsync: not found", WORDS("Install rsync on the backup server."), ST_IO },
		{ "command not found", WORDS("Install rsync on the backup server."), ST_IO },
		{ "No space left", WORDS("Free some space where the backups go."), ST_IO },
		{ "quota exceeded", WORDS("Free some space where the backups go."), ST_IO },
		{ "rsync: [", WORDS("Check that the backup folder exists and can be written."), ST_IO },
	};
	char key[DIR_TEXT];

	if (strstr(fault->what, ": Permission denied (") != NULL &&
	    strstr(fault->what, "Permission denied (13)") == NULL &&
	    backup_ssh_key(o, key, NULL) == ST_OK) {
		fault_next(fault, "Allow this SSH key on the backup server: %s", key);
		return fault->st;
	}
	for (size_t i = 0; i < sizeof(CAUSES) / sizeof(CAUSES[0]); i++)
		if (strstr(fault->what, CAUSES[i].message) != NULL) {
			fault_next(fault, "%s", fault_word(CAUSES[i].advice));
			return CAUSES[i].st;
		}
	return fault->st;
}

/* The backup server's host key is recorded at the first contact. */
static enum status transfer(const struct online *o, const char *name, bool is_upload,
                            struct fault *fault)
{
	char ssh[2 * TALK_LINE], remote[DIR_TEXT];
	const char *place = o->answer[ANSWER_BACKUP];
	enum status st;

	(void)snprintf(ssh, sizeof(ssh), "ssh -F none -i ssh-key -p %s -o IdentitiesOnly=yes "
	               "-o BatchMode=yes -o ConnectTimeout=10 -o UserKnownHostsFile=known-hosts "
	               "-o StrictHostKeyChecking=accept-new -o LogLevel=ERROR",
	               o->answer[ANSWER_BACKUP_PORT]);
	(void)snprintf(remote, sizeof(remote), "%s%s%s", place,
	               place[strlen(place) - 1] == ':' ? "" : "/", is_upload ? "" : name);
	st = tool_run(&o->dir.work, fault,
	              ARGV("rsync", "--ignore-times", "--whole-file", "--timeout=30", "-e", ssh, "--",
	                   is_upload ? name : remote, is_upload ? remote : name));
	return st == ST_OK ? ST_OK : advise(o, fault);
}

static bool has_destination(const struct online *o)
{
	return o->answer[ANSWER_BACKUP][0] != '\0' && strcmp(o->answer[ANSWER_BACKUP], "none") != 0;
}

enum status backup_test(const struct online *o, struct fault *fault)
{
	const char *const name = "kalpis-test";
	char key[DIR_TEXT];
	enum status st = o->answer[ANSWER_BACKUP][0] == '/' ? ST_OK : backup_ssh_key(o, key, fault);

	if (st == ST_OK && (st = dir_mark(&o->dir.work, fault, name)) == ST_OK &&
	    (st = transfer(o, name, true, fault)) == ST_OK && dir_remove(&o->dir.work, name) &&
	    (st = transfer(o, name, false, fault)) == ST_OK)
		talk_say(TALK_OK, "A test file was written there and read back.");
	(void)dir_remove(&o->dir.work, name);
	return st;
}

enum status backup_erase(const struct online *o, struct fault *fault)
{
	enum status st;

	if (!has_destination(o))
		return ST_OK;
	st = dir_put(&o->dir.work, fault, BACKUP, "%s", "");
	return st == ST_OK ? transfer(o, BACKUP, true, fault) : st;
}

/* --- backup and restore ----------------------------------------------------------------------- */

/* Leaves out what a restored server does not need.  msmtprc is an earlier release's copy of the
 * mail password. */
static enum status run_tar(const struct online *o, struct fault *fault)
{
	const bool keeps_password = o->answer[ANSWER_MAIL_USER][0] != '\0' &&
	                            strcmp(o->answer[ANSWER_BACKUP_PASSWORD], "no") != 0;

	return tool_run(&o->dir.work, fault,
	                ARGV("tar", "-cf", BACKUP_TAR, "--exclude", BACKUP_TAR, "--exclude", BACKUP,
	                     "--exclude=./started", "--exclude=./log", "--exclude=./server-?.log",
	                     "--exclude=./msmtprc",
	                     keeps_password ? "--" : "--exclude=./answers/mail_password", "."));
}

static enum status pack(const struct online *o, struct fault *fault)
{
	enum status st = dir_mark(&o->dir.work, fault, "packed");
	siginfo_t stopped;

	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		if (o->conductor.node[i] > 0 && kill(o->conductor.node[i], SIGSTOP) == 0)
			(void)waitid(P_PID, (id_t)o->conductor.node[i], &stopped, WSTOPPED | WEXITED | WNOWAIT);
	if (st == ST_OK && (st = dir_put(&o->dir.work, fault, BACKUP_TAR, "%s", "")) == ST_OK)
		st = run_tar(o, fault);
	crash_point("online-packed");
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		if (o->conductor.node[i] > 0)
			(void)kill(o->conductor.node[i], SIGCONT);
	return st;
}

static enum status back_up(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	enum status st = pack(o, fault);

	if (st == ST_OK)
		st = encrypt(o, fault);
	(void)dir_remove(work, BACKUP_TAR);
	if (st != ST_OK || (st = transfer(o, BACKUP, true, fault)) != ST_OK ||
	    (st = dir_mark(work, fault, "backed-up")) != ST_OK)
		return st;
	return dir_has(work, "opened") ? dir_mark(work, fault, "opening-backed-up") : ST_OK;
}

/* Earlier releases wrote no opening-backed-up, so the times are compared as well. */
bool backup_holds_codes(const struct online *o)
{
	const struct dir *work = &o->dir.work;

	return (o->hosted != NULL ? o->hosted->has_backup && !o->is_test : has_destination(o)) &&
	       dir_has(work, "opened") && !dir_has(work, "opening-backed-up") &&
	       dir_number(work, "backed-up") <= dir_number(work, "opened");
}

enum status step_backup(struct online *o, struct fault *fault)
{
	enum status st = backup_take_recovery_key(o, fault);   /* earlier releases stored it */

	if (backup_holds_codes(o) && o->backup_fault.st == ST_OK)
		o->next_backup_ms = 0;
	if (st != ST_OK || !has_destination(o) || !(o->needs_backup || backup_holds_codes(o)))
		return st;
	if (clock_mono_ms() < o->next_backup_ms) {
		*fault = o->backup_fault;
		return fault->st;
	}
	st = back_up(o, fault);
	o->next_backup_ms = clock_mono_ms() + BACKUP_EVERY_MS;
	o->needs_backup = st != ST_OK;
	o->backup_fault = st == ST_OK ? (struct fault){ 0 } : *fault;
	return st;
}

enum status backup_unpack(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const enum status st = tool_run(work, fault, ARGV("tar", "-xf", BACKUP_TAR, "--no-same-owner"));

	(void)dir_remove(work, BACKUP_TAR);
	(void)dir_remove(work, "result-current");
	sync();
	return st != ST_OK ? st :
	       dir_put(work, fault, "restored", "%llu", (unsigned long long)dir_number(work, "packed"));
}
