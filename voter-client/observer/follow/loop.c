/*
 * loop.c: voter-follow's main loop: time, answers, work, and when to say something.
 *
 * It is calm: a status line comes when something has changed, and after STILL_MS without a change.
 */
#include "voter-client/observer/follow/follow.h"

#include "common/base/clock.h"
#include "common/base/notify.h"

#include <stdio.h>

enum {
	POLL_MS = 100,
	HALL_POLL_MS = 500,           /* it runs all day, on a laptop's battery */
	SAVE_MS = 60 * 1000,          /* between copies of who was there */
	GAP_ROUNDS = 3,               /* without any: nobody watched */
	STILL_MS = 10 * 60 * 1000
};

/* What a person would call a change. */
static bool has_changed(const struct lookout_view *a, const struct lookout_view *b)
{
	if (a->height != b->height || a->phase != b->phase || a->ballots != b->ballots ||
	    a->agree != b->agree || a->answered != b->answered || a->vouch != b->vouch)
		return true;
	for (uint32_t i = 0; i < b->nodes; i++)
		if (a->stand[i] != b->stand[i] || a->shown[i] != b->shown[i])
			return true;
	return false;
}

struct telling {
	struct lookout_view told;
	uint64_t told_ms;
	uint64_t rounds;
	uint64_t round_ms;            /* when the last round ended */
};

/* After a round: as soon as the copy is level, or when it is not for a whole interval. */
static void tell(struct follow_run *r, struct telling *t, uint64_t now)
{
	const struct lookout_view *v = &r->view;
	bool is_new = t->rounds < v->rounds;

	if (!is_new || (!v->is_level && now < t->round_ms + 1000 * follow_opt.interval_s))
		return;
	t->rounds = v->rounds;
	t->round_ms = now;
	if (!has_changed(&t->told, v) && now < t->told_ms + STILL_MS)
		return;
	t->told = *v;
	t->told_ms = now;
	tell_status(r->copy->m, v);
}

/* Is what the options ask for there? */
static bool is_reached(const struct follow_run *r)
{
	const struct lookout_view *v = &r->view;

	if (!r->was_good)
		return false;
	/* The archive of an ended election says who vouches for it. */
	return v->is_vouched && (follow_opt.once || (follow_opt.until_end && v->phase == PHASE_FINAL));
}

/* What has come since, for the log, the page, and the question whether nodes were there. */
static void note(struct follow_run *r, uint64_t rounds, uint64_t now)
{
	bool more;
	enum status st = reports_read(&r->reports, r->copy, &more);

	if (st != ST_OK)
		r->failed = st;
	for (; r->reports_told < r->reports.said.reports_len; r->reports_told++)
		if (r->reports.said.reports[r->reports_told].height > r->begun)
			tell_report(&r->reports.said.reports[r->reports_told]);
	if (rounds < r->view.rounds)
		presence_round(&r->presence, r->view.heard, now, clock_unix_s(),
		               GAP_ROUNDS * 1000 * follow_opt.interval_s + LOOKOUT_TIMEOUT_MS);
	if (!more)
		notice_tick(&r->notice, r->copy, &r->view, &r->presence, &r->reports, now);
	if (r->view.phase == PHASE_FINAL && r->view.is_level && r->view.is_vouched)
		notice_end(&r->notice, r->copy, now);
	if (now < r->saved_ms + SAVE_MS)
		return;
	r->saved_ms = now;
	if ((st = presence_save(&r->presence, r->presence_path)) != ST_OK)
		r->failed = st;
}

/* What waited because the terminal was paused. */
static void catch_up(struct sink *out)
{
	uint64_t dropped = out->dropped;

	sink_flush(out);
	if (dropped == 0 || !sink_has_room(out, SINK_BYTES / 2))
		return;
	out->dropped = 0;
	tell_dropped(dropped);
}

static void look(struct follow_run *r)
{
	lookout_look(r->w, &r->view);
	r->has_heard = r->has_heard || r->view.answered > 0;
	if (r->view.rounds > 0 && r->view.is_level)
		r->was_good = r->view.fresh > r->copy->m->faults && r->copy->has_sigs;
	r->failed = lookout_failed(r->w);
}

/* since: when the copy grew last and still lagged.  Who catches up is not waiting. */
static bool is_over(struct follow_run *r, const volatile sig_atomic_t *stop, uint64_t since,
                    uint64_t now)
{
	if (r->failed != ST_OK)
		return true;
	if (is_reached(r))
		r->end = FOLLOW_REACHED;
	else if (follow_opt.until_end && r->was_good && r->view.phase >= PHASE_FAILED)
		r->end = FOLLOW_DEAD;
	else if (*stop)
		r->end = FOLLOW_STOPPED;
	else if (follow_opt.once && now >= since + 1000 * follow_opt.timeout_s)
		r->end = FOLLOW_TIMED_OUT;
	else
		return false;
	return true;
}

void follow_loop(struct follow_run *r, const volatile sig_atomic_t *stop)
{
	const int poll_ms = follow_opt.hall != NULL ? HALL_POLL_MS : POLL_MS;
	struct telling t = { .rounds = 0 };
	uint64_t since = clock_mono_ms(), now = since, height = 0;
	struct client_event ev;
	bool has_worked = false;
	uint64_t rounds;
	enum status st;

	notify_open();
	notify_ready();
	for (look(r); !is_over(r, stop, since, now); look(r)) {
		notify_alive(now);
		lookout_tick(r->w, now, clock_unix_s());
		st = r->port->poll(r->port->ctx, &ev, has_worked ? 0 : poll_ms);
		now = clock_mono_ms();
		if (st == ST_OK)
			lookout_answer(r->w, &ev, now);
		else if (st != ST_TIMEOUT) {
			r->failed = st;
			return;
		}
		has_worked = lookout_work(r->w, now);
		rounds = r->view.rounds;
		look(r);
		if (r->view.height > height && !r->view.is_level)
			since = now;
		height = r->view.height;
		tell(r, &t, now);
		note(r, rounds, now);
		catch_up(r->out);
		if (ferror(stdout)) {
			r->failed = ST_IO;
			return;
		}
	}
	if (has_changed(&t.told, &r->view))
		tell_status(r->copy->m, &r->view);
}
