/*
 * test_clock.c: timers keep running while the machine is suspended (clock.h).
 */
#include "common/base/clock.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <sched.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#ifndef CLONE_NEWTIME
#define CLONE_NEWTIME 0x80
#endif

/* A time namespace's offsets, which simulate two hours of suspension. */
static const char SLEPT[] = "boottime 7200 0\n";

/* Returns 0 if the clock advanced, 1 if not, and 2 if time namespaces are unavailable. */
static int try_it(void)
{
	uint64_t before = clock_mono_ms();
	int fd, status = 0;
	pid_t child;

	if (unshare(CLONE_NEWTIME) != 0 ||
	    (fd = open("/proc/self/timens_offsets", O_WRONLY | O_CLOEXEC)) < 0 ||
	    write(fd, SLEPT, strlen(SLEPT)) != (ssize_t)strlen(SLEPT) || close(fd) != 0)
		return 2;
	if ((child = fork()) == 0)
		_exit(clock_mono_ms() < before + 7200000);
	return waitpid(child, &status, 0) == child && WIFEXITED(status) ? WEXITSTATUS(status) : 2;
}

static void timers_include_suspended_time(void **state)
{
	int status = 0;
	pid_t child = fork();

	if (child == 0)
		_exit(try_it());
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFEXITED(status));
	if (WEXITSTATUS(status) == 2)
		skip();
	assert_int_equal(WEXITSTATUS(status), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(timers_include_suspended_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
