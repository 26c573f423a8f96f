/*
 * backup.c: backs up an election of `kalpis online`: packs its folder, encrypts and uploads it.
 *
 * The nodes are paused during packing, so the backup has their files as a power failure would leave
 * them.
 */
#include "tally-server/hosted/election/online/backup.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/backup/election_files.h"
#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/online/online.h"

#include <assert.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { BACKUP_EVERY_MS = 60000, TAR_ARGS = 32 };

/* --- encryption ------------------------------------------------------------------------------- */

enum status backup_take_recovery_key(struct online *o, struct fault *fault)
{
	char *typed = o->answer[ANSWER_RECOVERY_KEY];
	uint8_t key[SEALED_FILE_KEY_BYTES];
	enum status st;

	if (typed[0] == '\0')
		return ST_OK;
	st = sealed_file_public_key(key, typed, fault);
	mem_wipe(typed, TALK_LINE);
	if (st == ST_OK)
		st = dir_write(&o->dir.work, fault, STATE_BACKUP_KEY, key, sizeof(key), FILE_PRIVATE);
	return st == ST_OK ? answer_save(o, ANSWER_RECOVERY_KEY, fault) : st;
}

static enum status encrypt(const struct online *o, struct fault *fault)
{
	const struct path key_path = dir_path(&o->dir.work, STATE_BACKUP_KEY);
	uint8_t key[SEALED_FILE_KEY_BYTES] = { 0 };
	size_t len;
	const enum status st = file_read_into(key_path.text, key, &len, sizeof(key));

	if (st != ST_OK || len != sizeof(key))
		return fault_set(fault, ST_KEY, "%s cannot be read: %s", key_path.text,
		                 fault_reason(st == ST_OK ? ST_KEY : st));
	return sealed_file_write(&o->dir.work, BACKUP_FILE, BACKUP_TAR, key, fault);
}

/* --- the destination -------------------------------------------------------------------------- */

static struct offsite destination(const struct online *o)
{
	return (struct offsite){
		.dir = &o->dir.work, .place = o->answer[ANSWER_BACKUP],
		.port = (unsigned int)strtoul(o->answer[ANSWER_BACKUP_PORT], NULL, 10)
	};
}

static enum status upload(const struct online *o, const char *name, struct fault *fault)
{
	const struct offsite to = destination(o);

	return offsite_upload(&to, name, ARGV("--ignore-times"), fault);
}

static bool has_destination(const struct online *o)
{
	return o->answer[ANSWER_BACKUP][0] != '\0' && strcmp(o->answer[ANSWER_BACKUP], "none") != 0;
}

enum status backup_erase(const struct online *o, struct fault *fault)
{
	enum status st;

	if (!has_destination(o))
		return ST_OK;
	st = dir_put(&o->dir.work, fault, BACKUP_FILE, "%s", "");
	return st == ST_OK ? upload(o, BACKUP_FILE, fault) : st;
}

/* --- backup and restore ----------------------------------------------------------------------- */

/* Packs the work folder into BACKUP_TAR, without the files that a restored server does not need,
 * and without the mail password. */
static enum status run_tar(const struct online *o, struct fault *fault)
{
	const char *argv[TAR_ARGS] = { "tar", "-cf", BACKUP_TAR, "--no-wildcards-match-slash" };
	char option[TAR_ARGS][FORMAT_BYTES];
	size_t n = 4;

	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		if ((row->flags & BACKUP_NOT_ONLINE) != 0) {
			assert(n + 3 < TAR_ARGS);
			argv[n] = format_into(option[n], "--exclude=.%s",
			                      files_pattern(FORMAT_BUFFER, row->path + strlen(LAYOUT_WORK)));
			n++;
		}
	argv[n] = "--exclude=./" STATE_ANSWERS "/mail_password";
	argv[n + 1] = ".";
	return tool_run(&o->dir.work, fault, argv);
}

static enum status pack(const struct online *o, struct fault *fault)
{
	enum status st = dir_mark(&o->dir.work, fault, STATE_PACKED);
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

/* The destination also has the time of its backup. If that is later than the last backup that this
 * folder knows of, the folder has gone back in time, and that is announced like a restore. Without
 * an answer from the destination, nothing is known. */
static enum status detect_rollback(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const struct offsite from = destination(o);
	const unsigned long long known = dir_number(work, STATE_BACKED_UP);
	struct fault ignored;
	enum status st = dir_put(work, fault, BACKUP_TIME, "%s", "");

	if (st != ST_OK || known == 0 ||
	    offsite_download(&from, BACKUP_TIME, ARGV("--ignore-times", "--inplace", "--max-size=64"),
	                     &ignored) != ST_OK ||
	    dir_number(work, BACKUP_TIME) <= known)
		return st;
	st = count_guard_note_restore(work, fault);
	return st == ST_OK ? dir_put(work, fault, STATE_RESTORED, "%llu", known) : st;
}

/* There is only one backup, so a damaged folder must not replace it. */
static enum status back_up(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const char *damaged = election_files_find_damage(FORMAT_BUFFER, &o->dir.home);
	enum status st = damaged != NULL ?
		fault_set(fault, ST_IO, "%s cannot be read: %s", damaged, fault_reason(ST_FORMAT)) :
		dir_put(work, fault, BACKUP_ORDERS, "%llu",
		        (unsigned long long)election_files_orders_stamp(&o->dir.home));

	if (st == ST_OK && (st = detect_rollback(o, fault)) == ST_OK)
		st = pack(o, fault);
	if (st == ST_OK)
		st = encrypt(o, fault);
	(void)dir_remove(work, BACKUP_TAR);
	if (st != ST_OK || (st = upload(o, BACKUP_FILE, fault)) != ST_OK ||
	    (st = dir_mark(work, fault, STATE_BACKED_UP)) != ST_OK ||
	    (st = dir_publish(work, fault, BACKUP_TIME, work, STATE_BACKED_UP)) != ST_OK ||
	    (st = upload(o, BACKUP_TIME, fault)) != ST_OK)
		return st;
	return facts_is(work, FACT_OPENED) ? dir_mark(work, fault, STATE_OPENING_BACKED_UP) : ST_OK;
}

/* Earlier releases did not write the file `opening-backed-up`, so the time of the last backup is
 * also compared with the opening time. */
bool backup_delays_codes(const struct online *o)
{
	const struct dir *work = &o->dir.work;

	return (o->hosted != NULL ? o->hosted->has_backup && !o->is_test : has_destination(o)) &&
	       facts_is(work, FACT_OPENED) && !facts_is(work, FACT_OPENING_BACKED_UP) &&
	       dir_number(work, STATE_BACKED_UP) <= facts_since(work, FACT_OPENED);
}

/* A daily backup replaces one that was damaged at the destination. */
static bool is_urgent(const struct online *o)
{
	const struct dir *work = &o->dir.work;

	return backup_delays_codes(o) ||
	       clock_unix_min() >= dir_number(work, STATE_BACKED_UP) + DAY_MIN ||
	       dir_number(work, BACKUP_ORDERS) != election_files_orders_stamp(&o->dir.home);
}

enum status step_backup(struct online *o, struct fault *fault)
{
	enum status st = backup_take_recovery_key(o, fault);   /* old releases saved its secret */

	if (st != ST_OK || !has_destination(o) || !(o->needs_backup || is_urgent(o)))
		return st;
	if (is_urgent(o) && o->backup_fault.st == ST_OK)
		o->next_backup_ms = 0;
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
	enum status st = tool_run(work, fault, ARGV("tar", "-xf", BACKUP_TAR, "--no-same-owner"));

	(void)dir_remove(work, BACKUP_TAR);
	(void)dir_remove(work, STATE_RESULT_CURRENT);
	(void)dir_remove(work, STATE_BACKED_UP); /* the one before this backup */
	if (st == ST_OK)
		st = count_guard_note_restore(work, fault);
	sync();
	return st != ST_OK ? st :
	                     dir_put(work, fault, STATE_RESTORED, "%llu",
	                             (unsigned long long)dir_number(work, STATE_PACKED));
}
