/*
 * test_desk_papers.c: the region's paper size, and the size of a batch of reserve cards.
 */
#include "common/paper/pdf.h"
#include "tally-server/officer/guided/guided.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>

struct officer_options opt;

static enum pdf_size size_in(const char *all, const char *paper, const char *lang)
{
	assert_int_equal(setenv("LC_ALL", all, 1), 0);
	assert_int_equal(setenv("LC_PAPER", paper, 1), 0);
	assert_int_equal(setenv("LANG", lang, 1), 0);
	return pdf_local_size();
}

static void the_paper_is_that_of_the_region(void **state)
{
	assert_int_equal(size_in("", "", "en_US.UTF-8"), PDF_LETTER);
	assert_int_equal(size_in("fr_CA", "de_DE", "de_DE"), PDF_LETTER);
	assert_int_equal(size_in("", "en_GB.UTF-8", "en_US.UTF-8"), PDF_A4);
	assert_int_equal(size_in("", "", "es_ES@euro"), PDF_A4);
	assert_int_equal(size_in("C.UTF-8", "", "en_US"), PDF_A4);
	assert_int_equal(size_in("", "", "x_"), PDF_A4);
	assert_int_equal(size_in("", "", ""), PDF_A4);
}

static void reserves_are_a_tenth_within_the_signed_limits(void **state)
{
	struct manifest m = { .day.card_changes = { [CARD_LOST - 1] = 100, [CARD_ADDED - 1] = 3 } };

	assert_int_equal(guided_reserves_wanted(&m, 4, 0), 5);
	assert_int_equal(guided_reserves_wanted(&m, 50, 0), 5);
	assert_int_equal(guided_reserves_wanted(&m, 58, 0), 6);
	assert_int_equal(guided_reserves_wanted(&m, 30000, 0), 103);
	assert_int_equal(guided_reserves_wanted(&m, 58, 102), 1);
	assert_int_equal(guided_reserves_wanted(&m, 58, 103), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_paper_is_that_of_the_region),
		cmocka_unit_test(reserves_are_a_tenth_within_the_signed_limits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
