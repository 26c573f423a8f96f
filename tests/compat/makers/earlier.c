/*
 * earlier.c: an LD_PRELOAD library that sets the wall clock back by EARLIER_S seconds.
 *
 * make-v1 uses it to date a stored election in the past, so that its blocks are never ahead of the
 * clock of a test that continues it. Monotonic clocks are unchanged.
 */
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t which, struct timespec *t)
{
	const char *back = getenv("EARLIER_S");
	long rc = syscall(SYS_clock_gettime, which, t);

	if (rc == 0 && which == CLOCK_REALTIME && back != NULL)
		t->tv_sec -= strtol(back, NULL, 10);
	return (int)rc;
}
