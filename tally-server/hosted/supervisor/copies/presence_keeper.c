/*
 * presence_keeper.c: extends the last span of each record every minute, or begins a new one.
 */
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"

#include "common/base/clock.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/copies/challenge.h"
#include "tally-server/hosted/supervisor/copies/continuity.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/parts.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

/* Where releases up to 0.9.0 noted the server's last minute, and the end of its last recovery. */
#define OLD_MONITORED FOLDERS_HOSTED "/monitored"
#define OLD_RESUMED FOLDERS_HOSTED "/resumed"

enum { INHERITED_MIN = 14 * 24 * 60 };

struct pass {
	const struct dir *home;
	uint64_t now;
	uint64_t period;                   /* of continuity.h */
	uint64_t nonce;                    /* for the ids of absences */
	uint64_t seed_min;                 /* unless 0, a missing record is of an earlier release */
	const struct presence_return *how; /* NULL in the supervisor */
	bool hands_over;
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

	if (facts_is(&dir.home, FACT_MEETING_VIEW))
		return PRESENCE_VOTING;
	if (id == 0 || !facts_is(&dir.work, FACT_STARTED))
		return PRESENCE_DRAFT;
	if (count_hold_may_have_been_released(pass->home, id) || dir_has(&dir.home, API_RESULT))
		return PRESENCE_IDLE;
	return !facts_is(&dir.work, FACT_OPENED) && facts_load_public(&dir).opens > pass->now &&
	               facts_since(&dir.work, FACT_STARTED) <= from_min ?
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
		gap->absence.is_gap = true;
		presence_append(p, gap->to, gap->absence)->to = MAX(now, gap->to);
	}
}

/* For a record that is missing or damaged. A started election then gets one long gap. */
static enum status begin_record(struct presence *p, const struct pass *pass, uint64_t id,
                                const struct dir *work, bool is_damaged)
{
	const uint64_t started = facts_since(work, FACT_STARTED);
	const struct presence_absence all = { .stage = stage_of(pass, id, started), .is_gap = true };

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

enum status presence_keeper_seed(const struct dir *work, uint64_t minute, struct fault *fault)
{
	struct presence p = { .count = 0 };

	if (dir_has(work, PRESENCE_FILE) || !dir_has(work, "."))
		return ST_OK;
	(void)presence_append(&p, minute, (struct presence_absence){ .stage = PRESENCE_IDLE });
	return presence_save(&p, work, fault);
}

/* --- later spans ------------------------------------------------------------------------------ */

/* Records that have the same break get the same id for it, so that one answer covers them all. */
static void begin_span(struct presence *p, const struct pass *pass, uint64_t id)
{
	const uint64_t from = p->span[p->count - 1].to;
	struct presence_absence absence = { .stage = stage_of(pass, id, from) };

	absence.is_gap = absence.stage == PRESENCE_VOTING ||
	                 (pass->how != NULL && pass->how->is_restore);
	(void)snprintf(absence.id, sizeof(absence.id), "%012llx",
	               (unsigned long long)((pass->nonce + from) & 0xffffffffffff));
	(void)presence_append(p, MAX(pass->now, from), absence);
}

/* A clock that is behind must not shorten the record, unless it is known to be right. */
static enum status keep(struct presence *p, const struct pass *pass, uint64_t id,
                        const struct dir *work, bool is_new)
{
	struct presence_span *last = &p->span[p->count - 1];

	if (!is_new && !continuity_holds(id, work, pass->period)) {
		begin_span(p, pass, id);
	} else {
		continuity_remember(id, work, pass->period); /* in case it cannot be saved */
		last->to = clock_guard_is_synchronised() ? pass->now : MAX(pass->now, last->to);
	}
	return !facts_is(work, FACT_OPENED) || examine_chain(p, work) ? ST_OK : ST_INCOMPLETE;
}

/* The gap covers all the time from which a restore has yet to announce that ballots may be lost. */
static void resume(struct presence *p, const struct pass *pass, uint64_t id, const struct dir *work)
{
	struct presence_span *last = &p->span[p->count - 1];
	const uint64_t backup_min = dir_number(work, STATE_RESTORED);

	if (backup_min != 0 && restore_log_get(work, 0).loss == RESTORE_LOG_UNKNOWN)
		last->to = MIN(last->to, backup_min);
	begin_span(p, pass, id);
}

static enum status store_answer(const struct presence *p, const struct dir *work,
                                const struct presence_return *how, struct fault *fault)
{
	const struct gap *gap;
	struct gaps g;

	gaps_read(&g, work);
	if ((gap = gaps_find(&g, p->span[p->count - 1].before.id)) == NULL)
		return ST_OK;
	if (how->answer == GAP_NO && gap->from >= how->since_min)
		return gaps_clear(work, gap, fault);
	return how->answer == GAP_YES ? gaps_admit(work, gap, fault) : ST_OK;
}

/* A span that only grows is not worth a backup, but a new one is. The file is touched even if it is
 * unchanged, so that it differs from that in any earlier snapshot. */
static enum status save(const struct presence *p, const char *last_id, uint64_t id,
                        const struct dir *work, struct fault *fault)
{
	enum status st = ST_OK;

	if (id != 0 && strcmp(p->span[p->count - 1].before.id, last_id) != 0)
		st = dir_mark(work, fault, PRESENCE_ENDED);
	if (st != ST_OK || (st = presence_save(p, work, fault)) != ST_OK)
		return st;
	return utimensat(AT_FDCWD, dir_path(work, PRESENCE_FILE).text, NULL, AT_SYMLINK_NOFOLLOW) == 0 ?
	           ST_OK :
	           dir_refuse(work, fault, ST_IO, PRESENCE_FILE);
}

static enum status update_locked(const struct pass *pass, uint64_t id, const struct dir *work,
                                 struct fault *fault)
{
	struct presence p;
	enum status st = presence_read(&p, work), examined = ST_OK;
	const bool is_new = st == ST_FORMAT || (st != ST_OK && pass->seed_min == 0);

	if (st != ST_OK && (st = begin_record(&p, pass, id, work, st == ST_FORMAT)) != ST_OK)
		return dir_refuse(work, fault, st, PRESENCE_FILE);
	const struct presence_absence last = p.span[p.count - 1].before;

	if (pass->how == NULL)
		examined = keep(&p, pass, id, work, is_new);
	else
		resume(&p, pass, id, work);
	if ((st = save(&p, last.id, id, work, fault)) != ST_OK)
		return st;
	if (pass->how == NULL)
		continuity_remember(id, work, pass->period);
	if (pass->hands_over && examined == ST_OK)
		continuity_hand_over(id, work);
	return pass->how == NULL ? examined : store_answer(&p, work, pass->how, fault);
}

/* A process that was stopped between saving and remembering would leave a needless gap. */
static enum status update(const struct pass *pass, uint64_t id, const struct dir *work,
                          struct fault *fault)
{
	const int lock = presence_lock(work);
	sigset_t stop, before;
	enum status st;

	if (lock < 0)
		return fault_set(fault, ST_AGAIN, "the service is busy; try again in a minute");
	(void)sigemptyset(&stop);
	(void)sigaddset(&stop, SIGTERM);
	(void)sigprocmask(SIG_BLOCK, &stop, &before);
	st = update_locked(pass, id, work, fault);
	(void)close(lock);
	(void)sigprocmask(SIG_SETMASK, &before, NULL);
	return st;
}

/* --- passes over the records ------------------------------------------------------------------ */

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
		    (st = visit(pass, id, &work, fault)) != ST_OK && st != ST_INCOMPLETE)
			first = st;
	}
	file_names_free(&names);
	if (first != ST_OK && pass->seed_min != 0)
		return first;
	return (st = visit(pass, 0, &server, fault)) != ST_OK ? st : first;
}

static struct pass begin_pass(const struct dir *home, const struct presence_return *how)
{
	const struct dir server = work_of(home, 0);
	struct pass pass = { .home = home, .now = clock_unix_min(), .how = how };

	rng_bytes(&pass.nonce, sizeof(pass.nonce));
	if (how == NULL) /* after the time was read, in case it has been set */
		pass.period = continuity_watch();
	pass.hands_over = how != NULL;
	if (!dir_has(&server, PRESENCE_FILE) &&
	    (pass.seed_min = MAX(dir_number(home, OLD_MONITORED), dir_number(home, OLD_RESUMED))) == 0)
		pass.seed_min = how != NULL && how->since_min != 0 ? how->since_min : pass.now;
	return pass;
}

/* The minute and the period of this process's last pass over all records. */
static uint64_t passed_min, passed_period;

void presence_keeper_tick(const struct dir *home)
{
	struct fault ignored; /* the next minute tries again */

	if ((continuity_watch() == passed_period && clock_unix_min() == passed_min) ||
	    clock_guard_check() != 0)
		return;
	const struct pass pass = begin_pass(home, NULL);

	passed_min = pass.now;
	passed_period = pass.period;
	(void)visit_all(&pass, update, &ignored);
}

enum status presence_keeper_update(const struct dir *home, uint64_t id)
{
	const struct dir work = work_of(home, id);
	struct fault ignored;

	if (clock_guard_check() != 0)
		return ST_AGAIN;
	if (continuity_watch() != passed_period)
		presence_keeper_tick(home);
	const struct pass pass = begin_pass(home, NULL);

	return id == 0 || is_unfinished(home, id) ? update(&pass, id, &work, &ignored) : ST_OK;
}

void presence_keeper_leave(const struct dir *home)
{
	struct pass pass = begin_pass(home, NULL);
	struct fault ignored;

	pass.hands_over = true;
	if (clock_guard_check() == 0)
		(void)visit_all(&pass, update, &ignored);
}

enum status presence_keeper_resume(const struct dir *home, struct presence_return how,
                                   struct fault *fault)
{
	const struct pass pass = begin_pass(home, &how);

	return visit_all(&pass, update, fault);
}

enum status presence_keeper_resume_one(const struct dir *home, uint64_t id,
                                       struct presence_return how, struct fault *fault)
{
	const struct pass pass = begin_pass(home, &how);
	const struct dir work = work_of(home, id);

	return is_unfinished(home, id) ? update(&pass, id, &work, fault) : ST_OK;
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
