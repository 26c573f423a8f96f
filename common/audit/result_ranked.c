/*
 * result_ranked.c: turns the published figures of a ranked contest into the input of its rule.
 */
#include "common/audit/result_ranked.h"

#include "common/rules/tally.h"

#include <stdlib.h>
#include <string.h>

/* Compares rankings lexicographically.  This matches the order of the slots in contests that have
 * one counter per ranking. */
static int compare_piles(const void *pa, const void *pb)
{
	const struct ranking *a = &((const struct count_pile *)pa)->ranking;
	const struct ranking *b = &((const struct count_pile *)pb)->ranking;
	const int order = memcmp(a->option, b->option, a->len < b->len ? a->len : b->len);

	return order != 0 ? order : a->len - b->len;
}

/* Groups the individually decrypted (mixed) ballots by ranking.  out must have space for every
 * ballot.  A ballot that encodes no valid ranking counts as blank. */
static size_t pile_mixed(struct count_pile *out, const struct election *e, uint16_t contest)
{
	const struct tally *t = election_tally(e);
	size_t len = 0, piles = 0;

	for (size_t i = 0; i < t->lists_len; i++)
		for (uint32_t k = 0; t->lists[i].contest == contest && k < t->lists[i].len; k++) {
			out[len] = (struct count_pile){ .papers = 1 };
			(void)election_ranking(&out[len++].ranking, e, i, k);
		}
	qsort(out, len, sizeof(*out), compare_piles);
	for (size_t i = 0; i < len; i++) {
		if (piles > 0 && compare_piles(&out[piles - 1], &out[i]) == 0)
			out[piles - 1].papers++;
		else
			out[piles++] = out[i];
	}
	return piles;
}

static size_t pile_counts(struct count_pile *out, const struct manifest_contest *c,
                          const uint64_t *counts)
{
	size_t piles = 0;

	for (uint16_t slot = 0; slot < c->ciphertexts_len; slot++) {
		if (counts[slot] == 0)
			continue;
		out[piles] = (struct count_pile){ .papers = (uint32_t)counts[slot] };
		ranking_read(&out[piles++].ranking, slot, c->options_len, c->max);
	}
	return piles;
}

static void count_withdrawn(struct result_contest *c)
{
	const struct count_pile *piles = c->piles;

	c->only_withdrawn = c->redirected = 0;
	for (size_t i = 0; i < c->piles_len; i++) {
		const struct ranking *ranking = &piles[i].ranking;
		unsigned int skipped = 0;

		while (skipped < ranking->len && c->is_passed_over[ranking->option[skipped]])
			skipped++;
		if (skipped > 0 && skipped == ranking->len)
			c->only_withdrawn += piles[i].papers;
		else if (skipped > 0)
			c->redirected += piles[i].papers;
	}
}

/* The tally of a ranked contest counts rankings or pairs.  This sets up c->view[0] to hold one
 * number per option instead. */
static void make_option_view(struct result_contest *c)
{
	const struct count *first = count_at(&c->count, 0);
	const uint8_t *place = c->count.place;

	c->by_option = *c->contest;
	c->by_option.max = 1;
	c->by_option.choices = c->contest->options;
	c->by_option.ciphertexts_len = (uint16_t)(c->contest->options_len + 1);
	memset(c->option_counts, 0, sizeof(c->option_counts));
	c->option_counts[0] = c->total[0].counts[0];
	c->view[0].contest = &c->by_option;
	c->view[0].counts = c->option_counts;
	c->view[0].whole = first->papers;
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if (c->count.rounds_len > 0)
			c->option_counts[1 + i] = first->round[0].votes[i] / first->one;
		for (uint16_t j = 0; c->has_pairs && j < c->contest->options_len; j++)
			c->option_counts[1 + i] += place[i] > 0 && place[i] < place[j];
	}
}

/* Finds the options that would gain or lose a seat by today's rules. */
static enum status compare_with(uint64_t *changed, const struct result_contest *c,
                                struct count_input in)
{
	struct outcome_rule rule = *in.outcome;
	struct count other;
	enum status st;

	rule.is_format7 = rule.is_format8 = rule.is_format10 = true;
	in.outcome = &rule;
	st = count_run(&other, c->contest->rule, &in);
	*changed = 0;   /* a contest is counted again when somebody declines */
	for (unsigned int i = 0; i < in.options; i++)
		if (other.outcome.is_elected[i] != c->count.outcome.is_elected[i])
			*changed |= UINT64_C(1) << i;
	count_free(&other);
	return st;
}

enum status result_read_ranked(struct result_contest *c)
{
	const struct manifest_contest *def = c->contest;
	const size_t most = manifest_is_mixed(def) ? c->total[0].ballots : def->ciphertexts_len;

	c->has_pairs = manifest_is_compared(def);
	c->has_rounds = !c->has_pairs;
	for (uint16_t pair = 0, i, j; c->has_pairs && pair + 1 < def->ciphertexts_len; pair++) {
		manifest_pair_of(def, pair, &i, &j);
		c->pairs.before[i][j] = (uint32_t)c->total[0].counts[1 + pair];
	}
	if (c->has_pairs)
		return ST_OK;
	if ((c->piles = malloc((most + 1) * sizeof(*c->piles))) == NULL)
		return ST_NO_MEMORY;
	c->piles_len = manifest_is_mixed(def) ? pile_mixed(c->piles, c->result->election, c->index) :
	                                        pile_counts(c->piles, def, c->total[0].counts);
	c->invalid_rankings = election_invalid_rankings(c->result->election, c->index);
	return ST_OK;
}

enum status result_count_ranked(struct result_contest *c)
{
	const struct manifest_contest *def = c->contest;
	struct count_input in = { def->options_len, c->is_passed_over, &c->rule, c->piles, c->piles_len,
	                          &c->pairs, c->result->lot };
	enum status st;

	in.lot.contest = c->index;
	count_withdrawn(c);
	count_free(&c->count);
	st = count_run(&c->count, def->rule, &in);
	if (st == ST_OK && count_is_outdated(def->rule, &c->rule))
		st = compare_with(&c->changed_by_new_rules, c, in);
	if (st != ST_OK)
		return st;
	c->outcome = c->count.outcome;
	make_option_view(c);
	result_table_make(c);
	return st;
}
