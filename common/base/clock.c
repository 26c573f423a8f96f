/*
 * clock.c: clocks of the system, and times as people read them where they are.
 *
 * Invariant: a clock that cannot be read stops the process; there is no made-up time.
 */
#include "common/base/clock.h"

#include <assert.h>
#include <stdlib.h>
#include <sysexits.h>
#include <time.h>

static struct timespec read_clock(clockid_t which)
{
	struct timespec t = { 0 };
	int rc = clock_gettime(which, &t);

	assert(rc == 0 && t.tv_sec >= 0);
	return t;
}

uint64_t clock_mono_us(void)
{
	struct timespec t = read_clock(CLOCK_BOOTTIME);   /* what was to happen meanwhile is due */

	return (uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_nsec / 1000;
}

uint64_t clock_mono_ms(void)
{
	return clock_mono_us() / 1000;
}

int64_t clock_boot_time_s(void)
{
	return (int64_t)read_clock(CLOCK_REALTIME_COARSE).tv_sec - read_clock(CLOCK_BOOTTIME).tv_sec;
}

uint64_t clock_unix_s(void)
{
	const uint64_t now = (uint64_t)read_clock(CLOCK_REALTIME).tv_sec;
	const char *limit = getenv(CLOCK_LIMIT_VARIABLE);

	if (limit != NULL && clock_boot_time_s() > strtoll(limit, NULL, 10))
		_Exit(EX_TEMPFAIL);
	return now;
}

uint64_t clock_unix_min(void)
{
	return clock_unix_s() / 60;
}

void clock_format(char out[static CLOCK_TEXT_BYTES], uint64_t unix_s, int to_minute)
{
	static const uint64_t last = 253402300799;   /* the end of year 9999 */
	time_t when = (time_t)(unix_s < last ? unix_s : last);
	struct tm tm = { 0 };
	size_t len;

	gmtime_r(&when, &tm);
	len = strftime(out, CLOCK_TEXT_BYTES,
	               to_minute ? "%Y-%m-%dT%H:%MZ" : "%Y-%m-%dT%H:%M:%SZ", &tm);
	assert(len > 0);
}

void clock_find_zone(void)
{
	tzset();
}

static struct tm read_here(uint64_t unix_min)
{
	time_t when = (time_t)(unix_min < UINT32_MAX ? unix_min : UINT32_MAX) * 60;
	struct tm tm = { 0 };

	if (localtime_r(&when, &tm) == NULL)
		gmtime_r(&when, &tm);
	return tm;
}

int clock_ahead_here(uint64_t unix_min)
{
	return (int)(read_here(unix_min).tm_gmtoff / 60);
}

void clock_format_here(char out[static CLOCK_TEXT_BYTES], uint64_t unix_min)
{
	struct tm tm = read_here(unix_min);

	if (strftime(out, CLOCK_TEXT_BYTES, "%Y-%m-%d %H:%M %Z", &tm) == 0)
		clock_format(out, unix_min * 60, 1);   /* a zone with a name that is too long */
}
