/*
 * replacing.c: stops an election, sets its folder aside, exchanges it for the prepared one, and
 * starts the election again.
 */
#include "tally-server/hosted/supervisor/operator/replacing.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/gap_question.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/monitor.h"
#include "tally-server/hosted/supervisor/operator/packing.h"

#include <string.h>
#include <unistd.h>

/* In the home folder, while a restore has stopped this election: its takedown state before. */
#define STOPPED PARTS_WORK "/stopped-%llu"
/* In PARTS_UNFINISHED, beside a restore log with one entry: the restore's --at and --undo. */
#define OPTIONS "options"

struct replacing {
	struct store *store;
	const struct settings *s;
	const struct record *r;
	struct staging_request request;
	struct staging_outcome outcome;
	struct dir folder;
	char options[FORMAT_BYTES];   /* "": the restore goes back no further than necessary */
	struct part_name aside;
	struct presence_return how;
};

static struct container_advice resume_command(unsigned long long id)
{
	return container_advice(FORMAT("sudo kalpis server election resume %llu", id));
}

bool replacing_asks_chair(const struct dir *home, uint64_t id)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);
	json_t *view = json_read(&folder, STATE_MEETING_VIEW);
	const bool is_open = json_is_object(json_object_get(json_object_get(view, "meeting"), "vote"));

	json_decref(view);
	if (!is_open)
		return false;
	talk_say(TALK_WAIT, "Meeting %llu stays stopped, because its open vote may have been counted "
	         "after the backup, and a second count could reveal votes. Ask the chair. If the "
	         "result was shown, the chair must abandon that vote instead of counting it.",
	         (unsigned long long)id);
	talk_say(TALK_NEXT, "Then run: %s", resume_command(id).text);
	return true;
}

/* --- stopping and starting -------------------------------------------------------------------- */

static enum status stop(const struct replacing *j, struct fault *fault)
{
	const struct dir *home = &j->s->home;
	const uint64_t id = j->r->id;
	const char *stopped = FORMAT(STOPPED, (unsigned long long)id);
	enum status st = dir_has(home, stopped) ? ST_OK :
	                 dir_put(home, fault, stopped, "%d", (int)takedown_state(j->store, id));

	if (st != ST_OK)
		return st;
	store_run(j->store, "INSERT INTO takedowns VALUES (?1, ?2, ?3, '') ON CONFLICT DO UPDATE SET "
	          "state = ?2", "nnn", id, (uint64_t)TAKEDOWN_STOPPED, clock_unix_s());
	st = takedown_publish(j->store, home, id, fault);
	return st == ST_OK ? takedown_await(j->store, home, id, fault) : st;
}

static enum status resume(const struct replacing *j, struct fault *fault)
{
	const struct dir *home = &j->s->home;
	const unsigned long long id = j->r->id;
	const uint64_t old = dir_number(home, FORMAT(STOPPED, id));
	enum status st;

	if (!dir_has(home, FORMAT(STOPPED, id)))
		return ST_OK;
	if (old == TAKEDOWN_NONE) {
		st = takedown_set(j->store, home, j->r, TAKEDOWN_NONE, "", fault);
	} else {
		talk_say(TALK_NEXT, "To make the election available again, run: %s",
		         resume_command(id).text);
		store_run(j->store, "UPDATE takedowns SET state = ? WHERE election = ?", "nn", old,
		          j->r->id);
		st = takedown_publish(j->store, home, id, fault);
	}
	if (st == ST_OK)
		(void)dir_remove(home, FORMAT(STOPPED, id));
	return st;
}

/* --- before the exchange ---------------------------------------------------------------------- */

/* Brings the server's own copy of the backup up to date. The next backup uploads it. */
static enum status pack(const struct replacing *j, struct fault *fault)
{
	struct packing packed;
	const enum status st = packing_run(&packed, j->request.parts, j->s, PACKING_ROUTINE, fault);

	free(packed.elections);
	return st;
}

/* A meeting's files cannot be combined, so its own folder becomes the newest part. */
static enum status prepare(struct replacing *j, bool is_trial, struct fault *fault)
{
	struct staging_request request = j->request;
	struct file_names names = { 0 };
	enum status st = j->options[0] == '\0' && facts_is(&j->folder, FACT_MEETING_VIEW) ?
	                 pack(j, fault) : ST_OK;

	request.is_trial = is_trial;
	request.names = &names;
	if (st == ST_OK && (st = parts_list(request.parts, &names, fault)) == ST_OK)
		st = staging_prepare(&j->outcome, &request, fault);
	file_names_free(&names);
	return st;
}

static enum status ask_to_confirm(const struct replacing *j, struct fault *fault)
{
	const struct restore_log_entry *entry = &j->outcome.entry;
	const unsigned long long dropped = entry->dropped;

	(void)fault_set(fault, ST_EXISTS, "the election %s is still on the disk", j->r->name);
	fault_why(fault, words_count(words_locale(), "Restoring it would drop %llu recorded ballot. %s",
	                             "Restoring it would drop %llu recorded ballots. %s", dropped),
	          dropped, entry->loss != RESTORE_LOG_UNKNOWN ? "" :
	          fault_word("Any ballots cast after the newest readable copy are lost."));
	fault_next(fault, "To go ahead, repeat the command with --yes.");
	return ST_EXISTS;
}

/* --- the exchange ----------------------------------------------------------------------------- */

/* The spool may have ballots that still await their receipt. Members need not be told of a restore
 * that keeps it, unless they have yet to hear of an earlier one. */
static enum status keep_spool(const struct replacing *j, struct fault *fault)
{
	const struct dir *old = &j->request.folder, work = dir_child(&j->folder, LAYOUT_WORK);
	struct restore_log_entry entry = j->outcome.entry;
	const struct restore_log_entry logged = restore_log_get(&work, 0);

	for (const char *const *name = FOLDERS_GATEWAY_WRITES; *name != NULL; name++)
		if (dir_rename(old, NULL, *name, dir_path(&j->folder, *name).text) != ST_OK)
			return ST_OK;
	if (logged.unix_s != entry.unix_s || logged.loss == RESTORE_LOG_UNKNOWN ||
	    (facts_is_in(old, LAYOUT_WORK, FACT_RESTORED) &&
	     restore_log_get(&work, 1).loss != RESTORE_LOG_NOTHING))
		return ST_OK;
	entry.loss = RESTORE_LOG_NOTHING;
	return restore_log_put(&work, &entry, fault);
}

static enum status exchange(struct replacing *j, struct fault *fault)
{
	const struct dir *prepared = &j->request.folder, note = dir_child(prepared, PARTS_UNFINISHED);
	enum status st;

	crash_point("restore-stopped");
	if ((st = counts_record(&j->s->home, j->r->id, fault)) != ST_OK ||
	    (st = prepare(j, false, fault)) != ST_OK ||
	    (st = dir_make(&note, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = dir_put(&note, fault, OPTIONS, "%s", j->options)) != ST_OK ||
	    (st = restore_log_put(&note, &j->outcome.entry, fault)) != ST_OK)
		return st;
	crash_point("restore-prepared");
	if (dir_has(&j->folder, ".") &&
	    (st = packing_set_aside(&j->aside, j->request.parts, &j->s->home, j->r,
	                            j->outcome.has_own_orders &&
	                            facts_is_in(prepared, LAYOUT_WORK, FACT_OPENED), fault)) != ST_OK)
		return st;
	if (j->outcome.drops_end && (st = count_hold_drop_end(&j->s->home, j->r->id, fault)) != ST_OK)
		return st;
	sync();
	crash_point("restore-set-aside");
	if ((st = folders_swap(prepared, &j->folder, fault)) != ST_OK)
		return st;
	crash_point("restore-swapped");
	return j->outcome.keeps_chain ? keep_spool(j, fault) : ST_OK;
}

/* Records the exchange outside the election's folder. This can be repeated. */
static enum status record_exchange(struct store *store, const struct dir *home, uint64_t id,
                                   struct fault *fault)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);
	const struct dir note = dir_child(&folder, PARTS_UNFINISHED);
	char options[FORMAT_BYTES];
	enum status st;

	if (!dir_get(&note, options, sizeof(options), OPTIONS))
		return ST_OK;
	if (options[0] != '\0' &&
	    (st = counts_begin_history(home, id, restore_log_get(&note, 0).unix_s, fault)) != ST_OK)
		return st;
	/* The ports may have been released while the folder was empty. */
	store_run(store, "UPDATE elections SET revision = revision + 1, has_lease = is_started, "
	          "is_stale = 1 WHERE id = ?", "n", id);
	return folders_make_election(home, id, fault);
}

enum status replacing_settle(struct store *store, const struct dir *home, uint64_t id,
                             struct fault *fault)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);
	const struct dir note = dir_child(&folder, PARTS_UNFINISHED);
	const enum status st = record_exchange(store, home, id, fault);

	if (st == ST_OK) {
		(void)dir_remove(home, FORMAT(STOPPED, (unsigned long long)id));
		folders_remove(&note);
	}
	return st;
}

static enum status finish(struct replacing *j, bool has_record, struct fault *fault)
{
	const struct dir *home = &j->s->home, note = dir_child(&j->folder, PARTS_UNFINISHED);
	const struct restore_log_entry entry = restore_log_get(&note, 0);
	const unsigned long long id = j->r->id;
	struct fault ignored;
	enum status st = record_exchange(j->store, home, id, fault);

	j->how.since_min = entry.backup_min;
	if (st != ST_OK || (st = presence_keeper_resume_one(home, id, j->how, fault)) != ST_OK)
		return st;
	crash_point("restore-finished");
	staging_report(id, &entry);
	(void)!monitor_note_outage(home, id, (struct lost_time_span){ entry.unix_s / 60,
	                           clock_unix_min() }, false);
	gap_question_advise_on(home, id);
	if (!has_record && replacing_asks_chair(home, id))
		(void)dir_remove(home, FORMAT(STOPPED, id));
	if ((st = resume(j, fault)) != ST_OK)
		return st;
	folders_remove(&note);
	(void)pack(j, &ignored);   /* the next backup reports a failure */
	if (j->aside.text[0] != '\0' && dir_has(&j->request.parts->folder, j->aside.text)) {
		talk_say(TALK_PLAIN, "The replaced state is set aside for a week, or until the election's "
		         "key or member list is erased. To put it back, run:");
		printf("%s --election %llu --undo\n", container_advice("sudo kalpis server restore").text,
		       id);
	}
	return ST_OK;
}

/* A trial comes first, so that most refusals do not interrupt voting. */
enum status replacing_run(struct store *store, const struct settings *s, const struct record *r,
                          struct staging_request request, bool is_confirmed, enum gap_answer answer,
                          struct fault *fault)
{
	struct replacing j = { .store = store, .s = s, .r = r, .request = request,
	                       .folder = folders_of(&s->home, FOLDERS_ELECTIONS, r->id) };
	const bool is_there = packing_stage(&j.request.stage, &s->home, r);
	const bool has_record = counts_has_record(&s->home, r->id);
	char begun[FORMAT_BYTES];
	struct fault ignored;
	enum status st;

	j.how = (struct presence_return){ .is_restore = !dir_has(&j.folder, IN_WORK(PRESENCE_FILE)),
		                              .answer = answer };
	(void)format_into(j.options, "%s%s", request.time != NULL ? request.time : "",
	                  request.is_undo ? " undo" : "");
	if (dir_get(&j.folder, begun, sizeof(begun), PARTS_UNFINISHED "/" OPTIONS) &&
	    ((st = finish(&j, has_record, fault)) != ST_OK || strcmp(begun, j.options) == 0))
		return st;
	st = prepare(&j, true, fault);
	/* If no part has the codes, the election's own folder becomes one. */
	if (j.outcome.is_too_early && !request.is_undo && (st = pack(&j, fault)) == ST_OK)
		st = prepare(&j, true, fault);
	if (st != ST_OK)
		return st;
	if (is_there && !is_confirmed)
		return ask_to_confirm(&j, fault);
	if ((st = stop(&j, fault)) == ST_OK && (st = exchange(&j, fault)) == ST_OK)
		return finish(&j, has_record, fault);
	if (!dir_has(&j.folder, PARTS_UNFINISHED))
		(void)resume(&j, &ignored);   /* the first failure is reported */
	return st;
}
