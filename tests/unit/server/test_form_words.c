/*
 * test_form_words.c: every keyword of the election form is recognised unambiguously in every
 * language.
 */
#include "common/words/words.h"
#include "tally-server/officer/form/form_impl.h"
#include "tests/unit/lib/test.h"

#include <string.h>

/* How many words of a sheet were looked up in this language. */
static unsigned int look_up(const struct form_sheet *s, const char *language)
{
	char found[FOLD_BYTES], wanted[FOLD_BYTES];
	unsigned int count = 0;

	for (size_t r = 0; r < s->rows; r++)
		for (unsigned int c = 0; c < FORM_COLUMNS && s->row[r][c] != NULL; c++) {
			const char *cell = s->row[r][c] + (*s->row[r][c] == '*');

			if (strspn(cell, "~@0123456789") > 0 || cell[0] == '\0')
				continue;
			fold_words(wanted, cell);
			form_word(found, words_in(language, cell));
			assert_string_equal(found, wanted);
			count++;
		}
	return count;
}

static void every_word_is_known_in_every_language(void **state)
{
	const char *language;
	unsigned int count = 0, languages = 0;

	assert_int_equal(words_start(), ST_OK);
	for (; (language = words_language(languages)) != NULL; languages++)
		for (unsigned int s = 0; s < FORM_SHEETS; s++)
			count += look_up(&FORM_SHEET[s], language);
	assert_true(languages >= 4);
	assert_int_equal(count, languages * 85); /* the form has 85 keywords */
}

static void a_question_may_name_its_language(void **state)
{
	static const char *const SAME[] = {
		"Name of the election in French", "Name der Wahl auf Französisch",
		"Name der Wahl: Französisch",
		"Nom de l'élection en français", "NOMBRE DE LA ELECCIÓN EN FRANCÉS", "Name der Wahl auf fr",
	};
	char found[FOLD_BYTES], tag[LIMIT_LANGUAGE_BYTES + 1];

	for (size_t i = 0; i < sizeof(SAME) / sizeof(SAME[0]); i++) {
		form_word(found, SAME[i]);
		assert_true(form_asks(found, "name of the election"));
		assert_int_equal(form_language(tag, strstr(found, " in ") + 4), ST_OK);
		assert_string_equal(tag, "fr");
	}
}

static void other_words_stay_what_they_are(void **state)
{
	char found[FOLD_BYTES];

	form_word(found, "Name des Hundes");
	assert_string_equal(found, "name des hundes");
	form_word(found, "Wahltage");
	assert_string_equal(found, "wahltage");
	form_word(found, "");
	assert_string_equal(found, "");
	form_word(found, "Wahltag");
	assert_string_equal(found, "day of voting");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_word_is_known_in_every_language),
		cmocka_unit_test(a_question_may_name_its_language),
		cmocka_unit_test(other_words_stay_what_they_are),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
