/*
 * shifted.c: an LD_PRELOAD library that lets a test move the wall clock. The file $SHIFTED_CLOCK
 * holds the seconds to add, as an int64_t, which simulates elapsed time. An optional second number
 * simulates a wrongly set clock, which clock_boot_time_s can detect, and a third says that it is
 * synchronised all the same. Monotonic clocks are unchanged.
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/timex.h>
#include <time.h>
#include <unistd.h>

static const volatile int64_t *shift;
static int (*real_gettime)(clockid_t, struct timespec *);   /* needs no system call */

/* Before main, because some programs give up the right to open files. */
__attribute__((constructor)) static void map_shift(void)
{
	const char *path = getenv("SHIFTED_CLOCK");
	int fd = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
	void *mapped = fd < 0 ? MAP_FAILED :
	               mmap(NULL, 3 * sizeof(*shift), PROT_READ, MAP_SHARED, fd, 0);

	*(void **)&real_gettime = dlsym(RTLD_NEXT, "clock_gettime");
	if (mapped != MAP_FAILED)
		shift = mapped;
	if (fd >= 0)
		(void)close(fd);
}

/* A clock that was set wrongly is not synchronised, whatever this machine's own is. */
int adjtimex(struct timex *state)
{
	state->status = shift != NULL && shift[1] != 0 && shift[2] == 0 ? STA_UNSYNC : 0;
	return state->status != 0 ? TIME_ERROR : TIME_OK;
}

int clock_gettime(clockid_t which, struct timespec *t)
{
	int rc = real_gettime != NULL ? real_gettime(which, t) :
	         (int)syscall(SYS_clock_gettime, which, t);

	if (rc == 0 && which == CLOCK_REALTIME && shift != NULL)
		t->tv_sec += *shift;
	if (rc == 0 && (which == CLOCK_REALTIME || which == CLOCK_REALTIME_COARSE) && shift != NULL)
		t->tv_sec += shift[1];
	return rc;
}
