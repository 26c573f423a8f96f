/*
 * clock.h: the one place that reads clocks.
 *
 * Invariant: none; time is an input of the shells, never of consensus, of a kiosk's session or of
 * the rulebook, which are told it.
 */
#ifndef KALPIS_BASE_CLOCK_H
#define KALPIS_BASE_CLOCK_H

#include <stdint.h>

/* Milliseconds since some moment of this boot; never goes back, and goes on while the machine
 * sleeps.  For timers. */
uint64_t clock_mono_ms(void);
/* Microseconds of the same clock.  For measurements. */
uint64_t clock_mono_us(void);
/* Seconds since 1970-01-01 UTC, as the machine believes. */
uint64_t clock_unix_s(void);
/* Whole minutes since 1970-01-01 UTC: what block headers carry. */
uint64_t clock_unix_min(void);

/* When this machine booted, in seconds since 1970. It changes only when the clock is set. */
int64_t clock_boot_time_s(void);
/* If this environment variable is set and clock_boot_time_s exceeds it, the clock has jumped ahead.
 * Reading the time of day then ends the process, before it can close an election early. */
#define CLOCK_LIMIT_VARIABLE "KALPIS_BOOT_TIME_MAX"

enum { CLOCK_TEXT_BYTES = 32 };
/* "2026-05-03T09:12:41Z"; with to_minute, "2026-05-03T09:12Z".  Years to 9999. */
void clock_format(char out[static CLOCK_TEXT_BYTES], uint64_t unix_s, int to_minute);


/* Read the machine's time zone; before sandbox_folders, which may hide it. */
void clock_find_zone(void);
/* How many minutes clocks here are ahead of UTC then. */
int clock_ahead_here(uint64_t unix_min);
/* "2026-05-03 11:12 CEST", of minutes since 1970-01-01 UTC: as clocks show it where this machine
 * is. */
void clock_format_here(char out[static CLOCK_TEXT_BYTES], uint64_t unix_min);

#endif
