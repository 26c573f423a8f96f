/*
 * test_line_edit.c: the editing keys correct an answer, and no other control character is lost.
 */
#include "common/prompt/line_edit.h"
#include "common/prompt/line_input.h"
#include "tests/unit/lib/test.h"

#include <poll.h>
#include <pty.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static void check(const char *keys, const char *expected)
{
	char line[TALK_LINE];

	(void)snprintf(line, sizeof(line), "%s", keys);
	line_edit_apply(line);
	assert_string_equal(line, expected);
}

static void each_key_edits_the_line(void **state)
{
	check("Ada Brooj\bk\n", "Ada Brook");
	check("Ada Brooj\177k", "Ada Brook");
	check("Ada Brok\033[Do", "Ada Brook");
	check("Ad Brook\033OH\033OC\033[Ca", "Ada Brook");
	check("xAda Broo\033[1~\033[3~\033[4~k", "Ada Brook");
	check("Ada Smith  \027Brook", "Ada Brook");
	check("Bo\025da Brook\001A\005!\033[D\013", "Ada Brook");
}

static void a_letter_is_erased_with_its_accents(void **state)
{
	check("Jos\xc3\xa8\b\xc3\xa9", "Jos\xc3\xa9");
	check("Jose\xcc\x80\be", "Jose");
	check("\xe7\x8e\x8b\xe6\x98\x8e\033[D\xe5\xb0\x8f", "\xe7\x8e\x8b\xe5\xb0\x8f\xe6\x98\x8e");
}

static void keys_stop_at_the_ends_and_others_do_nothing(void **state)
{
	check("\b\033[D\027A\033[C\033[3~da", "Ada");
	check("A\033[A\033[6~d\033OP\033[[A\033[1;5Da", "Ada");
}

static void other_control_characters_stay_to_be_refused(void **state)
{
	check("Ada\033", "Ada\033");
	check("A\033da\007", "A\033da\007");
	check("Ada\033[", "Ada\033[");
}

static void an_overlong_line_stays_overlong(void **state)
{
	struct line_edit e = { .cursor = 0 };

	for (size_t i = 0; i < (size_t)2 * TALK_LINE; i++)
		line_edit_add(&e, 'a');
	assert_int_equal(strlen(e.text), TALK_LINE - 1);
}

static void type_at(int master, const char *keys)
{
	struct pollfd in = { .fd = STDIN_FILENO, .events = POLLIN };

	assert_int_equal(write(master, keys, strlen(keys)), strlen(keys));
	assert_int_equal(poll(&in, 1, 60000), 1);
}

static void only_a_blank_line_from_before_the_prompt_is_skipped(void **state)
{
	const int saved = dup(STDIN_FILENO);
	char line[TALK_LINE];
	int master, terminal;

	assert_int_equal(openpty(&master, &terminal, NULL, NULL, NULL), 0);
	assert_true(saved >= 0 && dup2(terminal, STDIN_FILENO) >= 0);
	type_at(master, "\n");
	assert_true(line_input_begin());
	type_at(master, "Ada\n");
	assert_true(line_input_read(line, 1, true));
	assert_string_equal(line, "Ada");

	assert_true(line_input_begin());
	type_at(master, "\nBen\n");
	assert_true(line_input_read(line, 1, true));
	assert_string_equal(line, "");
	assert_true(dup2(saved, STDIN_FILENO) >= 0);
	(void)close(saved);
	(void)close(terminal);
	(void)close(master);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_key_edits_the_line),
		cmocka_unit_test(a_letter_is_erased_with_its_accents),
		cmocka_unit_test(keys_stop_at_the_ends_and_others_do_nothing),
		cmocka_unit_test(other_control_characters_stay_to_be_refused),
		cmocka_unit_test(an_overlong_line_stays_overlong),
		cmocka_unit_test(only_a_blank_line_from_before_the_prompt_is_skipped),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
