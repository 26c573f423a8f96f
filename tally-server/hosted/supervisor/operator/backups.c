/*
 * backups.c: backs up the server. It keeps a local folder of encrypted archives ("parts"), one for
 * each election and one for the rest of the server, and mirrors it to the backup server.
 */
#include "tally-server/hosted/supervisor/operator/backups.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/idle.h"
#include "common/base/log.h"
#include "common/desk/talk.h"
#include "tally-server/hosted/election/backup/election_files.h"
#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/supervisor/copies/challenge.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/checking.h"
#include "tally-server/hosted/supervisor/operator/packing.h"
#include "tally-server/hosted/supervisor/operator/questions.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { EVERY_MS = 60000, PAUSE_MAX_US = 500000, CONFIRM_MIN = 60, CHECK_MIN = 24 * 60 };

/* In the work folder: the time of the last check, and the number of parts that should be here. */
static const char CHECKED[] = "checked", KEPT[] = "kept";
/* Files in an election's folder that record its opening and its backups (docs/spec/online.md
 * 6.3). */
static const char OPENING_SAVED[] = LAYOUT_WORK "/" STATE_OPENING_BACKED_UP;
static const char SAVED[] = LAYOUT_WORK "/" STATE_BACKED_UP;

struct backup {
	const struct settings *s;
	struct parts parts;
	struct packing packed;
	enum backups_purpose purpose;
	bool is_checking, is_sent;
};

struct offsite backups_destination(const struct settings *s, const struct dir *work)
{
	const uint64_t port = conf_number(&s->conf, "backup", "port");

	return (struct offsite){ work, s->backup, (unsigned int)port, .waits_if_busy = true };
}

enum status backups_check_settings(const struct settings *s, struct fault *fault)
{
	if (s->backup[0] != '\0' && s->has_backup_key)
		return ST_OK;
	(void)fault_set(fault, ST_CONFIG, "backups have not been set up");
	fault_next(fault, "Run: %s", "sudo kalpis server setup");
	return ST_CONFIG;
}

bool backups_have_begun(const struct dir *home)
{
	return dir_has(home, PARTS_WORK "/" PARTS_SENT) || dir_has(home, PARTS_WORK "/" PARTS_SAVED);
}

/* --- backups for earlier recovery keys -------------------------------------------------------- */

/* In PARTS_WORK, with a folder's name. */
#define RETIRED "retired-%s" /* its parts are deleted once another key has a complete backup */
#define PRUNED "pruned-%s"   /* the destination has yet to follow */

static enum status prune(const struct parts *former, const struct packing *packed,
                         const struct dir *home, struct fault *fault)
{
	const bool is_retired = dir_has(&former->work, FORMAT(RETIRED, former->name)) &&
	                        packed->skipped.st == ST_OK;
	const char *pruned = FORMAT(PRUNED, former->name);
	struct file_names names;
	enum status st = parts_list(former, &names, fault);

	if (st == ST_OK && is_retired)
		st = dir_put(&former->work, fault, pruned, "%s", "");
	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		const char *name = names.name[i], *current = packing_current(packed, home, name);

		if (!is_retired && current != NULL &&
		    (current[0] == '\0' || !generations_has_erased_data(name, current)))
			continue;
		if ((st = dir_put(&former->work, fault, pruned, "%s", "")) == ST_OK &&
		    !dir_remove(&former->folder, name))
			st = dir_refuse(&former->folder, fault, ST_IO, name);
	}
	file_names_free(&names);
	return st;
}

/* After `packed` has been uploaded: deletes the parts of retired keys, and those of any other
 * earlier key that hold erased data, here and at the destination. Needs the backup's lock. */
static enum status prune_former_keys(const struct parts *p, const struct packing *packed,
                                     const struct dir *home, const struct offsite *to,
                                     struct fault *fault)
{
	struct file_names names = { 0 };
	struct parts former = *p;
	enum status st = dir_list(&p->work, ".", &names, PARTS_MAX);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", p->work.path, fault_reason(st));
	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		const char *name = names.name[i];

		if (fnmatch("kalpis-server-????????????", name, 0) != 0 || strcmp(name, p->name) == 0)
			continue;
		(void)snprintf(former.name, sizeof(former.name), "%s", name);
		former.folder = dir_child(&p->work, name);
		if ((st = prune(&former, packed, home, fault)) != ST_OK ||
		    !dir_has(&p->work, FORMAT(PRUNED, name)) ||
		    (st = offsite_upload(to, name,
		                         ARGV("-r", "--existing", "--ignore-existing", "--delete"),
		                         fault)) != ST_OK)
			continue;
		(void)dir_remove(&p->work, FORMAT(PRUNED, name));
		if (rmdir(former.folder.path) == 0)
			(void)dir_remove(&p->work, FORMAT(RETIRED, name));
	}
	file_names_free(&names);
	return st;
}

/* --- sending ---------------------------------------------------------------------------------- */

/* The mark of a backup that was moved away must not stop the new server. */
static enum status begin(const struct backup *b, const struct offsite *to, struct fault *fault)
{
	struct lineage_mark mark;
	struct lineage l;
	enum status st = destination_read(&mark, b->s, to, fault);

	lineage_read(&l, b->s);
	lineage_adopt(&l, &mark);
	if (st == ST_OK)
		st = lineage_save(&l, &b->s->home, fault);
	lineage_wipe(&l);
	return st == ST_OK ? dir_put(&b->parts.work, fault, PARTS_SENT, "%s", "") : st;
}

/* Before the first upload, checks that the destination has no backup yet. A new server with a copy
 * of another server's settings would otherwise erase that server's backup. */
static enum status claim(const struct backup *b, const struct offsite *to, struct fault *fault)
{
	struct fault listing = { 0 };
	enum status st;

	if (backups_have_begun(&b->s->home))
		return ST_OK;
	if ((st = offsite_test(to, fault)) != ST_OK)
		return st;
	if ((st = offsite_download(to, b->parts.name, ARGV("--list-only"), &listing)) != ST_OK) {
		if (strstr(listing.what, "No such file") != NULL)
			return begin(b, to, fault);
		*fault = listing;
		return st;
	}
	(void)fault_set(fault, ST_EXISTS, "%s already holds another server's backup with this key",
	                to->place);
	fault_next(fault, "To continue that server here, use kalpis server restore. Otherwise move the "
	           "folder %s away.", b->parts.name);
	return ST_EXISTS;
}

static size_t count_parts(const struct parts *p)
{
	struct file_names names;
	const size_t count = parts_list(p, &names, NULL) == ST_OK &&
	                     parts_find(&names, PARTS_SERVER).text[0] != '\0' ? names.count : 0;

	file_names_free(&names);
	return count;
}

/* Fetches local parts that are lost or damaged, because the next upload would otherwise destroy
 * them at the destination too. */
static enum status recover_copy(const struct backup *b, struct fault *fault)
{
	const struct dir *work = &b->parts.work;
	const struct offsite from = backups_destination(b->s, work);
	const size_t count = count_parts(&b->parts);
	const bool lacks_parts = count == 0 || count < dir_number(work, KEPT);
	struct lineage_mark mark;
	enum status st;

	if (!dir_has(work, PARTS_SAVED))
		return ST_OK;
	if (lacks_parts && (st = destination_check(&mark, b->s, fault)) != ST_OK && st != ST_NOT_FOUND)
		return st;
	if (lacks_parts &&
	    (st = checking_fetch(&b->parts, &from, fault)) != ST_OK && st != ST_NOT_FOUND)
		return st;
	return b->is_checking ? checking_repair(&b->parts, &from, fault) : ST_OK;
}

/* Uploads the elections' parts, then the server's part that lists them, and only then deletes old
 * parts. So the destination always holds a complete backup. A part there is replaced only by one
 * that has just been checked. */
static enum status send_parts(const struct backup *b, struct fault *fault)
{
	const struct offsite to = backups_destination(b->s, &b->parts.work);
	const char *compare = b->is_checking ? "--checksum" : "--ignore-existing";
	struct lineage_mark mark;
	enum status st = claim(b, &to, fault);

	if (st != ST_OK || (st = destination_claim(b->s, b->packed.server.text, fault)) != ST_OK ||
	    (st = offsite_upload(&to, b->parts.name, ARGV("-r", compare,
	                                                  "--exclude=" PARTS_SERVER ".*"),
	                         fault)) != ST_OK)
		return st;
	crash_point("server-parts-sent");
	if ((st = destination_check(&mark, b->s, fault)) != ST_OK ||
	    (st = offsite_upload(&to, b->parts.name, ARGV("-r", compare, "--delete-after"), fault)) !=
	        ST_OK ||
	    (st = prune_former_keys(&b->parts, &b->packed, &b->s->home, &to, fault)) != ST_OK)
		return st;
	return dir_put(&b->parts.work, fault, PARTS_SENT, "%s", b->packed.server.text);
}

/* Records the backup in the folder of each running election whose voting had opened. An election
 * that could not be packed is skipped. */
static void tell_elections(struct backup *b, unsigned long long begun)
{
	const struct dir running = dir_child(&b->s->home, FOLDERS_RUNNING);

	for (size_t i = 0; i < b->packed.count; i++) {
		const char *id = FORMAT("%llu", (unsigned long long)b->packed.elections[i].id);
		const struct dir folder = dir_child(&b->s->home, FORMAT(FOLDERS_ELECTIONS "/%s", id));
		struct fault fault = { 0 };

		if (b->packed.elections[i].had_opened && dir_has(&running, id) &&
		    (dir_put(&folder, &fault, SAVED, "%llu", begun) != ST_OK ||
		     (!dir_has(&folder, OPENING_SAVED) &&
		      dir_mark(&folder, &fault, OPENING_SAVED) != ST_OK)))
			b->packed.skipped = fault;
	}
}

/* The local copy is brought up to date even if the destination cannot be reached. */
static enum status update_copy(struct backup *b, struct fault *fault)
{
	struct fault fetching = { 0 };
	const enum status recovered = recover_copy(b, &fetching);
	enum status st = packing_run(&b->packed, &b->parts, b->s,
	                             b->purpose == BACKUPS_COMMAND ? PACKING_PINS : PACKING_ROUTINE,
	                             fault);

	if (st != ST_OK ||
	    (st = dir_put(&b->parts.work, fault, KEPT, "%zu",
	                  recovered == ST_OK ? count_parts(&b->parts) : PARTS_MAX)) != ST_OK)
		return st;
	*fault = fetching;
	return recovered;
}

static enum status back_up(struct backup *b, struct fault *fault)
{
	const struct dir *work = &b->parts.work;
	const unsigned long long begun = clock_unix_min();
	const bool is_by_hand = b->purpose == BACKUPS_COMMAND ||
	                        b->purpose == BACKUPS_PURGE; /* perhaps on a clone */
	char sent[PARTS_NAME_BYTES];
	enum status st;

	if ((b->purpose != BACKUPS_MOVE && (st = stale_check(&b->s->home, fault)) != ST_OK) ||
	    (is_by_hand && (st = challenge_check(b->s, fault)) != ST_OK) ||
	    (st = lineage_create(b->s, fault)) != ST_OK)
		return st;
	b->is_checking = b->purpose == BACKUPS_COMMAND ||
	                 begun - dir_number(work, CHECKED) >= CHECK_MIN;
	parts_clean(&b->parts, &b->s->home);
	if ((st = update_copy(b, fault)) != ST_OK)
		return st;
	(void)dir_get(work, sent, sizeof(sent), PARTS_SENT);
	if (b->purpose != BACKUPS_ROUTINE || b->is_checking ||
	    strcmp(sent, b->packed.server.text) != 0 || dir_has(work, PARTS_PROBLEM) ||
	    dir_has(work, DESTINATION_RESTARTED) ||
	    begun / CONFIRM_MIN != dir_number(work, PARTS_SAVED) / CONFIRM_MIN)
		st = send_parts(b, fault);
	if (st != ST_OK || (b->is_checking && (st = dir_mark(work, fault, CHECKED)) != ST_OK))
		return st;
	b->is_sent = true;
	tell_elections(b, begun);
	if (b->packed.skipped.st == ST_OK)
		return dir_put(work, fault, PARTS_SAVED, "%llu", begun);
	*fault = b->packed.skipped;
	return fault->st;
}

/* Takes the backup's lock. ST_AGAIN: the recovery key was replaced during the wait. */
static enum status open_locked(struct parts *p, int *lock, const struct settings *s,
                               struct fault *fault)
{
	struct settings now;
	enum status st;

	if ((st = backups_check_settings(s, fault)) != ST_OK ||
	    (st = parts_open(p, &s->home, s->backup_key, fault)) != ST_OK ||
	    (st = parts_lock(p, lock, fault)) != ST_OK)
		return st;
	if ((st = settings_read(&now, s->home.path, fault)) == ST_OK &&
	    memcmp(now.backup_key, s->backup_key, sizeof(now.backup_key)) != 0)
		st = fault_set(fault, ST_AGAIN, "the service is busy; try again in a minute");
	settings_release(&now);
	if (st != ST_OK)
		file_unlock(*lock);
	return st;
}

/* A routine backup contacts the backup server only once an hour, as long as nothing changes and the
 * previous backup succeeded. */
enum status backups_make(const struct settings *s, enum backups_purpose purpose,
                         struct fault *fault)
{
	struct backup b = { .s = s, .purpose = purpose };
	int lock;
	enum status st = open_locked(&b.parts, &lock, s, fault);

	if (st != ST_OK)
		return st;
	if ((st = back_up(&b, fault)) == ST_OK ||
	    dir_put(&b.parts.work, NULL, PARTS_PROBLEM, "%s\n%s", fault->what, fault->next) != ST_OK)
		(void)dir_remove(&b.parts.work, PARTS_PROBLEM);
	free(b.packed.elections);
	file_unlock(lock);
	return purpose == BACKUPS_PURGE && b.is_sent ? ST_OK : st;
}

static enum status pack_all(const struct parts *p, const struct settings *s, struct fault *fault)
{
	struct packing packed;
	const enum status st = packing_run(&packed, p, s, PACKING_PINS, fault);

	free(packed.elections);
	if (st != ST_OK || packed.skipped.st == ST_OK)
		return st;
	*fault = packed.skipped;
	return fault->st;
}

/* The second pass only adds STALE_FINAL to the server's part. */
enum status backups_pack_final(const struct settings *s, struct fault *fault)
{
	char held[DIR_TEXT];
	struct parts p;
	enum status st;
	int lock;

	if ((st = stale_await(&s->home, fault)) != ST_OK ||
	    (st = open_locked(&p, &lock, s, fault)) != ST_OK)
		return st;
	if ((st = presence_keeper_end(&s->home, fault)) == ST_OK &&
	    (st = pack_all(&p, s, fault)) == ST_OK &&
	    (st = dir_put(&s->home, fault, STALE_FINAL, "%s",
	                  count_hold_list_unbroken(held, &s->home))) == ST_OK &&
	    (st = pack_all(&p, s, fault)) == ST_OK)
		st = dir_put(&p.work, fault, KEPT, "%zu", count_parts(&p));
	file_unlock(lock);
	return st;
}

/* A backup with the old key first shows that this is the newest copy, and the destination works. */
enum status backups_replace_key(const struct settings *s, struct fault *fault)
{
	struct settings changed;
	struct parts p;
	enum status st;

	if ((st = backups_make(s, BACKUPS_PURGE, fault)) != ST_OK ||
	    (st = parts_open(&p, &s->home, s->backup_key, fault)) != ST_OK ||
	    (st = dir_mark(&p.work, fault, FORMAT(RETIRED, p.name))) != ST_OK ||
	    (st = questions_replace_key(&s->home, fault)) != ST_OK)
		return st;
	crash_point("server-key-replaced");
	if ((st = settings_read(&changed, s->home.path, fault)) == ST_OK)
		st = backups_make(&changed, BACKUPS_COMMAND, fault);
	settings_release(&changed);
	if (st == ST_OK)
		talk_say(TALK_OK, "The backup now needs the new key. All backups for the old key are "
		         "deleted.");
	else
		talk_say(TALK_WAIT, "Keep both keys until a backup has succeeded.");
	return st;
}

enum status backups_purge_local(const struct settings *s, struct fault *fault)
{
	struct parts p;
	enum status st;
	int lock;

	if (!s->has_backup_key)
		return ST_OK;
	if ((st = parts_open(&p, &s->home, s->backup_key, fault)) != ST_OK ||
	    (st = parts_lock(&p, &lock, fault)) != ST_OK)
		return st;
	st = packing_replace_server(&p, s, fault);
	file_unlock(lock);
	return st;
}

void backups_warn_if_off(const struct settings *s)
{
	const struct dir work = dir_child(&s->home, PARTS_WORK);

	if (s->backup[0] == '\0' && backups_have_begun(&s->home))
		talk_say(TALK_WAIT, "Backups are switched off, so earlier ones can still hold erased "
		         "elections, keys and member lists. Switch backups on again with the same "
		         "destination, or delete this server's folder kalpis-server-* both there and in "
		         "%s.", work.path);
}

/* --- automatic backups ------------------------------------------------------------------------ */

/* Returns a number that changes when a running election needs a backup at once. */
static uint64_t urgent_changes(const struct dir *home)
{
	struct file_names running;
	uint64_t stamp = 0;

	if (dir_list(home, FOLDERS_RUNNING, &running, PARTS_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < running.count; i++) {
		const uint64_t id = strtoull(running.name[i], NULL, 10);
		const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);

		stamp += facts_is_in(&folder, LAYOUT_WORK, FACT_OPENED) +
		         election_files_orders_stamp(&folder) +
		         counts_changed_ns(home, id);
	}
	file_names_free(&running);
	return stamp;
}

/* The supervisor reports every change in a running election. The pause limits the share of the time
 * that is spent on looking at them. */
static void await_change(const struct dir *home, uint64_t stamp)
{
	const uint64_t next_ms = clock_mono_ms() + EVERY_MS;

	for (uint64_t begun_us; (begun_us = clock_mono_us()) / 1000 < next_ms &&
	     urgent_changes(home) == stamp; (void)idle_wait((int)(next_ms - begun_us / 1000))) {
		const uint64_t pause_us = 50 * (clock_mono_us() - begun_us);

		(void)usleep((useconds_t)(pause_us < PAUSE_MAX_US ? pause_us : PAUSE_MAX_US));
	}
}

_Noreturn void backups_watch(const char *home)
{
	bool is_failing = false;

	(void)idle_open();
	for (;;) {
		struct fault fault = { 0 };
		struct settings s;
		const bool has_backup = settings_read(&s, home, &fault) == ST_OK && s.backup[0] != '\0';
		const uint64_t stamp = has_backup ? urgent_changes(&s.home) : 0;
		const bool was_failing = is_failing;

		is_failing = has_backup && backups_make(&s, BACKUPS_ROUTINE, &fault) != ST_OK;
		/* This only logs. The monitor reads PARTS_PROBLEM and alerts the operator. */
		if (is_failing && !was_failing)
			LOG_EVENT(LOG_LEVEL_ERROR, "backup-failed", LOG_TEXT("what", fault.what));
		if (has_backup)
			await_change(&s.home, stamp);
		else
			(void)sleep(EVERY_MS / 1000);
		settings_release(&s);
	}
}
