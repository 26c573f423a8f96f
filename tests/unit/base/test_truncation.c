/*
 * test_truncation.c: the tests' check for truncated texts (tests/testlib/truncation.c) can fail.
 */
#include "common/text/bounded.h"
#include "tests/unit/lib/test.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

static const char *volatile four = "four";   /* hides its length from the compiler */

static void an_unmarked_truncation_aborts_and_names_its_function(void **state)
{
	char text[256] = "";
	int ends[2], how;

	assert_int_equal(pipe(ends), 0);
	if (fork() == 0) {
		(void)prctl(PR_SET_DUMPABLE, 0);
		(void)dup2(ends[1], STDERR_FILENO);
		_exit(snprintf(text, 4, "%s", four));
	}
	assert_true(wait(&how) > 0 && WIFSIGNALED(how) && WTERMSIG(how) == SIGABRT);
	assert_true(read(ends[0], text, sizeof(text) - 1) > 0);
	assert_non_null(strstr(text, __func__));
	assert_non_null(strstr(text, "\"%s\" needs 5 bytes, has 4"));
}

static void marked_truncations_and_measuring_calls_pass(void **state)
{
	char text[5];

	assert_int_equal(snprintf(NULL, 0, "%s", four), 4);
	assert_true(bounded_printf(text, 5, "%s", four));
	assert_false(bounded_printf(text, 4, "%s", four));
	assert_string_equal(text, "fou");
}

static void a_sentence_ends_with_one_full_stop(void **state)
{
	char text[64] = "";

	bounded_sentence(text, sizeof(text), "Ada leads %s.", "Acme Inc.");
	bounded_sentence(text, sizeof(text), "%s", "And then..");
	assert_string_equal(text, "Ada leads Acme Inc. And then..");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unmarked_truncation_aborts_and_names_its_function),
		cmocka_unit_test(marked_truncations_and_measuring_calls_pass),
		cmocka_unit_test(a_sentence_ends_with_one_full_stop),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
