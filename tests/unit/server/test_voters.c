/*
 * test_voters.c: a list of voters is read completely, or is refused with the line's number.
 */
#include "tally-server/officer/register/voters.h"
#include "tests/unit/lib/town_case.h"

#include "common/base/file.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static const struct voters_config DEFAULTS;
static struct manifest weighted;   /* t's manifest, with weights allowed */

static enum status read_list(struct voters *v, const struct manifest *m, const void *text,
                             size_t len, struct fault *fault)
{
	const char *path = scratch_path("voters");

	assert_int_equal(file_write(path, text, len, FILE_REPLACE, FILE_PRIVATE), ST_OK);
	return voters_read(v, m, path, NULL, fault);
}

static void a_list_is_read_whole(void **state)
{
	static const char TEXT[] = "\xef\xbb\xbf# the town\r\nn 1 A-1\r\n\r\ns 3\nm 2 two words";
	struct fault fault = { 0 };
	struct voters v;

	assert_int_equal(read_list(&v, &weighted, TEXT, sizeof(TEXT) - 1, &fault), ST_OK);
	assert_int_equal(v.count, 3);
	assert_int_equal(v.list[0].style, ATTACK_STYLE_NORTH);
	assert_int_equal(v.list[0].line, 2);
	assert_string_equal(v.list[0].note, "A-1");
	assert_int_equal(v.list[1].weight, 3);
	assert_string_equal(v.list[1].note, "");
	assert_string_equal(v.list[2].note, "two words");
	voters_free(&v);
}

static void a_wrong_line_is_named(void **state)
{
	static const struct {
		const char *text;
		const char *said;
	} BAD[] = {
		{ "n 1 a\nn\n", ":2: expected" },
		{ "n 0 a\n", ":1: expected" },
		{ "n 1 a\n\nwest 1 a\n", ":3: there is no such ballot style" },
		{ "n 1000001 a\n", ":1: expected" },
		{ "n 1 a\tb\n", ":1: the note contains" },
		{ "n 1 a\nn 1 Agn\xe8s\n", ":2: this is not UTF-8" },
		{ "PK\x03\x04\xff", "it is damaged" },
		{ "n;1;a;b\n", ":1: it has more than the three columns" },
		{ "n 1 a\nstyle weight note\n", ":2: there is no such ballot style" },
		{ "# nobody\n", "contains no voters" },
		{ "", "contains no voters" },
		{ "No;Name;Ward\n1;\"Ann;n\n2;Bob;n\n", ":2: a quotation mark is not closed" },
	};
	struct voters v;

	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		struct fault fault = { 0 };

		assert_int_equal(read_list(&v, t->m, BAD[i].text, strlen(BAD[i].text), &fault), ST_FORMAT);
		assert_non_null(strstr(fault.what, BAD[i].said));
		voters_free(&v);
	}
}

/* The same voters, as spreadsheets and editors save them. */
static void a_table_is_the_same_list(void **state)
{
	static const char *const SAME[] = {
		"n 120 A-0001\ns 35 A-0002\n", "n\t120\tA-0001\r\ns\t35\tA-0002\r\n",
		"Style;Weight;No\r\nn;120;A-0001\r\ns;35;A-0002\r\n;;\r\n",
		"List of 2027;;\n\nStyle;Weight;No\nn ; 120 ; A-0001;\n\"s\";\"35\";\"A-0002\"\n",
		"sep=,\nStyle,Weight,No\nn,120.0,A-0001\ns,35,A-0002\n",
		"  n   120   A-0001  \rs 35 A-0002\r",
	};

	for (size_t i = 0; i < sizeof(SAME) / sizeof(SAME[0]); i++) {
		struct fault fault = { 0 };
		struct voters v;

		assert_int_equal(read_list(&v, &weighted, SAME[i], strlen(SAME[i]), &fault), ST_OK);
		assert_int_equal(v.count, 2);
		assert_int_equal(v.list[0].weight, 120);
		assert_string_equal(v.list[0].note, "A-0001");
		assert_int_equal(v.list[1].style, ATTACK_STYLE_SOUTH);
		assert_int_equal(v.list[1].weight, 35);
		assert_string_equal(v.list[1].note, "A-0002");
		assert_int_equal(v.heading, i == 2 ? 1 : i == 3 ? 3 : i == 4 ? 2 : 0);
		voters_free(&v);
	}
}

static void refuses(const struct manifest *m, const char *text, const char *said)
{
	struct fault fault = { 0 };
	struct voters v;

	assert_int_equal(read_list(&v, m, text, strlen(text), &fault), ST_FORMAT);
	assert_non_null(strstr(fault.what, said));
	voters_free(&v);
}

static void a_list_is_read_in_the_encoding_that_was_named(void **state)
{
	const struct voters_config config = { .encoding = "ISO-8859-1" };
	struct fault fault = { 0 };
	struct voters v;

	assert_int_equal(read_list(&v, t->m, "n 1 Agn\xe8s\n", 10, &fault), ST_FORMAT);
	assert_non_null(strstr(fault.next, "--encoding"));
	voters_free(&v);
	assert_int_equal(voters_read(&v, t->m, scratch_path("voters"), &config, &fault), ST_OK);
	assert_string_equal(v.list[0].note, "Agn\xc3\xa8s");
	voters_free(&v);
}

/* A stray 12 would make one ballot count twelve times. */
static void a_weight_is_refused_where_the_election_has_none(void **state)
{
	struct fault fault = { 0 };
	struct voters v;

	refuses(t->m, "n 12 A-1\nn 12 A-2\n", ":1: the weight is 12, but in this election every vote");
	refuses(t->m, "n 1 A-1\nn 1002\n", ":2: the weight is 1002, but");
	assert_int_equal(read_list(&v, t->m, "n 1 A-1\ns 1\n", 12, &fault), ST_OK);
	voters_free(&v);
}

static void register_numbers_are_no_weights(void **state)
{

	refuses(&weighted, "n 1001\nn 1002\n", ":1: the weight is 1001, and no line has a note");
}

static void weights_with_decimals_are_read_as_they_are_shown(void **state)
{
	static const char LIST[] = "n;1,5;A-1\nn;12;A-2\ns;0.5;A-3\n";
	struct manifest_contest contests[64];
	struct manifest shown = weighted;
	struct fault fault = { 0 };
	struct voters v;

	assert_int_equal(read_list(&v, &weighted, LIST, strlen(LIST), &fault), ST_OK);
	assert_int_equal(v.list[0].weight, 15);
	assert_int_equal(v.list[1].weight, 120);
	assert_int_equal(v.list[2].weight, 5);
	assert_non_null(strstr(v.found.note[0], "all weights were multiplied by 10"));
	voters_free(&v);
	refuses(&weighted, "n;1,000;A-1\nn;2;A-2\n", ":1: the weight has more than the 0 decimal");
	assert_true(shown.contests_len <= 64);
	memcpy(contests, t->m->contests, shown.contests_len * sizeof(*contests));
	for (uint16_t i = 0; i < shown.contests_len; i++) {
		contests[i].count = COUNT_WEIGHT;
		contests[i].weight_decimals = 2;
	}
	shown.contests = contests;
	shown.format = MANIFEST_FORMAT_2;
	assert_int_equal(read_list(&v, &shown, LIST, strlen(LIST), &fault), ST_OK);
	assert_int_equal(v.list[0].weight, 150);
	assert_int_equal(v.list[1].weight, 1200);
	assert_int_equal(v.list[2].weight, 50);
	voters_free(&v);
	refuses(&shown, "n;1,555;A-1\n", ":1: the weight has more than the");
	refuses(&shown, "n;10001;A-1\nn;1,5;A-2\n", ":1: the weight is too large");
}

static void duplicate_register_numbers_are_reported(void **state)
{
	static const char TWICE[] = "n 1 A-1\ns 1 A-2\nn 1 A-1\n", ONCE[] = "n 1 A-1\ns 1\nn 1\n";
	struct fault fault = { 0 };
	struct voters v;

	assert_int_equal(read_list(&v, t->m, TWICE, strlen(TWICE), &fault), ST_OK);
	assert_int_equal(voters_check_notes(&v, "list", &DEFAULTS, &fault), ST_DUPLICATE);
	assert_string_equal(fault.what, "list: lines 1 and 3 have the same note: A-1");
	voters_free(&v);
	assert_int_equal(read_list(&v, t->m, ONCE, strlen(ONCE), &fault), ST_OK);
	assert_int_equal(voters_check_notes(&v, "list", &DEFAULTS, &fault), ST_OK);
	voters_free(&v);
}

static int start_weighted(void **state)
{
	(void)start(state);
	weighted = *t->m;
	weighted.weights_reveal = true;
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_list_is_read_whole),
		cmocka_unit_test(a_wrong_line_is_named),
		cmocka_unit_test(a_table_is_the_same_list),
		cmocka_unit_test(a_list_is_read_in_the_encoding_that_was_named),
		cmocka_unit_test(a_weight_is_refused_where_the_election_has_none),
		cmocka_unit_test(register_numbers_are_no_weights),
		cmocka_unit_test(weights_with_decimals_are_read_as_they_are_shown),
		cmocka_unit_test(duplicate_register_numbers_are_reported),
	};

	return cmocka_run_group_tests(tests, start_weighted, finish);
}
