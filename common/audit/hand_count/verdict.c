/*
 * verdict.c: decides whether the papers are identical, agree, differ, or are too close to compare.
 */
#include "common/audit/hand_count/verdict.h"

#include "common/audit/result_count.h"
#include "common/audit/result_doubt.h"
#include "common/audit/run_off.h"
#include "common/base/alloc.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { PILES_TRIED_MAX = 1000 };

/* Can a few ballots more or fewer change an outcome? */
enum margin { MARGIN_SAFE, MARGIN_CLOSE, MARGIN_UNKNOWN };

enum status hand_recount(struct result_contest **out, const struct result_contest *like,
                         const struct hand_totals *t)
{
	struct result_contest *c = *out = alloc_zero(1, sizeof(*c));
	enum status st;

	if (c == NULL)
		return ST_NO_MEMORY;
	c->result = like->result;
	c->contest = like->contest;
	c->index = like->index;
	c->rule = like->rule;
	c->previous = like->previous;
	c->present = like->present;
	memcpy(c->roll, like->roll, sizeof(c->roll));
	for (uint16_t i = 0; i < LIMIT_OPTIONS; i++) {
		c->other_post[i] = like->other_post[i];
		c->moved_from[i] = MANIFEST_NONE;
		c->is_passed_over[i] = like->is_passed_over[i];
		if (c->is_passed_over[i])
			c->option[i] = like->option[i];
	}
	st = hand_totals_fill(c, t);
	return st == ST_OK ? result_count(c, MANIFEST_NONE) : st;
}

void hand_recount_free(struct result_contest *c)
{
	if (c == NULL)
		return;
	count_free(&c->count);
	free(c->piles);
	free(c);
}

/* --- outcomes -------------------------------------------------------------------------------- */

static unsigned int count_ahead(const struct result_contest *c, uint16_t option)
{
	unsigned int ahead = 0;

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		ahead += !c->is_passed_over[i] && result_votes(c, 0, i) > result_votes(c, 0, option);
	return c->contest->max == 1 ? ahead > 0 : ahead;
}

static bool has_same_run_off(const struct result_contest *a, const struct result_contest *b)
{
	struct run_off x, y;

	if (run_off_missed_seats(a) + run_off_missed_seats(b) == 0)
		return true;
	run_off_find(&x, a);
	run_off_find(&y, b);
	return x.len == y.len && memcmp(x.options, y.options, x.len * sizeof(x.options[0])) == 0;
}

/* Without a rule, the outcome is the order, or the leader if voters have one vote (outcomes.md
 * 10.6). */
static bool has_same_outcome(const struct result_contest *a, const struct result_contest *b)
{
	const struct outcome *x = &a->outcome, *y = &b->outcome;

	for (uint16_t i = 0; i < a->contest->options_len; i++)
		if (a->option[i].status != b->option[i].status ||
		    (!a->has_outcome && !a->is_passed_over[i] && count_ahead(a, i) != count_ahead(b, i)))
			return false;
	for (uint16_t i = 0; i < a->rule.apportion.lists_len; i++)
		if (x->list[i].seats != y->list[i].seats ||
		    (x->list[i].reason == REASON_TIED) != (y->list[i].reason == REASON_TIED))
			return false;
	return x->kind == y->kind && has_same_run_off(a, b);
}

/* Does the outcome wait for a lot, an earlier post or the number of cards? The same wait can then
 * end differently for other totals. */
static bool is_waiting(const struct result_contest *c)
{
	for (uint16_t i = 0; c->has_outcome && i < c->contest->options_len; i++)
		if (c->option[i].status == RESULT_UNDECIDED)
			return true;
	return false;
}

/* --- trials, for the rules that have no bound ------------------------------------------------ */

static enum status add_supporters(struct hand_totals *t, const struct manifest_contest *c,
                                  uint16_t option, uint32_t count)
{
	uint8_t rank[RANKING_OPTIONS_MAX] = { 0 };

	if (manifest_is_ranked(c)) {
		rank[option] = 1;
		return hand_totals_add_ranks(t, c, rank, count);
	}
	t->votes[option] += (uint64_t)count * c->each_max;
	t->papers += count;
	return ST_OK;
}

static uint32_t take_from_pile(struct hand_totals *t, size_t pile, uint32_t count)
{
	const uint32_t taken = (uint32_t)MIN(count, t->piles[pile].papers);

	t->piles[pile].papers -= taken;
	t->papers -= taken;
	return taken;
}

static void remove_supporters(struct hand_totals *t, const struct manifest_contest *c,
                              uint16_t option, uint32_t count)
{
	count = (uint32_t)MIN(count, t->papers - t->blank);
	if (manifest_is_stv(c)) {
		for (size_t i = 0; i < t->piles_len; i++)
			if (t->piles[i].ranking.len > 0 && t->piles[i].ranking.option[0] == option)
				count -= take_from_pile(t, i, count);
		return;
	}
	for (uint16_t j = 0; manifest_is_compared(c) && j < c->options_len; j++)
		t->pairs.before[option][j] -= (uint32_t)MIN(count, t->pairs.before[option][j]);
	t->votes[option] -= MIN((uint64_t)count * c->each_max, t->votes[option]);
	t->papers -= count;
}

/* The trials add each option's supporters, remove each option's, and remove each ranking once. */
static enum status try_one(bool *is_changed, const struct result_contest *c, size_t trial,
                           uint32_t count)
{
	const size_t options = c->contest->options_len;
	struct result_contest *other = NULL;
	struct hand_totals t;
	enum status st = hand_totals_read(&t, c);

	if (st == ST_OK && trial < options)
		st = add_supporters(&t, c->contest, (uint16_t)trial, count);
	else if (st == ST_OK && trial < 2 * options)
		remove_supporters(&t, c->contest, (uint16_t)(trial - options), count);
	else if (st == ST_OK)
		(void)take_from_pile(&t, trial - 2 * options, 1); /* a pile is never empty */
	if (st == ST_OK && (st = hand_recount(&other, c, &t)) == ST_OK)
		*is_changed = !has_same_outcome(c, other);
	hand_recount_free(other);
	hand_totals_free(&t);
	return st;
}

static enum status find_margin(enum margin *out, const struct result_contest *c, uint32_t more,
                               uint32_t fewer)
{
	const size_t trials = 2 * (size_t)c->contest->options_len + MIN(c->piles_len, PILES_TRIED_MAX);
	bool is_close = !result_has_no_bound(c);
	enum status st = ST_OK;

	*out = MARGIN_SAFE;
	if (result_withstands(c, more, fewer))
		return ST_OK;
	for (size_t i = 0; st == ST_OK && !is_close && i < trials; i++)
		st = try_one(&is_close, c, i, more + fewer);
	*out = is_close ? MARGIN_CLOSE : MARGIN_UNKNOWN;
	return st;
}

/* --- the verdict ----------------------------------------------------------------------------- */

struct comparison {
	enum margin electronic, papers;
	bool is_same;   /* the outcomes */
	bool may_match; /* the totals */
	bool is_open;   /* the outcome depends on more than this count */
	bool is_identical, is_complete;
};

/* 7.4 */
static enum statement_finding finding_of(const struct comparison *x)
{
	if (x->is_same && x->is_identical)
		return FINDING_IDENTICAL;
	if (!x->is_same && (!x->may_match || x->is_complete))
		return FINDING_DIFFER;
	if (!x->is_same || x->electronic == MARGIN_CLOSE)
		return FINDING_TOO_CLOSE;
	return x->electronic == MARGIN_SAFE && x->papers == MARGIN_SAFE && !x->is_open ?
	           FINDING_AGREE :
	           FINDING_AGREE_NOT_CERTAIN;
}

static enum status compare(struct comparison *x, const struct result_contest *terms,
                           const struct hand_totals *ballots, const struct hand_totals *papers,
                           const struct hand_question *q)
{
	const uint32_t missing = hand_missing(q, papers->papers), extra = hand_extra(q, papers->papers);
	struct result_contest *a = NULL, *b = NULL;
	enum status st;

	if ((st = hand_recount(&a, terms, ballots)) == ST_OK &&
	    (st = hand_recount(&b, terms, papers)) == ST_OK &&
	    (st = find_margin(&x->electronic, a, missing + extra, missing + extra)) == ST_OK &&
	    (st = find_margin(&x->papers, b, missing, extra)) == ST_OK) {
		x->is_same = has_same_outcome(a, b);
		x->may_match = hand_totals_may_match(papers, ballots, a->contest, q->named, missing,
		                                     extra);
		x->is_identical = papers->papers == ballots->papers &&
		                  hand_totals_may_match(papers, ballots, a->contest, q->named, 0, 0);
		x->is_complete = hand_is_complete(q, papers->papers);
		x->is_open = (is_waiting(terms) || is_waiting(a)) && (missing + extra > 0 || !x->may_match);
	}
	hand_recount_free(a);
	hand_recount_free(b);
	return st;
}

/* A count after a decline protects the earlier winners, so every count of the post is compared. */
enum status hand_verdict(enum statement_finding *out, const struct result_contest *electronic,
                         const struct hand_totals *papers, const struct hand_question *q)
{
	struct hand_totals ballots;
	struct comparison x;
	enum status st = hand_totals_read(&ballots, electronic);

	*out = FINDING_IDENTICAL;
	for (const struct result_contest *c = electronic; st == ST_OK && c != NULL; c = c->previous)
		if ((st = compare(&x, c, &ballots, papers, q)) == ST_OK && finding_of(&x) < *out)
			*out = finding_of(&x);
	hand_totals_free(&ballots);
	return st;
}
