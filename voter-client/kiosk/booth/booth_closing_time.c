/*
 * booth_closing_time.c: handles the close of the polls during a voter's visit (booth_impl.h,
 * protocol.md 7.13).
 *
 * Nodes accept ballots until the manifest's grace period after `close` has passed.  No block is
 * applied while a voter is present, so the kiosk asks the nodes for the phase instead.  A voter who
 * has run out of time is told before the ballot is locked.  A ballot that was locked in time is
 * kept for the close-of-poll report.
 *
 * Invariant: no voter is turned away while an honest node may still accept the ballot.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

/* True if the deadline for ballots follows from the scheduled closing time, regardless of when the
 * `close` transaction is recorded (protocol.md 7.13). */
static bool has_fixed_end(const struct booth *b, const struct election_day *day)
{
	return manifest_keeps_hours(b->m) && day->closes != 0;
}

/* The first minute in which a ballot may be too late, or UINT64_MAX if there is no deadline. */
static uint64_t deadline_of(const struct booth *b, const struct election_day *day)
{
	uint64_t closes = b->closed_min != 0 && !has_fixed_end(b, day) ? b->closed_min : day->closes;

	if (!manifest_has_finish(b->m) || closes == 0)
		return UINT64_MAX;
	return closes + b->m->day.finish_minutes;
}

static bool is_voting(const struct booth *b)
{
	return session_has_voter(b->session) && b->session->at != AT_END;
}

void booth_watch_end(struct booth *b)
{
	const struct election *e = chainview_election(chainlink_view(b->link));
	uint64_t now = booth_minute(b), end;
	struct session_event ev = { .kind = EV_LEFT };   /* tells the session how much time is left */
	struct election_day day;

	if (e == NULL || !is_voting(b)) {
		chainlink_heed_phase(b->link, false);   /* stop asking the nodes for the phase */
		b->closed_min = 0;
		return;
	}
	election_day(e, &day);
	/* No node closes early, but its clock may be a minute ahead of ours. */
	chainlink_heed_phase(b->link, now + 1 >= day.closes || election_time(e) >= day.closes);
	if (b->closed_min == 0 && chainlink_is_at(b->link, PHASE_CLOSED))
		b->closed_min = now;
	ev.closes = day.closes;
	end = deadline_of(b, &day);
	end = end <= now ? 0 : end - now;   /* now the minutes that are left */
	ev.number = end < SESSION_NO_END ? (uint32_t)end : SESSION_NO_END;
	ev.value = chainlink_is_at(b->link, PHASE_ENDED) ||
	           ((b->closed_min != 0 || has_fixed_end(b, &day)) && end == 0);
	if (ev.value != 0 || ev.number != b->session->minutes_left)
		booth_step(b, &ev);
}

/* A "barred" ballot was refused for a reason other than the phase. */
bool booth_is_late(const struct booth *b, const struct chainlink_outcome *o)
{
	return manifest_has_finish(b->m) && o->news == CHAINLINK_REFUSED && o->status == ST_PHASE &&
	       !chainlink_is_barred(b->link, o->tracker) && !chainlink_is_at(b->link, PHASE_ENDED);
}
