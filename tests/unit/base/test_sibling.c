/*
 * test_sibling.c: starting a helper program (a "sibling"), exchanging data with it and stopping it.
 * A missing program is reported at once.
 */
#include "common/base/sibling.h"
#include "tests/unit/lib/test.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

enum { PATIENCE_MS = 10000 };

/* The helper is this program itself, which then echoes its input. */
static int repeat(void)
{
	char text[64];
	ssize_t n;

	while ((n = read(STDIN_FILENO, text, sizeof(text))) > 0)
		if (write(STDOUT_FILENO, text, (size_t)n) != n)
			return 1;
	return 0;
}

static void the_helper_echoes_its_input(void **state)
{
	static const char *const argv[] = { "test_sibling", "repeat", NULL };
	struct pollfd answer = { .events = POLLIN };
	struct sibling s;
	char text[8];

	assert_int_equal(sibling_start(&s, argv), ST_OK);
	assert_int_equal(read(s.fd, text, sizeof(text)), -1);   /* our end never blocks */
	assert_int_equal(errno, EAGAIN);
	assert_int_equal(write(s.fd, "hello", 5), 5);
	answer.fd = s.fd;
	assert_int_equal(poll(&answer, 1, PATIENCE_MS), 1);
	assert_int_equal(read(s.fd, text, sizeof(text)), 5);
	assert_memory_equal(text, "hello", 5);
	assert_int_equal(kill(s.pid, 0), 0);
	sibling_end(&s);
	assert_int_equal(s.pid, 0);
	sibling_end(&s);
}

static void a_missing_program_is_reported(void **state)
{
	static const char *const argv[] = { "no-such-program", NULL };
	struct sibling s;

	assert_int_equal(sibling_start(&s, argv), ST_NOT_FOUND);
	assert_int_equal(s.pid, 0);
	sibling_end(&s);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_helper_echoes_its_input),
		cmocka_unit_test(a_missing_program_is_reported),
	};

	if (argc == 2 && strcmp(argv[1], "repeat") == 0)
		return repeat();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
