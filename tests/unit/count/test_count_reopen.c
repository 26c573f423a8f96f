/*
 * test_count_reopen.c: the guarantees for re-open nominations (R) hold in format 10 (outcomes.md
 * 12.3.6 and 12.4), and the same searches find counterexamples in earlier formats.
 */
#include "tests/unit/lib/count_trial.h"

#include <stdlib.h>
#include <string.h>

enum { DROOP, APPROVED_WIN, REJECTED_LOSE, PROPERTIES };
static const char *const NAMES[PROPERTIES] = {
	"proportionality", "all who beat R win", "nobody who loses to R wins without a quota"
};

static bool is_format8, is_format10_searched;
static unsigned int broken[PROPERTIES];

/* Meek's quota falls, so with one seat only a majority of all ballots counts as a quota. */
static bool has_quota(const struct trial *e, const struct count *c, unsigned int option)
{
	const uint64_t allowance = (uint64_t)c->papers * (e->limits.seats - 1) * c->one / 100000;

	return c->round[c->elected_in[option] - 1].votes[option] + allowance >= c->round[0].quota;
}

static void check(struct trial e)
{
	const uint16_t reopen = (uint16_t)(e.options - 1);
	bool fails[PROPERTIES] = { false };
	unsigned int taken = 0;
	struct count c;
	uint64_t won;

	if (e.rule->reopens_one_seat)
		e.limits.seats = 1;
	e.limits.has_reopen = true;
	e.limits.reopen = reopen;
	e.limits.is_format8 = is_format8;
	e.limits.is_format10 = is_format10_searched;
	won = trial_count(&c, e);
	for (unsigned int s = 0; s < c.rounds_len; s++)
		taken += count_has(c.round[s].elected, reopen);
	for (unsigned int i = 0; i < reopen; i++) {
		const bool beats = preferring(&e, i, reopen) > preferring(&e, reopen, i);

		fails[APPROVED_WIN] |= beats && !count_has(won, i) && reopen + taken <= e.limits.seats;
		fails[REJECTED_LOSE] |= !beats && count_has(won, i) && !has_quota(&e, &c, i);
	}
	fails[DROOP] = !is_proportional(&e, won, only(reopen));
	for (unsigned int i = 0; i < PROPERTIES; i++)
		if (fails[i] && broken[i]++ == 0) {
			print_message("\"%s\" does not hold: ", NAMES[i]);
			trial_print(&e);
		}
	count_free(&c);
}

static void search(const char *name)
{
	memset(broken, 0, sizeof(broken));
	trial_enumerate(check, count_find(name), 3, is_full_effort() ? 7 : 4);
	for (unsigned int n = effort(30000, 1000000); n > 0; n--)
		check(trial_draw(count_find(name)));
}

static void format_8_has_every_guarantee(void **state)
{
	is_format8 = true;
	search("stv");
	assert_int_equal(broken[DROOP] + broken[APPROVED_WIN] + broken[REJECTED_LOSE], 0);
	search("meek");
	assert_int_equal(broken[DROOP] + broken[APPROVED_WIN] + broken[REJECTED_LOSE], 0);
}

static void format_7_defeats_approved_candidates_and_elects_rejected_ones(void **state)
{
	is_format8 = false;
	search("stv");
	assert_true(broken[APPROVED_WIN] > 0 && broken[REJECTED_LOSE] > 0);
	search("meek");
	assert_true(broken[REJECTED_LOSE] > 0);
}

/* outcomes.md 12.4, from the ballots alone. Returns whether both guarantees hold. */
static bool keeps_promises(struct trial e)
{
	const uint16_t reopen = e.limits.reopen;
	const bool is_stv = e.rule->encoding == ENCODING_RANKINGS;
	unsigned int filled;
	bool holds = true;
	struct count c;
	const uint64_t won = trial_count(&c, e);

	filled = (unsigned int)__builtin_popcountll(won);
	for (unsigned int s = 0; s < c.rounds_len; s++)
		filled += count_has(c.round[s].elected, reopen);
	for (unsigned int i = 0; i < reopen; i++) {
		const bool beats = preferring(&e, i, reopen) > preferring(&e, reopen, i);
		uint64_t quota = UINT64_MAX;

		for (unsigned int k = 0; is_stv && e.limits.seats > 1 && k <= c.earlier_len; k++)
			if (quota == UINT64_MAX && count_at(&c, k)->elected_in[i] > 0)
				quota = count_at(&c, k)->papers / (e.limits.seats + 1) + 1;
		if (count_has(won, i))
			holds &= beats || preferring(&e, i, reopen) >= quota;
		else if (beats && filled < e.limits.seats && c.outcome.tied == 0)
			holds &= e.withdrawn[i] || c.outcome.reason[i] == REASON_CAP;
	}
	count_free(&c);
	return holds;
}

static unsigned int count_broken_promises(const struct count_rule *rule, bool is_format10)
{
	unsigned int count = 0;

	for (unsigned int n = effort(10000, 300000); n > 0; n--) {
		struct trial e = trial_draw(rule);

		e.limits.seats = rule->reopens_one_seat ? 1 : e.limits.seats;
		e.limits.has_reopen = e.limits.is_format8 = true;
		e.limits.is_format10 = is_format10;
		e.limits.reopen = (uint16_t)(e.options - 1);
		e.limits.categories_len = below(3) == 0;
		e.category[0].max = below(3);
		for (unsigned int i = 0; i < e.limits.reopen; i++) {
			e.category[0].has[i] = below(2) == 0;
			e.withdrawn[i] = below(12) == 0;
		}
		if (!keeps_promises(e) && count++ == 0 && is_format10)
			trial_print(&e);
	}
	return count;
}

static void format_10_keeps_its_promises_under_every_rule(void **state)
{
	for (size_t i = 0; COUNT_RULES[i] != NULL; i++) {
		assert_int_equal(count_broken_promises(COUNT_RULES[i], true), 0);
		assert_true(count_broken_promises(COUNT_RULES[i], false) > 0);
	}
	is_format8 = is_format10_searched = true;
	search("stv");
	is_format10_searched = false;
	assert_int_equal(broken[DROOP] + broken[APPROVED_WIN] + broken[REJECTED_LOSE], 0);
}

/* Reads piles such as "12r 1c", in which r is R and comes after the other options. */
static struct trial trial_of(const char *rule, uint16_t options, uint32_t seats, const char *piles)
{
	struct trial e = { .rule = count_find(rule), .options = options, .limits = {
		.seats = seats, .has_reopen = true, .reopen = (uint16_t)(options - 1),
		.is_format7 = true } };

	for (char *at; *piles != '\0'; piles = at + strspn(at, " ")) {
		struct count_pile *p = &e.pile[e.piles++];

		for (p->papers = (uint32_t)strtoul(piles, &at, 10); *at >= 'a'; at++)
			p->ranking.option[p->ranking.len++] = (uint8_t)(*at == 'r' ? options - 1 : *at - 'a');
	}
	return e;
}

static void known_cases_are_corrected(void **state)
{
	static const struct {
		const char *rule, *piles;
		uint16_t options, seats;
		uint64_t format7, format8;   /* the sets of winners */
	} CASES[] = {
		{ "stv", "12abcde", 6, 5, 0x0f, 0x1f },
		{ "stv", "4abc", 4, 3, 3, 7 },
		{ "stv", "12r 1a", 2, 5, 1, 0 },
		{ "stv", "11r 1a", 2, 5, 0, 0 },
		{ "stv", "501r 498a 1b", 3, 5, 3, 1 },
		{ "stv", "3ar 2br 2cr", 4, 1, 1, 0 },
		{ "meek", "3ar 2br 2cr", 4, 1, 1, 0 },
		{ "stv", "27r 5ab 3ba", 3, 4, 1, 1 },   /* a quota that is split between two */
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct trial e = trial_of(CASES[i].rule, CASES[i].options, CASES[i].seats, CASES[i].piles);

		assert_int_equal(trial_winners(&e), CASES[i].format7);
		e.limits.is_format8 = true;
		assert_int_equal(trial_winners(&e), CASES[i].format8);
	}
}

static void a_quota_can_lose_to_a_protected_winner(void **state)
{
	struct trial e = trial_of("stv", 4, 2, "11a 10b 1c");
	struct count c;

	assert_int_equal(trial_count(&c, e), only(0) | only(1));
	assert_int_equal(count_without_seat(&c, &e.limits), 0);
	count_free(&c);
	e.limits.is_protected[2] = true;
	assert_int_equal(trial_count(&c, e), only(0) | only(2));
	assert_int_equal(count_without_seat(&c, &e.limits), only(1));
	count_free(&c);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(format_8_has_every_guarantee),
		cmocka_unit_test(format_10_keeps_its_promises_under_every_rule),
		cmocka_unit_test(format_7_defeats_approved_candidates_and_elects_rejected_ones),
		cmocka_unit_test(known_cases_are_corrected),
		cmocka_unit_test(a_quota_can_lose_to_a_protected_winner),
	};

	prng_seed(&rng, "re-open");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
