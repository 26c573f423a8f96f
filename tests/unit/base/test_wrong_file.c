/*
 * test_wrong_file.c: people who gave the wrong file are told what it is.
 */
#include "common/base/filetype.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static void assert_type(const char *what, const char *bytes, size_t len)
{
	const struct filetype *g = filetype_of(bytes, len);

	assert_non_null(g);
	assert_string_equal(g->is, what);
	assert_true(strlen(g->next) > 0);
}

static void known_file_types_are_named(void **state)
{
	static const char PAGE[] = "\xef\xbb\xbf\r\n <!DOCTYPE html><html><body>404</body></html>";

	assert_type("it is empty", "", 0);
	assert_type("it is a web page", PAGE, sizeof(PAGE) - 1);
	assert_type("it is a web page", "<HTML>", 6);
	assert_type("it is compressed", "\x1f\x8b\x08", 3);
	assert_type("it is a zip file or a spreadsheet", "PK\x03\x04....", 8);
	assert_type("it is a PDF, which is made for printing", "%PDF-1.7", 8);
	assert_type("it is a database, perhaps a node's", "SQLite format 3", 16);
}

static void unknown_file_types_have_no_name(void **state)
{
	assert_null(filetype_of("KALPIS1\n", 8));
	assert_null(filetype_of("<", 1));
	assert_null(filetype_of("   ", 3));
	assert_null(filetype_of("P", 1));
	assert_null(filetype_of_file("/nowhere/at/all"));
	assert_non_null(filetype_of_file("/dev/null"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(known_file_types_are_named),
		cmocka_unit_test(unknown_file_types_have_no_name),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
