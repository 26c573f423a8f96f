/*
 * result_count.c: allocates one contest's seats by the signed rule, and applies its lots.
 */
#include "common/audit/result_count.h"

#include "common/audit/result_ranked.h"
#include "common/audit/result_rules.h"
#include "common/audit/succession/result_run_off.h"

struct outcome_count result_totals(const struct result_contest *c, unsigned int way)
{
	const struct view *v = &c->view[way];
	struct outcome_count n = {
		/* view_first: the first option's index in counts */
		.votes = v->counts + view_first(c->contest),
		.ballots = v->power,
		.decimals = v->decimals,
		.valid = v->power - (c->contest->blank ? v->counts[0] : 0),
		.roll = c->roll[v->is_weighted][0],
	};

	if (c->present.is_bounded && !v->is_weighted && n.ballots < n.roll) {
		const uint64_t least = c->present.least < n.roll ? c->present.least : n.roll;
		const uint64_t most = c->present.most > n.ballots ? c->present.most : n.ballots;

		n.not_voting = least > n.ballots ? least - n.ballots : 0;
		n.absent = most < n.roll ? n.roll - most : 0;
	}
	return n;
}

static void allocate_by_votes(struct result_contest *c)
{
	struct outcome_count counts[2];

	for (unsigned int w = 0; w < c->ways; w++)
		counts[w] = result_totals(c, w);
	outcome_compute(&c->outcome, &c->rule, counts, c->ways, c->view[0].ballots, c->is_passed_over,
	                c->contest->options_len);
}

/* What the contest's quorum requires and what was reached, in ballots or by weight (outcomes.md
 * 1.5). */
static struct result_quorum find_quorum(const struct result_contest *c, bool by_weight)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	const struct quorum_share share = by_weight ? rule->quorum_weight_share : rule->quorum_share;
	const uint64_t base = c->roll[by_weight][0];

	return (struct result_quorum){
		.needed = outcome_quorum(by_weight ? rule->quorum_weight : rule->quorum, share, base),
		.reached = by_weight ? c->total[0].weight : c->total[0].ballots,
	};
}

static void elect_unopposed(struct result_contest *c)
{
	uint8_t place[LIMIT_OPTIONS];

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		place[i] = !c->is_passed_over[i];
	outcome_from_places(&c->outcome, &c->rule, place, c->contest->options_len);
}

static enum status allocate(struct result_contest *c)
{
	enum status st;

	if (c->contest->is_uncontested) {
		c->has_outcome = true;
		elect_unopposed(c);
		return ST_OK;
	}
	c->has_outcome = c->ways > 0 && (c->contest->has_outcome || manifest_is_ranked(c->contest));
	if (!c->has_outcome)
		return ST_OK;
	if (!manifest_is_ranked(c->contest))
		allocate_by_votes(c);
	else if ((st = result_count_ranked(c)) != ST_OK)
		return st;
	c->quorum = find_quorum(c, false);
	c->quorum_weight = find_quorum(c, true);
	if (c->quorum.reached < c->quorum.needed || c->quorum_weight.reached < c->quorum_weight.needed)
		outcome_miss_quorum(&c->outcome);
	return ST_OK;
}

static enum result_reason reason_of(const struct result_contest *c, uint16_t option)
{
	if (c->outcome.kind == OUTCOME_NO_QUORUM)
		return RESULT_BY_QUORUM;
	if (c->contest->is_uncontested)
		return RESULT_AS_UNOPPOSED;
	if (!c->has_rounds)
		return result_usual_reason(c, option);
	if (c->outcome.reason[option] == REASON_REOPEN)
		return RESULT_AS_REOPEN;
	if (c->outcome.reason[option] == REASON_CAP)
		return RESULT_BY_CAP;
	if (c->outcome.is_elected[option] && c->count.elected_in[option] == 0)
		return RESULT_BY_PLACE;
	if (c->outcome.is_elected[option])
		return count_has_quota(&c->count, option) ? RESULT_BY_QUOTA :
		       count_has(c->count.protected, option) ? RESULT_AS_PROTECTED : RESULT_AS_LAST_LEFT;
	return c->count.eliminated_in[option] > 0 ? RESULT_BY_ELIMINATION : RESULT_BY_VOTES;
}

static struct result_option status_by_count(const struct result_contest *c, uint16_t option)
{
	if (!c->has_outcome || (c->outcome.kind == OUTCOME_DEPENDS && !c->outcome.is_elected[option]))
		return (struct result_option){ .status = RESULT_UNDECIDED };
	if (c->outcome.is_tied[option])
		return (struct result_option){ .status = RESULT_TIED };
	return (struct result_option){
		.status = c->outcome.is_elected[option] ? RESULT_ELECTED : RESULT_NOT_ELECTED,
		.reason = reason_of(c, option),
	};
}

enum status result_count(struct result_contest *c, uint16_t waits_for)
{
	const enum status st = allocate(c);

	if (st != ST_OK)
		return st;
	c->waits_for = c->outcome.kind == OUTCOME_NO_QUORUM ? MANIFEST_NONE : waits_for;
	if (c->waits_for != MANIFEST_NONE) {
		outcome_miss_quorum(&c->outcome);
		c->outcome.kind = OUTCOME_DEPENDS;
	}
	c->settled = c->outcome;
	c->lots = 0;
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		c->drawn[i] = c->is_tied_later[i] = false;
		if (!result_is_out(c, i))
			c->option[i] = status_by_count(c, i);
	}
	if (result_has_rules(c) && c->has_outcome && c->outcome.kind == OUTCOME_DECIDED &&
	    !c->has_rounds)   /* STV leaves no ties */
		result_set_statuses(c);
	return ST_OK;
}

bool result_decides_in_order(const struct result_contest *c)
{
	return c->contest->is_post || (c->rule.is_format10 && manifest_fills_seats(c->contest));
}

static uint32_t seats_left(const struct result_contest *c)
{
	return c->contest->outcome.seats - c->outcome.elected - c->lots;
}

/* slate.md 3.1: a lot can also draw an option that has declined or is annulled. */
bool result_can_draw(const struct result_contest *c, uint16_t option)
{
	return c->option[option].status == RESULT_TIED ||
	       (result_decides_in_order(c) && c->settled.is_tied[option] && c->drawn[option] == 0 &&
	        seats_left(c) > 0);
}

void result_give_seat(struct result_contest *c, uint16_t option, enum result_reason reason)
{
	bool has_undrawn = false;

	c->drawn[option] = ++c->lots;
	if (result_rules_apply_lots(c)) {
		result_rules_draw(c, option);
		return;
	}
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		has_undrawn |= c->outcome.is_tied[i] && c->drawn[i] == 0;
	/* Seats can be left after a missed majority, and with `both` (outcomes.md 11.1). */
	if (!has_undrawn) {
		c->settled.elected = (uint16_t)(c->outcome.elected + c->lots);
		c->settled.tied = 0;
		outcome_find_vacant(&c->settled, &c->contest->outcome, c->contest->options_len, NULL);
	}
	if (!result_is_out(c, option))
		c->option[option] = (struct result_option){ RESULT_ELECTED, reason };
	for (uint16_t i = 0; seats_left(c) == 0 && i < c->contest->options_len; i++)
		if (c->option[i].status == RESULT_TIED)
			c->option[i] = (struct result_option){ RESULT_NOT_ELECTED, reason };
}

void result_apply_lot(struct result_contest *c, uint16_t option)
{
	if (result_can_draw(c, option) || result_is_equal_leader(c, option))
		result_give_seat(c, option, RESULT_BY_LOT);
}
