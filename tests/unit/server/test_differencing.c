/*
 * test_differencing.c: the organiser is warned if subtracting one result from another would reveal
 * a small group's votes.
 */
#include "tally-server/officer/differencing.h"
#include "tests/unit/lib/test.h"

enum { MAYOR, BUDGET, QUAY, CONTESTS };
enum { TOWN, HARBOUR, HILL, UNITS };

#define ALL { .contest = MAYOR }, { .contest = BUDGET }

static const struct manifest_style_contest town[] = { ALL }, harbour[] = { { .contest = MAYOR } },
                                           hill[] = { ALL }, quay[] = { { .contest = QUAY } };
static const struct manifest_contest contests[CONTESTS];
static const struct manifest_unit units[UNITS];

/* The district Harbour does not vote on the budget. */
static const struct manifest_style styles[] = {
	{ .unit = TOWN, .contests_len = 2, .contests = town },
	{ .unit = HARBOUR, .contests_len = 1, .contests = harbour },
	{ .unit = HILL, .contests_len = 2, .contests = hill },
};
static const struct manifest m = { .styles = styles, .styles_len = 3, .contests = contests,
	.contests_len = CONTESTS, .units = units, .units_len = UNITS, .publish_min = 3 };

static void a_difference_of_four_voters_is_reported(void **state)
{
	const size_t voters[] = { 12, 4, 9 };
	struct differencing found[DIFFERENCING_SHOWN];

	assert_int_equal(differencing_find(found, &m, voters), 1);
	assert_int_equal(found[0].more, MAYOR);
	assert_int_equal(found[0].less, BUDGET);
	assert_int_equal(found[0].unit, HARBOUR);
	assert_int_equal(found[0].voters, 4);
}

static void a_large_or_empty_difference_is_not_reported(void **state)
{
	const size_t many[] = { 12, 6, 9 }, nobody[] = { 12, 0, 9 }, nobody_else[] = { 0, 4, 0 };
	struct differencing found[DIFFERENCING_SHOWN];

	assert_int_equal(differencing_find(found, &m, many), 0);
	assert_int_equal(differencing_find(found, &m, nobody), 0);
	assert_int_equal(differencing_find(found, &m, nobody_else), 0);
}

static void without_a_register_a_single_district_is_reported(void **state)
{
	struct manifest_style three[3] = { styles[0], styles[1], styles[2] };
	struct manifest two_apart = m;
	struct differencing found[DIFFERENCING_SHOWN];

	assert_int_equal(differencing_find(found, &m, NULL), 1);
	assert_int_equal(found[0].unit, HARBOUR);
	three[2].contests = harbour;
	three[2].contests_len = 1;
	two_apart.styles = three;
	assert_int_equal(differencing_find(found, &two_apart, NULL), 0);
}

static void disjoint_contests_reveal_nothing(void **state)
{
	const size_t voters[] = { 12, 2, 9 };
	struct manifest_style three[3] = { styles[0], styles[1], styles[2] };
	struct manifest other = m;
	struct differencing found[DIFFERENCING_SHOWN];

	three[1].contests = quay;
	other.styles = three;
	assert_int_equal(differencing_find(found, &other, voters), 0);
	assert_int_equal(differencing_find(found, &other, NULL), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_difference_of_four_voters_is_reported),
		cmocka_unit_test(a_large_or_empty_difference_is_not_reported),
		cmocka_unit_test(without_a_register_a_single_district_is_reported),
		cmocka_unit_test(disjoint_contests_reveal_nothing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
