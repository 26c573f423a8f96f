/*
 * recovery.c: takes the backup's destination over for a stopped copy, and lets it run again.
 */
#include "tally-server/hosted/supervisor/copies/recovery.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "tally-server/hosted/election/backup/draft_restore.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/supervisor/copies/challenge.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/copies/gap_question.h"
#include "tally-server/hosted/supervisor/copies/merging.h"
#include "tally-server/hosted/supervisor/copies/moving.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/monitor.h"
#include "tally-server/hosted/supervisor/operator/backups.h"
#include "tally-server/hosted/supervisor/operator/overview.h"
#include "tally-server/hosted/supervisor/operator/replacing.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* In PARTS_WORK, beside the other copy's parts. */
#define OTHER_HOME PARTS_SCRATCH "/home"
#define SCRATCH    PARTS_SCRATCH "/scratch"

/* --- asking the witnesses --------------------------------------------------------------------- */

/* Sets *is_confirmed if the destination has this copy's last mark, and no start is in doubt. */
static enum status check_destination(bool *is_confirmed, const struct settings *s,
                                     struct fault *fault)
{
	const struct dir work = dir_child(&s->home, PARTS_WORK);
	struct lineage_mark mark;
	enum status st = backups_check_settings(s, fault);

	*is_confirmed = st == ST_OK && (st = destination_check(&mark, s, fault)) == ST_OK &&
	                destination_is_current(s, &mark) &&
	                !count_hold_has_doubt(&s->home, dir_number(&work, DESTINATION_LACKED)) &&
	                !(dir_has(&work, DESTINATION_RESTARTED) && dir_has(&work, PARTS_PROBLEM));
	return st;
}

enum cli_exit recovery_check(const struct settings *s)
{
	struct fault fault = { 0 }, ignored;
	bool is_confirmed = false;
	const enum status st = stale_is_set(&s->home) ? ST_OK :
	                       check_destination(&is_confirmed, s, &fault);

	if (stale_is_set(&s->home) || challenge_check(s, &ignored) != ST_OK) {
		printf("copy=%s\n", stale_read(&s->home).cause == STALE_MOVED ? "moved" : "stale");
		return CLI_NO;
	}
	printf("copy=%s\n", is_confirmed ? "newest" : "unchecked");
	if (st != ST_OK)
		(void)cli_fault(&fault);   /* only for its message */
	return is_confirmed ? CLI_YES : CLI_UNSURE;
}

/* This copy's own backup is completed, so that the live one can merge it. */
static enum status refuse_beside(const struct settings *s, struct fault *fault)
{
	struct fault ignored;

	if (stale_is_set(&s->home) && backups_pack_final(s, &ignored) == ST_OK)
		fault_next(fault, "To add this disk's ballots to it, copy the folder %s to that machine, "
		           "give it to the user kalpis-server, and run there: %s",
		           dir_path(&s->home, PARTS_WORK).text, "sudo kalpis server recover FOLDER");
	return ST_EXISTS;
}

enum status recovery_ask(struct fault *fault)
{
	unsigned int choice = 0;

	if (talk_is_terminal() &&
	    talk_choose(&choice, 2, "Type 1 to go ahead, or 2 to change nothing") == ST_OK &&
	    choice == 1)
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "nothing was changed");
	fault_why(fault, "This step needs your consent.");
	if (!talk_is_terminal())
		fault_next(fault, "To go ahead, repeat the command with --yes.");
	return ST_DENIED;
}

/* --- continuing ------------------------------------------------------------------------------- */

/* Begins a new epoch, in which every mark so far is settled. Once it is uploaded, the other copy
 * stops. Without needs_destination, the next backup may do that. */
static enum status take_over(const struct settings *s, bool needs_destination, struct fault *fault)
{
	const struct dir work = dir_child(&s->home, PARTS_WORK);
	const struct offsite place = backups_destination(s, &work);
	const struct stale stale = stale_read(&s->home);
	struct lineage_mark there = { 0 };
	struct lineage l;
	enum status st = backups_check_settings(s, fault);

	if (st == ST_OK)
		st = destination_read(&there, s, &place, fault);
	if (st != ST_OK && needs_destination)
		return st;
	lineage_read(&l, s);
	lineage_settle(&l, lineage_is_before(&there, &stale.other) ? &stale.other : &there);
	if (st == ST_OK)
		st = destination_write(s, &l, fault);
	if (st != ST_OK && !needs_destination)
		st = lineage_save(&l, &s->home, fault);
	lineage_wipe(&l);
	return st != ST_OK || s->backup[0] == '\0' ? st : dir_put(&work, fault, PARTS_SENT, "%s", "");
}

static enum status resume(const struct settings *s, struct presence_return how, struct fault *fault)
{
	enum status st;

	if ((st = presence_keeper_resume(&s->home, how, fault)) != ST_OK ||
	    (st = stale_clear(&s->home, fault)) != ST_OK)
		return st;
	gap_question_advise(&s->home);
	talk_say(TALK_OK, "The server continues on this machine. Keep any other copy switched off.");
	talk_say(TALK_NEXT, "Run: %s", container_advice("sudo kalpis server status").text);
	return ST_OK;
}

/* Runs `act` under the backup's lock, and then lets the copy run. */
static enum status resume_after(const struct settings *s,
                                enum status (*act)(const struct settings *, struct fault *),
                                struct presence_return how, struct fault *fault)
{
	const struct parts p = { .work = dir_child(&s->home, PARTS_WORK) };
	enum status st;
	int lock;

	if ((st = stale_await(&s->home, fault)) != ST_OK ||
	    (st = dir_make(&p.work, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = parts_lock(&p, &lock, fault)) != ST_OK)
		return st;
	if ((st = act(s, fault)) == ST_OK)
		st = resume(s, how, fault);
	file_unlock(lock);
	return st;
}

static void offer_overruling(void)
{
	talk_say(TALK_PLAIN, "If the backup cannot be used, you can give up the other state with: %s",
	         container_advice("sudo kalpis server recover --overrule").text);
}

/* Explains why the other state could not be read. Nothing has been uploaded yet, so any lack of
 * space is on this disk. */
static enum status refuse_unread(const struct settings *s, bool may_overrule, enum status st,
                                 struct fault *fault)
{
	if (monitor_free_mb(&s->home) == 0 || strstr(fault->what, "No space left") != NULL) {
		(void)fault_set(fault, st, "this server's own disk is full");
		fault_why(fault, "The backup must be downloaded to %s before it can be checked.",
		          s->home.path);
		fault_next(fault, "Free at least 1 GB, but delete none of the elections' files. Then "
		                  "repeat this command.");
	} else if (may_overrule) {
		offer_overruling();
	}
	return fault->st = st;
}

static enum status claim_destination(const struct settings *s, struct fault *fault)
{
	return destination_claim(s, "", fault);
}

/* The new machine may have run without leaving a mark. An answer other than yes is consent. */
static enum status call_off_move(const struct settings *s, struct recovery_request request,
                                 struct fault *fault)
{
	const struct decision_evidence e = {
		.has_moved = true, .has_consent = request.is_confirmed || request.answer == GAP_NO
	};
	struct presence_return how = { .answer = request.answer,
		                           .since_min = stale_read(&s->home).since_min };
	enum status st = ST_OK;

	if (!decision_take(&e).may_recover) {
		talk_say(TALK_WAIT, "The backups cannot show whether the new machine has run.");
		talk_say(TALK_PLAIN,
		         "If it has run, it may have ballots. Switch it off, copy its backup "
		         "folder here, give that to the user kalpis-server, and run: %s",
		         container_advice("sudo kalpis server recover FOLDER").text);
		offer_overruling();
		if (talk_is_terminal() && how.answer == GAP_UNKNOWN)
			st = gap_question_ask_since(&how.answer, how.since_min, fault);
		if (st == ST_OK && (how.answer == GAP_YES || !talk_is_terminal()))
			st = recovery_ask(fault);
	}
	return st == ST_OK ? resume_after(s, claim_destination, how, fault) : st;
}

/* --- continuing without the other state ------------------------------------------------------- */

/* Returns the time to which the operator says that the disk was rolled back, or 0. */
static uint64_t declared_min(const struct dir *home)
{
	const struct stale stale = stale_read(home);

	return stale.cause == STALE_MERGING ? stale.other.unix_min : 0;
}

/* The service takes a restore of a finished election for harmless, unless its list says otherwise
 * (election/online/service/restores.c). */
static enum status restate_result(struct store *store, const struct dir *work, uint64_t id,
                                  unsigned long long since_min, struct fault *fault)
{
	char list[DIR_TEXT];

	(void)dir_get(work, list, sizeof(list), STATE_RESTORES);
	store_run(store, "UPDATE elections SET is_stale = 1, ran = 0 WHERE id = ?", "n", id);
	return strstr(list, FORMAT("%llu 1\n", since_min)) != NULL ? ST_OK :
	       dir_put(work, fault, STATE_RESTORES, "%s%llu 1\n", list, since_min);
}

/* The election was over, so only declines and lots can be missing. Its organiser is told. */
static enum status note_lost_decisions(struct store *store, const struct dir *folder, uint64_t id,
                                       struct restore_log_entry entry, struct fault *fault)
{
	if (!dir_has(folder, API_RESULT) || dir_has(folder, IN_WORK(OFFER_FILE)))
		return ST_OK;
	store_run(store, "UPDATE elections SET is_stale = 1, ran = 0 WHERE id = ?", "n", id);
	return merging_note_loss(folder, entry, fault);
}

/* With partners, the other servers have every ballot, and the node has guards of its own. */
static enum status note_loss(struct store *store, const struct dir *home, const json_t *row,
                             struct fault *fault)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, json_uint(row, "id"));
	const struct dir work = dir_child(&folder, LAYOUT_WORK);
	const struct stale stale = stale_read(home);
	const uint64_t declared = declared_min(home), over_min = facts_since(&work, FACT_OVER);
	const struct restore_log_entry entry = {
		.backup_min = declared != 0 ? declared :
		              stale.own.unix_min != 0 ? stale.own.unix_min : stale.since_min,
		.loss = RESTORE_LOG_UNKNOWN
	};
	struct record r;
	enum status st = ST_OK;

	if (!records_parse(&r, row) ||
	    (count_hold_is_unbroken(home, r.id) &&
	     (st = count_guard_note_held_end(&work, entry.backup_min, fault)) != ST_OK))
		return st;
	count_hold_forget(home, r.id);
	if (!count_hold_may_have_been_released(home, r.id)) /* the operator gives those ballots up */
		(void)dir_remove(&work, DOUBTS_MISSING);
	if (!r.is_started)
		return draft_restore_announce(&work, NULL, entry.backup_min, fault);
	if (!dir_has(&work, ".") || (over_min == 0 && r.service != RECORDS_ALWAYS))
		return ST_OK;
	if (over_min != 0 && (declared == 0 || over_min < declared))
		return note_lost_decisions(store, &folder, r.id, entry, fault);
	if ((declared == 0 && (st = dir_mark(&work, fault, HISTORIES_OVERRULED)) != ST_OK) ||
	    dir_has(&work, OFFER_FILE) ||
	    (over_min != 0 && (st = restate_result(store, &work, r.id, declared, fault)) != ST_OK) ||
	    (st = merging_note_loss(&folder, entry, fault)) != ST_OK)
		return st;
	if (!replacing_asks_chair(home, r.id))
		return ST_OK;
	return takedown_set(store, home, &r, TAKEDOWN_STOPPED, "", fault);
}

/* A declared rollback begins no epoch, so a newer backup that turns up can still be merged. */
static enum status note_losses(const struct settings *s, struct fault *fault)
{
	enum status st = stale_each_election(&s->home, "TRUE", note_loss, fault);

	if (st == ST_OK && declared_min(&s->home) == 0)
		st = take_over(s, false, fault);
	return st;
}

static enum status give_up(const struct settings *s, struct fault *fault)
{
	return resume_after(s, note_losses, (struct presence_return){ true, GAP_YES, 0 }, fault);
}

static void advise_declaring(void)
{
	talk_say(TALK_PLAIN, "If this machine was restored from a snapshot, give the snapshot's time "
	         "in UTC, like this: %s",
	         container_advice("sudo kalpis server recover --rolled-back 2027-03-01T18:00Z").text);
}

enum status recovery_overrule(const struct settings *s, bool is_confirmed, struct fault *fault)
{
	bool is_marked;

	(void)check_destination(&is_marked, s, fault);   /* this may stop the copy */
	if (!stale_is_set(&s->home)) {
		advise_declaring();
		return fault_set(fault, ST_PHASE, "the server has not stopped, so nothing was changed");
	}
	if (is_confirmed)
		return give_up(s, fault);
	(void)fault_set(fault, ST_DENIED, "this would give up the other copy's ballots, changes and "
	                "elections, and delete its backups");
	fault_why(fault, "Codes that were cancelled there would work again. Members would be told, and "
	          "each result would say what you did.");
	fault_next(fault, "To go ahead, repeat the command with --yes.");
	return ST_DENIED;
}

static void advise_mounting(const struct settings *s)
{
	if (overview_warn_of_destination(s))
		talk_say(TALK_WAIT, "A backup disk that is not mounted may hold newer ballots. If there is "
		         "one, mount it first, and then repeat this command.");
}

/* `st` and *fault come from the attempt to read the destination. */
static enum status declare(const struct settings *s, struct recovery_request request,
                           enum status st, struct fault *fault)
{
	const struct lineage_mark mark = { .unix_min = request.rolled_back_min };
	char when[CLOCK_TEXT_BYTES];

	if (st == ST_OK) {
		talk_say(TALK_WAIT, "No newer backup was found.");
		advise_mounting(s);
	} else if (s->backup[0] != '\0') {
		talk_fault(fault);
		talk_say(TALK_WAIT, "The backups could not be checked, and may hold the missing ballots. "
		         "If you can, fix that first, and then repeat this command.");
	}
	clock_format_here(when, mark.unix_min);
	talk_say(TALK_WAIT, "Ballots, nominations and changes from %s until the rollback are missing, "
	         "and codes that were cancelled in that time work again.", when);
	talk_say(TALK_PLAIN, "The organisers and members of every election that was not over by then "
	         "will be told. Members can vote again while voting is open. Each result will say that "
	         "votes may have been lost. This cannot be taken back.");
	if ((!request.is_confirmed && (st = recovery_ask(fault)) != ST_OK) ||
	    (st = stale_set(s, STALE_MERGING, &mark, fault)) != ST_OK)
		return st;
	return give_up(s, fault);
}

/* --- finding out what has happened ------------------------------------------------------------ */

static enum status refuse_former_place(const char *place, struct fault *fault)
{
	(void)fault_set(fault, ST_EXISTS, "the newer copy has sent its later backups to %s", place);
	fault_next(fault, "Run: %s", FORMAT("sudo kalpis server recover %s",
	                                    cli_typed((char[CLI_TYPED_BYTES]){ 0 }, place)));
	return ST_EXISTS;
}

enum status recovery_begin(const struct settings *s, bool *needs_merge,
                           struct recovery_request request, struct fault *fault)
{
	bool is_marked;
	enum status st = check_destination(&is_marked, s, fault);
	const struct stale stale = stale_read(&s->home);

	*needs_merge = false;
	if (challenge_check(s, fault) != ST_OK)
		return refuse_beside(s, fault);
	if (declared_min(&s->home) != 0)   /* that command was interrupted */
		return give_up(s, fault);
	if (!request.has_place && stale.other.next_place[0] != '\0' &&
	    strcmp(stale.other.next_place, s->backup) != 0)
		return refuse_former_place(stale.other.next_place, fault);
	if (request.has_place || st == ST_EXISTS) {
		*needs_merge = true;
		return ST_OK;
	}
	if (request.rolled_back_min != 0 && (!stale_is_set(&s->home) || stale.cause == STALE_MOVED))
		return declare(s, request, st, fault);
	if (stale_is_set(&s->home) && st != ST_OK)
		return refuse_unread(s, true, st, fault);
	if (stale_is_set(&s->home))
		return call_off_move(s, request, fault);
	if (is_marked && destination_is_remote(s))
		talk_say(TALK_OK, "This is the newest copy of the server, so nothing was changed.");
	else
		talk_say(TALK_WAIT, "The backups cannot confirm that this is the newest copy of the "
		         "server. Nothing was changed.");
	if (st == ST_OK && !is_marked)
		advise_mounting(s);
	advise_declaring();
	return st;
}

/* --- merging ---------------------------------------------------------------------------------- */

/* Downloads the other copy's parts, and unpacks its database and settings. */
static enum status fetch(struct merging *m, const struct offsite *from, struct fault *fault)
{
	enum status st = offsite_transfer(from, m->other.name, PARTS_SCRATCH,
	                                  ARGV("-r", "--ignore-existing", "--delete"), fault);

	file_names_free(&m->names);
	if (st != ST_OK && strstr(fault->what, "No such file") == NULL)
		return st;
	if (st != ST_OK || parts_list(&m->other, &m->names, fault) != ST_OK ||
	    (m->server = parts_find(&m->names, PARTS_SERVER)).text[0] == '\0')
		return parts_refuse_missing(&m->other, from->place, fault);
	folders_remove(&m->home);
	if ((st = parts_unpack(&m->other, m->server.text, &m->home, m->recovery_key, fault)) == ST_SEAL)
		fault_next(fault, "Move that file out of the backup, and repeat this command.");
	m->is_complete = dir_has(&m->home, STALE_FINAL);
	return st;
}

/* The backup must be this server's. It is complete only if no copy has run on from it. */
static enum status check_lineage(struct merging *m, const struct offsite *from, struct fault *fault)
{
	struct lineage own, other;
	struct lineage_mark mark;
	struct settings settings;
	enum status st = settings_read(&settings, m->home.path, fault);

	if (st == ST_OK) {
		lineage_read(&own, m->s);
		lineage_read(&other, &settings);
		if (!lineage_is_mac(lineage_mac(FORMAT_BUFFER, &other, "", ""), &own, "", ""))
			st = fault_set(fault, ST_DENIED, "%s holds the backup of another server", from->place);
		lineage_wipe(&own);
		lineage_wipe(&other);
	}
	settings_release(&settings);
	if (st == ST_OK && stale_read(&m->home).cause == STALE_MOVED &&
	    (st = destination_read(&mark, m->s, from, fault)) == ST_OK)
		m->is_complete = m->is_complete && strcmp(mark.part.text, m->server.text) == 0;
	return st;
}

/* Another place may be behind the destination, so it settles nothing. This copy continues that
 * place's lineage, as a restored one would. */
static enum status continue_lineage(const struct merging *m, const struct offsite *from,
                                    struct fault *fault)
{
	const struct offsite destination = backups_destination(m->s, from->dir);
	struct lineage_mark there;
	enum status st;
	bool is_move;

	if ((st = moving_arrive(&is_move, &m->home, m->server.text, from, fault)) != ST_OK ||
	    (st = dir_rename(&m->s->home, fault, dir_path(&m->home, LINEAGE_FILE).text,
	                     LINEAGE_FILE)) != ST_OK || destination.place[0] == '\0' ||
	    destination_read(&there, m->s, &destination, fault) != ST_OK)
		return st;
	return lineage_knows(m->s, &there) ? ST_OK : stale_check(&m->s->home, fault);
}

/* Shows what a merge would keep and lose, and gets the operator's consent to any loss. Only one of
 * a member's two ballots can ever count, and a deletion was ordered before, so a script need not
 * agree to those. */
static enum status preview(struct merging *m, bool is_confirmed, struct fault *fault)
{
	struct decision_evidence e = { .has_consent = is_confirmed };
	enum status st;

	m->is_preview = true;
	m->may_ask = !is_confirmed && talk_is_terminal();
	st = merging_run(m, fault);
	m->is_preview = false;
	if (st == ST_OK && m->may_ask && m->is_newer && !m->is_complete) {
		talk_say(TALK_WAIT, "If another machine has replaced this one, is it switched off for "
		                    "good? Two machines could publish different results.");
		m->asks_person = true;
	}
	e.losses = m->losses + (m->asks_person && talk_is_terminal());
	m->accepted = is_confirmed ? UINT64_MAX : m->losses;
	return st != ST_OK || decision_take(&e).may_recover ? st : recovery_ask(fault);
}

static enum status say_unchanged(enum status st)
{
	talk_say(TALK_PLAIN, "This attempt has not changed any election. You can repeat it.");
	return st;
}

/* The backup is fetched again once the other copy can no longer add to it. */
static enum status merge(struct merging *m, const struct offsite *from, bool is_destination,
                         const struct restore_request *request, struct fault *fault)
{
	const struct settings *s = m->s;
	struct presence_return how = { .answer = request->answer };
	bool is_complete;
	enum status st;

	m->is_newer = stale_is_set(&s->home) && stale_read(&s->home).cause != STALE_MERGING;
	if ((st = dir_make(&m->own.work, fault, PARTS_SCRATCH, FILE_PRIVATE)) != ST_OK ||
	    (st = dir_make(&m->scratch, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = fetch(m, from, fault)) != ST_OK || (st = check_lineage(m, from, fault)) != ST_OK)
		return refuse_unread(s, m->is_newer, say_unchanged(st), fault);
	(void)setenv("XDG_STATE_HOME", m->scratch.path, 1);   /* for the verifier's cache */
	if ((st = preview(m, request->is_confirmed, fault)) != ST_OK)
		return st;
	is_complete = m->is_complete;
	if ((st = stale_set(s, m->is_newer ? STALE_BACKUP : STALE_MERGING, NULL, fault)) != ST_OK ||
	    (st = stale_await(&s->home, fault)) != ST_OK ||
	    (m->is_newer && is_destination && (st = take_over(s, true, fault)) != ST_OK) ||
	    (st = fetch(m, from, fault)) != ST_OK)
		return say_unchanged(st);
	m->is_complete = m->is_complete && is_complete;
	crash_point("recover-fetched");
	if ((st = merging_run(m, fault)) != ST_OK ||
	    (m->is_newer && !is_destination && (st = continue_lineage(m, from, fault)) != ST_OK))
		return st;
	crash_point("recover-merged");
	how.is_restore = m->is_newer && !m->is_complete;
	how.since_min = parts_minutes(m->server.text);
	if (how.answer == GAP_NO && m->lacks_earlier_time)
		how.answer = GAP_UNKNOWN;
	return resume(s, how, fault);
}

/* The settings may have been replaced. */
static void back_up_result(const struct merging *m)
{
	struct fault fault = { 0 };
	struct settings s;

	if (settings_read(&s, m->s->home.path, &fault) != ST_OK ||
	    backups_make(&s, BACKUPS_ROUTINE, &fault) != ST_OK)
		talk_fault(&fault);
	else if (memcmp(s.backup_key, m->own.key, sizeof(s.backup_key)) != 0)
		talk_say(TALK_WAIT, "New backups need another recovery key than the one you gave. If you "
		         "do not have it, run: %s",
		         container_advice("sudo kalpis server backup --new-key").text);
	settings_release(&s);
}

enum status recovery_merge(const struct restore_request *request, struct fault *fault)
{
	const struct dir *work = request->from.dir;
	const struct offsite destination = backups_destination(request->settings, work);
	const bool has_place = request->from.place != NULL;
	struct merging m = { .s = request->settings,
		                 .recovery_key = request->recovery_key,
		                 .home = dir_child(work, OTHER_HOME),
		                 .scratch = dir_child(work, SCRATCH),
		                 .keep = request->keep };
	uint8_t key[SEALED_FILE_KEY_BYTES];
	enum status st;
	int lock;

	if ((st = sealed_file_public_key(key, request->recovery_key, fault)) != ST_OK ||
	    (st = parts_open(&m.own, request->home, key, fault)) != ST_OK ||
	    (st = parts_lock(&m.own, &lock, fault)) != ST_OK)
		return st;
	m.choices = json_object();
	m.other = m.own;
	m.other.folder = dir_child(work, FORMAT(PARTS_SCRATCH "/%s", m.own.name));
	parts_clean(&m.own, request->home);
	st = merge(&m, has_place ? &request->from : &destination, !has_place, request, fault);
	(void)rmdir(m.own.folder.path);   /* only if it is empty */
	parts_clean(&m.own, request->home);
	json_decref(m.choices);
	file_names_free(&m.names);
	file_unlock(lock);
	if (st == ST_OK)
		back_up_result(&m);
	return st;
}
