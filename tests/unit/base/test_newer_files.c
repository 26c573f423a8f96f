/*
 * test_newer_files.c: a file's header distinguishes a later release's file from a damaged one.
 */
#include "common/base/file_version.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static const char KNOWN[16] = "kalpis-log-v1\r\n\n";

static void a_higher_version_means_a_later_release(void **state)
{
	static const char *const LATER[] = { "kalpis-log-v2\r\n\n", "kalpis-log-v9\r\n\n",
	                                     "kalpis-log-v10\r\n" };
	static const char *const OTHERS[] = { "kalpis-log-v1\r\n\n", "kalpis-log-v0\r\n\n",
	                                      "kalpis-log-vx\r\n\n", "kalpis-lag-v2\r\n\n",
	                                      "0123456789abcdef" };

	for (size_t i = 0; i < sizeof(LATER) / sizeof(LATER[0]); i++)
		assert_true(file_version_is_newer(LATER[i], KNOWN, sizeof(KNOWN)));
	for (size_t i = 0; i < sizeof(OTHERS) / sizeof(OTHERS[0]); i++)
		assert_false(file_version_is_newer(OTHERS[i], KNOWN, sizeof(KNOWN)));
}

static void the_message_names_the_file_and_what_to_do(void **state)
{
	struct fault fault;

	assert_int_equal(file_version_refuse(&fault, "data/wal.log"), ST_VERSION);
	assert_non_null(strstr(fault.what, "data/wal.log"));
	assert_non_null(strstr(fault.why, "The file was not changed"));
	assert_true(strlen(fault.next) > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_higher_version_means_a_later_release),
		cmocka_unit_test(the_message_names_the_file_and_what_to_do),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
