/*
 * doubt.c: bounds how far the doubtful members can move each threshold and each lead
 * (outcomes.md §10).
 */
#include "common/count/doubt.h"

/* Whether a threshold is reached, over all that the doubtful members could have done. */
enum reach { NEVER, PERHAPS, ALWAYS };

/* One count of a contest, unweighted or weighted. */
struct standing {
	const struct doubt_contest *c;
	const struct doubt_count *count;
	const struct doubt_members *m;
	struct count_input input;
	struct outcome outcome;
	enum reach eligible[LIMIT_OPTIONS];
};

/* The ballots that could be taken from an option. */
static uint64_t at_risk(const struct doubt_members *m)
{
	return m->counted + m->extra;
}

static enum reach ballots_reach(const struct doubt_members *m, uint64_t needed)
{
	return needed == 0 || m->ballots >= needed + at_risk(m) ? ALWAYS :
	       m->ballots + m->missing < needed                 ? NEVER :
	                                                          PERHAPS;
}

static enum reach quorum_reach(const struct doubt_members *m, uint32_t number,
                               struct quorum_share share)
{
	return ballots_reach(m, outcome_quorum(number, share, m->roll + m->removed));
}

static uint64_t less(uint64_t n, uint64_t by)
{
	return n > by ? n - by : 0;
}

/* 10.4: an option's best and worst cases both have every doubtful member on the roll and voting,
 * and no extra ballot. */
static void stand_by_votes(struct standing *s)
{
	const struct doubt_contest *c = s->c;
	const struct doubt_members *m = s->m;
	const uint64_t ballots = m->ballots + m->doubtful - m->counted;
	const struct outcome_count full = {
		s->count->votes,
		less(ballots - s->count->blank, m->extra),
		less(ballots, m->extra),
		m->roll + m->removed,
		s->count->decimals,
		.not_voting = less(s->count->not_voting, ballots - m->ballots),
		.absent = less(s->count->absent + m->removed, m->missing),
	};
	const struct outcome *o = &s->outcome;

	outcome_compute(&s->outcome, &c->rule, &full, 1, UINT64_MAX, c->withdrawn, c->options);
	for (uint16_t i = 0; i < c->options; i++)
		s->eligible[i] = c->withdrawn[i] ||
		                         full.votes[i] + m->doubtful * c->each_max < o->least[0] ?
		                     NEVER :
		                 full.votes[i] >= o->most[0] + at_risk(m) * c->each_max ? ALWAYS :
		                                                                          PERHAPS;
}

/* Options are eligible as long as one ballot ranks any option above another (1.2). */
static bool stand_by_pairs(struct standing *s)
{
	const struct doubt_contest *c = s->c;
	enum reach is_ranked = PERHAPS;
	struct count count;
	const enum status st = count_run(&count, c->ranked, &s->input);

	s->outcome = count.outcome;
	count_free(&count);
	for (uint16_t i = 0; i < c->options; i++)
		for (uint16_t j = 0; j < c->options; j++)
			if (c->pairs->before[i][j] > at_risk(s->m))
				is_ranked = ALWAYS;
	for (uint16_t i = 0; i < c->options; i++)
		s->eligible[i] = c->withdrawn[i] ? NEVER : is_ranked;
	return st == ST_OK;
}

/* 10.5: does a stay ahead of b if all ballots at risk are taken from a, and all doubtful members
 * vote for b? */
static bool stays_ahead(const struct standing *s, uint16_t a, uint16_t b)
{
	const struct doubt_contest *c = s->c;
	const uint64_t swing = at_risk(s->m) + s->m->doubtful;

	return c->ranked != NULL ? c->ranked->stays_ahead(&s->input, a, b, (int64_t)swing) :
	       s->count->votes[a] > s->count->votes[b] + swing * c->each_max;
}

static bool keeps_winners(const struct standing *s)
{
	const struct outcome *o = &s->outcome;

	for (uint16_t i = 0; i < s->c->options; i++) {
		if (s->eligible[i] == (o->is_elected[i] ? ALWAYS : NEVER))
			continue;
		if (o->is_elected[i] || o->elected < s->c->rule.seats)
			return false;
		for (uint16_t winner = 0; winner < s->c->options; winner++)
			if (o->is_elected[winner] && !stays_ahead(s, winner, i))
				return false;
	}
	return true;
}

/* Pairwise majorities can form a cycle, so the order must also be transitive: no two options stay
 * ahead of the same number of others. */
static bool keeps_order(const struct standing *s)
{
	bool is_taken[LIMIT_OPTIONS] = { false };

	for (uint16_t i = 0; i < s->c->options; i++) {
		unsigned int behind = 0;

		if (s->eligible[i] == NEVER)
			continue;
		for (uint16_t k = 0; k < s->c->options; k++)
			behind += s->eligible[k] != NEVER && stays_ahead(s, i, k);
		if (s->eligible[i] == PERHAPS || is_taken[behind])
			return false;
		is_taken[behind] = true;
	}
	return true;
}

/* 10.6: do this count's winners, or its whole order where that matters, stay the same whatever the
 * doubtful members did? False also if no bound is known for the method. */
static bool keeps_count(const struct doubt_contest *c, const struct doubt_count *count)
{
	struct standing s = { .c = c, .count = count,
	                      .input = { c->options, c->withdrawn, &c->rule, .pairs = c->pairs },
	                      .m = count->is_weighted ? &c->weight : &c->heads };

	if (c->first_round_lead > at_risk(s.m) + s.m->doubtful)
		return true;
	if (c->rule.apportion.method != METHOD_NONE || c->rule.has_reopen || c->has_no_bound)
		return false;
	if (c->ranked == NULL)
		stand_by_votes(&s);
	else if (c->ranked->stays_ahead == NULL || !stand_by_pairs(&s))
		return false;
	return c->is_order || c->rule.categories_len > 0 || c->rule.budget.amount > 0 ?
	       keeps_order(&s) : keeps_winners(&s);
}

/* 10.3: true if the doubtful members cannot have changed the contest: neither whether it is
 * published, nor whether its quorums are met, nor who wins. */
bool doubt_is_harmless(const struct doubt_contest *c)
{
	const enum reach published = ballots_reach(&c->heads, c->minimum);
	const enum reach heads = quorum_reach(&c->heads, c->rule.quorum, c->rule.quorum_share);
	const enum reach weight = quorum_reach(&c->weight, c->rule.quorum_weight,
	                                       c->rule.quorum_weight_share);

	if (c->heads.doubtful + c->heads.extra == 0)
		return true;
	if (published != ALWAYS || c->counts_len == 0)   /* a contest without ballots is published */
		return published == NEVER && c->heads.ballots > at_risk(&c->heads);
	if (heads != ALWAYS || weight != ALWAYS)
		return heads == NEVER || weight == NEVER;
	return keeps_count(c, &c->counts[0]) && (c->counts_len == 1 || keeps_count(c, &c->counts[1]));
}
