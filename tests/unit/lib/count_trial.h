/*
 * count_trial.h: plaintext elections for the property tests: all tiny ones, and random ones.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_COUNT_TRIAL_H
#define KALPIS_TESTS_UNIT_LIB_COUNT_TRIAL_H

#include "common/count/count.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

enum { OPTIONS = 8, PILES = 10, CATEGORIES = 3 };

struct trial {
	const struct count_rule *rule;   /* NULL: plurality, by first choices */
	struct outcome_rule limits;
	struct outcome_category category[CATEGORIES];
	uint16_t options;
	bool withdrawn[OPTIONS];
	struct count_pile pile[PILES];
	unsigned int piles, lot;
};

static struct prng rng;

static inline unsigned int below(unsigned int bound)
{
	return (unsigned int)prng_below(&rng, bound);
}

static inline unsigned int size_of(uint64_t set)
{
	return (unsigned int)__builtin_popcountll(set);
}

static inline uint64_t only(unsigned int option)
{
	return UINT64_C(1) << option;
}

/* Returns the option's position from 0, or OPTIONS if it is not ranked. */
static inline unsigned int rank_of(const struct ranking *r, unsigned int option)
{
	for (unsigned int i = 0; i < r->len; i++)
		if (r->option[i] == option)
			return i;
	return OPTIONS;
}

/* Returns the ballots that rank a above b. With b = OPTIONS, those that rank a at all. */
static inline uint32_t preferring(const struct trial *e, unsigned int a, unsigned int b)
{
	uint32_t sum = 0;

	for (const struct count_pile *p = e->pile; p < e->pile + e->piles; p++)
		sum += rank_of(&p->ranking, a) < rank_of(&p->ranking, b) ? p->papers : 0;
	return sum;
}

static inline uint32_t ballots_of(const struct trial *e)
{
	uint32_t sum = 0;

	for (unsigned int i = 0; i < e->piles; i++)
		sum += e->pile[i].papers;
	return sum;
}

/* Returns the set of winners. The caller frees *c. */
static inline uint64_t trial_count(struct count *c, struct trial e)
{
	static struct count_pairs pairs;
	const struct count_input in = { e.options, e.withdrawn, &e.limits, e.pile, e.piles, &pairs,
	                                .lot.contest = e.lot };
	uint64_t votes[OPTIONS] = { 0 }, winners = 0;

	e.limits.categories = e.category;
	if (e.rule == NULL) {
		*c = (struct count){ 0 };
		for (unsigned int i = 0; i < e.piles; i++)
			votes[e.pile[i].ranking.option[0]] += e.pile[i].papers;
		outcome_compute(&c->outcome, &e.limits, &(struct outcome_count){ .votes = votes }, 1, 1,
		                e.withdrawn, e.options);
	} else {
		for (unsigned int i = 0; e.rule->encoding == ENCODING_PAIRS && i < e.options; i++)
			for (unsigned int j = 0; j < e.options; j++)
				pairs.before[i][j] = preferring(&e, i, j);
		assert_int_equal(count_run(c, e.rule, &in), ST_OK);
	}
	for (unsigned int i = 0; i < e.options; i++)
		winners |= c->outcome.is_elected[i] ? only(i) : 0;
	return winners;
}

static inline uint64_t trial_winners(const struct trial *e)
{
	struct count c;
	const uint64_t winners = trial_count(&c, *e);

	count_free(&c);
	return winners;
}

static inline void trial_print(const struct trial *e)
{
	print_message("%s, %u options, %u seats, lot %u, reopen %c%s:",
	              e->rule != NULL ? e->rule->name : "plurality", e->options, e->limits.seats,
	              e->lot, e->limits.has_reopen ? 'a' + e->limits.reopen : '-',
	              e->limits.no_further_places ? ", no further places" : "");
	for (const struct count_pile *p = e->pile; p < e->pile + e->piles; p++) {
		print_message(" %u", p->papers);
		for (unsigned int i = 0; i < p->ranking.len; i++)
			print_message("%c", 'a' + p->ranking.option[i]);
	}
	for (unsigned int k = 0; k < e->limits.categories_len; k++) {
		print_message("; at most %u of ", e->category[k].max);
		for (int i = 0; i < e->options; i++)
			print_message("%c", e->category[k].has[i] ? 'a' + i : '.');
	}
	for (int i = 0; i < e->options; i++)
		if (e->withdrawn[i])
			print_message("; %c withdrew", 'a' + i);
	print_message("\n");
}

static inline struct ranking draw_order(unsigned int options)
{
	struct ranking r = { .len = (uint8_t)options };

	for (uint8_t i = 0; i < r.len; i++) {
		const unsigned int at = below(i + 1u);

		r.option[i] = r.option[at];
		r.option[at] = i;
	}
	return r;
}

/* Draws options, seats and non-empty ballots. Small piles give ties, and large ones surpluses. */
static inline struct trial trial_draw(const struct count_rule *rule)
{
	static const unsigned int MOST[] = { 1, 3, 10, 100 };
	const unsigned int most = MOST[below(4)];
	struct trial e = { .rule = rule, .limits.is_format7 = true, .lot = below(1000) };

	e.options = (uint16_t)(2 + below(OPTIONS - 1));
	e.piles = 1 + below(PILES - 1);
	e.limits.seats = below(3) == 0 ? 1 : 1 + below(e.options + 1u);
	for (struct count_pile *p = e.pile; p < e.pile + e.piles; p++) {
		p->papers = 1 + below(below(8) == 0 ? 10 * most : most);
		p->ranking = draw_order(e.options);
		p->ranking.len = (uint8_t)(below(3) == 0 ? e.options : 1 + below(e.options));
	}
	return e;
}

/* Calls `check` for every multiset of 1 to `ballots` non-empty rankings and every number of seats
 * up to `options`. */
static inline void trial_enumerate(void (*check)(struct trial), const struct count_rule *rule,
                                   uint16_t options, unsigned int ballots)
{
	const uint32_t last = ranking_count(options, options - 1u) - 1;
	struct trial e = { .rule = rule, .limits.is_format7 = true, .options = options };
	uint32_t number[PILES] = { 0 };   /* in descending order; 0 is no ballot */

	while (number[ballots - 1] < last) {
		unsigned int at = 0;

		while (number[at] == last)
			at++;
		for (number[at]++; at > 0; at--)
			number[at - 1] = number[at];
		for (e.piles = 0; number[e.piles] != 0; e.piles++) {
			e.pile[e.piles].papers = 1;
			ranking_read(&e.pile[e.piles].ranking, number[e.piles], options, options - 1u);
		}
		for (e.limits.seats = 1; e.limits.seats <= options; e.limits.seats++, e.lot++)
			check(e);
	}
}

/* Does every solid coalition with k Droop quotas get k seats, or all its candidates? Coalitions
 * that include an option of `excluded` are not checked. Against re-open nominations before
 * format 8, one more ballot must make up for rounding. */
static inline bool is_proportional(const struct trial *e, uint64_t winners, uint64_t excluded)
{
	const uint32_t quota = ballots_of(e) / (e->limits.seats + 1) + 1;
	const bool needs_more = e->limits.has_reopen && !e->limits.is_format8;
	uint32_t solid[1 << OPTIONS] = { 0 };

	for (const struct count_pile *p = e->pile; p < e->pile + e->piles; p++)
		for (uint64_t i = 0, set = 0; i < p->ranking.len; i++) {
			set |= only(p->ranking.option[i]);
			solid[set] += p->papers;
			if ((set & excluded) == 0 && (set & ~winners) != 0 &&
			    size_of(set & winners) < (solid[set] - needs_more) / quota)
				return false;
		}
	return true;
}

#endif
