/*
 * run_off.c: chooses the candidates of a run-off.
 */
#include "common/audit/run_off.h"

#include "common/audit/result_count.h"
#include "common/audit/succession/result_run_off.h"
#include "common/audit/ties.h"

#include <string.h>

uint32_t run_off_missed_seats(const struct result_contest *c)
{
	if (!c->has_outcome || c->is_annulled || c->outcome.kind != OUTCOME_DECIDED ||
	    c->contest->is_uncontested || manifest_is_ranked(c->contest))
		return 0;
	return c->settled.explained[VACANT_VOTES];
}

bool run_off_has_ruling(const struct result_contest *c)
{
	struct election_notice d;

	for (size_t i = 0; election_decision_at(c->result->election, i, 0, &d); i++)
		if (d.kind == DECISION_OTHER && d.contest == c->index)
			return true;
	return false;
}

/* Somebody whom the voters did not prefer to re-opening nominations gets no second chance. */
static bool may_stand(const struct result_contest *c, unsigned int way, uint16_t option)
{
	const struct outcome_rule *rule = &c->contest->outcome;

	if (c->rule.is_format10 && !c->contest->is_motion)
		return result_is_contender(c, option);
	return c->option[option].status == RESULT_NOT_ELECTED && !outcome_is_reopen(rule, option) &&
	       (!rule->has_reopen || result_votes(c, way, option) > result_votes(c, way, rule->reopen));
}

static bool is_among_best(const struct result_contest *c, unsigned int way, uint16_t option,
                          uint32_t places)
{
	uint32_t ahead = 0;

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		ahead += may_stand(c, way, i) && result_votes(c, way, i) > result_votes(c, way, option);
	return may_stand(c, way, option) && ahead < places;
}

static bool is_choice(const struct manifest_contest *c)
{
	switch (c->type) {
	case CONTEST_CHOOSE:
		return true;
	case CONTEST_SCORE:
	case CONTEST_RANKED:
		break;
	}
	return false;
}

void run_off_find(struct run_off *out, const struct result_contest *c)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	const uint32_t seats = run_off_missed_seats(c);
	struct tie tie;

	ties_next(&tie, c);
	*out = (struct run_off){ .len = tie.len, .seats = tie.seats, .is_for_tie = tie.len > 0 };
	out->follows_choice = is_choice(c->contest);
	memcpy(out->options, tie.options, sizeof(out->options));
	/* The limits of categories would have to count the seats that are already filled. */
	if (tie.len > 0 || seats == 0 || rule->categories_len > 0)
		return;
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (is_among_best(c, 0, i, 2 * seats) || is_among_best(c, c->ways - 1, i, 2 * seats))
			out->options[out->len++] = i;
	out->len = out->len > seats ? out->len : 0;
	out->seats = seats;
	out->keeps_majority = rule->needed != NEEDED_MOST &&
	                      (rule->needed != NEEDED_HALF || rule->base != BASE_VOTES);
	out->keeps_min_votes = rule->min_votes > 0 && out->follows_choice;
}

uint16_t run_off_waits_for(const struct result_contest *c)
{
	const uint64_t posts = c->rule.is_format10 ? result_depends_on(c) : 0;
	struct run_off next;

	for (const uint8_t *at = c->result->manifest->counting_order; *at != c->index; at++) {
		const struct result_contest *earlier = &c->result->contests[*at];

		if (!count_has(posts, *at) || result_open_seats(earlier) == 0 ||
		    run_off_has_ruling(earlier))
			continue;
		run_off_find(&next, earlier);
		if (next.len > 0)
			return *at;
	}
	return MANIFEST_NONE;
}
