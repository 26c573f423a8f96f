/*
 * test_legible.c: finds characters that a kiosk cannot display, in any text of an election.
 */
#include "common/office/legible.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static struct manifest_option option[2];
static struct manifest_contest contest;
static struct manifest_unit unit;
static struct manifest m;

static void make(void)
{
	option[0].name = (struct manifest_text){ { "Zoë Łukasiewicz", "Zoë" } };
	option[1].name = (struct manifest_text){ { "Ελένη", "Иван’" } };
	contest = (struct manifest_contest){ .title = { { "Mayor", "Maire" } }, .options = option,
	                                     .options_len = 2 };
	unit = (struct manifest_unit){ .name = { { "North", "Nord" } } };
	m = (struct manifest){ .title = { { "Council", "Conseil" } }, .languages_len = 2,
	                       .units = &unit, .units_len = 1, .contests = &contest,
	                       .contests_len = 1, .posts_len = 1 };
}

static void a_console_shows_european_names(void **state)
{
	struct legible_gap gap;

	make();
	assert_true(legible_check(&gap, &m, legible_on_console, NULL));
	assert_int_equal(gap.texts, 0);
}

static void one_letter_anywhere_is_found(void **state)
{
	struct legible_gap gap;
	struct manifest_text *const place[] = { &m.title, &unit.name, &contest.title, &option[0].name,
	                                        &option[1].name };

	for (size_t i = 0; i < sizeof(place) / sizeof(place[0]); i++)
		for (size_t language = 0; language < 2; language++) {
			make();
			place[i]->in[language] = "A محمد";
			assert_false(legible_check(&gap, &m, legible_on_console, NULL));
			assert_int_equal(gap.texts, 1);
			assert_string_equal(gap.text, "A محمد");
			assert_string_equal(gap.letter, "م");
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_console_shows_european_names),
		cmocka_unit_test(one_letter_anywhere_is_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
