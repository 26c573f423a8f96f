/*
 * control.c: blocks organisers, and stops, resumes, unpublishes and erases elections.
 */
#include "tally-server/hosted/supervisor/operator/control.h"

#include "common/base/crash.h"
#include "common/desk/talk.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/base/layout.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/backups.h"
#include "tally-server/hosted/supervisor/operator/notice.h"
#include "tally-server/hosted/supervisor/operator/replacing.h"

#include <errno.h>
#include <glob.h>
#include <string.h>
#include <unistd.h>

#define ERASING FOLDERS_ELECTIONS "/erasing-%llu"   /* a folder that is being removed */

enum { LOCK_MS = 120000, SWEEPS = 100, SWEEP_PAUSE_US = 100000 };

/* --- organisers ------------------------------------------------------------------------------- */

/* A blocked organiser may have added another address of their own, so all of them are shown. */
static void show_elections(struct store *store, const char *address)
{
	json_t *rows = store_rows(store, "SELECT name, group_concat(address, ', ') AS people FROM "
	                          "elections, organisers WHERE election = id GROUP BY id HAVING "
	                          "creator = ?1 OR max(address = ?1)", "t", address);

	for (size_t i = 0; i < json_array_size(rows); i++)
		talk_say(TALK_LIST, "The election %s remains. Its organisers are: %s",
		         json_text(json_array_get(rows, i), "name"),
		         json_text(json_array_get(rows, i), "people"));
	if (json_array_size(rows) > 0)
		talk_say(TALK_NEXT, "To stop one, run: %s",
		         container_advice("sudo kalpis server election stop NAME").text);
	json_decref(rows);
}

static enum status change_block(struct store *store, const char *given, bool is_lifted,
                                struct fault *fault)
{
	char address[MAIL_ADDRESS_BYTES], mailbox[MAIL_ADDRESS_BYTES];

	if (!tokens_address(address, given))
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address", given);
	if (is_lifted && !tokens_is_blocked(store, address))
		return fault_set(fault, ST_NOT_FOUND, "%s is not blocked", address);
	store_run(store, is_lifted ? "DELETE FROM blocked WHERE address = ?" :
	          "REPLACE INTO blocked VALUES (?)", "t", tokens_mailbox(mailbox, address));
	(void)tokens_revoke(store, 0, address);   /* there may be none */
	if (store->st == ST_OK && is_lifted) {
		talk_say(TALK_OK, "%s is no longer blocked.", mailbox);
	} else if (store->st == ST_OK) {
		talk_say(TALK_OK, "%s can no longer log in or use a token.", mailbox);
		show_elections(store, address);
	}
	return ST_OK;
}

enum status control_block(const struct settings *s, const char *address, bool is_lifted,
                          struct fault *fault)
{
	struct store store;
	json_t *rows = NULL;
	enum status st = store_connect(&store, &s->home, fault);

	if (st == ST_OK && address != NULL)
		st = change_block(&store, address, is_lifted, fault);
	else
		rows = store_rows(&store, "SELECT address FROM blocked ORDER BY address", "");
	for (size_t i = 0; i < json_array_size(rows); i++)
		printf("address=%s\n", json_text(json_array_get(rows, i), "address"));
	if (st == ST_OK && store.st != ST_OK)
		st = dir_refuse(&s->home, fault, store.st, STORE_FILE);
	json_decref(rows);
	store_disconnect(&store);
	return st;
}

/* --- elections -------------------------------------------------------------------------------- */

/* An organiser can choose a name like "7", so a number has priority. */
enum status control_lock(struct store *store, struct record *out, const struct dir *home,
                         const char *election, struct fault *fault)
{
	const uint64_t id = store_number(store, "SELECT id FROM elections WHERE ?1 IN (name, CAST(id "
	                                 "AS TEXT)) ORDER BY name = ?1", "t", election);

	if (id != 0 && records_lock(home, id, LOCK_MS) < 0) {
		(void)fault_set(fault, ST_AGAIN, "the service is busy; try again in a minute");
		return ST_AGAIN;
	}
	if (records_load(store, out, id))
		return ST_OK;
	(void)fault_set(fault, ST_NOT_FOUND, "no election has the number or name \"%s\"", election);
	fault_next(fault, "Run: %s", "sudo kalpis server status");
	return ST_NOT_FOUND;
}

/* The service goes on for a while afterwards, for example to mail the result. */
static bool has_announced_end(const struct dir *home, uint64_t id)
{
	const struct election_dir dir = folders_of_election(home, id);
	json_t *state = json_read(&dir.home, STATE_MEETING_VIEW);
	const char *phase = state != NULL ? json_text(state, "phase") :
	                                    facts_phase_name(facts_load_public(&dir).phase);
	const bool has_ended = strcmp(phase, "final") == 0 || strcmp(phase, "cancelled") == 0;

	json_decref(state);
	return has_ended;
}

/* A finished election is not stopped, because its service still has to delete the member list. */
static enum status check_order(const struct dir *home, const struct record *r, enum takedown old,
                               const struct control_order *order, struct fault *fault)
{
	const bool is_finished = r->is_started && r->service != RECORDS_ALWAYS;
	const bool has_ended = is_finished || (r->is_started && has_announced_end(home, r->id));
	const char *reason = order->reason;

	if (reason[0] != '\0' && text_check(reason, strlen(reason), LIMIT_TEXT_BYTES) != ST_OK)
		return fault_set(fault, ST_FORMAT, "the reason must be one line of at most %d bytes",
		                 LIMIT_TEXT_BYTES);
	if (old == TAKEDOWN_ERASED && order->state != old)
		return fault_set(fault, ST_PHASE, "the election %s has been erased", r->name);
	if (old == TAKEDOWN_NONE && order->state == old)
		return fault_set(fault, ST_PHASE, "the election %s is neither stopped nor unpublished",
		                 r->name);
	if ((order->state == TAKEDOWN_STOPPED && is_finished) ||
	    (order->state == TAKEDOWN_UNPUBLISHED && !has_ended))
		return fault_set(fault, ST_PHASE, "use \"stop\" until an election has finished, and "
		                 "\"unpublish\" afterwards");
	if (order->state != TAKEDOWN_ERASED || order->is_confirmed)
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "this would erase the election %s by %s for good, also from "
	                "the backups", r->name, r->creator);
	if (r->is_started && !has_ended)
		fault_why(fault, "It has not finished. Any uncounted ballots would never be counted here.");
	fault_next(fault, "To go ahead, repeat the command with --yes.");
	return ST_DENIED;
}

static void tell_organisers(struct store *store, const struct settings *s, const struct record *r,
                            const struct control_order *order)
{
	json_t *rows = store_rows(store, "SELECT address, language FROM organisers, elections WHERE "
	                          "election = id AND id = ?", "n", r->id);
	char origin[SETTINGS_ORIGIN_BYTES], help[TALK_LINE], text[DIR_TEXT];

	settings_origin(origin, s, r->name);
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const char *to = json_text(json_array_get(rows, i), "address");
		const char *tag = json_text(json_array_get(rows, i), "language");

		(void)snprintf(help, sizeof(help), words_in(tag, "The members have not been mailed about "
		               "this. You can reach the operator at %s."), s->contact);
		(void)snprintf(text, sizeof(text), "%s\n\n%s\n\n%s%s%s",
		               words_in(tag, takedown_sentence(order->state)), origin, order->reason,
		               order->reason[0] == '\0' ? "" : "\n\n", help);
		if (notice_send_to(s, to, words_in(tag, "A message from the operator about your election"),
		                   text, NULL) != ST_OK)
			talk_say(TALK_WAIT, "The organiser %s could not be mailed. Please tell them.", to);
	}
	json_decref(rows);
}

/* --- erasing ---------------------------------------------------------------------------------- */

/* The folder is first moved away in one step, so that no backup packs a part of it. */
static enum status remove_files(const struct dir *home, uint64_t id, struct fault *fault)
{
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, id);
	const struct dir moved = dir_child(home, FORMAT(ERASING, (unsigned long long)id));
	enum status st;

	folders_discard(home, &moved);
	if (dir_has(&election, ".") &&
	    (st = dir_rename(home, fault, election.path, moved.path)) != ST_OK)
		return st;
	crash_point("erase-removed");
	folders_discard(home, &moved);
	folders_remove_election(home, id);
	if (!dir_has(&moved, "."))
		return ST_OK;
	return fault_set(fault, ST_IO, "%s could not be removed; repeat the command", moved.path);
}

/* A change of FOLDERS_LAST_ERASED deletes the older copies of the database too. If backups have
 * been switched off, only this server's own copy can be reached. */
static enum status purge_backups(const struct settings *s, uint64_t id, struct fault *fault)
{
	FILE *f = fopen(dir_path(&s->home, FOLDERS_LAST_ERASED).text, "ae");
	const bool is_written = f != NULL && fputc('.', f) != EOF;
	const char *parts = FORMAT(PARTS_WORK "/*/{%llu.*," PARTS_SERVER ".*-%d%c.*}",
	                           (unsigned long long)id, GENERATIONS_DRAFT, GENERATIONS_SET_ASIDE);
	enum status st = ST_OK;
	glob_t found;

	if (f == NULL || fclose(f) != 0 || !is_written)
		return dir_refuse(&s->home, fault, file_status(errno), FOLDERS_LAST_ERASED);
	if (s->backup[0] != '\0') {
		if ((st = backups_make(s, BACKUPS_PURGE, fault)) != ST_OK)
			fault_why(fault, "The election may remain in the backups until the next one succeeds.");
		return st;
	}
	if (glob(dir_path(&s->home, parts).text, GLOB_BRACE, NULL, &found) == 0) {
		for (size_t i = 0; i < found.gl_pathc; i++)
			if (unlink(found.gl_pathv[i]) != 0)
				st = dir_refuse(&s->home, fault, file_status(errno), found.gl_pathv[i]);
		globfree(&found);
	}
	return st == ST_OK ? backups_purge_local(s, fault) : st;
}

static void say_what_remains(const struct dir *home, const struct record *r)
{
	for (int i = 0; i < SWEEPS && !folders_sweep(home); i++)
		(void)usleep(SWEEP_PAUSE_US);
	if (!folders_sweep(home))
		talk_say(TALK_WAIT, "The gateway's encrypted files remain in %s until the web processes "
		         "run again.", dir_path(home, FOLDERS_DISCARDED).text);
	if (r->is_started)
		talk_say(TALK_PLAIN, "The server keeps the election's host name, the notice there, and the "
		         "addresses of those who created it and last changed it. Copies that partners, "
		         "members or the backup server have made are not affected.");
}

/* Nothing says "erased" before the files are gone, and nobody is mailed before the backups are. The
 * row of a started election stays, so that its address keeps the notice. */
static enum status erase(struct store *store, const struct settings *s, const struct record *r,
                         const struct control_order *order, struct fault *fault)
{
	const struct dir record = folders_of(&s->home, COUNTS_FOLDER, r->id);
	enum status st;

	crash_point("erase-stopped");
	if ((st = remove_files(&s->home, r->id, fault)) != ST_OK)
		return st;
	store_run(store, "UPDATE elections SET service = ?, has_lease = 0, summary = '{}' WHERE id = ?",
	          "nn", (uint64_t)RECORDS_NEVER, r->id);
	if ((st = takedown_set(store, &s->home, r, TAKEDOWN_ERASED, order->reason, fault)) != ST_OK)
		return st;
	folders_remove(&record);
	crash_point("erase-recorded");
	if ((st = purge_backups(s, r->id, fault)) != ST_OK) {
		talk_say(TALK_NEXT, "The organisers have not been told yet. Correct the problem below, and "
		         "repeat the command.");
		return st;
	}
	tell_organisers(store, s, r, order);
	crash_point("erase-announced");
	store_run(store, "DELETE FROM organisers WHERE election = ?", "n", r->id);
	store_run(store, "DELETE FROM tellers WHERE election = ?", "n", r->id);
	store_run(store, "DELETE FROM elections WHERE id = ? AND NOT is_started", "n", r->id);
	if (store->st != ST_OK)
		return dir_refuse(&s->home, fault, store->st, STORE_FILE);
	return purge_backups(s, r->id, fault);   /* for the organisers' addresses */
}

/* --- the command ------------------------------------------------------------------------------ */

static enum status carry_out(struct store *store, const struct settings *s,
                             const struct control_order *order, struct fault *fault)
{
	enum takedown old, first;
	struct record r;
	enum status st = control_lock(store, &r, &s->home, order->election, fault);

	if (st != ST_OK)
		return st;
	old = takedown_state(store, r.id);
	first = order->state == TAKEDOWN_ERASED && old != TAKEDOWN_ERASED ? TAKEDOWN_STOPPED :
	                                                                    order->state;
	if ((st = check_order(&s->home, &r, old, order, fault)) != ST_OK ||
	    (st = replacing_settle(store, &s->home, r.id, fault)) != ST_OK ||
	    (first == TAKEDOWN_NONE &&
	     (st = takedown_note_stop(store, &s->home, r.id, fault)) != ST_OK) ||
	    (st = takedown_set(store, &s->home, &r, first, order->reason, fault)) != ST_OK ||
	    (first >= TAKEDOWN_STOPPED && (st = takedown_await(store, &s->home, r.id, fault)) != ST_OK))
		return st;
	if (order->state != TAKEDOWN_ERASED)
		tell_organisers(store, s, &r, order);
	else if ((st = erase(store, s, &r, order, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "%s: %s", r.name, talk_word(takedown_sentence(order->state)));
	if (order->state == TAKEDOWN_ERASED) {
		say_what_remains(&s->home, &r);
		backups_warn_if_off(s);
	}
	return ST_OK;
}

enum status control_election(const struct settings *s, const struct control_order *order,
                             struct fault *fault)
{
	struct store store;
	enum status st = store_connect(&store, &s->home, fault);

	if (st == ST_OK)
		st = carry_out(&store, s, order, fault);
	store_disconnect(&store);
	return st;
}
