/*
 * clock_guard.h: keeps a clock that jumps ahead from closing elections, which cannot be undone.
 *
 * A jump is accepted after ten minutes if the kernel reports a synchronised clock, and otherwise
 * after a day or a restart.
 */
#ifndef KALPIS_SUPERVISOR_CLOCK_GUARD_H
#define KALPIS_SUPERVISOR_CLOCK_GUARD_H

#include "tally-server/hosted/election/base/dir.h"

bool clock_guard_is_synchronised(void);   /* as the kernel reports it */
/* At the start: distrusts an unsynchronised clock that has passed an election's deadline since the
 * saved time, or is over a day ahead of it. If the clock used to be synchronised, a smaller jump is
 * distrusted too, for 15 minutes at most: a block with a later time would stop voting until then.
 * Without this call, the time at the start is trusted. */
void clock_guard_resume(const struct dir *home);
/* Saves the time if it is trusted. Otherwise it lets the operator confirm the clock with a restart
 * of the service. */
void clock_guard_save(const struct dir *home);
/* Returns the minutes by which the clock is ahead of the accepted time; 0 if it can be used. Call
 * it every few seconds. */
uint64_t clock_guard_check(void);
/* The time by which backups expire. It lags for a day after a boot with an unsynchronised clock. */
uint64_t clock_guard_surely_passed_s(void);
/* Before an exec: makes the program and its children exit if the clock jumps ahead. Returns false
 * if memory ran out. */
bool clock_guard_export(void);

#endif
