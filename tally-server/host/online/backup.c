/*
 * backup.c: an encrypted copy of the folder `private`, sent with rsync: see online.h.
 *
 * The nodes are paused while it is packed, so it holds them as a power failure would leave them.
 * The file is a random id of 16 bytes, then the tar file in sealed pieces.  The purpose of each
 * piece names the id, its position and whether it is the last, so none can be moved or left out.
 */
#include "tally-server/host/online/online.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/seal.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ID_BYTES = 16, PIECE_BYTES = 1 << 20, SEALED_BYTES = PIECE_BYTES + SEAL_KEY_OVERHEAD_BYTES };
enum { BACKUP_EVERY_MS = 60000 };

#define BACKUP "kalpis-backup"
#define PACKED "backup.tar"

/* Sealing or opening.  A piece that is not full is the last. */
static enum status convert(FILE *out, FILE *in, const uint8_t *key, bool is_sealing)
{
	const size_t full = is_sealing ? PIECE_BYTES : SEALED_BYTES;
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

/* Closes in. */
static enum status convert_file(const char *to, FILE *in, const char *recovery_key, bool is_sealing)
{
	FILE *out = fopen(to, "we");
	uint8_t key[SEAL_KEY_BYTES];
	enum status st = in == NULL ? ST_NOT_FOUND : out == NULL ? ST_IO :
	                 hex_decode_typed(key, sizeof(key), recovery_key, strlen(recovery_key));

	if (st == ST_OK)
		st = convert(out, in, key, is_sealing);
	mem_wipe(key, sizeof(key));
	if (in != NULL)
		(void)fclose(in);
	return out != NULL && fclose(out) != 0 && st == ST_OK ? ST_IO : st;
}

/* --- the destination -------------------------------------------------------------------------- */

enum status backup_public_key(char out[static ONLINE_TEXT], struct fault *fault)
{
	enum status st = ST_OK;

	if (!file_is_there("ssh-key.pub")) {
		(void)unlink("ssh-key");
		st = tool_run(fault, (const char *[]){ "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C",
		                                       "kalpis-online", "-f", "ssh-key", NULL });
	}
	(void)store_get(out, ONLINE_TEXT, "ssh-key.pub");
	return st;
}

/* The backup server's host key is recorded at the first contact. */
static enum status transfer(const struct online *o, const char *name, bool is_upload,
                            struct fault *fault)
{
	char ssh[2 * TALK_LINE], remote[ONLINE_TEXT];
	const char *place = o->answer[ANSWER_BACKUP];

	(void)snprintf(ssh, sizeof(ssh), "ssh -F none -i ssh-key -p %s -o IdentitiesOnly=yes "
	               "-o BatchMode=yes -o ConnectTimeout=10 -o UserKnownHostsFile=known-hosts "
	               "-o StrictHostKeyChecking=accept-new -o LogLevel=ERROR",
	               o->answer[ANSWER_BACKUP_PORT]);
	(void)snprintf(remote, sizeof(remote), "%s%s%s", place,
	               place[strlen(place) - 1] == ':' ? "" : "/", is_upload ? "" : name);
	return tool_run(fault, (const char *[]){ "rsync", "--ignore-times", "--whole-file",
	                                         "--timeout=30", "-e", ssh, "--",
	                                         is_upload ? name : remote, is_upload ? remote : name,
	                                         NULL });
}

static bool has_destination(const struct online *o)
{
	return o->answer[ANSWER_BACKUP][0] != '\0' && strcmp(o->answer[ANSWER_BACKUP], "none") != 0;
}

enum status backup_test(const struct online *o, struct fault *fault)
{
	const char *const name = "kalpis-test";
	char key[ONLINE_TEXT] = "";
	enum status st = o->answer[ANSWER_BACKUP][0] == '/' ? ST_OK : backup_public_key(key, fault);

	if (st == ST_OK && (st = store_mark(fault, name)) == ST_OK &&
	    (st = transfer(o, name, true, fault)) == ST_OK && unlink(name) == 0 &&
	    (st = transfer(o, name, false, fault)) == ST_OK)
		talk_say(TALK_OK, "A test file was written there and read back.");
	key[strcspn(key, "\n")] = '\0';
	if (st != ST_OK && key[0] != '\0')
		fault_next(fault, "Install rsync on the backup server, and allow this SSH key there: %s",
		           key);
	return st;
}

enum status backup_erase(const struct online *o, struct fault *fault)
{
	enum status st;

	if (!has_destination(o))
		return ST_OK;
	st = store_put(fault, BACKUP, "%s", "");
	return st == ST_OK ? transfer(o, BACKUP, true, fault) : st;
}

/* --- backup and restore ----------------------------------------------------------------------- */

static enum status pack(const struct online *o, struct fault *fault)
{
	enum status st = store_mark(fault, "packed");
	siginfo_t stopped;

	for (unsigned int i = 0; i < HOST_NODES; i++)
		if (o->node[i] > 0 && kill(o->node[i], SIGSTOP) == 0)
			(void)waitid(P_PID, (id_t)o->node[i], &stopped, WSTOPPED | WEXITED | WNOWAIT);
	if (st == ST_OK && (st = store_put(fault, PACKED, "%s", "")) == ST_OK)
		st = tool_run(fault, (const char *[]){ "tar", "-cf", PACKED, "--exclude", PACKED,
		                                       "--exclude", BACKUP, "--exclude=./started",
		                                       "--exclude=./log", "--exclude=./server-?.log",
		                                       ".", NULL });
	crash_point("online-packed");
	for (unsigned int i = 0; i < HOST_NODES; i++)
		if (o->node[i] > 0)
			(void)kill(o->node[i], SIGCONT);
	return st;
}

/* Earlier releases wrote no opening-backed-up, so the times are compared as well. */
bool backup_holds_codes(const struct online *o)
{
	const struct dir *work = &o->dir.work;

	return has_destination(o) && dir_has(work, "opened") && !dir_has(work, "opening-backed-up") &&
	       dir_number(work, "backed-up") <= dir_number(work, "opened");
}

enum status step_backup(struct online *o, struct fault *fault)
{
	enum status st;

	if (backup_holds_codes(o) && o->backup_fault.st == ST_OK)
		o->next_backup_ms = 0;
	if (!has_destination(o) || !(o->needs_backup || backup_holds_codes(o)))
		return ST_OK;
	if (clock_mono_ms() < o->next_backup_ms) {
		*fault = o->backup_fault;
		return fault->st;
	}
	if ((st = pack(o, fault)) == ST_OK &&
	    (st = convert_file(BACKUP, fopen(PACKED, "re"), o->answer[ANSWER_RECOVERY_KEY], true)) !=
	    ST_OK)
		(void)fault_set(fault, st, "the disk is full");
	(void)unlink(PACKED);
	if (st == ST_OK && (st = transfer(o, BACKUP, true, fault)) == ST_OK)
		st = store_mark(fault, "backed-up");
	if (st == ST_OK && dir_has(&o->dir.work, "opened"))
		st = dir_mark(&o->dir.work, fault, "opening-backed-up");
	o->next_backup_ms = clock_mono_ms() + BACKUP_EVERY_MS;
	o->needs_backup = st != ST_OK;
	o->backup_fault = st == ST_OK ? (struct fault){ 0 } : *fault;
	return st;
}

enum status backup_restore(const char *path, const char *recovery_key, struct fault *fault)
{
	FILE *in;
	enum status st;

	store_as_root(true);
	in = fopen(path, "re");
	store_as_root(false);
	if ((st = convert_file(PACKED, in, recovery_key, false)) != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be opened: %s", path, fault_reason(st));
		fault_next(fault, "Check the recovery key, and copy the file kalpis-backup again.");
	} else {
		st = tool_run(fault, (const char *[]){ "tar", "-xf", PACKED, "--no-same-owner", NULL });
	}
	(void)unlink(PACKED);
	(void)unlink("result-current");
	sync();
	return st != ST_OK ? st :
	       store_put(fault, "restored", "%llu", (unsigned long long)store_number("packed"));
}
