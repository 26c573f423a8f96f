/*
 * backups.c: backs up the server. It keeps a local folder of encrypted archives ("parts"), one for
 * each election and one for the rest of the server, and mirrors it to the backup server.
 */
#include "tally-server/supervisor/operator/backups.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/log.h"
#include "tally-server/host/partners/peer.h"
#include "tally-server/host/partners/wanted.h"
#include "tally-server/host/program.h"
#include "tally-server/host/state_files.h"
#include "tally-server/supervisor/folders.h"
#include "tally-server/supervisor/operator/notice.h"
#include "tally-server/supervisor/operator/parts.h"
#include "tally-server/supervisor/signin/providers.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOCK_FILE "lock"   /* in PARTS_WORK: held during a backup */

enum { EVERY_MS = 60000, LOOK_US = 500000, CONFIRM_MIN = 60, TELL_AFTER_MIN = 10, DAY_MIN = 1440 };
enum { LOCK_TRIES = 6000, LOCK_PAUSE_US = 100000, PASSES = 3 };

/* This file in the work folder names the server's part that was last uploaded. */
static const char SENT[] = "sent";
/* Files in an election's folder that record its opening and its backups (docs/spec/online.md
 * 6.3). */
static const char OPENED[] = LAYOUT_WORK "/" STATE_OPENED;
static const char OPENING_SAVED[] = LAYOUT_WORK "/" STATE_OPENING_BACKED_UP;
static const char SAVED[] = LAYOUT_WORK "/" STATE_BACKED_UP;

/* The files that are not backed up: logs, files that are recreated at each start, and anything that
 * the web processes can write, so that they cannot make a backup fail. */
static const char *const NOT_OF_ELECTION[] = {
	(LAYOUT_GATEWAY_DATA "/*"), (LAYOUT_INBOX "/*"), STATE_TEST, "*.log", "*/log", "*/*.log",
	OPENING_SAVED, SAVED, NULL
};
/* With partners, a restored server must be unable to decrypt or to sign from an old state
 * (docs/spec/partners.md 5.4). The other files are written again every minute. */
static const char *const NOT_WITH_PARTNERS[] = {
	(LAYOUT_WORK "/" LAYOUT_AUTOMATIC), (LAYOUT_WORK "/server-*/data"), WANTED_FOLDER,
	(LAYOUT_PUBLIC "/" PEER_FILE), (LAYOUT_WORK "/awaited-*"), NULL
};
static const char *const NOT_OF_SERVER[] = {
	FOLDERS_ELECTIONS, FOLDERS_RUNNING, FOLDERS_HOSTED, FOLDERS_SITES, FOLDERS_MAIL, FOLDERS_FRONT,
	("*" FOLDERS_METRICS "*"), PARTS_WORK, PROVIDERS_TESTS, "run", "*.log", NULL
};

struct backup {
	const struct settings *s;
	struct parts parts;
	struct file_names elections;
	bool *had_opened;              /* per election: voting had opened when it was packed */
	char *index;
	struct part_name server;
	struct fault skipped;          /* the first error from packing an election */
};

struct offsite backups_destination(const struct settings *s, const struct dir *work)
{
	const uint64_t port = conf_number(&s->conf, "backup", "port");

	return (struct offsite){ work, s->backup, (unsigned int)port };
}

static struct dir election_folder(const struct dir *home, const char *id)
{
	const struct dir elections = dir_child(home, FOLDERS_ELECTIONS);

	return dir_child(&elections, id);
}

static void forget_pass(struct backup *b)
{
	file_names_free(&b->elections);
	free(b->had_opened);
	free(b->index);
	b->had_opened = NULL;
	b->index = NULL;
}

/* --- packing ---------------------------------------------------------------------------------- */

static void pack_election(struct backup *b, size_t i, const struct file_names *old, FILE *index)
{
	const char *id = b->elections.name[i];
	const struct dir running = dir_child(&b->s->home, FOLDERS_RUNNING);
	const struct snapshot snapshot = { election_folder(&b->s->home, id), NOT_OF_ELECTION,
	                                   (pid_t)dir_number(&running, id), NOT_WITH_PARTNERS,
	                                   LAYOUT_WORK "/" OFFER_FILE };
	const bool has_opened = dir_has(&snapshot.folder, OPENED);
	struct part_name name = parts_find(old, id);
	struct fault fault = { 0 };

	if (id[strspn(id, "0123456789")] != '\0')
		return;
	if ((fault.st = parts_update(&b->parts, &name, id, &snapshot, &fault)) == ST_OK)
		b->had_opened[i] = has_opened;
	else if (b->skipped.st == ST_OK && dir_has(&snapshot.folder, "."))
		b->skipped = fault;
	if (name.text[0] != '\0')
		(void)fprintf(index, "%s\n", name.text);
}

static enum status pack_elections(struct backup *b, struct fault *fault)
{
	struct file_names old = { 0 };
	struct draft index;
	enum status st = dir_list(&b->s->home, FOLDERS_ELECTIONS, &b->elections, PARTS_MAX);

	if ((st != ST_OK && st != ST_NOT_FOUND) ||
	    (st = dir_list(&b->parts.folder, ".", &old, PARTS_MAX)) != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", b->s->home.path, fault_reason(st));
	b->server = parts_find(&old, PARTS_SERVER);
	b->skipped = (struct fault){ 0 };
	if ((b->had_opened = alloc_zero(b->elections.count + 1, sizeof(bool))) == NULL) {
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	} else if ((st = draft_open(&index, fault)) == ST_OK) {
		for (size_t i = 0; i < b->elections.count; i++)
			pack_election(b, i, &old, index.f);
		if (fclose(index.f) != 0)
			st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
		b->index = index.text;
	}
	file_names_free(&old);
	return st;
}

/* Packs the elections, then the rest of the server. The database should describe the elections as
 * they were packed, so they are packed again, up to PASSES times in all, if the server's own files
 * changed meanwhile. */
static enum status pack(struct backup *b, struct fault *fault)
{
	const struct snapshot server = { .folder = b->s->home, .left_out = NOT_OF_SERVER };
	char before[SNAPSHOT_STAMP_TEXT] = "", after[SNAPSHOT_STAMP_TEXT];
	enum status st = snapshot_stamp(&server, after, fault);

	for (int i = 0; st == ST_OK && i < PASSES && strcmp(before, after) != 0; i++) {
		memcpy(before, after, sizeof(before));
		forget_pass(b);
		if ((st = pack_elections(b, fault)) == ST_OK)
			st = snapshot_stamp(&server, after, fault);
	}
	if (st != ST_OK || b->index == NULL ||
	    (st = dir_write(&b->s->home, fault, PARTS_INDEX, b->index, strlen(b->index),
	                    FILE_PRIVATE)) != ST_OK)
		return st;
	return parts_update(&b->parts, &b->server, PARTS_SERVER, &server, fault);
}

static void remove_old_parts(const struct backup *b)
{
	struct file_names names;

	if (b->index == NULL || dir_list_all(&b->parts.folder, ".", &names, PARTS_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++)
		if (strcmp(names.name[i], b->server.text) != 0 && strstr(b->index, names.name[i]) == NULL)
			(void)dir_remove(&b->parts.folder, names.name[i]);
	file_names_free(&names);
}

/* --- sending ---------------------------------------------------------------------------------- */

/* Before the first upload, checks that the destination has no backup yet. A new server with a copy
 * of another server's settings would otherwise erase that server's backup. */
static enum status claim(const struct backup *b, const struct offsite *to, struct fault *fault)
{
	struct fault listing = { 0 };
	enum status st;

	if (dir_has(&b->parts.work, SENT) || dir_has(&b->parts.work, PARTS_SAVED))
		return ST_OK;
	if ((st = offsite_test(to, fault)) != ST_OK)
		return st;
	if ((st = offsite_download(to, b->parts.name, ARGV("--list-only"), &listing)) != ST_OK) {
		if (strstr(listing.what, "No such file") != NULL)
			return dir_put(&b->parts.work, fault, SENT, "%s", "");
		*fault = listing;
		return st;
	}
	(void)fault_set(fault, ST_EXISTS, "%s already holds another server's backup with this key",
	                to->place);
	fault_next(fault, "To continue that server here, use kalpis server restore. Otherwise move the "
	           "folder %s away.", b->parts.name);
	return ST_EXISTS;
}

/* Uploads the elections' parts, then the server's part that lists them, and only then deletes old
 * parts. So the destination always holds a complete backup. */
static enum status send_parts(const struct backup *b, struct fault *fault)
{
	const struct offsite to = backups_destination(b->s, &b->parts.work);
	enum status st = claim(b, &to, fault);

	if (st != ST_OK ||
	    (st = offsite_upload(&to, b->parts.name, ARGV("-r", "--size-only",
	                                                  "--exclude=" PARTS_SERVER ".*"),
	                         fault)) != ST_OK)
		return st;
	crash_point("server-parts-sent");
	st = offsite_upload(&to, b->parts.name, ARGV("-r", "--size-only", "--delete-after"), fault);
	return st == ST_OK ? dir_put(&b->parts.work, fault, SENT, "%s", b->server.text) : st;
}

/* Records the backup in the folder of each running election whose voting had opened. An election
 * that could not be packed is skipped. */
static void tell_elections(struct backup *b, unsigned long long begun)
{
	const struct dir running = dir_child(&b->s->home, FOLDERS_RUNNING);

	for (size_t i = 0; i < b->elections.count; i++) {
		const struct dir folder = election_folder(&b->s->home, b->elections.name[i]);
		struct fault fault = { 0 };

		if (b->had_opened[i] && dir_has(&running, b->elections.name[i]) &&
		    (dir_put(&folder, &fault, SAVED, "%llu", begun) != ST_OK ||
		     (!dir_has(&folder, OPENING_SAVED) &&
		      dir_mark(&folder, &fault, OPENING_SAVED) != ST_OK)))
			b->skipped = fault;
	}
}

static enum status back_up(struct backup *b, bool may_skip, struct fault *fault)
{
	const struct dir *work = &b->parts.work;
	const unsigned long long begun = clock_unix_min();
	char sent[PARTS_NAME_BYTES];
	enum status st = pack(b, fault);

	if (st != ST_OK)
		return st;
	remove_old_parts(b);
	(void)dir_get(work, sent, sizeof(sent), SENT);
	if (!may_skip || strcmp(sent, b->server.text) != 0 || dir_has(work, PARTS_PROBLEM) ||
	    begun / CONFIRM_MIN != dir_number(work, PARTS_SAVED) / CONFIRM_MIN)
		st = send_parts(b, fault);
	if (st != ST_OK)
		return st;
	tell_elections(b, begun);
	if (b->skipped.st == ST_OK)
		return dir_put(work, fault, PARTS_SAVED, "%llu", begun);
	*fault = b->skipped;
	return fault->st;
}

static enum status lock_work(const struct dir *work, int *lock, struct fault *fault)
{
	enum status st = file_lock(lock, dir_path(work, LOCK_FILE).text);

	for (int i = 0; st == ST_AGAIN && i < LOCK_TRIES; i++) {
		(void)usleep(LOCK_PAUSE_US);
		st = file_lock(lock, dir_path(work, LOCK_FILE).text);
	}
	if (st == ST_AGAIN)
		return fault_set(fault, st, "the service is busy; try again in a minute");
	return st == ST_OK ? ST_OK : dir_refuse(work, fault, st, LOCK_FILE);
}

/* Makes one backup. With may_skip, the backup server is contacted only once an hour, as long as
 * nothing changes and the previous backup succeeded. */
static enum status make(const struct settings *s, bool may_skip, struct fault *fault)
{
	struct backup b = { .s = s };
	int lock;
	enum status st;

	if (s->backup[0] == '\0' || !s->has_backup_key) {
		(void)fault_set(fault, ST_CONFIG, "backups have not been set up");
		fault_next(fault, "Run: %s", "sudo kalpis server setup");
		return ST_CONFIG;
	}
	if ((st = parts_open(&b.parts, &s->home, s->backup_key, fault)) != ST_OK ||
	    (st = lock_work(&b.parts.work, &lock, fault)) != ST_OK)
		return st;
	if ((st = back_up(&b, may_skip, fault)) == ST_OK ||
	    dir_put(&b.parts.work, NULL, PARTS_PROBLEM, "%s\n%s", fault->what, fault->next) != ST_OK)
		(void)dir_remove(&b.parts.work, PARTS_PROBLEM);
	forget_pass(&b);
	file_unlock(lock);
	return st;
}

enum status backups_make(const struct settings *s, struct fault *fault)
{
	return make(s, false, fault);
}

/* --- automatic backups ------------------------------------------------------------------------ */

static bool do_codes_wait(const struct dir *home)
{
	struct file_names running;
	bool is_waiting = false;

	if (dir_list(home, FOLDERS_RUNNING, &running, PARTS_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < running.count && !is_waiting; i++) {
		const struct dir folder = election_folder(home, running.name[i]);

		is_waiting = dir_has(&folder, OPENED) && !dir_has(&folder, OPENING_SAVED);
	}
	file_names_free(&running);
	return is_waiting;
}

/* Logs a failed backup, and emails the operator once the time *tell_at has come. *tell_at is 0
 * while backups succeed. */
static void report(const struct settings *s, const struct fault *fault, uint64_t *tell_at)
{
	char text[DIR_TEXT];
	struct log_line line;

	if (*tell_at == 0) {
		log_begin(&line, LOG_LEVEL_ERROR, "backup-failed");
		log_text(&line, "what", fault->what);
		log_end(&line);
		*tell_at = clock_unix_min() + TELL_AFTER_MIN;
	}
	if (clock_unix_min() < *tell_at)
		return;
	(void)snprintf(text, sizeof(text), talk_word("The backups of %s are failing: %s\n%s\n\nOn the "
	               "server, run: sudo kalpis server backup"), s->domain, fault->what, fault->next);
	*tell_at = clock_unix_min() + (notice_send(s, talk_word("The backups are failing"), text,
	                                           NULL) == ST_OK ? DAY_MIN : TELL_AFTER_MIN);
}

_Noreturn void backups_watch(const char *home)
{
	uint64_t tell_at = 0;

	for (;;) {
		struct fault fault = { 0 };
		struct settings s;
		uint64_t next_ms;
		bool may_hurry = false;

		if (settings_read(&s, home, &fault) == ST_OK && s.backup[0] != '\0') {
			const bool was_waiting = do_codes_wait(&s.home);

			if (make(&s, true, &fault) == ST_OK)
				tell_at = 0;
			else
				report(&s, &fault, &tell_at);
			may_hurry = tell_at == 0 || !was_waiting;
		}
		next_ms = clock_mono_ms() + EVERY_MS;
		do
			(void)usleep(LOOK_US);
		while (clock_mono_ms() < next_ms && !(may_hurry && do_codes_wait(&s.home)));
		settings_release(&s);
	}
}
