/*
 * test_answer.c: keyword answers are recognised however they are typed, and other input decides
 * nothing. File names are recognised in the forms in which people paste or drop them.
 */
#include "common/base/file.h"
#include "common/base/secret.h"
#include "common/prompt/answer.h"
#include "crypto/mem.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME "Seán's \"new\" list.ods"

static char line[TALK_LINE];

/* Asks for a keyword, with `typed` as standard input. */
static bool answers(const char *typed, enum status wanted)
{
	const char *path = scratch_path("typed");
	bool is_typed = true;

	assert_int_equal(file_write(path, typed, strlen(typed), FILE_REPLACE, FILE_PUBLIC), ST_OK);
	assert_non_null(freopen(path, "r", stdin));
	assert_int_equal(answer_word(&is_typed, "Club [blue]. To stop, type [end]"), wanted);
	return is_typed;
}

/* At "Come to the laptop, and press Enter", some people type their secret words at once. */
static void secret_words_are_not_taken_as_an_answer(void **state)
{
	struct passphrase *words = mem_secret_alloc(sizeof(*words));
	char typed[TALK_LINE];

	assert_non_null(words);
	secret_make_in(words, "en");
	(void)snprintf(typed, sizeof(typed), "%.*s\n\n", (int)words->len, words->text);
	assert_false(answers(typed, ST_OK));
	(void)snprintf(typed, sizeof(typed), "%.*s\nend\n", (int)words->len, words->text);
	assert_true(answers(typed, ST_OK));
	mem_secret_free(words);
}

/* Returns the index of the typed keyword, and asserts the text that follows it. */
static unsigned int picks(const char *typed, const char *argument)
{
	const char *path = scratch_path("typed");
	unsigned int which = 9;
	char rest[TALK_LINE];

	assert_int_equal(file_write(path, typed, strlen(typed), FILE_REPLACE, FILE_PUBLIC), ST_OK);
	assert_non_null(freopen(path, "r", stdin));
	assert_int_equal(answer_menu(&which, rest, "%s [blue]: [vote]. To alter one: [change] 1. [take "
	                                           "out]",
	                             "Club"), ST_OK);
	assert_string_equal(rest, argument);
	return which;
}

static void a_keyword_may_have_an_argument(void **state)
{
	assert_int_equal(picks("\n", ""), 0);
	assert_int_equal(picks("Vote.\n", ""), 2);
	assert_int_equal(picks("change 4\n", "4"), 3);
	assert_int_equal(picks("CHANGE   4 \n", "4"), 3);
	assert_int_equal(picks("take out Seán Lee\n", "Seán Lee"), 4);
}

static void an_unknown_word_repeats_the_question(void **state)
{
	assert_int_equal(picks("votes\nto vote\n4\nvote\n", ""), 2);
	assert_int_equal(picks("take\n\n", ""), 0);
}

static void a_word_is_known_however_it_is_typed(void **state)
{
	assert_true(answers("end\n", ST_OK));
	assert_true(answers("END\n", ST_OK));
	assert_true(answers(" \"End\". \n", ST_OK));
}

static void enter_alone_is_not_the_word(void **state)
{
	assert_false(answers("\n", ST_OK));
	assert_false(answers("", ST_DENIED));
}

static void whatever_else_is_typed_decides_nothing(void **state)
{
	assert_true(answers("no\nend\n", ST_OK));
	assert_false(answers("yes\nblue\nthe end\n\n", ST_OK));
	assert_false(answers("yes\n", ST_DENIED));
}

/* A key was held, or a whole page was pasted. */
static void overlong_input_does_not_answer_the_next_question(void **state)
{
	char typed[1024];

	memset(typed, 'x', sizeof(typed));
	memcpy(typed + TALK_LINE - 1, "end\n\n", sizeof("end\n\n"));
	assert_false(answers(typed, ST_OK));
}

static void a_number_may_have_trailing_characters(void **state)
{
	static const char *const NONE[] = { "", "two", "2 3", "1h", "1 hour", "-1", "9999999999" };
	unsigned long number;

	assert_true(talk_number(&number, "2", "") && number == 2);
	assert_true(talk_number(&number, "3.", "") && number == 3);
	assert_true(talk_number(&number, "30 minutes", "m") && number == 30);
	assert_true(talk_number(&number, "45min.", "m") && number == 45);
	assert_false(talk_number(&number, "30 minutes", ""));
	assert_false(talk_number(&number, "30 m 20 s", "m"));
	for (size_t i = 0; i < sizeof(NONE) / sizeof(NONE[0]); i++)
		assert_false(talk_number(&number, NONE[i], "m"));
}

static void assert_path(const char *typed, const char *from, const char *wanted)
{
	(void)snprintf(line, sizeof(line), "%s", typed);
	answer_file(line, from);
	assert_string_equal(line, wanted);
}

static void a_file_is_found_as_file_managers_name_it(void **state)
{
	char path[TALK_LINE], folder[TALK_LINE];

	(void)snprintf(path, sizeof(path), "%s", scratch_path(NAME));
	(void)snprintf(folder, sizeof(folder), "%.*s", (int)(strlen(path) - strlen(NAME) - 1), path);
	assert_int_equal(file_write(path, "x", 1, FILE_REPLACE, FILE_PUBLIC), ST_OK);
	assert_path(path, NULL, path);
	assert_path(NAME, folder, path);
	assert_path("'Seán'\\''s \"new\" list.ods'", folder, path);
	assert_path("Seán\\'s\\ \\\"new\\\"\\ list.ods", folder, path);
	assert_path("\"Seán's \\\"new\\\" list.ods\"", folder, path);
	assert_int_equal(setenv("HOME", folder, 1), 0);
	assert_path("~/" NAME, "/elsewhere", path);
	assert_path("file:///media/My%20st%c3%A9ck/100%", "/elsewhere", "/media/My stéck/100%");
	assert_path("none.ods", NULL, "none.ods");
	assert_path("", folder, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_word_is_known_however_it_is_typed),
		cmocka_unit_test(enter_alone_is_not_the_word),
		cmocka_unit_test(whatever_else_is_typed_decides_nothing),
		cmocka_unit_test(secret_words_are_not_taken_as_an_answer),
		cmocka_unit_test(a_keyword_may_have_an_argument),
		cmocka_unit_test(an_unknown_word_repeats_the_question),
		cmocka_unit_test(overlong_input_does_not_answer_the_next_question),
		cmocka_unit_test(a_number_may_have_trailing_characters),
		cmocka_unit_test(a_file_is_found_as_file_managers_name_it),
	};

	int failed = crypto_init() != ST_OK ? 1 : cmocka_run_group_tests(tests, NULL, NULL);

	scratch_remove();
	return failed;
}
