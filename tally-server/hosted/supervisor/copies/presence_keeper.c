/*
 * presence_keeper.c: extends the last span of each record every minute, or begins a new one.
 */
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/copies/challenge.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

/* Where releases up to 0.9.0 noted the server's last minute, and the end of its last recovery. */
#define OLD_MONITORED FOLDERS_HOSTED "/monitored"
#define OLD_RESUMED FOLDERS_HOSTED "/resumed"

enum { RESTART_MIN = 3 }; /* a longer break ends a span */
enum { INHERITED_MIN = 14 * 24 * 60, CLOCK_STEP_S = 60 };

/* What this process has seen. It is not on the disk, so no copy of the disk has it. */
static struct {
	uint64_t minute;  /* of the last tick; 0: there has been none */
	uint64_t settled; /* the last tick that reached every record; 0: none since a break */
	uint64_t alive_ms;
	int64_t boot_s;
} seen;

struct pass {
	const struct dir *home;
	uint64_t now;
	uint64_t settled;                  /* a record that reaches this minute simply goes on */
	uint64_t seed_min;                 /* unless 0, a missing record is of an earlier release */
	const struct presence_return *how; /* NULL in a tick */
	const char *witness;               /* for `confirm` */
};

/* An id of 0 stands for the server. */
typedef enum status visitor(const struct pass *pass, uint64_t id, const struct dir *work,
                            struct fault *fault);

static struct dir work_of(const struct dir *home, uint64_t id)
{
	return id == 0 ? dir_child(home, FOLDERS_PRIVATE) : folders_work(home, id);
}

/* --- what an election is doing ---------------------------------------------------------------- */

/* A started election without FACT_STARTED has had its data deleted, or has lost it. */
static bool is_unfinished(const struct dir *home, uint64_t id)
{
	const struct election_dir dir = folders_of_election(home, id);
	json_t *view = json_read(&dir.home, STATE_MEETING_VIEW);
	const bool has_adjourned = strcmp(json_text(view, "phase"), "final") == 0;

	json_decref(view);
	return dir_has(&dir.work, ".") && !has_adjourned && !facts_is(&dir.work, FACT_OVER) &&
	       !dir_has(&dir.work, OFFER_FILE) &&
	       (facts_is(&dir.work, FACT_STARTED) ||
	        (!dir_has(&dir.home, API_RECORD) && !facts_is(&dir.home, FACT_FINAL)));
}

/* Judges the absence since from_min by the state in which it has left the election. */
static enum presence_stage stage_of(const struct pass *pass, uint64_t id, uint64_t from_min)
{
	const struct election_dir dir = folders_of_election(pass->home, id);
	json_t *view = json_read(&dir.home, STATE_MEETING_VIEW);
	const bool is_meeting = view != NULL;
	const bool has_vote = json_is_object(json_object_get(json_object_get(view, "meeting"), "vote"));

	json_decref(view);
	if (is_meeting)
		return has_vote ? PRESENCE_VOTING : PRESENCE_IDLE;
	if (id == 0 || !facts_is(&dir.work, FACT_STARTED))
		return PRESENCE_DRAFT;
	if (count_hold_may_have_been_released(pass->home, id) || dir_has(&dir.home, API_RESULT))
		return PRESENCE_IDLE;
	return !facts_is(&dir.work, FACT_OPENED) && facts_load_public(&dir).opens > pass->now &&
	               facts_since(&dir.work, FACT_STARTED) <= from_min + GAPS_LONG_MIN ?
	           PRESENCE_IDLE :
	           PRESENCE_VOTING;
}

/* Looks for each span's last ballot, and notes the newest. Returns false if the chain cannot be
 * read. A span whose ballot is missing ends, so that it keeps that name. */
static bool examine_chain(struct presence *p, const struct dir *work)
{
	struct presence_span *last = &p->span[p->count - 1];
	struct chains_ballots found = { .has_wanted = false };

	for (struct presence_span *s = p->span; s <= last; s++) {
		if (s->ballot[0] == '\0' && s != last)
			continue;
		found = (struct chains_ballots){ .has_wanted = false };
		if (!challenge_find_ballots(&found, work, s->ballot))
			return false;
		s->has_ballot = found.has_wanted;
	}
	if (last->ballot[0] != '\0' && !last->has_ballot)
		last = presence_append(p, last->to, (struct presence_absence){ .stage = PRESENCE_IDLE });
	(void)snprintf(last->ballot, sizeof(last->ballot), "%s", found.last);
	last->has_ballot = true;
	return true;
}

/* --- the first span --------------------------------------------------------------------------- */

/* The server may have lost an earlier draft of the same election whole. */
static void inherit(struct presence *p, const struct dir *home, uint64_t now)
{
	const struct dir server = work_of(home, 0);
	struct gaps g;

	gaps_read(&g, &server);
	(void)presence_append(p, now, (struct presence_absence){ .stage = PRESENCE_DRAFT });
	for (struct gap *gap = g.at; gap < g.at + g.count; gap++) {
		if (!gap->is_open || gap->to + INHERITED_MIN < now)
			continue;
		p->span[0].from = MIN(p->span[0].from, gap->from);
		p->span[p->count - 1].to = gap->from;
		gap->absence.is_restore = true;
		presence_append(p, gap->to, gap->absence)->to = MAX(now, gap->to);
	}
}

/* For a record that is missing or damaged. A started election then gets one long gap. */
static enum status begin_record(struct presence *p, const struct pass *pass, uint64_t id,
                                const struct dir *work, bool is_damaged)
{
	const uint64_t started = facts_since(work, FACT_STARTED);
	const struct presence_absence all = { .stage = stage_of(pass, id, started),
		                                  .is_restore = true };

	if (pass->seed_min != 0 && !is_damaged) {
		(void)presence_append(p, pass->seed_min, all);
		return id == 0 ? ST_OK : count_hold_upgrade(pass->home, id);
	}
	if (all.stage == PRESENCE_DRAFT && !is_damaged) {
		inherit(p, pass->home, pass->now);
		return ST_OK;
	}
	(void)presence_append(p, started != 0 ? started : pass->now, all);
	(void)presence_append(p, pass->now, all);
	return ST_OK;
}

enum status presence_keeper_create(const struct dir *home, uint64_t id)
{
	const struct dir work = work_of(home, id);
	struct presence p = { .count = 0 };

	inherit(&p, home, clock_unix_min());
	return presence_save(&p, &work, NULL);
}

enum status presence_keeper_seed(const struct dir *work, uint64_t minute, struct fault *fault)
{
	struct presence p = { .count = 0 };

	if (dir_has(work, PRESENCE_FILE) || !dir_has(work, "."))
		return ST_OK;
	(void)presence_append(&p, minute, (struct presence_absence){ .stage = PRESENCE_IDLE });
	return presence_save(&p, work, fault);
}

uint64_t presence_keeper_last_min(const struct dir *home)
{
	const struct dir server = work_of(home, 0);
	struct presence p;

	return presence_read(&p, &server) == ST_OK ?
	           p.span[p.count - 1].to :
	           MAX(dir_number(home, OLD_MONITORED), dir_number(home, OLD_RESUMED));
}

bool presence_keeper_has_gap_before(const struct dir *home, uint64_t minute)
{
	const uint64_t last_min = presence_keeper_last_min(home);

	return last_min != 0 && last_min + GAPS_LONG_MIN < minute;
}

/* --- later spans ------------------------------------------------------------------------------ */

/* A started election's log says what a restore may have lost. */
static bool is_restored(const struct pass *pass, const struct dir *work, enum presence_stage stage)
{
	const struct restore_log_entry entry = restore_log_get(work, 0);

	if (pass->how == NULL || stage == PRESENCE_DRAFT)
		return pass->how != NULL && pass->how->is_restore;
	return entry.loss == RESTORE_LOG_UNKNOWN && entry.unix_s / 60 + GAPS_LONG_MIN >= pass->now;
}

/* A clock that is behind must not shorten the record, unless it is known to be right. */
static void extend(struct presence *p, const struct pass *pass, uint64_t id, const struct dir *work)
{
	struct presence_span *last = &p->span[p->count - 1];
	struct presence_absence absence = { .stage = PRESENCE_VOTING };
	const uint64_t now = clock_guard_is_synchronised() ? pass->now : MAX(pass->now, last->to);

	if (pass->how == NULL &&
	    (now <= last->to + RESTART_MIN || (pass->settled != 0 && last->to >= pass->settled))) {
		last->to = now;
		return;
	}
	absence.stage = stage_of(pass, id, last->to);
	absence.is_restore = is_restored(pass, work, absence.stage);
	if (pass->how != NULL && pass->how->witness != NULL)
		(void)snprintf(absence.witness, sizeof(absence.witness), "%s", pass->how->witness);
	else if (!absence.is_restore)
		destination_name_witness(absence.witness, pass->home, last->to);
	if (absence.witness[0] != '\0') /* only a new mark confirms it */
		(void)!dir_mark(pass->home, NULL, PARTS_WORK "/" DESTINATION_RESTARTED);
	(void)presence_append(p, MAX(now, last->to), absence);
}

static enum status store_answer(const struct dir *work, enum gap_answer answer, struct fault *fault)
{
	struct gaps g;

	gaps_read(&g, work);
	if (answer == GAP_UNKNOWN || g.count == 0)
		return ST_OK;
	return answer == GAP_YES ? gaps_admit(work, &g.at[g.count - 1], fault) :
	                           gaps_clear(work, &g.at[g.count - 1], GAP_PERSON_SAID_NO, fault);
}

/* A span that only grows is not worth a backup, but a new one is. An older record would join its
 * absence to that of a restore, and the answer about the restore would clear both. */
static enum status save(const struct presence *p, const char *last_id, uint64_t id,
                        const struct dir *work, struct fault *fault)
{
	const enum status st = presence_save(p, work, fault);

	return st != ST_OK || id == 0 || strcmp(p->span[p->count - 1].before.id, last_id) == 0 ?
	           st :
	           dir_mark(work, fault, PRESENCE_ENDED);
}

static enum status update(const struct pass *pass, uint64_t id, const struct dir *work,
                          struct fault *fault)
{
	const int lock = presence_lock(work);
	struct presence p;
	enum status st;

	if (lock < 0)
		return fault_set(fault, ST_AGAIN, "the service is busy; try again in a minute");
	if ((st = presence_read(&p, work)) != ST_OK &&
	    (st = begin_record(&p, pass, id, work, st == ST_FORMAT)) != ST_OK)
		(void)dir_refuse(work, fault, st, PRESENCE_FILE);
	if (st == ST_OK) {
		const struct presence_absence last = p.span[p.count - 1].before;

		extend(&p, pass, id, work);
		if (pass->how == NULL && facts_is(work, FACT_OPENED))
			(void)examine_chain(&p, work); /* the count waits until that succeeds */
		st = save(&p, last.id, id, work, fault);
	}
	if (st == ST_OK && pass->how != NULL)
		st = store_answer(work, pass->how->answer, fault);
	(void)close(lock);
	return st;
}

/* The server comes last, and only if nothing has failed, because its record ends an upgrade. */
static enum status visit_all(const struct pass *pass, visitor *visit, struct fault *fault)
{
	const struct dir server = work_of(pass->home, 0);
	struct file_names names = { 0 };
	enum status first = dir_list(pass->home, FOLDERS_ELECTIONS, &names, PARTS_MAX), st;

	if (first != ST_OK)
		(void)dir_refuse(pass->home, fault, first, FOLDERS_ELECTIONS);
	for (size_t i = 0; i < names.count; i++) {
		const uint64_t id = strtoull(names.name[i], NULL, 10);
		const struct dir work = work_of(pass->home, id);

		if (id != 0 && is_unfinished(pass->home, id) &&
		    (st = visit(pass, id, &work, fault)) != ST_OK)
			first = st;
	}
	file_names_free(&names);
	if (first != ST_OK && pass->seed_min != 0)
		return first;
	return (st = visit(pass, 0, &server, fault)) != ST_OK ? st : first;
}

static struct pass begin_pass(const struct dir *home, uint64_t backup_min)
{
	const struct dir server = work_of(home, 0);
	struct pass pass = { .home = home, .now = clock_unix_min() };

	if (!dir_has(&server, PRESENCE_FILE) && (pass.seed_min = presence_keeper_last_min(home)) == 0)
		pass.seed_min = backup_min != 0 ? backup_min : pass.now;
	return pass;
}

/* A process that has stood still, or whose clock has been set ahead, may be a snapshot that was
 * resumed with its memory. */
void presence_keeper_tick(const struct dir *home)
{
	const int64_t boot_s = clock_boot_time_s();
	const uint64_t now_ms = clock_mono_ms();
	struct fault ignored;
	struct pass pass;

	if (now_ms > seen.alive_ms + UINT64_C(60000) * GAPS_LONG_MIN)
		seen.settled = 0;
	seen.alive_ms = now_ms;
	if (clock_guard_check() != 0 || clock_unix_min() == seen.minute)
		return;
	pass = begin_pass(home, 0);
	if (clock_boot_time_s() > boot_s + CLOCK_STEP_S) /* it was set just now */
		return;
	if (boot_s > seen.boot_s + CLOCK_STEP_S)
		seen.settled = 0;
	if (seen.settled == 0 || clock_guard_is_synchronised())
		seen.boot_s = boot_s;
	pass.settled = seen.settled;
	seen.minute = pass.now;
	if (visit_all(&pass, update, &ignored) == ST_OK)
		seen.settled = pass.now;
}

void presence_keeper_begin(const struct dir *home)
{
	if (seen.minute == 0)
		presence_keeper_tick(home);
}

void presence_keeper_pause(void)
{
	seen.minute = seen.settled = 0;
}

enum status presence_keeper_resume(const struct dir *home, struct presence_return how,
                                   struct fault *fault)
{
	struct pass pass = begin_pass(home, how.backup_min);

	pass.how = &how;
	return visit_all(&pass, update, fault);
}

void presence_keeper_catch_up(const struct dir *home, uint64_t id)
{
	const struct pass pass = begin_pass(home, 0);
	const struct dir work = work_of(home, id);
	struct fault ignored; /* the monitor tries again */

	if (presence_keeper_last_min(home) + 1 >= pass.now && is_unfinished(home, id))
		(void)update(&pass, id, &work, &ignored);
}

bool presence_keeper_is_complete(const struct dir *home, uint64_t id)
{
	const struct dir work = work_of(home, id);
	const int lock = presence_lock(&work);
	struct fault ignored;
	struct presence p;
	const bool is_complete = lock >= 0 && presence_read(&p, &work) == ST_OK &&
	                         p.span[p.count - 1].to + 1 >= clock_unix_min() &&
	                         examine_chain(&p, &work) &&
	                         presence_save(&p, &work, &ignored) == ST_OK;

	if (lock >= 0)
		(void)close(lock);
	return is_complete;
}

static enum status mark_end(const struct pass *pass, uint64_t id, const struct dir *work,
                            struct fault *fault)
{
	(void)pass;
	(void)id;
	return dir_mark(work, fault, PRESENCE_ENDED);
}

enum status presence_keeper_end(const struct dir *home, struct fault *fault)
{
	return visit_all(&(struct pass){ .home = home }, mark_end, fault);
}

static enum status confirm(const struct pass *pass, uint64_t id, const struct dir *work,
                           struct fault *fault)
{
	enum status st = ST_OK;
	struct gaps g;

	(void)id;
	gaps_read(&g, work);
	for (const struct gap *gap = g.at; st == ST_OK && gap < g.at + g.count; gap++)
		if (!gap->is_confirmed && strcmp(gap->absence.witness, pass->witness) == 0)
			st = gaps_clear(work, gap, GAP_HOST_CONFIRMED, fault);
	return st;
}

void presence_keeper_confirm(const struct dir *home, const char *witness)
{
	struct fault ignored; /* the next upload tries again */

	if (witness[0] != '\0')
		(void)visit_all(&(struct pass){ .home = home, .witness = witness }, confirm, &ignored);
}
