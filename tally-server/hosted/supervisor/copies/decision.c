/*
 * decision.c: derives every decision about a copy from the evidence. It has no side effects.
 */
#include "tally-server/hosted/supervisor/copies/decision.h"

static bool may_have_counted(const struct decision_copy *copy)
{
	return copy->stage > DECISION_HELD;
}

/* Rule 5. Copies with the same ballots are told apart by their marks. */
static bool gives_way(const struct decision_evidence *e)
{
	if (e->rival == DECISION_NO_RIVAL)
		return false;
	if (may_have_counted(&e->own) || may_have_counted(&e->other))
		return may_have_counted(&e->other);
	return e->other.ballots > 0 || (e->own.ballots == 0 && e->rival == DECISION_RIVAL_NOT_BEHIND);
}

/* Rule 1. A held `end` ranks like none, unless the other copy may have counted the same one. */
static enum decision_stage rank(const struct decision_evidence *e, const struct decision_copy *copy)
{
	if (e->is_same_end && copy->stage < DECISION_COUNTED)
		return DECISION_RELEASED;
	return copy->stage == DECISION_HELD ? DECISION_OPEN : copy->stage;
}

/* Orders can be repeated, so ballots come first. While both states are open, most ballots can be
 * saved, and their number does not matter. */
static bool takes_other(const struct decision_evidence *e)
{
	const enum decision_stage own = rank(e, &e->own), other = rank(e, &e->other);
	const bool has_ended = e->own.stage > DECISION_OPEN || e->other.stage > DECISION_OPEN;

	if (own != other)
		return other > own;
	if (e->precedence != 0)
		return e->precedence > 0;
	if (e->own.at_risk != e->other.at_risk)
		return e->other.at_risk > e->own.at_risk;
	if (e->later_order != 0)
		return e->later_order > 0;
	if (e->own.ballots != e->other.ballots &&
	    (has_ended || e->own.ballots == 0 || e->other.ballots == 0))
		return e->other.ballots > e->own.ballots;
	return e->prefers_other;
}

/* Rule 4. A machine that cannot reach its backups after a gap may have been replaced, and must not
 * count a second time. */
static bool waits_for_gap(const struct decision_evidence *e)
{
	return e->has_gap && (!e->has_waited || e->destination == DECISION_SILENT);
}

struct decision decision_take(const struct decision_evidence *e)
{
	struct decision d = { .must_stop = e->destination == DECISION_NEWER || gives_way(e),
	                      .takes_other = takes_other(e) };
	const enum decision_stage kept = d.takes_other ? e->other.stage : e->own.stage;
	const enum decision_stage left = d.takes_other ? e->own.stage : e->other.stage;

	/* Rules 4 and 5. */
	d.may_count = !d.must_stop && e->answer != DECISION_REFUSED && !waits_for_gap(e) &&
	              (e->rival == DECISION_NO_RIVAL || e->answer == DECISION_APPROVED);
	/* Rule 1. */
	d.may_choose = rank(e, &e->own) == rank(e, &e->other) && e->precedence == 0;
	d.forgets_end = !e->is_same_end && left == DECISION_HELD;
	d.blocks_count = !e->is_same_end && left >= DECISION_UNSEEN && kept < DECISION_OVER;
	/* Rules 2 and 6. */
	d.may_recover = e->has_consent || (e->losses == 0 && !e->has_moved);
	return d;
}
