/*
 * session.c: how a session goes from screen to screen: see session.h.
 *
 * Invariant: whatever event comes in whatever state, the focus is on the menu of the state that
 * follows.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include "crypto/mem.h"
#include "voter-client/kiosk/session/votes.h"

#include <assert.h>
#include <string.h>

/* --- going about ----------------------------------------------------------------------------- */

void session_init(struct session *s, const struct session_config *c)
{
	mem_wipe(s, sizeof(*s));
	s->c = *c;
	s->set = c->first;
	s->at = AT_OUT;
	s->service = SERVICE_STARTING;
	s->minutes_left = s->hurried = SESSION_NO_END;
	s->closes = c->manifest->day.closes;
}

bool session_is_belenios(const struct session *s)
{
	return manifest_is_belenios(s->c.manifest);
}

bool session_is_waiting(const struct session *s)
{
	if (s->over == OVER_STAFF)
		return false;
	return (s->at == AT_OUT && s->c.staff == NULL) || s->at == AT_LOOKUP ||
	       s->at == AT_OLD_CHECK || s->at == AT_LOCKING || s->at == AT_CASTING ||
	       s->at == AT_TESTING;
}

bool session_asks_paper(const struct session *s)
{
	return s->at == AT_DECIDE && s->paper != BALLOT_PAPER_NONE && s->paper != BALLOT_PAPER_RIGHT;
}

bool session_is_same_screen(const struct session *a, const struct session *b)
{
	return a->at == b->at && a->since_ms == b->since_ms && a->over == b->over &&
	       a->place == b->place && a->in_order == b->in_order && a->end == b->end &&
	       a->outcome == b->outcome && (a->at != AT_OUT || a->service == b->service) &&
	       a->test == b->test && a->sees_all == b->sees_all &&
	       a->shows_details == b->shows_details && a->paper == b->paper &&
	       a->set.language == b->set.language && a->set.speaks == b->set.speaks;
}

bool session_has_voter(const struct session *s)
{
	return s->at != AT_OUT && s->at != AT_START &&
	       (s->at != AT_CREDENTIAL || s->typed_len > 0 || s->c.has_start);
}

void session_overlay(struct session *s, enum session_over over)
{
	struct menu m;

	session_menu(s, &m);
	if (s->over == OVER_NONE && m.len > 0)
		s->behind = m.item[s->focus];
	s->over = over;
	s->on_minus = false;
	s->over_top = 0;
	if (over == OVER_NONE)
		session_keep_focus(s, &s->behind);
	else
		s->over_focus = session_first_focus(s);
}

void session_leave_staff(struct session *s)
{
	s->called_ms = s->now_ms;
	session_overlay(s, s->at == AT_DECIDE ? OVER_CALL : OVER_NONE);
}

void session_enter(struct session *s, enum session_at at)
{
	s->at = at;
	s->since_ms = s->now_ms;
	s->touched_ms = s->now_ms;
	s->over = OVER_NONE;
	s->over_focus = 0;
	s->notice = NOTICE_NONE;
	s->deed = DEED_NONE;
	s->deed_option = 0;   /* the next contest may have fewer */
	s->top = 0;
	s->on_minus = false;
	s->has_just_chosen = false;
	s->in_order = false;
	s->focus = session_first_focus(s);
}

void session_forget_choices(struct session *s)
{
	mem_wipe(s->value, sizeof(s->value));
	mem_wipe(s->opened, sizeof(s->opened));
	s->seen = 0;
	s->place = 0;
	s->from_review = false;
	s->letter = 0;
	s->statement = 0;
	s->deed = DEED_NONE;
	s->deed_option = 0;
}

void session_forget_code(struct session *s)
{
	mem_wipe(&s->code, sizeof(s->code));
	mem_wipe(s->belenios_code, sizeof(s->belenios_code));
}

void session_forget_number(struct session *s)
{
	mem_wipe(s->tracker, sizeof(s->tracker));
	mem_wipe(s->smart, sizeof(s->smart));
	mem_wipe(s->check_code, sizeof(s->check_code));
}

/* Everything of the voter but the number of a locked ballot, which the last screen shows. */
static void forget_voter(struct session *s)
{
	session_forget_typed(s);
	session_forget_choices(s);
	session_forget_code(s);
	mem_wipe(s->proof, sizeof(s->proof));
	mem_wipe(s->fingerprint, sizeof(s->fingerprint));
	if (s->end != END_USED)
		mem_wipe(s->live_tracker, sizeof(s->live_tracker));
	s->style = 0;
	s->weight = 0;
	mem_wipe(s->shift, sizeof(s->shift));
	s->notices = NULL;
	s->notices_len = 0;
	s->may_miss_notices = false;
	s->has_live = false;
	s->tested = false;
	s->test = TEST_ASKED;
	s->sees_all = false;
	s->shows_details = false;
}

void session_begin_anew(struct session *s)
{
	forget_voter(s);
	mem_wipe(s->live_tracker, sizeof(s->live_tracker));
	session_forget_number(s);
	s->no_tests_left = false;
	s->has_keyboard = false;
	s->paper = BALLOT_PAPER_NONE;
	s->has_voted_before = false;
	s->minutes_left = s->hurried = SESSION_NO_END;
	s->is_over = false;
	s->set = s->c.first;
	session_enter(s, s->service != SERVICE_READY ? AT_OUT :
	                 s->c.has_start ? AT_START : AT_CREDENTIAL);
}

unsigned int session_finish(struct session *s, enum session_end end)
{
	s->end = end;
	s->has_voted_before = s->has_live && end != END_VOTED && end != END_RECORDED;
	forget_voter(s);
	session_enter(s, AT_END);
	return EFFECT_FORGET;
}

unsigned int session_say(struct session *s, enum session_notice notice, uint32_t number)
{
	s->notice = notice;
	s->notice_number = number;
	return 0;
}

void session_show_contest(struct session *s, uint16_t place)
{
	s->place = place;
	s->seen |= (uint64_t)1 << place;
	session_enter(s, AT_CONTEST);
}

bool session_leads_to_order(const struct session *s)
{
	return s->at == AT_CONTEST && !s->in_order && s->c.can.order &&
	       votes_in_order(votes_contest(s, s->place)) && votes_total(s, s->place) > 1;
}

void session_show_order(struct session *s)
{
	session_enter(s, AT_CONTEST);
	s->in_order = true;
	s->focus = session_first_focus(s);
}

bool session_has_seen_all(const struct session *s)
{
	uint16_t places = votes_places(s);
	uint64_t all = places == 64 ? UINT64_MAX : ((uint64_t)1 << places) - 1;

	return (s->seen & all) == all;
}

void session_show_review(struct session *s)
{
	s->from_review = false;
	session_enter(s, AT_REVIEW);
}

/* protocol.md 7.13: who has begun may finish, but nobody begins. */
static bool is_too_late(const struct session *s)
{
	return s->at == AT_CREDENTIAL &&
	       (s->service == SERVICE_CLOSED || s->service == SERVICE_CANCELLED);
}

unsigned int session_submit_code(struct session *s)
{
	if (s->typed_len == 0)
		return session_say(s, NOTICE_CODE_SHORT, 0);
	if (is_too_late(s)) {
		session_begin_anew(s);
		return EFFECT_FORGET;
	}
	if (!session_read_code(s))
		return 0;
	if (s->at == AT_OLD_SLIP) {
		session_enter(s, AT_OLD_CHECK);
		return EFFECT_OLD;
	}
	session_enter(s, AT_LOOKUP);
	return EFFECT_LOOKUP;
}

/* A whole code: hyphens and spaces do not matter. */
unsigned int session_type_line(struct session *s, const char *text, size_t len)
{
	if (!session_is_typing(s))
		return session_say(s, NOTICE_NOT_UNDERSTOOD, 0);
	session_forget_typed(s);
	if (len > SESSION_TYPED_MAX)
		return session_say(s, NOTICE_CODE_SHORT, (uint32_t)len);
	for (size_t i = 0; i < len; i++)
		session_type_char(s, (unsigned char)text[i]);
	return session_act(s, &(struct session_event){ .kind = EV_COMMAND, .number = CMD_SUBMIT });
}

bool session_may_stop(const struct session *s)
{
	return s->at == AT_CREDENTIAL || s->at == AT_OLD_SLIP || s->at == AT_BALLOT ||
	       s->at == AT_CONTEST || s->at == AT_REVIEW || s->at == AT_OPENED;
}

/* --- what the shell says --------------------------------------------------------------------- */

void session_found_order(struct session_found *f, uint16_t place, const uint16_t *order,
                         uint16_t named)
{
	_Static_assert(LIMIT_OPTIONS <= UINT8_MAX + 1, "a shift must fit in a byte");
	for (uint16_t k = 0; k < named; k++)
		f->shift[place][k] = (uint8_t)((order[k] + named - k) % named);
}

static unsigned int found(struct session *s, const struct session_found *f)
{
	if (s->at != AT_LOOKUP || f->style >= s->c.manifest->styles_len)
		return 0;
	session_forget_code(s);
	if (f->waiting_tracker != NULL) {
		ballot_tracker_format(s->tracker, f->waiting_tracker);
		return session_finish(s, f->is_refused ? END_REJECTED : END_KEPT);
	}
	s->style = f->style;
	s->weight = f->weight;
	memcpy(s->shift, f->shift, sizeof(s->shift));
	s->notices = f->notices;
	s->notices_len = f->notices_len;
	s->may_miss_notices = f->may_miss_notices;
	credential_fingerprint_format(s->fingerprint, f->fingerprint);
	s->has_live = f->live_tracker != NULL;
	if (s->has_live)
		ballot_tracker_format(s->live_tracker, f->live_tracker);
	if (s->has_live && s->c.manifest->revote == REVOTE_NEVER)
		return session_finish(s, END_USED);
	if (s->c.has_no_print && !s->c.shows_ballot && !s->has_live)
		session_show_contest(s, 0);
	else
		session_enter(s, AT_BALLOT);
	return 0;
}

static unsigned int not_found(struct session *s, bool is_over)
{
	if (s->at != AT_LOOKUP)
		return 0;
	session_forget_code(s);
	session_enter(s, AT_CREDENTIAL);
	return session_say(s, is_over ? NOTICE_OVER : NOTICE_UNKNOWN, 0);
}

static unsigned int old_slip(struct session *s, bool is_good)
{
	if (s->at != AT_OLD_CHECK)
		return 0;
	session_forget_code(s);
	if (is_good) {
		session_show_contest(s, 0);
		return 0;
	}
	session_enter(s, AT_OLD_SLIP);
	return session_say(s, NOTICE_OLD_BAD, 0);
}

static unsigned int locked(struct session *s, const struct session_event *ev)
{
	if (s->at != AT_LOCKING)
		return 0;
	ballot_tracker_format(s->tracker, ev->tracker);
	session_enter(s, AT_DECIDE);
	return 0;
}

static unsigned int not_printed(struct session *s)
{
	if (s->at != AT_LOCKING)
		return 0;
	session_show_review(s);
	return session_say(s, NOTICE_NO_SLIP, 0);
}

/* The cast ballot has no receipt yet. Only a registered kiosk can promise to deliver it. */
static unsigned int stop_waiting(struct session *s)
{
	return s->c.remote != NULL ? session_conclude(s, OUTCOME_UNCONFIRMED) :
	                             EFFECT_LATE | session_finish(s, END_RECORDED);
}

static unsigned int confirmed(struct session *s)
{
	const bool is_awaited = s->at == AT_END && s->end == END_REMOTE;

	return s->at == AT_CASTING || is_awaited ? session_finish(s, END_VOTED) : 0;
}

static unsigned int dismiss(struct session *s)
{
	if (s->at == AT_CASTING)
		return stop_waiting(s);
	return s->at == AT_DECIDE ? EFFECT_VOID | session_finish(s, END_VOIDED) : 0;
}

static unsigned int was_signed(struct session *s, const struct session_event *ev)
{
	if (s->at == AT_CASTING && ev->smart != NULL)
		memcpy(s->smart, ev->smart, sizeof(s->smart));
	return 0;
}

static unsigned int opened(struct session *s, const struct session_event *ev)
{
	if (s->at != AT_TESTING ||
	    ev->values_len != s->c.manifest->styles[s->style].ciphertexts_len)
		return 0;
	memcpy(s->opened, ev->values, ev->values_len * sizeof(*ev->values));
	s->tested = true;
	s->test = session_differences(s) > 0 ? TEST_FAILED : TEST_ASKED;
	s->no_tests_left = ev->number == 0;
	session_enter(s, AT_OPENED);
	return 0;
}

static unsigned int failed(struct session *s, const struct session_event *ev)
{
	s->service = SERVICE_BROKEN;
	return session_is_waiting(s) && s->at != AT_OUT ?
	       session_finish(s, ev->value != 0 ? END_UNSURE : END_BROKEN) : 0;
}

/* A voter is there who has locked nothing.  What a test opened may be proof: that stays. */
static bool is_choosing(const struct session *s)
{
	if (session_is_checking(s))
		return false;
	return s->over != OVER_STAFF && (s->at == AT_BALLOT || s->at == AT_OLD_SLIP ||
	                                 s->at == AT_CONTEST || s->at == AT_REVIEW);
}

/* Neither a voter nor a poll worker is disturbed; what follows is decided when they have left.  But
 * who votes while the polls close is told. */
static unsigned int serve(struct session *s, enum session_service service)
{
	bool was_ready = s->service == SERVICE_READY;

	s->service = service;
	if (s->over == OVER_STAFF)
		return 0;
	if (was_ready && service == SERVICE_CLOSED && s->over == OVER_NONE &&
	    (is_choosing(s) || s->at == AT_DECIDE))
		return session_say(s, NOTICE_CLOSED, 0);
	if (s->at == AT_OUT || (!session_has_voter(s) && (!was_ready || service != SERVICE_READY)))
		session_begin_anew(s);
	return 0;
}

/* --- the polls close ------------------------------------------------------------------------- */

/* Five minutes before, two, and one. */
static void hurry(struct session *s)
{
	uint32_t mark = s->minutes_left <= 1 ? 1 : s->minutes_left <= 2 ? 2 : 5;

	if (s->minutes_left == 0 || s->minutes_left > 5 || mark >= s->hurried ||
	    s->over != OVER_NONE || (!is_choosing(s) && s->at != AT_DECIDE))
		return;
	s->hurried = mark;
	(void)session_say(s, NOTICE_HURRY, s->minutes_left);
}

static unsigned int left(struct session *s, const struct session_event *ev)
{
	s->minutes_left = ev->number;
	s->is_over = ev->value != 0;
	if (ev->closes != 0)
		s->closes = ev->closes;
	return s->is_over && is_choosing(s) ? session_finish(s, END_MISSED) : 0;
}

/* --- time ------------------------------------------------------------------------------------ */

static unsigned int expire(struct session *s)
{
	if (session_is_checking(s))
		return session_conclude(s, OUTCOME_USED);
	if (s->at == AT_DECIDE)
		return EFFECT_VOID | session_finish(s, END_VOIDED);
	if (s->at == AT_OPENED)
		return session_finish(s, s->test == TEST_FAILED ? END_TEST_FAILED : END_TEST_LEFT);
	if (s->at == AT_BALLOT || s->at == AT_OLD_SLIP || s->at == AT_CONTEST || s->at == AT_REVIEW)
		return session_finish(s, s->tested ? END_TEST_LEFT : END_CLEARED);
	session_begin_anew(s);
	return EFFECT_FORGET;
}

/* So long nobody is asked whether they are still there. */
static uint64_t quiet_ms(const struct session *s)
{
	if (s->at != AT_DECIDE)
		return s->c.idle_ms;
	return s->c.call_ms == 0 ? SESSION_CALL_MS : s->c.call_ms;
}

/* The ballot is locked, and whoever comes must show that it is theirs. */
static bool is_found_alone(const struct session *s)
{
	return s->over == OVER_CALL || s->over == OVER_PROOF;
}

/* Nobody did anything for so long, and a voter is there. */
static unsigned int wait(struct session *s, uint64_t idle)
{
	if (is_found_alone(s))
		return s->now_ms - s->called_ms >= s->c.idle_ms ? expire(s) : 0;
	if (s->at == AT_DECIDE && s->c.remote == NULL && idle >= quiet_ms(s) + s->c.warn_ms) {
		s->called_ms = s->now_ms;
		session_overlay(s, OVER_CALL);
		return EFFECT_CALL;
	}
	if (idle >= (uint64_t)s->c.idle_ms + s->c.warn_ms)
		return expire(s);
	if (idle >= quiet_ms(s) && s->over != OVER_STILL) {
		s->under = s->over;
		s->under_focus = s->over_focus;
		session_overlay(s, OVER_STILL);
	}
	return 0;
}

/* From here on the last screen stays as long as usual. */
static unsigned int take_slip(struct session *s, enum session_slip slip)
{
	if (s->at == AT_END && s->slip != slip)
		s->touched_ms = s->now_ms;
	s->slip = slip;
	return 0;
}

/* Of the last screen: to hear its number letter by letter takes longer than to read it. */
static uint64_t end_ms(const struct session *s)
{
	if (s->slip != SLIP_OUT || s->end == END_TEST_FAILED)
		return SESSION_SLIP_MS;
	if (s->end == END_REMOTE && s->outcome == OUTCOME_UNCONFIRMED && s->c.remote->is_station)
		return SESSION_UNCONFIRMED_MS;
	/* The slip has all that this voter must keep, so she can leave without pressing a key. */
	if (s->end == END_VOTED && s->c.starts_with_code && !s->c.prints_nothing && !s->set.speaks)
		return s->c.end_ms / 3;
	return (uint64_t)s->c.end_ms *
	       (s->set.speaks || s->end == END_REMOTE || session_offers_check(s) ? 3 : 1);
}

static unsigned int tick(struct session *s)
{
	uint64_t idle = s->now_ms - s->touched_ms;
	uint64_t here = s->now_ms - s->since_ms;

	if (s->over == OVER_STAFF) {
		if (idle < s->c.idle_ms)
			return 0;
		s->touched_ms = s->now_ms;
		session_leave_staff(s);
		return 0;
	}
	if (s->at == AT_CASTING)
		return here >= s->c.patience_ms ? stop_waiting(s) : 0;
	if (s->at == AT_END) {
		if (idle >= end_ms(s))
			session_begin_anew(s);
		return 0;
	}
	if (s->at == AT_OUT && s->service == SERVICE_READY)   /* since a poll worker was there */
		session_begin_anew(s);
	if (session_is_waiting(s) || s->at == AT_OUT)
		return 0;
	if (session_has_voter(s)) {
		hurry(s);
		return wait(s, idle);
	}
	/* The service went while a code was looked up, or somebody tried the settings and left. */
	if (s->service != SERVICE_READY || idle >= s->c.idle_ms)
		session_begin_anew(s);
	return 0;
}

uint32_t session_seconds_left(const struct session *s)
{
	uint64_t end = is_found_alone(s) ? s->called_ms + s->c.idle_ms :
	                                   s->touched_ms + quiet_ms(s) + s->c.warn_ms;

	if (s->over != OVER_STILL && !is_found_alone(s))
		return 0;
	return end > s->now_ms ? (uint32_t)((end - s->now_ms + 999) / 1000) : 0;
}

/* --- one event ------------------------------------------------------------------------------- */

static unsigned int step(struct session *s, const struct session_event *ev)
{
	switch (ev->kind) {
	case EV_TICK:
		return tick(s);
	case EV_SCAN:
		if (!session_is_waiting(s))
			session_set_focus(s, ev->number, ev->value != 0);
		return 0;
	case EV_SERVICE:
		assert(ev->number < SERVICE_COUNT);
		s->loaded_percent = ev->value;
		return serve(s, (enum session_service)ev->number);
	case EV_LEFT:
		return left(s, ev);
	case EV_PAPER:
		s->has_no_paper = ev->value == 0;
		return 0;
	case EV_SLIP:
		return take_slip(s, (enum session_slip)ev->number);
	case EV_UNPRINTED:
		return not_printed(s);
	case EV_DISMISS:
		return dismiss(s);
	case EV_FOUND:
		return found(s, ev->found);
	case EV_UNKNOWN:
		return not_found(s, ev->value != 0);
	case EV_OLD_GOOD:
	case EV_OLD_BAD:
		return old_slip(s, ev->kind == EV_OLD_GOOD);
	case EV_LOCKED:
		return locked(s, ev);
	case EV_SIGNED:
		return was_signed(s, ev);
	case EV_CAST:
		return confirmed(s);
	case EV_OUTCOME:
	case EV_NEWS:
	case EV_CHECKED:
		return session_remote_event(s, ev);
	case EV_REJECTED:
		return s->at == AT_CASTING ?
		       EFFECT_LATE | session_finish(s, ev->value != 0 ? END_LATE : END_REJECTED) : 0;
	case EV_OPENED:
		return opened(s, ev);
	case EV_FAILED:
		return failed(s, ev);
	case EV_FOCUS_NEXT:
	case EV_FOCUS_BEFORE:
	case EV_FOCUS:
	case EV_PAGE:
	case EV_SELECT:
	case EV_TYPE:
	case EV_ERASE:
	case EV_LINE:
	case EV_COMMAND:
	case EV_OPTION:
	case EV_POINTS:
	case EV_ANSWER:
	case EV_EDIT:
	case EV_CARET:
	case EV_STATEMENT:
	case EV_BAD_INPUT:
		return session_act(s, ev);
	case EV_COUNT:
		break;
	}
	return 0;
}

/* A setting, or the kiosk's service, can add and take away items: the focus stays on its own. */
unsigned int session_step(struct session *s, const struct session_event *ev)
{
	enum session_at at = s->at;
	enum session_over over = s->over;
	uint16_t focus = session_focus(s), place = s->place;
	bool in_order = s->in_order, is_same_screen;
	unsigned int effects;
	struct menu before;

	if (ev->now_ms > s->now_ms)
		s->now_ms = ev->now_ms;
	session_menu(s, &before);
	effects = step(s, ev);
	is_same_screen = s->at == at && s->over == over && s->place == place && s->in_order == in_order;
	if (is_same_screen && session_focus(s) == focus && before.len > 0)
		session_keep_focus(s, &before.item[focus]);
	return effects;
}
