/*
 * test_progress.c: the progress line appears only on a terminal, and only after two seconds.
 */
#include "common/base/progress.h"
#include "tests/unit/lib/test.h"

#include <pty.h>
#include <stdio.h>
#include <unistd.h>

/* What is written when 45 of 100 are done after so many milliseconds. */
static const char *shown_after(uint64_t ms, bool is_terminal)
{
	static char text[64];
	FILE *f = tmpfile();
	const int saved = dup(STDERR_FILENO);
	struct progress p;

	assert_non_null(f);
	assert_true(saved >= 0 && dup2(fileno(f), STDERR_FILENO) >= 0);
	progress_begin(&p, "Checking", 100);
	p.is_seen = p.is_seen || is_terminal;   /* is_seen: stderr is a terminal */
	p.began_ms -= ms;
	progress_share(&p, 45);
	progress_end(&p);
	assert_true(dup2(saved, STDERR_FILENO) >= 0);
	(void)close(saved);
	rewind(f);
	text[fread(text, 1, sizeof(text) - 1, f)] = '\0';
	(void)fclose(f);
	return text;
}

static void a_long_wait_shows_a_percentage_and_then_clears_it(void **state)
{
	(void)state;
	assert_string_equal(shown_after(2000, true), "\rChecking: 45% \x1b[K\r\x1b[K");
}

static void short_waits_and_files_get_nothing(void **state)
{
	(void)state;
	assert_string_equal(shown_after(0, true), "");
	assert_string_equal(shown_after(2000, false), "");
}

static void slow_work_without_steps_is_announced_at_once(void **state)
{
	char text[64] = "";
	struct progress p;
	int master, terminal;
	const int saved = dup(STDERR_FILENO);

	(void)state;
	assert_int_equal(openpty(&master, &terminal, NULL, NULL, NULL), 0);
	assert_true(saved >= 0 && dup2(terminal, STDERR_FILENO) >= 0);
	progress_announce(&p, "Quick", false);
	progress_end(&p);
	progress_announce(&p, "Slow", true);
	progress_end(&p);
	assert_true(dup2(saved, STDERR_FILENO) >= 0);
	(void)close(saved);
	(void)close(terminal);
	for (size_t len = 0; len + 1 < sizeof(text) && read(master, text + len, 1) == 1;)
		len++;
	(void)close(master);
	assert_string_equal(text, "\rSlow ... \x1b[K\r\x1b[K");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_long_wait_shows_a_percentage_and_then_clears_it),
		cmocka_unit_test(short_waits_and_files_get_nothing),
		cmocka_unit_test(slow_work_without_steps_is_announced_at_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
