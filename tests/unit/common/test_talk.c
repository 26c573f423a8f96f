/*
 * test_talk.c: terminal dialogues are translated, and words to be typed are shown intact.
 */
#include "common/base/file.h"
#include "common/base/limits.h"
#include "common/desk/talk.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char said[4096];
static int terminal;

/* From now on standard output goes to a file. */
static void begin_capture(void)
{
	FILE *f = fopen(scratch_path("said"), "we");

	assert_non_null(f);
	(void)fflush(stdout);
	terminal = dup(STDOUT_FILENO);
	assert_true(terminal >= 0 && dup2(fileno(f), STDOUT_FILENO) == STDOUT_FILENO);
	assert_int_equal(fclose(f), 0);
}

static void end_capture(void)
{
	uint8_t *text;
	size_t len;

	(void)fflush(stdout);
	assert_int_equal(dup2(terminal, STDOUT_FILENO), STDOUT_FILENO);
	assert_int_equal(close(terminal), 0);
	assert_int_equal(file_read(scratch_path("said"), &text, &len, sizeof(said) - 1), ST_OK);
	memcpy(said, text, len + 1);
	free(text);
}

static void labels_and_reasons_are_translated(void **state)
{
	struct fault fault;

	assert_int_equal(setenv("LC_ALL", "de_DE.UTF-8", 1), 0);
	talk_begin();
	begin_capture();
	talk_say(TALK_OK, "You have agreed.");
	talk_say(TALK_WAIT, "That file was not found.");
	(void)fault_set(&fault, ST_DENIED, "the document cannot be made: %s",
	                fault_reason(ST_DENIED));
	talk_fault(&fault);
	end_capture();
	assert_string_equal(said,
	                    "OK       Sie haben zugestimmt.\n"
	                    "HINWEIS  Ich finde diese Datei nicht.\n"
	                    "STOP     Das Papier kann nicht gemacht werden: Der Zugriff ist nicht "
	                    "erlaubt.\n");
	assert_int_equal(setenv("LC_ALL", "en_GB.UTF-8", 1), 0);
	begin_capture();
	talk_say(TALK_NEXT, "Keep the white stick. You go on yourself.");
	end_capture();
	assert_string_equal(said, "NEXT  Keep the white stick. You go on yourself.\n");
}

static void a_pasted_accent_is_joined_to_its_letter(void **state)
{
	static const char TYPED[] = "Zoe\xcc\x88 Ray\n/tmp/Zoe\xcc\x88\n";
	char name[TALK_LINE], path[TALK_LINE];

	assert_int_equal(file_write(scratch_path("typed"), TYPED, sizeof(TYPED) - 1, FILE_REPLACE,
	                            FILE_PRIVATE), ST_OK);
	assert_non_null(freopen(scratch_path("typed"), "re", stdin));
	begin_capture();
	assert_int_equal(talk_ask(name, "Name"), ST_OK);
	assert_int_equal(talk_ask(path, "File"), ST_OK);
	end_capture();
	assert_string_equal(name, "Zo\xc3\xab Ray");
	assert_string_equal(path, "/tmp/Zoe\xcc\x88");
}

/* The texts' lengths put the word at every position of a line. */
static void text_to_be_typed_is_never_wrapped(void **state)
{
	static const char *const WORDS_TYPED[] = { "tally-officer", "court.example.org:4000" };

	for (size_t w = 0; w < 2; w++)
		for (int before = 1; before < 90; before++) {
			begin_capture();
			talk_say(TALK_PLAIN, "%.*s %s is typed", before,
			         "a b c d e f g h i j k l m n o p q r s t u v w x y z a b c d e f g h i j k l "
			         "m n o p q r s", WORDS_TYPED[w]);
			end_capture();
			assert_non_null(strstr(said, WORDS_TYPED[w]));
		}
	begin_capture();
	talk_say(TALK_PLAIN, "/a/path/that/is/longer/than/a/line/and/has/no/blank/at/all/ends/"
	         "nevertheless/somewhere/and/is/whole");
	end_capture();
	assert_non_null(strstr(said, "whole\n"));
}

static size_t answered(size_t typed)
{
	char text[2 * LIMIT_TEXT_BYTES], answer[TALK_LINE];

	memset(text, 'x', typed);
	text[typed] = '\n';
	assert_int_equal(file_write(scratch_path("typed"), text, typed + 1, FILE_REPLACE, FILE_PUBLIC),
	                 ST_OK);
	assert_non_null(freopen(scratch_path("typed"), "re", stdin));
	begin_capture();
	assert_int_equal(talk_ask(answer, "What shall voters read, in %s?", "English"), ST_OK);
	end_capture();
	return strlen(answer);
}

static void a_ballot_text_is_not_truncated(void **state)
{
	assert_int_equal(answered(LIMIT_TEXT_BYTES), LIMIT_TEXT_BYTES);
	assert_true(answered(2 * LIMIT_TEXT_BYTES - 1) > LIMIT_TEXT_BYTES);   /* and is refused */
}

static void an_ssh_key_stays_on_one_line(void **state)
{
#define KEY "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDx/NAl+ZPkOSNf+hQfDjyfBOzShDkCpNk6DTLwUN14j name"
	begin_capture();
	talk_say(TALK_PLAIN, "Allow this SSH key on the backup server: %s", KEY);
	end_capture();
	assert_string_equal(said, "Allow this SSH key on the backup server:\n" KEY "\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_pasted_accent_is_joined_to_its_letter),
		cmocka_unit_test(labels_and_reasons_are_translated),
		cmocka_unit_test(text_to_be_typed_is_never_wrapped),
		cmocka_unit_test(an_ssh_key_stays_on_one_line),
		cmocka_unit_test(a_ballot_text_is_not_truncated),
	};

	int failed = cmocka_run_group_tests(tests, NULL, NULL);

	scratch_remove();
	return failed;
}
