/*
 * drive.c: an LD_PRELOAD library that stands for a computer's drive (tests/testlib/drive.py).  It
 * counts syncs and makes each take a set time, one at a time for all processes that share the file
 * $TEST_DRIVE.  Writes cost nothing, and no sync reaches the real disk.
 */
#include <fcntl.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { REQUESTS = 16, POLL_NS = 500000, SECOND_NS = 1000000000 };

struct drive {
	_Atomic int64_t delay_ns, busy_until_ns, syncs, is_watched;
	/* While it is watched, each sync waits here until the test has seen it and stored a zero:
	 * the thread's id in the upper half, and the descriptor, or -1 for all files, in the lower. */
	_Atomic uint64_t request[REQUESTS];
};

static struct drive *drive;

/* Before main, because some programs give up the right to open files. */
__attribute__((constructor)) static void map_drive(void)
{
	const char *path = getenv("TEST_DRIVE");
	int fd = path == NULL ? -1 : open(path, O_RDWR | O_CLOEXEC);
	void *mapped = fd < 0 ? MAP_FAILED :
	                        mmap(NULL, sizeof(*drive), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);

	if (mapped != MAP_FAILED)
		drive = mapped;
	if (fd >= 0)
		(void)close(fd);
}

static int64_t now_ns(void)
{
	struct timespec t;

	(void)clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * SECOND_NS + t.tv_nsec;
}

static void sleep_until(int64_t ns)
{
	const struct timespec t = { ns / SECOND_NS, ns % SECOND_NS };

	while (now_ns() < ns)
		(void)clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &t, NULL);
}

static void show_to_test(int fd)
{
	const uint64_t mine = (uint64_t)gettid() << 32 | (uint32_t)fd;
	_Atomic uint64_t *request = &drive->request[(mine >> 32) % REQUESTS];

	while (drive->is_watched && !atomic_compare_exchange_strong(request, &(uint64_t){ 0 }, mine))
		sleep_until(now_ns() + POLL_NS);
	while (drive->is_watched && *request == mine)
		sleep_until(now_ns() + POLL_NS);
}

static int take_turn(int fd)
{
	const int64_t now = now_ns();
	int64_t busy = drive->busy_until_ns, until;

	do
		until = (busy > now ? busy : now) + drive->delay_ns;
	while (!atomic_compare_exchange_weak(&drive->busy_until_ns, &busy, until));
	drive->syncs++;
	show_to_test(fd);
	sleep_until(until);
	return 0;
}

int fsync(int fd)
{
	return drive != NULL ? take_turn(fd) : (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd)
{
	return drive != NULL ? take_turn(fd) : (int)syscall(SYS_fdatasync, fd);
}

int syncfs(int fd)
{
	return drive != NULL ? take_turn(-1) : (int)syscall(SYS_syncfs, fd);
}
