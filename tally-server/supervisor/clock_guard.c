/*
 * clock_guard.c: detects that the clock was set, by watching wall-clock time minus uptime.
 */
#include "tally-server/supervisor/clock_guard.h"

#include "common/base/clock.h"
#include "tally-server/host/base/format.h"
#include "tally-server/supervisor/folders.h"

#include <stdbool.h>
#include <stdlib.h>
#include <sys/timex.h>

#define TRUSTED FOLDERS_HOSTED "/trusted-time"   /* in minutes since 1970 */

enum { TOLERANCE_S = 600, SYNCHRONISED_WAIT_MS = 600000, DAY_S = 86400, WAIT_MS = 1000 * DAY_S };

static int64_t accepted_boot_s;
static uint64_t accepted_ms;   /* when the clock last agreed with it; 0: never checked */
static bool is_resuming;       /* accepted_boot_s assumes that the server was never down */
static uint64_t jump_min;

bool clock_guard_is_synchronised(void)
{
	struct timex state = { .modes = 0 };

	return adjtimex(&state) >= 0 && (state.status & STA_UNSYNC) == 0;
}

void clock_guard_resume(const struct dir *home)
{
	const int64_t saved_s = 60 * (int64_t)dir_number(home, TRUSTED);

	is_resuming = saved_s != 0;
	accepted_ms = is_resuming ? clock_mono_ms() : 0;
	accepted_boot_s = saved_s - (int64_t)(accepted_ms / 1000);
}

void clock_guard_save(const struct dir *home)
{
	if (clock_guard_check() != 0 ||
	    dir_put(home, NULL, TRUSTED, "%lld",
	            (accepted_boot_s + (long long)(clock_mono_ms() / 1000)) / 60) != ST_OK)
		(void)dir_remove(home, TRUSTED);
}

/* A jump back stops nothing. It is not accepted at once either, because its correction would then
 * look like a jump ahead. */
uint64_t clock_guard_check(void)
{
	const int64_t boot_s = clock_boot_time_s(), jump_s = boot_s - accepted_boot_s;
	const uint64_t now_ms = clock_mono_ms();
	const bool is_synchronised = clock_guard_is_synchronised();

	if (accepted_ms != 0 &&
	    (is_resuming ? jump_s > DAY_S && !is_synchronised : llabs(jump_s) > TOLERANCE_S) &&
	    now_ms < accepted_ms + (is_synchronised ? SYNCHRONISED_WAIT_MS : WAIT_MS))
		return jump_s > 0 ? (uint64_t)(jump_s + 30) / 60 : 0;
	if (accepted_ms != 0 && !is_resuming && jump_s > TOLERANCE_S)
		jump_min = ((uint64_t)accepted_boot_s + accepted_ms / 1000) / 60;
	is_resuming = false;
	accepted_boot_s = boot_s;
	accepted_ms = now_ms;
	return 0;
}

uint64_t clock_guard_last_jump_min(void)
{
	return jump_min;
}

bool clock_guard_export(void)
{
	const char *limit = FORMAT("%lld", (long long)accepted_boot_s + TOLERANCE_S);

	return accepted_ms == 0 || setenv(CLOCK_LIMIT_VARIABLE, limit, 1) == 0;
}
