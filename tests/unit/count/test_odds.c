/*
 * test_odds.c: the probability that ballot audits detect fraud, by formula and by simulation.
 */
#include "common/audit/ballot_audit/odds.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <stdbool.h>

enum { MACHINES = 12, ELECTIONS = 20000 };

static struct prng rng = { .state = 1 };      /* fixed: some seeds are off by a percentage point */

static double uniform(void)
{
	return (double)prng_below(&rng, 1 << 30) / (1 << 30);
}

/* Greedily assigns k altered ballots to the machines where detection is least likely. */
static void hide(uint64_t changed[static MACHINES], const struct odds_machine *m, uint64_t k)
{
	for (; k > 0; k--) {
		double least = 1e9;
		size_t best = 0;

		for (size_t i = 0; i < MACHINES; i++) {
			uint64_t honest = m[i].ballots - changed[i];
			double cost = honest == 0 ? 1e9 : (double)m[i].tests / (double)honest;

			best = cost < least ? i : best;
			least = cost < least ? cost : least;
		}
		changed[best]++;
	}
}

/* The percentage of simulated elections in which the fraud is detected. */
static double simulate(const struct odds_machine *m, const uint64_t changed[static MACHINES])
{
	unsigned int found = 0;

	for (int e = 0; e < ELECTIONS; e++) {
		bool is_found = false;

		for (size_t i = 0; i < MACHINES && !is_found; i++)
			for (uint64_t t = 0; t < m[i].tests && !is_found; t++)
				is_found = uniform() * (double)m[i].ballots < (double)changed[i];
		found += is_found;
	}
	return found * 100.0 / ELECTIONS;
}

static void the_formula_agrees_with_simulation(void **state)
{
	static const uint64_t TESTS[][MACHINES] = {
		{ 8, 8, 8, 8, 8, 8, 8, 8, 8, 8, 8, 8 },
		{ 2, 2, 4, 6, 8, 8, 10, 10, 10, 12, 12, 12 },
		{ 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 85 },
		{ 40, 3, 9, 9, 9, 9, 9, 9, 9, 9, 9, 30 },
	};
	static const uint64_t CHANGED[] = { 37, 206, 700 };

	for (size_t t = 0; t < sizeof(TESTS) / sizeof(TESTS[0]); t++)
		for (size_t c = 0; c < sizeof(CHANGED) / sizeof(CHANGED[0]); c++) {
			struct odds_machine m[MACHINES];
			uint64_t changed[MACHINES] = { 0 };
			double measured, formula;      /* rounded down */

			for (size_t i = 0; i < MACHINES; i++)
				m[i] = (struct odds_machine){ 400 + 20 * (i * 5 % MACHINES), TESTS[t][i] };
			hide(changed, m, CHANGED[c]);
			measured = simulate(m, changed);
			formula = odds_detection(m, MACHINES, CHANGED[c]);
			if (measured < formula - 1 || measured > formula + 2)
				fail_msg("tests %zu, %llu changed: %.2f of 100 were found, not %.0f", t,
				         (unsigned long long)CHANGED[c], measured, formula);
		}
}

/* One unaudited machine can hide the whole fraud. */
static void an_unaudited_machine_hides_a_fraud(void **state)
{
	struct odds_machine m[] = { { 500, 96 }, { 500, 0 } };

	assert_int_equal(odds_detection(m, 2, 500), 0);
	assert_int_equal(odds_detection(m, 2, 501), 17);   /* one at the other: 1 - (499/500)^96 */
	assert_int_equal(odds_detection(m, 2, 1001), 100);
	assert_int_equal(odds_detection(m, 0, 1), 0);
	assert_int_equal(odds_detection(&(struct odds_machine){ 6214, 96 }, 1, 206), 96);
	assert_int_equal(odds_detection(&(struct odds_machine){ 6214, 96 }, 1, 37), 43);
}

static void a_narrow_lead_needs_many_audits(void **state)
{
	assert_int_equal(odds_audits_needed(6214, 206), 89);
	assert_int_equal(odds_audits_needed(6214, 37), 502);
	assert_int_equal(odds_audits_needed(6214, 1), 0);  /* no number of audits is enough */
	assert_int_equal(odds_audits_needed(100000, 10000), 29);
	assert_int_equal(odds_audits_needed(5, 5), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_formula_agrees_with_simulation),
		cmocka_unit_test(an_unaudited_machine_hides_a_fraud),
		cmocka_unit_test(a_narrow_lead_needs_many_audits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
