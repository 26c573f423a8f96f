/*
 * booth_clock.c: corrects a wrong system clock with the time that the nodes sign (booth_impl.h).
 *
 * Voting ends by the clock, even at a kiosk that is offline.  A clock set to the wrong time zone
 * would turn voters away for hours, or lock ballots that no node accepts.
 *
 * Invariant: the system clock is trusted until a quorum of nodes has signed a different time.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

enum {
	AHEAD_MIN = 15,         /* honest nodes accept a block dated ten minutes in the past */
	BEHIND_MIN = 5,         /* or one minute in the future */
	STEP_MS = 120000        /* a larger jump means that the clock was set, or the machine slept */
};

void booth_watch_clock(struct booth *b)
{
	int64_t since = (int64_t)(b->c.minute() * 60000) - (int64_t)b->now_ms;   /* time of boot */
	int64_t step = since - b->clock_since;

	if (step > -STEP_MS && step < STEP_MS)
		return;
	b->clock_since = since;
	chainlink_forget_minute(b->link);   /* it was derived from the old clock */
}

int64_t booth_clock_ahead(const struct booth *b)
{
	uint64_t minute;
	int64_t ahead;

	if (!chainlink_minute(b->link, b->now_ms, &minute))
		return 0;
	ahead = (int64_t)b->c.minute() - (int64_t)minute;
	return ahead >= AHEAD_MIN || ahead <= -BEHIND_MIN ? ahead : 0;
}

uint64_t booth_minute(const struct booth *b)
{
	return (uint64_t)((int64_t)b->c.minute() - booth_clock_ahead(b));
}
