/*
 * totals.c: converts between the totals of a hand count and a contest's counts (totals.h).
 */
#include "common/audit/hand_count/totals.h"

#include "common/base/alloc.h"

#include <stdlib.h>
#include <string.h>

void hand_totals_free(struct hand_totals *t)
{
	free(t->piles);
	t->piles = NULL;
	t->piles_len = 0;
}

static size_t find_pile(const struct hand_totals *t, const struct ranking *r)
{
	size_t i = 0;

	while (i < t->piles_len && (t->piles[i].ranking.len != r->len ||
	                            memcmp(t->piles[i].ranking.option, r->option, r->len) != 0))
		i++;
	return i;
}

static enum status add_pile(struct hand_totals *t, const struct ranking *r, uint32_t papers)
{
	const size_t at = find_pile(t, r);

	if (at == t->piles_len) {
		struct count_pile *more = reallocarray(t->piles, at + 1, sizeof(*more));

		if (more == NULL)
			return ST_NO_MEMORY;
		t->piles = more;
		t->piles[t->piles_len++] = (struct count_pile){ .ranking = *r };
	}
	t->piles[at].papers += papers;
	return ST_OK;
}

enum status hand_totals_add_ranks(struct hand_totals *t, const struct manifest_contest *c,
                                  const uint8_t rank[static RANKING_OPTIONS_MAX], uint32_t papers)
{
	struct ranking r = { .len = 0 };

	for (uint8_t i = 0; i < c->options_len; i++) {
		if (rank[i] == 0)
			continue;
		r.option[rank[i] - 1] = i;
		r.len++;
		for (uint8_t j = 0; manifest_is_compared(c) && j < c->options_len; j++)
			if (rank[j] == 0 || rank[j] > rank[i])
				t->pairs.before[i][j] += papers;
	}
	t->papers += papers;
	t->blank += r.len == 0 ? papers : 0;
	return manifest_is_compared(c) ? ST_OK : add_pile(t, &r, papers);
}

static enum status copy_piles(struct count_pile **out, const struct count_pile *piles, size_t len)
{
	if ((*out = alloc_zero(len + 1, sizeof(**out))) == NULL)
		return ST_NO_MEMORY;
	if (len > 0)
		memcpy(*out, piles, len * sizeof(**out));
	return ST_OK;
}

enum status hand_totals_read(struct hand_totals *out, const struct result_contest *c)
{
	const struct view *v = &c->total[0];

	*out = (struct hand_totals){ .papers = v->ballots, .pairs = c->pairs };
	out->blank = c->contest->blank ? (uint32_t)v->counts[0] : 0;
	for (uint16_t i = 0; !manifest_is_ranked(c->contest) && i < c->contest->options_len; i++)
		out->votes[i] = v->counts[view_first(c->contest) + i];
	if (copy_piles(&out->piles, c->piles, c->piles_len) != ST_OK)
		return ST_NO_MEMORY;
	out->piles_len = c->piles_len;
	return ST_OK;
}

enum status hand_totals_fill(struct result_contest *c, const struct hand_totals *t)
{
	const struct manifest_contest *def = c->contest;

	c->state = RESULT_COMPLETE;
	c->ways = 1;
	c->total_counts[0] = t->blank;
	for (uint16_t i = 0; !manifest_is_ranked(def) && i < def->options_len; i++)
		c->total_counts[view_first(def) + i] = t->votes[i];
	c->view[0] = c->total[0] = (struct view){
		.group = MANIFEST_NONE,
		.contest = def,
		.counts = c->total_counts,
		.ballots = t->papers,
		.weight = t->papers,
		.power = t->papers,
	};
	c->has_pairs = manifest_is_compared(def);
	c->has_rounds = manifest_is_ranked(def) && !c->has_pairs;
	c->pairs = t->pairs;
	if (copy_piles(&c->piles, t->piles, t->piles_len) != ST_OK)
		return ST_NO_MEMORY;
	c->piles_len = t->piles_len;
	return ST_OK;
}

/* How many of the rankings in `a` are not in `b`. */
static uint64_t count_unmatched(const struct hand_totals *a, const struct hand_totals *b)
{
	uint64_t count = 0;

	for (size_t i = 0; i < a->piles_len; i++) {
		const size_t at = find_pile(b, &a->piles[i].ranking);
		const uint32_t there = at < b->piles_len ? b->piles[at].papers : 0;

		count += a->piles[i].papers > there ? a->piles[i].papers - there : 0;
	}
	return count;
}

static bool is_within(uint64_t value, uint64_t expected, uint64_t below, uint64_t above)
{
	return value + below >= expected && value <= expected + above;
}

bool hand_totals_may_match(const struct hand_totals *papers, const struct hand_totals *ballots,
                           const struct manifest_contest *c, uint16_t named, uint64_t missing,
                           uint64_t extra)
{
	for (uint16_t i = 0; i < named; i++) {
		if (!is_within(papers->votes[i], ballots->votes[i], missing * c->each_max,
		               extra * c->each_max))
			return false;
		for (uint16_t j = 0; manifest_is_compared(c) && j < named; j++)
			if (!is_within(papers->pairs.before[i][j], ballots->pairs.before[i][j], missing, extra))
				return false;
	}
	if (!manifest_is_ranked(c) && !is_within(papers->blank, ballots->blank, missing, extra))
		return false;
	return count_unmatched(ballots, papers) <= missing && count_unmatched(papers, ballots) <= extra;
}
