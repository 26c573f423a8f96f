/*
 * rounds.c: runs the STV count (stv.h) on the published rankings, and gives each round's numbers.
 */
#include "common/audit/rounds.h"

#include "common/rules/tally.h"

#include <stdlib.h>
#include <string.h>

/* Returns the counts of a ranked contest, which has only one group, or NULL if they are not
 * published. */
static const uint64_t *find_counts(const struct election *e, uint16_t contest)
{
	const struct tally *t = election_tally(e);
	uint32_t len;
	const uint64_t *counts = election_result(e, &len);

	for (size_t g = 0; counts != NULL && g < t->groups_len; g++)
		if (t->groups[g].contest == contest)
			return t->groups[g].withheld ? NULL : counts + t->groups[g].first;
	return NULL;
}

/* Compares rankings lexicographically.  This matches the order of the slots in contests that have
 * one counter per ranking. */
static int compare_piles(const void *pa, const void *pb)
{
	const struct ranking *a = &((const struct stv_pile *)pa)->ranking;
	const struct ranking *b = &((const struct stv_pile *)pb)->ranking;
	const int order = memcmp(a->option, b->option, a->len < b->len ? a->len : b->len);

	return order != 0 ? order : a->len - b->len;
}

static size_t count_mixed(const struct tally *t, uint16_t contest)
{
	size_t len = 0;

	for (size_t i = 0; i < t->lists_len; i++)
		len += t->lists[i].contest == contest ? t->lists[i].len : 0;
	return len;
}

/* Groups the individually decrypted (mixed) ballots by ranking.  out must have space for every
 * ballot.  A ballot that encodes no valid ranking counts as blank. */
static size_t pile_mixed(struct stv_pile *out, const struct election *e, uint16_t contest)
{
	const struct tally *t = election_tally(e);
	size_t len = 0, piles = 0;

	for (size_t i = 0; i < t->lists_len; i++)
		for (uint32_t k = 0; t->lists[i].contest == contest && k < t->lists[i].len; k++) {
			out[len] = (struct stv_pile){ .papers = 1 };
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

static size_t pile_counts(struct stv_pile *out, const struct manifest_contest *c,
                          const uint64_t *counts)
{
	size_t piles = 0;

	for (uint16_t slot = 0; slot < c->ciphertexts_len; slot++) {
		if (counts[slot] == 0)
			continue;
		out[piles] = (struct stv_pile){ .papers = (uint32_t)counts[slot] };
		ranking_read(&out[piles++].ranking, slot, c->options_len, c->max);
	}
	return piles;
}

size_t rounds_orders(struct stv_pile **out, const struct election *e, uint16_t contest)
{
	const struct manifest_contest *c = &election_manifest(e)->contests[contest];
	/* A "compared" contest is counted by Schulze or Borda. */
	const uint64_t *counts = !manifest_is_ranked(c) || manifest_is_compared(c) ? NULL :
	                         find_counts(e, contest);
	size_t capacity;

	*out = NULL;
	if (counts == NULL)
		return 0;
	capacity = manifest_is_mixed(c) ? count_mixed(election_tally(e), contest) : c->ciphertexts_len;
	if ((*out = malloc((capacity + 1) * sizeof(**out))) == NULL)
		return 0;
	return manifest_is_mixed(c) ? pile_mixed(*out, e, contest) : pile_counts(*out, c, counts);
}

static unsigned int find_decimals(const struct rounds *r)
{
	for (unsigned int s = 0; s < r->count.stages_len; s++)
		for (unsigned int i = 0; i < r->contest->options_len; i++)
			if (r->count.stage[s].votes[i] % STV_ONE != 0)
				return ROUNDS_DECIMALS;
	return 0;
}

static void count_withdrawn(struct rounds *r, const struct stv_pile *piles, size_t len,
                            const bool *withdrawn)
{
	for (size_t i = 0; i < len; i++) {
		const struct ranking *ranking = &piles[i].ranking;
		unsigned int skipped = 0;

		while (skipped < ranking->len && withdrawn[ranking->option[skipped]])
			skipped++;
		if (skipped > 0 && skipped == ranking->len)
			r->only_withdrawn += piles[i].papers;
		else if (skipped > 0)
			r->redirected += piles[i].papers;
	}
}

/* A sort key: highest for the earliest winner, lowest for the first to be eliminated. */
static unsigned int survival(const struct stv *count, unsigned int option)
{
	if (count->elected_in[option] > 0)
		return 3 * STV_STAGES_MAX - count->elected_in[option];
	for (unsigned int s = 0; s < count->stages_len; s++)
		if (count->stage[s].from == option)   /* eliminated in stage s */
			return s;
	return count->stages_len;
}

static void sort_candidates(struct rounds *r, const bool *withdrawn)
{
	for (unsigned int i = 0; i < r->contest->options_len; i++) {
		unsigned int at = r->order_len;

		if (withdrawn[i])
			continue;
		for (; at > 0 && survival(&r->count, r->order[at - 1]) < survival(&r->count, i); at--)
			r->order[at] = r->order[at - 1];
		r->order[at] = (uint8_t)i;
		r->order_len++;
	}
}

bool rounds_make(struct rounds *out, const struct election *e, uint16_t contest)
{
	const struct manifest *m = election_manifest(e);
	const struct manifest_contest *c = &m->contests[contest];
	struct stv_pile *piles;
	const uint8_t *seed;
	size_t seed_len;
	size_t piles_len = rounds_orders(&piles, e, contest);
	bool withdrawn[LIMIT_OPTIONS];
	struct stv_rule rule = { .options = c->options_len, .seats = c->outcome.seats,
	                         .withdrawn = withdrawn };

	if (piles == NULL)
		return false;
	*out = (struct rounds){ .contest = c };
	election_passed_over(e, contest, withdrawn);   /* withdrawn or unnamed */
	seed = election_lot_seed(e, &seed_len);
	rule.lot = (struct stv_lot){ m->election_id, seed, seed_len, contest };
	stv_count(&out->count, &rule, piles, piles_len);
	count_withdrawn(out, piles, piles_len, withdrawn);
	free(piles);
	sort_candidates(out, withdrawn);
	out->decimals = find_decimals(out);
	return true;
}

static uint64_t scale_votes(const struct rounds *r, uint64_t votes)
{
	return votes / (r->decimals == 0 ? STV_ONE : 1);
}

uint64_t rounds_votes(const struct rounds *r, unsigned int stage, unsigned int option)
{
	return scale_votes(r, r->count.stage[stage].votes[option]);
}

uint64_t rounds_exhausted(const struct rounds *r, unsigned int stage)
{
	return scale_votes(r, r->count.stage[stage].lost);
}

uint64_t rounds_quota(const struct rounds *r)
{
	return scale_votes(r, r->count.quota);
}

bool rounds_has_exhausted(const struct rounds *r)
{
	return r->count.stages_len > 0 && r->count.stage[r->count.stages_len - 1].lost > 0;
}

bool rounds_has_quota(const struct rounds *r, unsigned int option)
{
	const unsigned int stage = r->count.elected_in[option];

	return stage > 0 && r->count.stage[stage - 1].votes[option] >= r->count.quota;
}

bool rounds_is_over(const struct rounds *r, unsigned int stage, unsigned int option)
{
	for (unsigned int s = 0; s < stage; s++)
		if (r->count.stage[s].from == option && !r->count.stage[s].is_surplus)
			return true;
	return false;
}
