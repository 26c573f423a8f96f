/*
 * clock_guard.h: keeps a clock that jumps ahead from closing elections, which cannot be undone.
 *
 * The time at a process's start is trusted. A later jump is accepted after ten minutes if the
 * kernel reports a synchronised clock, and otherwise after a day.
 */
#ifndef KALPIS_SUPERVISOR_CLOCK_GUARD_H
#define KALPIS_SUPERVISOR_CLOCK_GUARD_H

#include <stdbool.h>
#include <stdint.h>

/* Returns the minutes by which the clock is ahead of the accepted time; 0 if it can be used. Call
 * it every few seconds. */
uint64_t clock_guard_check(void);
/* Before an exec: makes the program and its children exit if the clock jumps ahead. Returns false
 * if memory ran out. */
bool clock_guard_export(void);

#endif
