/*
 * run.c: waits for keys, nodes, printer and voice at once, and lets each have its turn.
 *
 * Invariant: an act of the person is taken only when the session can use it, so that nobody's
 * type-ahead ends in the next voter's ballot.
 */
#include "voter-client/kiosk/run.h"

#include "common/base/clock.h"
#include "common/base/notify.h"

/* A node may be a moment behind: what closes the kiosk must last, before `once` gives up. */
enum { BEAT_MS = 50, LAST_TRY_MS = 10000, LAST_SLIP_MS = 10000, CLOSED_MS = 3000 };

struct run {
	struct booth *b;
	const struct face *face;
	const struct port *port;
	const struct run_options *o;
	uint64_t shown;          /* changes that were shown */
	bool is_watched;         /* the face's descriptor is in the poll set */
	bool is_over;            /* no person will ever act again */
	bool had_voter;
	bool has_typed_code;
	bool has_shown_end;      /* of a visit; unlike had_voter, also if type-ahead left it at once */
	uint64_t open_ms;        /* when the kiosk was last not closed */
	uint64_t acted_ms;       /* when somebody last pressed a key */
};

static void show(struct run *r)
{
	/* With `once` nobody comes after this voter: no screen may ask for another code. */
	bool is_last = r->o->once && r->had_voter && booth_session(r->b)->at != AT_END;

	if (booth_changes(r->b) == r->shown || is_last)
		return;
	r->shown = booth_changes(r->b);
	r->has_shown_end = r->has_shown_end || booth_session(r->b)->at == AT_END;
	r->face->show(r->face->ctx, booth_session(r->b));
}

/* Between voters, with nothing typed: somebody wants the window back. */
static bool is_leaving(const struct run *r, const struct session_event *ev)
{
	const struct session *s = booth_session(r->b);

	return s->c.may_leave && ev->kind == EV_COMMAND && ev->number == CMD_STOP && !r->had_voter &&
	       s->over == OVER_NONE && s->typed_len == 0 &&
	       s->at == (s->c.has_start ? AT_START : AT_CREDENTIAL);
}

/* All that the person did. */
static void take_acts(struct run *r)
{
	struct session_event ev;
	enum status st = ST_OK;

	while (!r->is_over && !session_is_waiting(booth_session(r->b)) && st == ST_OK) {
		st = r->face->next(r->face->ctx, booth_session(r->b), &ev);
		if (st == ST_NOT_FOUND)
			r->is_over = true;
		if (st != ST_OK)
			break;
		if (is_leaving(r, &ev)) {
			r->has_shown_end = false;
			r->is_over = true;
			break;
		}
		ev.now_ms = r->acted_ms = clock_mono_ms();
		booth_event(r->b, &ev);
		show(r);
	}
}

static void type_code(struct run *r)
{
	const struct session *s = booth_session(r->b);

	if (s->at != AT_CREDENTIAL)
		r->has_typed_code = false;
	if (r->o->code == NULL || r->has_typed_code || r->had_voter || s->at != AT_CREDENTIAL)
		return;
	r->has_typed_code = true;
	for (const char *c = r->o->code; *c != '\0'; c++)
		booth_event(r->b, &(struct session_event){ .kind = EV_TYPE, .number = (uint8_t)*c,
		                                           .now_ms = clock_mono_ms() });
}

/* While the session waits nobody reads, so nobody may wake us for it. */
static void watch(struct run *r)
{
	bool want = !r->is_over && !session_is_waiting(booth_session(r->b));

	if (want == r->is_watched)
		return;
	if (want)
		(void)r->port->watch(r->port->ctx, r->face->fd);   /* else the beat will do */
	else
		r->port->unwatch(r->port->ctx, r->face->fd);
	r->is_watched = want;
}

static void hear_nodes(struct run *r, int timeout_ms)
{
	struct client_event ev;

	while (r->port->poll(r->port->ctx, &ev, timeout_ms) == ST_OK) {
		if (ev.kind == CLIENT_READABLE)
			return;
		booth_answer(r->b, &ev, clock_mono_ms());
		timeout_ms = 0;
	}
}

/* How long we may sleep.  Blocks that wait until the voter has left keep nobody awake. */
static int beat_ms(const struct run *r)
{
	bool has_work = chainview_has_work(chainlink_view(booth_link(r->b))) &&
	                !session_has_voter(booth_session(r->b));

	return has_work ? 0 : BEAT_MS;
}

static bool is_between_voters(const struct run *r)
{
	const struct session *s = booth_session(r->b);

	return s->at == AT_OUT || s->at == AT_START || s->at == AT_CREDENTIAL || s->at == AT_END;
}

static bool is_closed(const struct session *s)
{
	return s->at == AT_OUT && s->service != SERVICE_READY && s->service != SERVICE_STARTING;
}

/* A clock may be fast, and officials may still grant more time: the chain ends the day. */
static bool is_day_over(const struct run *r)
{
	const struct session *s = booth_session(r->b);
	const struct election *e = chainview_election(chainlink_view(booth_link(r->b)));

	return s->at == AT_OUT && s->service == SERVICE_CLOSED && e != NULL &&
	       election_phase(e) != PHASE_OPEN;
}

static bool is_unlocked(const struct run *r)
{
	return r->o->staff != NULL && staff_wants_exit(r->o->staff);
}

static bool is_done(struct run *r)
{
	const struct session *s = booth_session(r->b);

	if (*r->o->stop != 0 || is_unlocked(r))
		return true;
	if (r->is_over && (!session_is_waiting(s) || s->at == AT_OUT))
		return true;
	if (s->at == AT_END)
		r->had_voter = true;
	if (r->o->day && is_day_over(r))
		return true;
	if (!r->o->once)
		return false;
	if (r->o->patience_ms > 0 && is_between_voters(r) && !r->had_voter &&
	    clock_mono_ms() >= r->acted_ms + r->o->patience_ms)
		return true;
	if (!is_closed(s))
		r->open_ms = clock_mono_ms();
	return r->had_voter ? s->at != AT_END && is_between_voters(r) :
	       clock_mono_ms() >= r->open_ms + CLOSED_MS;
}

/* What was cast and has no receipt gets some more time. */
static void last_try(struct run *r)
{
	uint64_t until = clock_mono_ms() + LAST_TRY_MS;

	while (booth_pending(r->b) > 0 && clock_mono_ms() < until && *r->o->stop == 0 &&
	       booth_session(r->b)->service != SERVICE_BROKEN) {
		booth_tick(r->b, clock_mono_ms());
		hear_nodes(r, BEAT_MS);
	}
}

static void dismiss(struct run *r)
{
	booth_event(r->b, &(struct session_event){ .kind = EV_DISMISS, .now_ms = clock_mono_ms() });
}

/* Nobody leaves with half a slip: a ballot that is locked ends now, and its paper comes out. */
static void finish_slips(struct run *r)
{
	uint64_t until = clock_mono_ms() + LAST_SLIP_MS;

	dismiss(r);
	while (booth_is_printing(r->b) && clock_mono_ms() < until) {
		booth_tick(r->b, clock_mono_ms());
		dismiss(r);   /* it may be locked just now */
		hear_nodes(r, BEAT_MS);
	}
}

enum run_end run_kiosk(struct booth *b, const struct face *face, const struct port *port,
                       const struct run_options *o)
{
	struct run r = { .b = b, .face = face, .port = port, .o = o, .shown = UINT64_MAX,
	                 .acted_ms = clock_mono_ms() };
	enum run_end end;

	notify_open();
	notify_ready();
	for (;;) {
		notify_alive(clock_mono_ms());
		booth_tick(b, clock_mono_ms());
		if (o->staff != NULL)
			staff_tick(o->staff, clock_mono_ms());
		show(&r);
		if (is_done(&r))
			break;
		take_acts(&r);
		type_code(&r);
		watch(&r);
		hear_nodes(&r, beat_ms(&r));
	}
	end = is_unlocked(&r)                                                      ? RUN_UNLOCKED :
	      !is_between_voters(&r)                                               ? RUN_LEFT :
	      (o->day || (o->once && !r.had_voter)) && is_closed(booth_session(b)) ? RUN_CLOSED :
	      o->once && o->next && r.has_shown_end && *o->stop == 0               ? RUN_SERVED :
	                                                                             RUN_STOPPED;
	if (r.is_watched)
		port->unwatch(port->ctx, face->fd);
	if (o->code == NULL)   /* in a rehearsal, the voter may have stopped the nodes */
		last_try(&r);
	finish_slips(&r);
	return end;
}
