/*
 * test_risk.c: what the kiosk audits can show, and which ballots they do not cover.
 */
#include "common/explain/risk.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/test.h"

#include <string.h>

static void a_missing_estimate_gives_its_reason(void **state)
{
	static const struct manifest_contest one = { .type = CONTEST_CHOOSE };
	static const struct manifest_contest ranked = { .type = CONTEST_RANKED };
	static const struct { struct result_contest c; const char *why; } CASES[] = {
		{ { .contest = &one, .state = RESULT_CALLED_OFF }, "This contest was called off." },
		{ { .contest = &one }, "There is no overall result." },
		{ { .contest = &ranked, .ways = 1 }, "A ranked vote has no single margin." },
		{ { .contest = &one, .ways = 2 }, "Votes are weighted." },
		{ { .contest = &one, .ways = 1, .view = { { .is_weighted = true, .weight = 9 } } },
		  "Votes are weighted." },
		{ { .contest = &one, .ways = 1, .has_outcome = true,
		    .outcome = { .kind = OUTCOME_NO_QUORUM } }, "Too few people voted." },
		{ { .contest = &one, .ways = 1, .has_outcome = true,
		    .outcome = { .kind = OUTCOME_DEPENDS } },
		  "The count alone does not decide the outcome." },
		{ { .contest = &one, .ways = 1 }, "There was only one option." },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		assert_string_equal(risk_why_unknown(&CASES[i].c), CASES[i].why);
}

static void a_single_vote_needs_no_note_on_percentages(void **state)
{
	const struct manifest_contest c = { .type = CONTEST_CHOOSE, .max = 1 };
	char text[RESULT_TEXT];

	assert_string_equal(result_shares(text, &(struct view){ .contest = &c, .whole = 2 }, "en"),
	                    "Percentages are of 2 ballots.");
	assert_string_equal(result_shares(text, &(struct view){ .contest = &c, .whole = 1 }, "en"), "");
}

static void percentages_say_if_the_majority_has_another_base(void **state)
{
	static const uint64_t COUNTS[] = { 1, 3, 1 };   /* blank, yes, no */
	struct manifest_contest c = { .type = CONTEST_CHOOSE, .max = 1, .blank = true,
	                              .outcome = { .needed = NEEDED_TWO_THIRDS } };
	const struct view v = { .contest = &c, .whole = 4, .counts = COUNTS };
	char text[RESULT_TEXT];

	assert_null(strstr(result_shares(text, &v, "en"), "majority"));
	c.outcome.base = BASE_BALLOTS;
	assert_non_null(strstr(result_shares(text, &v, "en"), "majority is based on a larger total"));
}

/* One kiosk, 12 ballots and 6 audits.  A fraud would have to change 3 ballots. */
static void understating_the_ballots_cast_does_not_improve_the_odds(void **state)
{
	static const uint32_t ADA[] = { 0, 1, 0 };
	static struct chronicle day;
	static struct risk honest, understated;
	struct town *t = acts_town(ACTS_TOWN, PHASE_OPEN, 12, 0);
	char text[RESULT_TEXT];

	for (uint32_t i = 0; i < 12; i++)
		town_block_one(t, town_ballot(t, i, 0, ADA, 3));
	t->minutes = ACTS_CLOSES;
	acts_step(t, TX_CLOSE);
	for (uint32_t i = 0; i < 6; i++)
		town_block_one(t, town_test(t, i, 0, ADA, 3));
	town_block_one(t, acts_closing(t, NULL, 0));
	day.cast_at[0] = 12;
	risk_make(&honest, t->e, &day, false);
	day.cast_at[0] = 4;
	risk_make(&understated, t->e, &day, false);
	assert_int_equal(odds_detection(honest.machine, honest.machines, 3), 82);   /* 1 - 0.75^6 */
	assert_int_equal(odds_detection(understated.machine, understated.machines, 3), 0);
	assert_string_equal(risk_tests(text, &understated, "en"),
	                    "6 ballots were audited at a kiosk. Only their voters can tell whether "
	                    "they hold the right choices. 8 ballots are in "
	                    "no kiosk’s closing report, so they count as unaudited.");
	acts_town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_missing_estimate_gives_its_reason),
		cmocka_unit_test(a_single_vote_needs_no_note_on_percentages),
		cmocka_unit_test(percentages_say_if_the_majority_has_another_base),
		cmocka_unit_test(understating_the_ballots_cast_does_not_improve_the_odds),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
