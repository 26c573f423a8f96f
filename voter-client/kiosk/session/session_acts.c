/*
 * session_acts.c: handles the voter's input events (session.h).
 *
 * Invariant: a refused choice leaves the ballot unchanged, and shows a message that explains why.
 * Input that does not apply to the current screen may be ignored without a message.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include "voter-client/kiosk/session/votes.h"

#include <string.h>

/* --- choosing -------------------------------------------------------------------------------- */

static void focus_on_next(struct session *s)
{
	struct menu m;

	session_menu(s, &m);
	session_set_focus(s, session_find_command(&m, s->from_review ? CMD_REVIEW : CMD_NEXT), false);
}

/*
 * Called when a contest is complete.  The focus normally stays, or a voter who repeats the same
 * keys would press a button without seeing it.  With single-switch scanning it jumps to Next, to
 * spare the wait for all remaining names.
 */
static void filled(struct session *s)
{
	if (s->set.scan != 0)
		focus_on_next(s);
}

/* Shows the refusal n. Without one, records the action (`deed`) for the audio feedback. */
static unsigned int record_action(struct session *s, enum session_notice n, uint32_t number,
                                  enum session_deed deed, uint16_t option)
{
	if (n == NOTICE_NONE) {
		s->deed = deed;
		s->deed_option = option;
	}
	return session_say(s, n, number);
}

static unsigned int toggle(struct session *s, uint16_t option)
{
	bool was_chosen = votes_of(s, s->place, option) != 0;
	uint32_t number = 0;
	enum session_notice n = votes_toggle(s, s->place, option, &number);

	if (n == NOTICE_NONE && !was_chosen && votes_state(s, s->place) == VOTES_FULL)
		filled(s);
	return record_action(s, n, number, was_chosen ? DEED_TAKEN_AWAY : DEED_CHOSEN, option);
}

/* on_minus: on the option's minus button */
static unsigned int choose_option(struct session *s, uint16_t option, bool on_minus)
{
	uint32_t number = 0;
	enum session_notice n;

	if (s->in_order && votes_of(s, s->place, option) != 0)
		return record_action(s, votes_move(s, s->place, option, on_minus), 0, DEED_MOVED, option);
	if (!votes_in_points(votes_contest(s, s->place)))
		return toggle(s, option);
	n = on_minus ? votes_lower(s, s->place, option) :
	               votes_raise(s, s->place, option, &number);
	return record_action(s, n, number, on_minus ? DEED_TAKEN_BACK : DEED_GIVEN, option);
}

static unsigned int choose_blank(struct session *s)
{
	enum session_notice n = votes_toggle_blank(s, s->place);

	if (n == NOTICE_NONE && votes_is_blank(s, s->place))
		filled(s);
	return session_say(s, n, 0);
}

static unsigned int set_points(struct session *s, uint32_t option, uint32_t points)
{
	uint32_t before, number = 0;
	enum session_notice n;

	/* manifest_named counts the options, without placeholder candidates. */
	if (option >= manifest_named(votes_contest(s, s->place)))
		return session_say(s, NOTICE_NOT_UNDERSTOOD, 0);
	before = votes_of(s, s->place, (uint16_t)option);
	n = votes_set(s, s->place, (uint16_t)option, points, &number);
	return record_action(s, n, number, points < before ? DEED_TAKEN_BACK : DEED_GIVEN,
	                     (uint16_t)option);
}

static unsigned int answer(struct session *s, const struct session_event *ev)
{
	uint32_t number = 0;
	enum session_notice n = votes_answer(s, s->place, ev->values, ev->values_len, &number);

	if (n == NOTICE_NONE)
		focus_on_next(s);
	return session_say(s, n, number);
}

/* Handles events that name an option by number, regardless of the focus. */
static unsigned int mark(struct session *s, const struct session_event *ev)
{
	if (s->over != OVER_NONE)   /* over: the overlay */
		return 0;
	if (s->at != AT_CONTEST)
		return session_say(s, NOTICE_NOT_UNDERSTOOD, 0);
	s->has_just_chosen = false;
	if (ev->kind == EV_STATEMENT)
		return session_open_statement(s, ev->number);
	if (ev->kind == EV_ANSWER)
		return answer(s, ev);
	if (ev->kind == EV_POINTS)
		return set_points(s, ev->number, ev->value);
	if (ev->number >= manifest_named(votes_contest(s, s->place)))
		return session_say(s, NOTICE_NOT_UNDERSTOOD, 0);
	return choose_option(s, (uint16_t)ev->number, false);
}

static void edit(struct session *s, uint32_t place)
{
	if (s->at != AT_REVIEW || s->over != OVER_NONE || place >= votes_places(s))
		return;
	s->from_review = true;
	session_show_contest(s, (uint16_t)place);
}

/* --- the focused item ------------------------------------------------------------------------ */

static void press_key(struct session *s, const struct menu_item *key)
{
	struct menu m;

	if (s->over == OVER_FIND) {
		s->letter = key->slot;
		session_go_to_letter(s);
		return;
	}
	session_type_char(s, key->slot);
	if (s->caret < session_code_len(s))
		return;
	session_menu(s, &m);
	for (uint16_t i = 0; i < m.len; i++)
		if (m.item[i].place == PLACE_NEXT)
			session_set_focus(s, i, false);
}

bool session_select_goes_on(const struct session *s)
{
	return s->has_just_chosen && s->over == OVER_NONE &&
	       (votes_state(s, s->place) == VOTES_FULL || votes_is_blank(s, s->place));
}

/* Selecting twice in a row never removes a choice, because people press again to confirm. */
static unsigned int select_answer(struct session *s, const struct menu_item *item)
{
	const uint16_t focus = s->focus;
	unsigned int effects;

	if (session_select_goes_on(s))
		return session_run_command(s, s->from_review ? CMD_REVIEW : CMD_NEXT);
	if (s->has_just_chosen)
		return session_say(s, NOTICE_CHOSEN, 0);
	effects = item->kind == MENU_BLANK ? choose_blank(s) :
	                                     choose_option(s, (uint16_t)item->slot, s->on_minus);
	s->has_just_chosen = s->focus == focus &&
	                     (item->kind == MENU_BLANK ? votes_is_blank(s, s->place) :
	                                                 s->deed == DEED_CHOSEN);
	return effects;
}

/* With switches, a code takes hundreds of presses, so a single one must not erase it. */
static unsigned int select_command(struct session *s, enum session_command command)
{
	if (command != CMD_STOP || s->at != AT_CREDENTIAL || s->over != OVER_NONE ||
	    s->typed_len == 0 || s->may_erase)
		return session_run_command(s, command);
	s->may_erase = true;
	return session_say(s, NOTICE_ERASE, 0);
}

static unsigned int select_item(struct session *s)
{
	struct menu m;
	const struct menu_item *item;

	session_menu(s, &m);
	if (m.len == 0)
		return 0;
	item = &m.item[session_focus(s)];
	switch (item->kind) {
	case MENU_OPTION:
	case MENU_BLANK:
		return select_answer(s, item);
	case MENU_COMMAND:
	case MENU_FIELD:
		return select_command(s, item->command);
	case MENU_CONTEST:
		edit(s, item->slot);
		return 0;
	case MENU_KEY:
		press_key(s, item);
		return 0;
	case MENU_LANGUAGE:
		s->set.language = (uint16_t)item->slot;
		session_set_focus(s, session_find_command(&m, CMD_START), false);
		return 0;
	case MENU_NAME:
		if (s->over == OVER_READ)
			return session_open_statement(s, item->slot);
		session_go_to_name(s, item->slot);
		return 0;
	case MENU_ASK:   /* explain why Enter does nothing here */
		return session_say(s, NOTICE_QUESTION, 0);
	}
	return 0;
}

static void turn_page(struct session *s, uint32_t top)
{
	uint16_t before = session_focus(s);
	struct menu m;

	session_menu(s, &m);
	if (top >= m.len)
		return;
	session_set_focus(s, top, false);
	/* The focus must not land on a name, which a stray Enter would select.  In the review it stays
	 * on the button that continues, so that one key pages to the end. */
	if (m.item[top].kind == MENU_OPTION)
		session_set_focus(s, session_find_place(&m, PLACE_ASK), false);
	else if (m.item[top].kind == MENU_CONTEST && m.item[before].place == PLACE_NEXT)
		session_set_focus(s, before, false);
}

/* --- the staff screen ------------------------------------------------------------------------ */

static void staff_event(struct session *s, const struct session_event *ev)
{
	const struct session_staff *staff = s->c.staff;
	bool was_typing = staff->is_typing(staff->ctx), goes_on = true;
	struct menu m;

	session_menu(s, &m);
	if (ev->kind == EV_SELECT && m.len > 0) {
		const struct menu_item *item = &m.item[session_focus(s)];

		if (item->kind != MENU_KEY && item->command != CMD_ERASE)
			s->repeats++;   /* read the screen aloud again: it may have changed */
		goes_on = staff->act(staff->ctx, ev, item);
	} else if (ev->kind == EV_TYPE || ev->kind == EV_ERASE || ev->kind == EV_LINE) {
		goes_on = staff->act(staff->ctx, ev, NULL);
	}
	if (!goes_on) {
		session_leave_staff(s);
		return;
	}
	session_menu(s, &m);
	if (was_typing != staff->is_typing(staff->ctx))   /* the screen has changed */
		session_overlay(s, OVER_STAFF);
	else if (ev->kind == EV_TYPE || s->over_focus >= m.len)
		s->over_focus = 0;
}

/* --- dispatch --------------------------------------------------------------------------------- */

/* Typing on the start screen begins the code, even if its first character has opened the help. */
static void begin_code(struct session *s, uint32_t before)
{
	if (s->at != AT_START || (s->over != OVER_NONE && s->over != OVER_HELP))
		return;
	session_enter(s, AT_CREDENTIAL);
	if (before != 0)
		session_type_char(s, before);
}

/* A character from a real keyboard moves the focus from the on-screen keyboard to the field. */
static void type(struct session *s, uint32_t c)
{
	const bool is_switch = session_is_shortcut(s, SESSION_SWITCH_KEYS, (char)c);
	const bool is_voice = session_is_shortcut(s, SESSION_VOICE_KEYS, (char)c) && s->c.can.voice &&
	                      !s->set.speaks;

	if (s->over == OVER_FIND)
		session_look_for_letter(s, c);
	if (!session_is_typing(s))
		return;
	session_type_char(s, c);
	s->has_keyboard |= strchr(SESSION_SWITCH_KEYS SESSION_VOICE_KEYS, (char)c) == NULL;
	if (is_switch || is_voice)
		session_drop_shortcut(s);
	if (is_voice)
		(void)session_change_setting(s, CMD_VOICE); /* it is available */
	session_set_focus(s, is_switch ? 1 : 0, false);
}

/* Navigation events, which also work on the staff screen. */
static bool is_move(enum session_event_kind kind)
{
	return kind == EV_FOCUS_NEXT || kind == EV_FOCUS_BEFORE || kind == EV_FOCUS ||
	       kind == EV_PAGE || kind == EV_CARET;
}

static void move_caret(struct session *s, size_t to)
{
	s->caret = to;
	s->has_gap = false;   /* typing overwrites again, instead of inserting */
}

static void move(struct session *s, const struct session_event *ev)
{
	if (ev->kind == EV_FOCUS)
		session_set_focus(s, ev->number, ev->value != 0);
	else if (ev->kind == EV_PAGE)
		turn_page(s, ev->number);
	else if (ev->kind != EV_CARET)
		session_move_focus(s, ev->kind == EV_FOCUS_NEXT);
	else if (session_is_typing(s) && ev->number <= s->typed_len)
		move_caret(s, ev->number);
}

static unsigned int act(struct session *s, const struct session_event *ev)
{
	if (is_move(ev->kind)) {
		move(s, ev);
	} else if (ev->kind == EV_SELECT) {
		return select_item(s);
	} else if (ev->kind == EV_TYPE) {
		begin_code(s, ev->value);
		type(s, ev->number);
	} else if (ev->kind == EV_ERASE) {
		session_erase_char(s);
	} else if (ev->kind == EV_LINE) {
		return session_type_line(s, ev->text, ev->text_len);
	} else if (ev->kind == EV_COMMAND) {
		return session_run_command(s, ev->number);
	} else if (ev->kind == EV_EDIT) {
		edit(s, ev->number);
	} else if (ev->kind == EV_BAD_INPUT) {
		return s->over == OVER_NONE ? session_say(s, NOTICE_NOT_UNDERSTOOD, 0) : 0;
	} else { /* events from the clock and the booth are handled in session.c */
		return mark(s, ev);
	}
	return 0;
}

unsigned int session_act(struct session *s, const struct session_event *ev)
{
	if (session_is_waiting(s))
		return 0;
	/* Keys pressed at an abandoned ballot do not reset its time-out, since they may not be the
	 * voter's. */
	if (s->over != OVER_CALL && s->over != OVER_PROOF)
		s->touched_ms = s->now_ms;
	s->notice = NOTICE_NONE;
	s->deed = DEED_NONE;
	/* Any other action resumes paused speech. */
	if (ev->kind != EV_COMMAND || ev->number != CMD_PAUSE)
		s->set.is_paused = false;
	if (s->over != OVER_STAFF || is_move(ev->kind))
		return act(s, ev);
	staff_event(s, ev);
	return 0;
}
