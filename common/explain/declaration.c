/*
 * declaration.c: derives the declaration from a result (declaration.h).
 */
#include "common/explain/declaration.h"

#include "common/audit/result_count.h"
#include "common/audit/result_doubt.h"
#include "common/audit/run_off.h"
#include "common/audit/succession/result_run_off.h"
#include "common/explain/result_events.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"

/* --- seats (§1) ------------------------------------------------------------------------------ */

static enum declared_way way_of(const struct result_contest *c, uint16_t option)
{
	const struct result_contest *count = c;

	if (result_is_by_run_off(c, option))
		return WON_IN_RUN_OFF;
	while (count->drawn[option] == 0 && count->previous != NULL)
		count = count->previous;
	if (count->drawn[option] > 0 || c->option[option].reason == RESULT_BY_LOT)
		return WON_BY_LOT;
	if (c->contest->is_uncontested)
		return WON_UNOPPOSED;
	return count == c || count->outcome.is_elected[option] ? WON_BY_COUNT : WON_BY_MOVING_UP;
}

static uint32_t count_open_seats(const struct result_contest *c)
{
	uint16_t those[LIMIT_OPTIONS];
	const uint32_t elected = result_with_status(c, RESULT_ELECTED, those);
	const uint32_t seats = c->contest->outcome.seats;

	if (result_has_things(c))
		return elected == 0 ? seats : run_off_missed_seats(c);
	return result_elects_people(c) && elected < seats ? seats - elected : 0;
}

enum declared_step declare_next(const struct result_contest *c)
{
	struct run_off next;

	/* A meeting decides on the spot, and its minutes say what it did. */
	if (!result_is_current(c) || c->result->stated.is_meeting || run_off_has_ruling(c))
		return STEP_NONE;
	if (c->state != RESULT_COMPLETE && !c->contest->is_uncontested)
		return c->state == RESULT_INCOMPLETE ? STEP_NONE : STEP_NEW_VOTE;
	if (c->is_annulled || (c->has_outcome && c->outcome.kind == OUTCOME_NO_QUORUM))
		return STEP_NEW_VOTE;
	if (!c->has_outcome || c->waits_for != MANIFEST_NONE)
		return c->has_outcome ? STEP_EARLIER_POST : STEP_NONE;
	if (c->outcome.kind == OUTCOME_DEPENDS)
		return result_awaits_register(c) ? STEP_REGISTER : STEP_CARDS;
	if (result_is_motion(c))
		return STEP_NONE;
	run_off_find(&next, c);
	if (next.is_for_tie)
		return c->contest->is_tie_by_lot || next.len == 1 ? STEP_LOT : STEP_RUN_OFF_OR_LOT;
	if (next.len > 0)
		return STEP_RUN_OFF;
	return count_open_seats(c) > 0 ? STEP_NEW_VOTE : STEP_NONE;
}

/* --- the state (§2) -------------------------------------------------------------------------- */

static unsigned int reason_if(bool applies, enum declared_reason reason)
{
	return (unsigned int)applies << reason;
}

static bool is_void(const struct result_contest *c)
{
	return c->is_annulled || c->state == RESULT_CALLED_OFF;
}

static bool has_doubtful_run_off(const struct result_contest *c)
{
	const bool is_stated = count_has(c->result->stated.doubted, c->index);

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if ((is_stated || c->run_off[i].is_in_doubt) && result_is_by_run_off(c, i))
			return true;
	return false;
}

/* The doubts that later posts inherit. */
static unsigned int own_doubts(const struct result_contest *c)
{
	struct hall_entries findings;

	if (c->state == RESULT_CALLED_OFF || c->contest->is_uncontested)
		return 0;
	hall_findings(&findings, c->result->election, c->index);
	return reason_if(findings.leading == FINDING_DIFFER, DECLARED_PAPERS_DIFFER) |
	       reason_if(stated_has_losses(&c->result->stated), DECLARED_LOST_BALLOTS) |
	       reason_if(result_events_is_close(c), DECLARED_MEMBERS) |
	       reason_if(has_doubtful_run_off(c), DECLARED_RUN_OFF);
}

static unsigned int doubts(const struct result_contest *c)
{
	const struct result *r = c->result;
	const uint64_t earlier = result_depends_on(c) & ~(UINT64_C(1) << c->index);
	unsigned int set = own_doubts(c);

	set |= reason_if(result_register_surplus(r) > 0 && result_surplus_may_decide(c),
	                 DECLARED_EXTRA_BALLOTS);
	for (uint16_t i = 0; set == 0 && i < r->posts_len; i++)
		set |= reason_if(count_has(earlier, i) && own_doubts(&r->contests[i]) != 0,
		                 DECLARED_EARLIER_POST);
	return set;
}

/* Once the next vote is approved, nothing more can be stated, except in a run-off. */
static bool awaits_hand_count(const struct result_contest *c)
{
	const struct result *r = c->result;
	struct hall_entries findings;

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->run_off[i].awaits_hand_count && result_is_by_run_off(c, i))
			return true;
	if (!r->manifest->hall.has_paper_record || c->ways == 0 ||
	    election_successor(r->election) != NULL)
		return false;
	hall_findings(&findings, r->election, c->index);
	return findings.count == 0 || (c->rule.is_format10 && result_papers_are_outdated(c));
}

static void set_state(struct declaration *d)
{
	d->reason = DECLARED_PAPERS_DIFFER;
	while (d->reason > DECLARED_NO_REASON && !declared_has(d, d->reason))
		d->reason--;
	d->state = d->reason >= DECLARED_EARLIER_POST ? DECLARED_IN_DOUBT :
	           d->reason > DECLARED_NO_REASON     ? DECLARED_PROVISIONAL :
	                                                DECLARED_FINAL;
}

struct declaration declare(const struct result_contest *c)
{
	struct declaration d = { .open_seats = count_open_seats(c), .next = declare_next(c) };
	uint16_t those[LIMIT_OPTIONS];

	d.holders_len = result_with_status(c, RESULT_ELECTED, those);
	for (uint16_t i = 0; i < d.holders_len; i++)
		d.holders[i] = (struct declared_seat){ those[i], way_of(c, those[i]) };
	if (!is_void(c))
		d.reasons = doubts(c) | reason_if(awaits_hand_count(c), DECLARED_AWAITS_HAND_COUNT) |
		            reason_if(c->result->is_provisional, DECLARED_AWAITS_CHECKS) |
		            reason_if(d.next > STEP_NEW_VOTE, DECLARED_AWAITS_DECISION);
	set_state(&d);
	return d;
}

struct declaration declare_all(const struct result *r)
{
	struct declaration all = { .reasons = 0 };

	for (uint16_t i = 0; i < r->posts_len; i++)
		all.reasons |= declare(&r->contests[i]).reasons;
	set_state(&all);
	return all;
}

/* Marks the seats of `earlier` that vote number `vote` has filled through `run_off`. */
static void pass_on_state(struct result *earlier, const struct result *run_off, size_t vote)
{
	for (uint16_t k = 0; k < earlier->posts_len; k++) {
		struct result_contest *c = &earlier->contests[k];
		const uint16_t post = manifest_find_post(run_off->manifest, c->contest->id);
		struct declaration d;

		if (post >= run_off->posts_len)
			continue;
		d = declare(&run_off->contests[post]);
		for (uint16_t i = 0; i < c->contest->options_len; i++) {
			if (c->run_off[i].vote != vote)
				continue;
			c->run_off[i].is_in_doubt |= d.state == DECLARED_IN_DOUBT;
			c->run_off[i].awaits_hand_count |= declared_has(&d, DECLARED_AWAITS_HAND_COUNT);
		}
	}
}

static enum status apply_last(struct result *const *votes, size_t count)
{
	const enum status st = result_follow_run_off(votes, count);
	const struct result *from = votes[count - 1];

	while (st == ST_OK && from->manifest->previous.run_off_vote != 0) {
		struct result *to = votes[from->manifest->previous.run_off_vote - 1];

		pass_on_state(to, from, count);
		from = to;
	}
	return st;
}

enum status declare_evening(struct result **votes, const struct election *const *elections,
                            size_t count)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < count; i++)
		if (votes[i] != NULL || (st = result_new(&votes[i], elections[i], false)) == ST_OK)
			st = apply_last(votes, i + 1);
	return st;
}

/* --- names for programs ---------------------------------------------------------------------- */

const char *declared_state_name(enum declared_state state)
{
	static const char *const NAME[] = {
		[DECLARED_FINAL] = "final",
		[DECLARED_PROVISIONAL] = "provisional",
		[DECLARED_IN_DOUBT] = "in doubt",
	};

	return NAME[state];
}

const char *declared_reason_name(enum declared_reason reason)
{
	static const char *const NAME[] = {
		[DECLARED_NO_REASON] = "none",
		[DECLARED_AWAITS_DECISION] = "awaits-decision",
		[DECLARED_AWAITS_CHECKS] = "awaits-checks",
		[DECLARED_AWAITS_HAND_COUNT] = "awaits-hand-count",
		[DECLARED_EARLIER_POST] = "earlier-post",
		[DECLARED_RUN_OFF] = "run-off",
		[DECLARED_MEMBERS] = "doubtful-members",
		[DECLARED_LOST_BALLOTS] = "lost-ballots",
		[DECLARED_EXTRA_BALLOTS] = "extra-ballots",
		[DECLARED_PAPERS_DIFFER] = "papers-differ",
	};

	return NAME[reason];
}

const char *declared_way_name(enum declared_way way)
{
	static const char *const NAME[] = {
		[WON_BY_COUNT] = "count",     [WON_UNOPPOSED] = "unopposed",    [WON_BY_LOT] = "lot",
		[WON_IN_RUN_OFF] = "run-off", [WON_BY_MOVING_UP] = "moving-up",
	};

	return NAME[way];
}

const char *declared_step_name(enum declared_step step)
{
	static const char *const NAME[] = {
		[STEP_NONE] = "none",
		[STEP_NEW_VOTE] = "new-vote",
		[STEP_EARLIER_POST] = "earlier-post",
		[STEP_REGISTER] = "register",
		[STEP_CARDS] = "cards",
		[STEP_LOT] = "lot",
		[STEP_RUN_OFF_OR_LOT] = "run-off-or-lot",
		[STEP_RUN_OFF] = "run-off",
	};

	return NAME[step];
}
