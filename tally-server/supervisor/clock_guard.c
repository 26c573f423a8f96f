/*
 * clock_guard.c: detects that the clock was set, by watching the time of the boot that it implies.
 */
#include "tally-server/supervisor/clock_guard.h"

#include "common/base/clock.h"
#include "tally-server/host/format.h"

#include <stdbool.h>
#include <stdlib.h>
#include <sys/timex.h>

enum { TOLERANCE_S = 600, SYNCHRONISED_WAIT_MS = 600000, WAIT_MS = 24 * 3600000 };

static int64_t accepted_boot_s;
static uint64_t accepted_ms;   /* when the clock last agreed with it; 0: never checked */

static bool is_synchronised(void)
{
	struct timex state = { .modes = 0 };

	return adjtimex(&state) >= 0 && (state.status & STA_UNSYNC) == 0;
}

/* A jump back stops nothing. It is not accepted at once either, because its correction would then
 * look like a jump ahead. */
uint64_t clock_guard_check(void)
{
	const int64_t boot_s = clock_boot_time_s(), jump_s = boot_s - accepted_boot_s;
	const uint64_t now_ms = clock_mono_ms();

	if (accepted_ms != 0 && llabs(jump_s) > TOLERANCE_S &&
	    now_ms < accepted_ms + (is_synchronised() ? SYNCHRONISED_WAIT_MS : WAIT_MS))
		return jump_s > 0 ? (uint64_t)(jump_s + 30) / 60 : 0;
	accepted_boot_s = boot_s;
	accepted_ms = now_ms;
	return 0;
}

bool clock_guard_export(void)
{
	const char *limit = FORMAT("%lld", (long long)accepted_boot_s + TOLERANCE_S);

	return accepted_ms == 0 || setenv(CLOCK_LIMIT_VARIABLE, limit, 1) == 0;
}
