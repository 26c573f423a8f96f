/*
 * clock_guard.c: detects that the clock was set, by watching wall-clock time minus uptime.
 */
#include "tally-server/hosted/supervisor/clock_guard.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/state/facts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/parts.h"

#include <stdbool.h>
#include <stdlib.h>
#include <sys/param.h>
#include <sys/timex.h>

#define TRUSTED FOLDERS_HOSTED "/trusted-time"   /* in minutes since 1970 */
#define DOUBTED FOLDERS_HOSTED "/doubted-boot"   /* the boot time, by a clock that is distrusted */
#define SERVED FOLDERS_HOSTED "/clock-synchronised" /* exists if it was, at the trusted time */

enum { TOLERANCE_S = 600, SYNCHRONISED_WAIT_MS = 600000, DAY_S = 86400, WAIT_MS = 1000 * DAY_S };
enum { SAME_BOOT_S = 2, SERVICE_WAIT_MS = 900000 };

static int64_t accepted_boot_s;
static uint64_t accepted_ms;   /* when the clock last agreed with it; 0: never checked */
static bool is_resuming;       /* accepted_boot_s assumes that the server was never down */
static int64_t harmless_s;     /* while resuming: a jump ahead up to this closes no election */
static bool awaits_service;    /* while resuming: a time service had set the clock before */

bool clock_guard_is_synchronised(void)
{
	struct timex state = { .modes = 0 };

	return adjtimex(&state) >= 0 && (state.status & STA_UNSYNC) == 0;
}

/* Returns the seconds from now_s to the next deadline of an election, but at most a day. */
static int64_t time_to_deadline_s(const struct dir *home, int64_t now_s)
{
	struct file_names names;
	int64_t left_s = DAY_S;

	if (dir_list(home, FOLDERS_ELECTIONS, &names, PARTS_MAX) != ST_OK)
		return left_s;
	for (size_t i = 0; i < names.count; i++) {
		const struct election_dir dir = folders_of_election(home,
		                                                    strtoull(names.name[i], NULL, 10));
		const struct facts f = facts_load_public(&dir);
		const int64_t closes_s = 60 * (int64_t)f.closes;
		const int64_t next_s = closes_s > now_s ? closes_s : 60 * (int64_t)f.typing_ends;

		if (next_s > now_s && facts_is(&dir.work, FACT_STARTED) && !facts_is(&dir.work, FACT_OVER))
			left_s = MIN(left_s, next_s - now_s);
	}
	file_names_free(&names);
	return left_s;
}

/* A restart of the service confirms a distrusted clock, but a reboot does not. */
void clock_guard_resume(const struct dir *home)
{
	const int64_t saved_s = 60 * (int64_t)dir_number(home, TRUSTED), boot_s = clock_boot_time_s();

	is_resuming = saved_s != 0 && llabs(boot_s - (int64_t)dir_number(home, DOUBTED)) > SAME_BOOT_S;
	if (!is_resuming)
		return;
	awaits_service = dir_has(home, SERVED);
	accepted_ms = clock_mono_ms();
	accepted_boot_s = saved_s - (int64_t)(accepted_ms / 1000);
	harmless_s = time_to_deadline_s(home, (int64_t)clock_unix_s() - (boot_s - accepted_boot_s));
}

void clock_guard_save(const struct dir *home)
{
	const bool is_ahead = clock_guard_check() != 0;
	const long long trusted_s = accepted_boot_s + (long long)(clock_mono_ms() / 1000);

	if (!is_ahead)
		(void)dir_remove(home, DOUBTED);
	if (!is_ahead && clock_guard_is_synchronised())
		(void)!dir_put(home, NULL, SERVED, "%s", "");
	else if (!is_ahead)
		(void)dir_remove(home, SERVED);
	if ((is_ahead ? dir_put(home, NULL, DOUBTED, "%lld", (long long)clock_boot_time_s()) :
	                dir_put(home, NULL, TRUSTED, "%lld", trusted_s / 60)) != ST_OK)
		(void)dir_remove(home, TRUSTED);
}

/* A jump back stops nothing. It is not accepted at once either, because its correction would then
 * look like a jump ahead. */
uint64_t clock_guard_check(void)
{
	const int64_t boot_s = clock_boot_time_s(), jump_s = boot_s - accepted_boot_s;
	const uint64_t now_ms = clock_mono_ms();
	const bool is_synchronised = clock_guard_is_synchronised();
	const bool is_patient = awaits_service && now_ms < accepted_ms + SERVICE_WAIT_MS;
	const bool is_downtime = is_resuming && (is_synchronised ||
	                                         (jump_s > 0 && jump_s < harmless_s && !is_patient));

	if (accepted_ms != 0 && llabs(jump_s) > TOLERANCE_S && !is_downtime &&
	    now_ms < accepted_ms + (is_synchronised ? SYNCHRONISED_WAIT_MS : WAIT_MS))
		return jump_s > 0 ? (uint64_t)(jump_s + 30) / 60 : 0;
	is_resuming = false;
	accepted_boot_s = boot_s;
	accepted_ms = now_ms;
	return 0;
}

/* At the start, a clock is accepted if it is ahead by up to a day. */
uint64_t clock_guard_surely_passed_s(void)
{
	return clock_unix_s() -
	       (clock_mono_ms() < WAIT_MS && !clock_guard_is_synchronised() ? DAY_S : 0);
}

bool clock_guard_export(void)
{
	const char *limit = FORMAT("%lld", (long long)accepted_boot_s + TOLERANCE_S);

	return accepted_ms == 0 || setenv(CLOCK_LIMIT_VARIABLE, limit, 1) == 0;
}
