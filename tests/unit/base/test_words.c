/*
 * test_words.c: the choice of translations, independent of the machine's locale.
 */
#include "common/base/sandbox.h"
#include "common/base/clock.h"
#include "common/words/date.h"
#include "common/words/words.h"
#include "tests/unit/lib/test.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static void a_language_calls_itself_by_its_own_name(void **state)
{
	assert_string_equal(words_name("en"), "English");
	assert_string_equal(words_name("fr"), "Français");
	assert_string_equal(words_name("de"), "Deutsch");
	assert_string_equal(words_name("es"), "Español");
	assert_string_equal(words_name("xx"), "xx");
}

static void a_regional_variant_uses_its_base_language(void **state)
{
	assert_true(words_has("fr-CH"));
	assert_string_equal(words_name("fr-CH"), "Français");
	assert_false(words_has("f"));
	assert_false(words_has("fra"));
	assert_false(words_has(""));
	assert_false(words_has("../fr"));
}

static void untranslated_text_falls_back_to_english(void **state)
{
	assert_string_equal(words_in("fr", "No catalogue has this."), "No catalogue has this.");
	assert_string_equal(words_in("xx", WORDS("English")), "English");
	assert_string_equal(words_in("fr", ""), "");
	assert_string_equal(words_count("xx", "%u thing", "%u things", 1), "%u thing");
	assert_string_equal(words_count("xx", "%u thing", "%u things", 0), "%u things");
}

/* The kiosk's message for a code that lacks n letters. */
static const char *missing(const char *language, unsigned int n)
{
	static char out[128];
	const char *form = words_count(language, "%u letter is missing.", "%u letters are missing.", n);

	(void)snprintf(out, sizeof(out), form, n);
	return out;
}

static void each_language_has_its_plural(void **state)
{
	assert_string_equal(missing("en", 1), "1 letter is missing.");
	assert_string_equal(missing("en", 0), "0 letters are missing.");
	assert_string_equal(missing("fr", 0), "Il manque 0 lettre.");
	assert_string_equal(missing("fr", 2), "Il manque 2 lettres.");
	assert_string_equal(missing("es", 0), "Faltan 0 letras.");
	assert_string_equal(missing("es", 1), "Falta 1 letra.");
	assert_string_equal(missing("de-AT", 2), "2 Zeichen fehlen.");
}

static void dates_follow_the_language(void **state)
{
	enum { DAY = 24 * 60, FIRST = 20605 * DAY };    /* 1 June 2026 */
	char text[WORDS_DATE];

	assert_string_equal(words_date(text, "en", FIRST), "1 June 2026");
	assert_string_equal(words_date(text, "fr", FIRST), "1er juin 2026");
	assert_string_equal(words_date(text, "fr", FIRST + DAY - 1), "1er juin 2026");
	assert_string_equal(words_date(text, "fr", FIRST + DAY), "2 juin 2026");
	assert_string_equal(words_date(text, "de-AT", FIRST - 1), "31. Mai 2026");
	assert_string_equal(words_date(text, "es", 0), "1 de enero de 1970");
}

/* Polls in New York close at eight in the evening; in UTC that is the next day. */
static void dates_follow_the_local_time_zone(void **state)
{
	enum { DAY = 24 * 60, FIRST = 20605 * DAY };
	char text[WORDS_DATE];

	assert_int_equal(setenv("TZ", "EST5", 1), 0);
	clock_find_zone();
	assert_string_equal(words_local_date(text, "en", FIRST + 60), "31 May 2026");
	assert_string_equal(words_date(text, "en", FIRST + 60), "1 June 2026");
	assert_string_equal(words_local_date(text, "en", 0), "1 January 1970");
	assert_int_equal(unsetenv("TZ"), 0);
	clock_find_zone();
}

static void every_language_is_in_the_list_once(void **state)
{
	size_t n = 0;

	assert_string_equal(words_language(0), "en");
	for (; words_language(n) != NULL; n++)
		for (size_t i = 0; i < n; i++)
			assert_string_not_equal(words_language(i), words_language(n));
	assert_true(n >= 4);
}

/* Runs in a child process, because sanitizers need file access at exit. */
static void a_sandboxed_process_can_translate(void **state)
{
	const char *const none[] = { NULL };
	int status = 0;
	pid_t child = fork();

	if (child == 0) {
		enum status st = sandbox_folders(none, none);

		/* Some kernels have no Landlock. */
		_exit((st != ST_OK && st != ST_NOT_FOUND) || strcmp(words_name("de"), "Deutsch") != 0);
	}
	assert_true(child > 0);
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
}

/* Initialises translations under a foreign locale and environment. */
static int start_in(const char *locale)
{
	if (setenv("LANGUAGE", "es:pt", 1) != 0 || setlocale(LC_ALL, locale) == NULL)
		return 1;
	return words_start() != ST_OK;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_language_calls_itself_by_its_own_name),
		cmocka_unit_test(a_regional_variant_uses_its_base_language),
		cmocka_unit_test(untranslated_text_falls_back_to_english),
		cmocka_unit_test(each_language_has_its_plural),
		cmocka_unit_test(dates_follow_the_language),
		cmocka_unit_test(dates_follow_the_local_time_zone),
		cmocka_unit_test(every_language_is_in_the_list_once),
		cmocka_unit_test(a_sandboxed_process_can_translate),
	};

	if (start_in("C") != 0)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
