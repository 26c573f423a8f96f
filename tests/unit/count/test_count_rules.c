/*
 * test_count_rules.c: small counts whose results follow from the specification without a program.
 */
#include "common/count/count.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

/* Options are letters. "6ab 2c" is six ballots that rank a above b, and two for c. */
struct example {
	const char *rule, *ballots;
	uint32_t seats;
	const char *order, *winners;
	unsigned int rounds;
	char reopen;
	const char *capped;          /* at most one of these may win */
	uint32_t vacant[VACANT_CAUSES];
	bool is_format7, no_further_places;
};

static const struct example EXAMPLES[] = {
	{ "meek", "6ab 2b 3c", 2, "abc", "ab", .rounds = 2 },
	{ "meek", "10a 9b 1cb 2db", 1, "badc", "b", .rounds = 2 },
	{ "meek", "5a 2b 3c 1db", 1, "acbd", "a", .rounds = 3 },
	{ "meek", "1a 2b", 3, "ba", "ab", 1, .vacant[VACANT_CANDIDATES] = 1 },
	{ "meek", "5a 4b 1c", 2, "abc", "a", 1, .capped = "abc", .vacant[VACANT_CAP] = 1 },
	{ "meek", "1a 2b", 1, "ba", "", 1, 'b', .vacant[VACANT_REOPEN] = 1 },
	{ "stv", "5a 4b 1c 2d", 2, "abdc", "ad", 3, .capped = "ab" },
	{ "stv", "5a 4b 1c 2d", 2, "abdc", "a", 3, 'd', "ab", .vacant[VACANT_CAP] = 1 },
	{ "stv", "12db 6a 2b", 3, "dabc", "a", 2, 'd', .vacant[VACANT_REOPEN] = 2 },
	{ "stv", "9c 2a 1b", 3, "cab", "a", 5, 'c', .vacant = { 1, 1 } },
	{ "stv", "12ac", 3, "acb", "a", 4, 'c', .vacant = { 1, 1 } },
	{ "schulze", "2abc", 2, "abc", "a", 0, 'b', .vacant[VACANT_REOPEN] = 1 },
	{ "borda", "1ab 1ba", 1, "ab", "", 0, 'b', .vacant[VACANT_REOPEN] = 1 },
	{ "stv", "19abd 1c", 2, "adcb", "a", 2, 'd', "ab", { 0, 1 }, .is_format7 = true },
	{ "stv", "19abc 1d", 2, "acdb", "ac", 2, 'd', "ab", .is_format7 = true },
	{ "meek", "20abc", 2, "acdb", "ac", 2, .capped = "ab", .is_format7 = true },
	{ "stv", "15a 5c", 2, "acb", "a", 3, 'c', .vacant = { 0, 1 }, .is_format7 = true },
	{ "stv", "5a 5b", 1, "ba", "", 2, 'b', .vacant = { 0, 1 }, .is_format7 = true },
	{ "meek", "5a 5b", 1, "ba", "", 2, 'b', .vacant = { 0, 1 }, .is_format7 = true },
	{ "stv", "11b", 3, "ba", "", 3, 'b', .vacant = { 0, 3 }, .is_format7 = true },
	{ "schulze", "5abdc", 2, "abdc", "a", 0, 'd', "abc", { 0, 0, 1 }, .is_format7 = true },
	{ "meek", "6a 5d 5b 1c", 3, "adbc", "a", 1, 'd', .vacant = { 0, 2 }, true, true },
	/* After six quotas, b has exactly one vote left, and wins the tie. */
	{ "stv", "19b 1a", 7, "ba", "", 8, 'b', .vacant = { 1, 6 }, .is_format7 = true },
	/* In the recount, c has fewer votes than d and e, but is protected. */
	{ "stv", "13a 5bd 5be 7c 4d 3e", 3, "acdeb", "acd", 3, .capped = "ab", .is_format7 = true },
	/* There are enough seats for all, but the surplus must decide between b and c. */
	{ "stv", "12abc", 3, "abc", "ab", 1, .capped = "bc", { 0, 0, 1 }, .is_format7 = true },
	{ "stv", "12acb", 3, "acb", "ac", 1, .capped = "bc", { 0, 0, 1 }, .is_format7 = true },
};

static void run(struct count *out, const struct example *e)
{
	static const bool NONE[RANKING_OPTIONS_MAX];
	struct outcome_category category = { .max = 1 };
	const struct outcome_rule rule = { .seats = e->seats, .categories = &category,
	                                   .categories_len = 1, .has_reopen = e->reopen != 0,
	                                   .is_format7 = e->is_format7,
	                                   .no_further_places = e->no_further_places,
	                                   .reopen = (uint16_t)(e->reopen == 0 ? 0 : e->reopen - 'a') };
	struct count_pile piles[8] = { 0 };
	struct count_pairs pairs = { 0 };
	struct count_input in = { (uint16_t)strlen(e->order), NONE, &rule, piles, .pairs = &pairs };
	char *at;

	for (const char *c = e->capped; c != NULL && *c != '\0'; c++)
		category.has[*c - 'a'] = true;
	for (const char *text = e->ballots; *text != '\0'; text = at) {
		struct count_pile *p = &piles[in.piles_len++];

		for (p->papers = (uint32_t)strtoul(text, &at, 10); *at >= 'a'; at++) {
			for (unsigned int i = 0; i < p->ranking.len; i++)
				pairs.before[p->ranking.option[i]][*at - 'a'] += p->papers;
			p->ranking.option[p->ranking.len++] = (uint8_t)(*at - 'a');
		}
	}
	assert_int_equal(count_run(out, count_find(e->rule), &in), ST_OK);
}

static void examples_give_their_order_winners_and_vacancies(void **state)
{
	for (size_t n = 0; n < sizeof(EXAMPLES) / sizeof(EXAMPLES[0]); n++) {
		const struct example *e = &EXAMPLES[n];
		struct count c;

		print_message("%s: %s\n", e->rule, e->ballots);
		run(&c, e);
		for (const char *o = e->order; *o != '\0'; o++) {
			assert_int_equal(c.outcome.is_elected[*o - 'a'], strchr(e->winners, *o) != NULL);
			assert_in_range(c.place[*o - 'a'], 1, (size_t)(o - e->order) + 1);
		}
		assert_int_equal(c.rounds_len, e->rounds);
		assert_memory_equal(c.outcome.vacant, e->vacant, sizeof(e->vacant));
		count_free(&c);
	}
}

static void meek_rounds_keep_factors_up(void **state)
{
	struct count c;

	run(&c, &EXAMPLES[0]);
	assert_int_equal(c.round[0].quota, 3666667);
	assert_int_equal(c.round[1].keep[0], 611112);
	assert_int_equal(c.round[1].votes[0], 6 * 611112);
	assert_int_equal(c.round[1].votes[1], 2000000 + 6 * 388888);
	count_free(&c);
}

static void meek_draws_a_lot_once_updates_change_nothing(void **state)
{
	const struct count_round *last;
	struct count c;

	run(&c, &(struct example){ "meek", "7a 1b 1c", 2, .order = "abc" });
	last = &c.round[c.rounds_len - 1];
	assert_int_equal(last->tied, 2 | 4);
	assert_int_equal(last->tie_round, 0);
	assert_int_equal(last[-1].keep[0], last[-2].keep[0]);
	assert_int_not_equal(last[-2].keep[0], last[-3].keep[0]);
	count_free(&c);
}

static void the_largest_count_does_not_overflow(void **state)
{
	struct count c;

	run(&c, &(struct example){ "meek", "9999999ab 1c", 2, .order = "abc" });
	assert_int_equal(c.papers, COUNT_BALLOTS_MAX);
	assert_int_equal(c.round[1].votes[0], UINT64_C(9999999) * 333334);
	count_free(&c);
}

static void every_rule_is_complete(void **state)
{
	for (const struct count_rule *const *r = COUNT_RULES; *r != NULL; r++) {
		assert_ptr_equal(count_find((*r)->name), *r);
		assert_in_range((*r)->encoding, ENCODING_RANKINGS, ENCODING_PAIRS);
		assert_true((*r)->first_format >= 3 && (*r)->caps_format >= (*r)->first_format);
		assert_true((*r)->title != NULL && (*r)->summary != NULL && (*r)->sentence != NULL);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(examples_give_their_order_winners_and_vacancies),
		cmocka_unit_test(meek_rounds_keep_factors_up),
		cmocka_unit_test(meek_draws_a_lot_once_updates_change_nothing),
		cmocka_unit_test(the_largest_count_does_not_overflow),
		cmocka_unit_test(every_rule_is_complete),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
