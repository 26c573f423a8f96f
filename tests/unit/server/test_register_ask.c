/*
 * test_register_ask.c: the user is asked only about what a voter list leaves unclear.
 */
#include "tally-server/officer/register/voters.h"
#include "tests/unit/lib/town_case.h"

#include "common/base/file.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

/* Writes the list to a file, and redirects standard input to the answers in `typed`. */
static void type(const char *text, const char *typed)
{
	const char *path = scratch_path("register"), *answers = scratch_path("answers");

	assert_int_equal(file_write(path, text, strlen(text), FILE_REPLACE, FILE_PRIVATE), ST_OK);
	assert_int_equal(file_write(answers, typed, strlen(typed), FILE_REPLACE, FILE_PRIVATE), ST_OK);
	assert_non_null(freopen(answers, "r", stdin));
}

static void read_for(const struct manifest *m, struct voters *v, const char *text,
                     const char *typed)
{
	const struct voters_config config = { .may_ask = true };
	struct fault fault = { 0 };

	type(text, typed);
	assert_int_equal(voters_read(v, m, scratch_path("register"), &config, &fault), ST_OK);
	assert_int_equal(fgetc(stdin), EOF);   /* all answers were consumed */
}

static void read_typed(struct voters *v, const char *text, const char *typed)
{
	read_for(t->m, v, text, typed);
}

static void unknown_columns_are_asked_for(void **state)
{
	struct voters v;

	read_typed(&v, "Our town;;\nWho;Where;Key\nLee;North;A-1\nRay;n;A-2\n", "3\n2\n");
	assert_int_equal(v.count, 2);
	assert_string_equal(v.list[0].note, "A-1");
	assert_int_equal(v.list[1].style, ATTACK_STYLE_NORTH);
	voters_free(&v);
}

/* A card without a number could not be matched to its voter. */
static void an_unrecognised_number_column_is_asked_for(void **state)
{
	struct voters v;

	read_typed(&v, "Our town;;\nKey;Name;Ward\nA-1;Lee;North\nA-2;Ray;North\n", "1\n");
	assert_int_equal(v.count, 2);
	assert_string_equal(v.list[1].note, "A-2");
	assert_int_equal(v.list[0].style, ATTACK_STYLE_NORTH);
	voters_free(&v);
}

static void a_clear_list_needs_no_question(void **state)
{
	static const char *const PLAIN[] = {
		"No;District\nA-1;North\nA-2;North\n",
		"Ward No.;Phone number;Elector Number\nNorth;5;A-1\nNorth;5;A-2\n",
		"Tel.-Nr.;Mitgl.-Nr.;Bezirk\n5;A-1;North\n5;A-2;North\n",
		"Voter #;Ward\nA-1;North\nA-2;North\n", "n 1 A-1\nn 1 A-2\n", "n;1;A-1\nn;1;A-2\n",
	};
	struct voters v;

	for (size_t i = 0; i < sizeof(PLAIN) / sizeof(PLAIN[0]); i++) {
		read_typed(&v, PLAIN[i], "");
		assert_int_equal(v.count, 2);
		assert_string_equal(v.list[1].note, "A-2");
		voters_free(&v);
	}
}

/* One answer decides rows of one kind. */
static void doubtful_rows_are_asked_about(void **state)
{
	static const struct {
		const char *text, *typed;
		size_t voters;
	} LISTS[] = {
		{ "No;Name\n1;Lee\n2;Ray\n3;Kim\nPrinted in May by Ida;Page 1\n", "2\n", 3 },
		{ "No;Name;Status\n1;Lee;active\n2;Ray;resigned\n3;Kim;deceased\n", "2\n2\n", 1 },
		{ "No;Name;Status\n1;Lee;active\n2;Ray;resigned\n3;Kim;deceased\n", "1\n2\n", 2 },
		{ "No;Name;Entitled to vote\n1;Lee;yes\n2;Ray;no\n3;Kim;yes\n", "2\n", 2 },
		{ "No;Name;Austritt\n1;Lee;\n2;Ray;31.12.2024\n3;Kim;\n", "2\n", 2 },
		{ "No;Name;Weight\n1;Lee;73\n2;Ray;81\n", "1\n", 2 },
	};
	struct manifest one = *t->m;

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(LISTS) / sizeof(LISTS[0]); i++) {
		struct voters v;

		read_for(&one, &v, LISTS[i].text, LISTS[i].typed);
		assert_int_equal(v.count, LISTS[i].voters);
		voters_free(&v);
	}
}

/* The user then has to correct the list itself. */
static void where_only_some_are_voters_the_rows_are_named(void **state)
{
	const struct voters_config config = { .may_ask = true };
	struct manifest one = *t->m;
	struct fault fault = { 0 };
	struct voters v;

	one.styles_len = 1;
	type("No;Name\n1;Lee\nB\n2;Ray\nVIP\n3;Kim\n", "3\n");
	assert_int_equal(voters_read(&v, &one, scratch_path("register"), &config, &fault), ST_FORMAT);
	assert_int_equal(v.found.mistakes, 2);
	assert_int_equal(v.found.mistake[1].row, 5);
	voters_free(&v);
}

static void aborting_gives_no_list(void **state)
{
	const struct voters_config config = { .may_ask = true };
	struct fault fault = { 0 };
	struct voters v;

	type("Who;Key\nLee;A\n", "");
	assert_int_equal(voters_read(&v, t->m, scratch_path("register"), &config, &fault), ST_DENIED);
	voters_free(&v);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unknown_columns_are_asked_for),
		cmocka_unit_test(an_unrecognised_number_column_is_asked_for),
		cmocka_unit_test(a_clear_list_needs_no_question),
		cmocka_unit_test(doubtful_rows_are_asked_about),
		cmocka_unit_test(where_only_some_are_voters_the_rows_are_named),
		cmocka_unit_test(aborting_gives_no_list),
	};

	return cmocka_run_group_tests(tests, start, finish);
}
