/*
 * late.c: an LD_PRELOAD library that sets the wall clock back by an hour. Monotonic clocks are
 * unchanged.
 */
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { BEHIND_S = 3600 };

int clock_gettime(clockid_t which, struct timespec *t)
{
	int rc = (int)syscall(SYS_clock_gettime, which, t);

	if (rc == 0 && which == CLOCK_REALTIME)
		t->tv_sec -= BEHIND_S;
	return rc;
}
