/*
 * counting.c: computes an outcome. It equals the verifiers' unless it depends on attendance.
 */
#include "tally-server/hosted/election/meeting/logic/counting.h"

#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"

static void count_quorum(struct counted *c, const struct meeting *h,
                         const struct meeting_question *q)
{
	c->quorum = meeting_quorum_needed(h, q);
	c->reached = meeting_quorum_reached(h, q, c->ballots, c->way[c->ways - 1].all);
}

/* Computes an outcome from figures that are not on the chain: a show of hands, or attendance. */
static void compute_outcome(struct counted *c, const struct meeting *h,
                            const struct meeting_question *q)
{
	struct outcome_rule rule = meeting_majority_rule(q);
	struct outcome_count counts[WAYS];

	/* A quorum of any kind that was missed is expressed as one ballot too few. */
	rule.quorum = c->reached < c->quorum ? (uint32_t)c->ballots + 1 : 0;
	for (unsigned int w = 0; w < c->ways; w++) {
		const struct meeting_figures *way = &c->way[w];
		const uint64_t present = way->is_shares ? meeting_present_shares(h) :
		                                          meeting_present_count(h);

		counts[w] = (struct outcome_count){
			.votes = way->votes, .valid = way->all - way->blank, .ballots = way->all,
			.roll = way->is_shares ? meeting_entitled_shares(h) : meeting_entitled_count(h),
			.decimals = way->decimals };
		if (q->base == BASE_CARDS)   /* at a meeting: a majority of those present */
			counts[w].ballots = counts[w].roll = present > way->all ? present : way->all;
	}
	outcome_compute(&c->outcome, &rule, counts, c->ways, c->ballots, NULL, (uint16_t)q->names);
}

void meeting_count_contest(struct counted *out, const struct meeting *h,
                           const struct meeting_question *q, const struct result_contest *c)
{
	*out = (struct counted){ .ways = c->ways, .ballots = c->view[0].ballots,
	                         .outcome = c->outcome };
	for (unsigned int w = 0; w < c->ways; w++) {
		const struct view *v = &c->view[w];   /* the totals; `power` is the weight of all ballots */
		struct meeting_figures *way = &out->way[w];

		*way = (struct meeting_figures){ .blank = v->counts[0], .all = v->power,
		                              .is_shares = q->count_by == MEETING_SHARES || w == 1,
		                              .decimals = v->decimals };
		for (uint16_t i = 0; i < q->names; i++)
			way->votes[i] = result_votes(c, w, i);
	}
	count_quorum(out, h, q);
	if (q->base == BASE_CARDS || out->reached < out->quorum)
		compute_outcome(out, h, q);
}

uint64_t meeting_votes_needed(const struct meeting_question *q, const struct counted *c,
                              unsigned int way)
{
	const struct meeting_figures *w = &c->way[way];
	const bool has_no_base = q->base == BASE_VOTES && w->all == w->blank;

	if (q->ranked != NULL ||
	    (meeting_majority_rule(q).min_votes == 0 && (q->needed == NEEDED_MOST || has_no_base)))
		return 0;
	return c->outcome.least[way];   /* the fewest votes that win */
}

void meeting_count_figures(struct counted *c, const struct meeting *h,
                           const struct meeting_question *q, const struct meeting_figures *heads,
                           const struct meeting_figures *shares)
{
	*c = (struct counted){ .ballots = heads->all };
	if (q->count_by != MEETING_SHARES)
		c->way[c->ways++] = *heads;
	if (q->count_by != MEETING_HEADS) {
		c->way[c->ways] = *shares;
		c->way[c->ways].is_shares = true;
		c->way[c->ways++].decimals = h->decimals;
	}
	count_quorum(c, h, q);
	compute_outcome(c, h, q);
}
