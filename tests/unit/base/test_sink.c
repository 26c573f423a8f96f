/*
 * test_sink.c: non-blocking output to a reader that stalls. See also test_log.c.
 */
#include "common/base/sink.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LINES = 4000 };

/* This happens to voter-follow while its terminal is paused. */
static void an_unread_stream_drops_whole_lines_and_counts_them(void **state)
{
	static struct sink s;
	static char text[1 << 18];
	unsigned int next = 0;
	size_t len = 0;
	int pipes[2];
	ssize_t n;
	FILE *f;

	assert_int_equal(pipe(pipes), 0);
	s.fd = pipes[1];
	f = sink_stream(&s);
	assert_non_null(f);
	(void)alarm(20);
	for (unsigned int i = 0; i < LINES; i++)
		assert_true(fprintf(f, "line %u of so many that no pipe has room for all\n", i) > 0);
	(void)alarm(0);
	assert_int_equal(fflush(f), 0);
	assert_int_equal(fcntl(pipes[0], F_SETFL, O_NONBLOCK), 0);
	while ((n = read(pipes[0], text + len, sizeof(text) - 1 - len)) > 0) {
		len += (size_t)n;
		sink_flush(&s);
	}
	for (const char *line = text, *end; *line != '\0'; line = end + 1) {
		end = strchr(line, '\n');
		assert_non_null(end);
		assert_true(strncmp(line, "line ", 5) == 0);
		assert_int_equal(strtoul(line + 5, NULL, 10), next++);
		assert_memory_equal(end - 4, " all", 4);
	}
	assert_true(next > 1000 && next < LINES);
	assert_int_equal(next + s.dropped, LINES);
	(void)fclose(f);
	close(pipes[0]);
	close(pipes[1]);
}

static void a_stream_fails_when_its_reader_is_gone(void **state)
{
	static struct sink s;
	int pipes[2];
	FILE *f;

	(void)signal(SIGPIPE, SIG_IGN);
	assert_int_equal(pipe(pipes), 0);
	s.fd = pipes[1];
	f = sink_stream(&s);
	assert_non_null(f);
	close(pipes[0]);
	(void)fprintf(f, "one line\n");
	assert_true(fflush(f) != 0 || ferror(f) != 0);
	(void)fclose(f);
	close(pipes[1]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unread_stream_drops_whole_lines_and_counts_them),
		cmocka_unit_test(a_stream_fails_when_its_reader_is_gone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
