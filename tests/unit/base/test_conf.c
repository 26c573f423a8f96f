/* test_conf.c: a configuration says only what its table allows; a refusal quotes file and line. */
#include "common/base/conf.h"
#include "common/base/file.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const struct conf_key KEYS[] = {
	{ "network", "listen", CONF_TEXT, NULL, 1, 20, "Where the node listens." },
	{ "network", "peers", CONF_NUMBER, "4", 1, 13, "How many peers." },
	{ "store", "folder", CONF_PATH, "data", 1, 0, "Where blocks are kept." },
	{ "ballot", "title", CONF_FREE_TEXT, "", 0, CONF_LINE_BYTES, "Any text." },
	{ NULL, NULL, CONF_TEXT, NULL, 0, 0, NULL },
};

static struct conf conf;
static struct fault fault;

static enum status parse(const char *text)
{
	conf_free(&conf);
	conf_init(&conf, KEYS);
	memset(&fault, 0, sizeof(fault));
	return conf_parse(&conf, "etc/node.ini", text, strlen(text), &fault);
}

static void assert_refused(const char *text, const char *what, const char *why, const char *next)
{
	assert_int_equal(parse(text), ST_CONFIG);
	assert_string_equal(fault.what, what);
	assert_string_equal(fault.why, why);
	assert_string_equal(fault.next, next);
}

static void an_unknown_key_is_refused_with_its_line(void **state)
{
	assert_refused("[network]\nlisten = a\nlisen = b\n",
	               "etc/node.ini:3: [network] has no key \"lisen\"", "line 3 is: lisen = b",
	               "did you mean \"listen\"?");
	assert_refused("[store]\nlisten = a\n", "etc/node.ini:2: [store] has no key \"listen\"",
	               "line 2 is: listen = a", "");
}

static void an_unknown_section_is_refused_with_its_line(void **state)
{
	assert_refused("[netwrok]\nlisten = a\n", "etc/node.ini:2: there is no section [netwrok]",
	               "line 2 is: listen = a", "did you mean [network]?");
	assert_refused("listen = a\n", "etc/node.ini:1: a key stands before the first [section]",
	               "line 1 is: listen = a", "");
}

static void a_line_that_says_nothing_is_refused(void **state)
{
	assert_refused("[network]\n\nlisten\n", "etc/node.ini:3: neither [section] nor key = value",
	               "line 3 is: listen", "begin a remark with ; or #");
	assert_refused("[network\nlisten = a\n", "etc/node.ini:1: neither [section] nor key = value",
	               "line 1 is: [network", "begin a remark with ; or #");
}

static void a_key_given_twice_is_refused(void **state)
{
	assert_refused("[network]\nlisten = a\nlisten = b\n",
	               "etc/node.ini:3: \"listen\" is given twice in one file",
	               "line 3 is: listen = b", "keep one of the two lines");
}

static void lines_may_end_in_a_carriage_return_and_keys_have_capitals(void **state)
{
	assert_int_equal(parse("[Network]\nLISTEN = a\n"), ST_OK);
	assert_int_equal(parse("[network]\rlisten = a\r"), ST_OK);
	assert_string_equal(conf_text(&conf, "network", "listen"), "a");
}

static void an_indented_line_is_refused(void **state)
{
	assert_refused("[network]\nlisten = a\n  b\n",
	               "etc/node.ini:3: the line begins with white space", "line 3 is:   b", "");
	assert_int_equal(parse("[network]\nlisten = a\n  \n\t\n"), ST_OK);
}

static void folder_is(const char *written, const char *wanted)
{
	char text[256];

	(void)snprintf(text, sizeof(text), "[network]\nlisten = a\n[store]\nfolder = %s\n", written);
	assert_int_equal(parse(text), ST_OK);
	assert_string_equal(conf_path(&conf, "store", "folder"), wanted);
}

static void quotation_marks_and_remarks_are_no_part_of_a_value(void **state)
{
	folder_is("\"data\"", "etc/data");
	folder_is("'my data'  ; here", "etc/my data");
	folder_is("data  # on the SSD", "etc/data");
	folder_is("data\t#", "etc/data");
	folder_is("data#1", "etc/data#1");
	folder_is("\u00a0data\u00a0", "etc/data");
	folder_is("\"data #1\" # on the SSD", "etc/data #1");
	assert_int_equal(parse("[network]\nlisten = \"a b\"\npeers = 7 # nodes\n"), ST_OK);
	assert_string_equal(conf_text(&conf, "network", "listen"), "a b");
	assert_int_equal(conf_number(&conf, "network", "peers"), 7);
}

static void what_may_be_a_name_or_a_remark_is_refused(void **state)
{
	static const char *const wrong[] = {
		"data #1", "\"data", "\"data\" old", "\u201cdata\u201d", "\"\"",
	};
	char text[128];

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		(void)snprintf(text, sizeof(text), "[network]\nlisten = a\n[store]\nfolder = %s\n",
		               wrong[i]);
		assert_int_equal(parse(text), ST_CONFIG);
		assert_non_null(strstr(fault.what, "etc/node.ini:4: \"folder\" "));
	}
}

static enum status parse_title(const char *written)
{
	static char text[CONF_LINE_BYTES + 64];

	(void)snprintf(text, sizeof(text), "[network]\nlisten = a #1\n[ballot]\ntitle = %s\n", written);
	return parse(text);
}

static void title_is(const char *written, const char *wanted, bool is_reported)
{
	assert_int_equal(parse_title(written), ST_OK);
	assert_string_equal(conf_text(&conf, "ballot", "title"), wanted);
	assert_int_equal(conf.value[3].may_be_cut, is_reported);
}

static void free_text_is_never_cut_silently(void **state)
{
	char longest[CONF_LINE_BYTES] = "";

	title_is("\"Draft #2 ; or #3\" ; both", "Draft #2 ; or #3", false);
	title_is("Le\u0301a", "L\u00e9a", false);
	title_is("C#; D", "C#; D", false);
	title_is("#1 choice", "#1 choice", false);
	title_is("Board # this year", "Board", true);
	title_is("Board #annual", "Board", true);
	title_is("Board ;2027", "Board", true);
	title_is("; none", "", true);
	assert_int_equal(parse_title("Draft #2 | Draft #3"), ST_CONFIG);
	assert_non_null(strstr(fault.what, "put the value in quotation marks"));
	memset(longest, 'x', CONF_LINE_BYTES - strlen("title = "));
	title_is(longest, longest, false);
}

/* A release that took marks and remarks for a part of the name left its data there. */
static void data_under_a_name_to_the_letter_are_not_left_behind(void **state)
{
	static const char TEXT[] = "[network]\nlisten = a\n[store]\nfolder = \"data\"\n";
	char path[SCRATCH_PATH_BYTES];

	assert_int_equal(file_write(scratch_path("\"data\""), "", 0, FILE_NEW, FILE_PRIVATE), ST_OK);
	(void)snprintf(path, sizeof(path), "%s", scratch_path("node.ini"));
	conf_free(&conf);
	conf_init(&conf, KEYS);
	assert_int_equal(conf_parse(&conf, path, TEXT, strlen(TEXT), &fault), ST_CONFIG);
	assert_non_null(strstr(fault.what, "called \"data\", to the letter"));
	assert_string_equal(fault.next, "an earlier release made it: rename it to data");
	assert_int_equal(unlink(scratch_path("\"data\"")), 0);
	conf_free(&conf);
	conf_init(&conf, KEYS);
	assert_int_equal(conf_parse(&conf, path, TEXT, strlen(TEXT), &fault), ST_OK);
}

static void the_mark_of_an_editor_does_not_count(void **state)
{
	assert_int_equal(parse("\xef\xbb\xbf[network]\r\nlisten = a\r\n"), ST_OK);
	assert_string_equal(conf_text(&conf, "network", "listen"), "a");
}

static void a_value_out_of_its_range_is_refused(void **state)
{
	static const char *const wrong[] = { "0", "14", "-1", "1.5", "four", "04", "", "0x4" };
	char text[64];

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		snprintf(text, sizeof(text), "[network]\nlisten=a\npeers=%s\n", wrong[i]);
		assert_int_equal(parse(text), ST_CONFIG);
		assert_string_equal(fault.what,
		                    "etc/node.ini:3: \"peers\" must be a whole number from 1 to 13");
	}
	assert_int_equal(parse("[network]\nlisten=a\npeers=1\n"), ST_OK);
	assert_int_equal(parse("[network]\nlisten=a\npeers=13\n"), ST_OK);
	assert_int_equal(conf_number(&conf, "network", "peers"), 13);
}

static void a_text_is_as_long_as_its_key_allows(void **state)
{
	assert_refused("[network]\nlisten =\n", "etc/node.ini:2: \"listen\" must have 1 to 20 bytes",
	               "line 2 is: listen =", "");
	assert_int_equal(parse("[network]\nlisten=123456789012345678901\n"), ST_CONFIG);
	assert_int_equal(parse("[network]\nlisten=12345678901234567890\n"), ST_OK);
}

static void what_is_missing_is_told_with_its_purpose(void **state)
{
	assert_refused("", "etc/node.ini: [network] listen is missing", "Where the node listens.",
	               "under [network] add a line: listen = ...");
	assert_refused("[network]\n; listen = a\n", "etc/node.ini: [network] listen is missing",
	               "Where the node listens.", "under [network] add a line: listen = ...");
}

static void a_line_stops_at_its_limit(void **state)
{
	char text[CONF_LINE_BYTES + 64] = "[network]\nlisten=a\n";
	size_t start = strlen(text);

	memset(text + start, '#', CONF_LINE_BYTES + 1);
	assert_int_equal(parse(text), ST_CONFIG);
	assert_string_equal(fault.what,
	                    "etc/node.ini:3: the line is too long: the limit is 16384 bytes");
	text[start + CONF_LINE_BYTES] = '\0';
	assert_int_equal(parse(text), ST_OK);
}

static void bytes_that_are_no_text_are_refused(void **state)
{
	conf_free(&conf);
	conf_init(&conf, KEYS);
	assert_int_equal(conf_parse(&conf, "x.ini", "[network]\nlisten=a\n\0", 20, &fault), ST_CONFIG);
	assert_string_equal(fault.what, "x.ini: holds a zero byte: not a text file");
	assert_int_equal(parse("[network]\nlisten=\x1b[0m\n"), ST_CONFIG);
	assert_string_equal(fault.what, "etc/node.ini:2: the line contains a control character or an "
	                                "invisible character");
	assert_string_equal(fault.why, "line 2 is: listen=?[0m");
	assert_int_equal(parse("[network]\nlisten=\xff\n"), ST_CONFIG);
	assert_string_equal(fault.what, "etc/node.ini:2: the line is not UTF-8");
}

static void every_value_has_its_kind_and_origin(void **state)
{
	assert_int_equal(parse("# a remark\n[network]\r\nlisten = [::]:7000 ; every address\r\n"
	                       "peers\t= 7\n\n[store]\nfolder = blocks\n"), ST_OK);
	assert_string_equal(conf_text(&conf, "network", "listen"), "[::]:7000");
	assert_int_equal(conf_number(&conf, "network", "peers"), 7);
	assert_string_equal(conf_path(&conf, "store", "folder"), "etc/blocks");
	assert_string_equal(conf_origin(&conf, "network", "listen"), "etc/node.ini:3");
	assert_int_equal(parse("[network]\nlisten=a\n[store]\nfolder=/var/x"), ST_OK);
	assert_string_equal(conf_origin(&conf, "network", "peers"), "default");
	assert_string_equal(conf_path(&conf, "store", "folder"), "/var/x");
	assert_int_equal(parse("[network]\nlisten=a"), ST_OK);
	assert_string_equal(conf_path(&conf, "store", "folder"), "etc/data");
}

static void put(const char *name, const char *text)
{
	assert_int_equal(file_write(scratch_path(name), text, strlen(text), FILE_REPLACE, FILE_PUBLIC),
	                 ST_OK);
}

static enum status load(void)
{
	conf_free(&conf);
	conf_init(&conf, KEYS);
	return conf_load(&conf, scratch_path("node.ini"), &fault);
}

static void drop_ins_come_later_in_the_order_of_their_names(void **state)
{
	char origin[600];

	assert_int_equal(load(), ST_NOT_FOUND);
	put("node.ini", "[network]\nlisten=main\npeers=5\n");
	assert_int_equal(load(), ST_OK);
	assert_string_equal(conf_text(&conf, "network", "listen"), "main");
	assert_int_equal(file_make_folder(scratch_path("node.d"), FILE_PUBLIC), ST_OK);
	put("node.d/20-b.ini", "[network]\nlisten=b\n");
	put("node.d/10-a.ini", "[network]\nlisten=a\npeers=6\n");
	put("node.d/30-c.ini.off", "nonsense");
	assert_int_equal(load(), ST_OK);
	assert_string_equal(conf_text(&conf, "network", "listen"), "b");
	assert_int_equal(conf_number(&conf, "network", "peers"), 6);
	snprintf(origin, sizeof(origin), "%s:2", scratch_path("node.d/20-b.ini"));
	assert_string_equal(conf_origin(&conf, "network", "listen"), origin);
	put("node.d/40-d.ini", "[network]\nlisen=b\n");
	assert_int_equal(load(), ST_CONFIG);
	assert_non_null(strstr(fault.what, "node.d/40-d.ini:2: [network] has no key \"lisen\""));
}

static int finish(void **state)
{
	conf_free(&conf);
	scratch_remove();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unknown_key_is_refused_with_its_line),
		cmocka_unit_test(an_unknown_section_is_refused_with_its_line),
		cmocka_unit_test(a_line_that_says_nothing_is_refused),
		cmocka_unit_test(a_key_given_twice_is_refused),
		cmocka_unit_test(an_indented_line_is_refused),
		cmocka_unit_test(lines_may_end_in_a_carriage_return_and_keys_have_capitals),
		cmocka_unit_test(quotation_marks_and_remarks_are_no_part_of_a_value),
		cmocka_unit_test(what_may_be_a_name_or_a_remark_is_refused),
		cmocka_unit_test(free_text_is_never_cut_silently),
		cmocka_unit_test(data_under_a_name_to_the_letter_are_not_left_behind),
		cmocka_unit_test(the_mark_of_an_editor_does_not_count),
		cmocka_unit_test(a_value_out_of_its_range_is_refused),
		cmocka_unit_test(a_text_is_as_long_as_its_key_allows),
		cmocka_unit_test(what_is_missing_is_told_with_its_purpose),
		cmocka_unit_test(a_line_stops_at_its_limit),
		cmocka_unit_test(bytes_that_are_no_text_are_refused),
		cmocka_unit_test(every_value_has_its_kind_and_origin),
		cmocka_unit_test(drop_ins_come_later_in_the_order_of_their_names),
	};
	return cmocka_run_group_tests(tests, test_start, finish);
}
