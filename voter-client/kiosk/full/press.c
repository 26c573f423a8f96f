/*
 * press.c: keys are looked up by what has the focus, and touches by what is drawn there.
 */
#include "voter-client/kiosk/full/press.h"

#include "voter-client/kiosk/session/votes.h"

#include <ctype.h>

/* Are "1" and "2" switches, and not letters of a code? */
static bool has_switches(const struct press_hand *hand, const struct session *s)
{
	return !hand->is_scanner && (hand->has_switches || s->set.scan != 0);
}

/* So many points at once, by the keys 3 to 9 and 0 for ten; 1 and 2 are switches.  0: no such key,
 * or the focus is on nothing that has points. */
static uint32_t points_of(char c, const struct session *s)
{
	bool has_points = s->over == OVER_NONE && s->at == AT_CONTEST &&
	                  s->focus < manifest_named(votes_contest(s, s->place)) &&
	                  votes_in_points(votes_contest(s, s->place));

	if (!has_points || (c != '0' && (c < '3' || c > '9')))
		return 0;
	return c == '0' ? 10 : (uint32_t)(c - '0');
}

bool press_is_select(const struct press *p, const struct press_hand *hand,
                     const struct session *s)
{
	bool is_letter = session_is_typing(s) && !has_switches(hand, s);

	if (p->kind == PRESS_ENTER || p->kind == PRESS_RELEASE)
		return true;
	if (p->kind != PRESS_CHAR || is_letter)
		return false;
	return p->c == ' ' || p->c == '2' || (p->c == '1' && s->set.scan != 0) ||
	       points_of(p->c, s) > 0;
}

bool press_is_of_code(const struct press *p, const struct press_hand *hand,
                      const struct session *s)
{
	if (!session_is_typing(s))
		return false;
	if (p->kind == PRESS_CHAR)
		return !has_switches(hand, s) || (p->c != '1' && p->c != '2' && p->c != ' ');
	return p->kind == PRESS_ERASE || (p->kind == PRESS_ENTER && session_focus(s) == 0);
}

static enum press_wish event_of(struct session_event *event, enum session_event_kind kind,
                                uint32_t number, uint32_t value)
{
	*event = (struct session_event){ .kind = kind, .number = number, .value = value };
	return PRESS_EVENT;
}

static enum press_wish command(struct session_event *event, enum session_command c)
{
	return event_of(event, EV_COMMAND, c, 0);
}

/* Esc is the harmless answer to a question, and else asks whether to stop. */
static enum press_wish escape(struct session_event *event, const struct session *s)
{
	static const enum session_command harmless[] = { CMD_STAY, CMD_STILL, CMD_CLOSE, CMD_FIND,
	                                                 CMD_STOP };

	for (size_t i = 0; i < sizeof(harmless) / sizeof(harmless[0]); i++)
		if (s->over != OVER_NONE && session_offers(s, harmless[i]))
			return command(event, harmless[i]);
	if (s->over != OVER_NONE || s->at == AT_DECIDE || s->at == AT_END ||
	    (s->at == AT_START && !s->c.may_leave))
		return PRESS_NOTHING;
	return command(event, CMD_STOP);
}

/* --- where to -------------------------------------------------------------------------------- */

static enum press_wish focus_on(struct session_event *event, enum session_event_kind kind,
                                const struct draw_target *t)
{
	return event_of(event, kind, t->item, t->on_minus ? 1 : 0);
}

enum press_wish press_next(struct session_event *event, enum session_event_kind kind, bool forward,
                           const struct draw_place *at)
{
	uint16_t len = at->targets_len, next;

	if (len == 0)
		return PRESS_NOTHING;
	if (at->focus == DRAW_NOWHERE)
		next = 0;
	else
		next = (uint16_t)((at->focus + (forward ? 1 : len - 1)) % len);
	return focus_on(event, kind, &at->target[next]);
}

static uint16_t distance(uint16_t a, uint16_t b)
{
	return a > b ? (uint16_t)(a - b) : (uint16_t)(b - a);
}

/* Drawn letters stand in rows: up and down go to the nearest thing of the next row. */
static enum press_wish next_row(struct session_event *event, bool forward,
                                const struct draw_place *at)
{
	const struct draw_target *from, *best = NULL;

	if (at->focus == DRAW_NOWHERE)
		return press_next(event, EV_FOCUS, forward, at);
	from = &at->target[at->focus];
	for (uint16_t i = 0; i < at->targets_len; i++) {
		const struct draw_target *t = &at->target[i];

		if (forward ? t->row <= from->row : t->row >= from->row)
			continue;
		if (best == NULL || distance(t->row, from->row) < distance(best->row, from->row) ||
		    (t->row == best->row &&
		     distance(t->column, from->column) < distance(best->column, from->column)))
			best = t;
	}
	return best == NULL ? press_next(event, EV_FOCUS, forward, at) :
	                      focus_on(event, EV_FOCUS, best);
}

static bool has_drawn_letters(const struct session *s)
{
	return session_is_typing(s) || s->over == OVER_FIND;
}

static enum press_wish up_down(struct session_event *event, bool forward, const struct session *s,
                               const struct draw_place *at)
{
	return has_drawn_letters(s) ? next_row(event, forward, at) :
	                              press_next(event, EV_FOCUS, forward, at);
}

/* --- pages ----------------------------------------------------------------------------------- */

/* Reading is nothing that the session knows of, but whoever reads is there. */
static enum press_wish read_page(struct session_event *event, uint16_t *reading,
                                 const struct session *s, uint16_t page)
{
	*reading = page;
	(void)event_of(event, EV_FOCUS, session_focus(s), s->on_minus);
	return PRESS_READ;
}

static enum press_wish turn(struct session_event *event, uint16_t *reading, bool forward,
                            const struct session *s, const struct draw_place *at)
{
	uint16_t page = forward ? at->page_after : at->page_before;

	if (at->is_reading && forward)
		return read_page(event, reading, s, (uint16_t)(at->reading + 1));
	if (!at->is_reading && page != DRAW_NOWHERE)
		return event_of(event, EV_PAGE, page, 0);
	if (!forward && at->reading > 0)
		return read_page(event, reading, s, (uint16_t)(at->reading - 1));
	return PRESS_NOTHING;
}

/* A letter, a page, and beyond the pages the contest before or next.  Nothing that decides. */
static enum press_wish sideways(struct session_event *event, uint16_t *reading, bool forward,
                                const struct session *s, const struct draw_place *at)
{
	enum press_wish wish;

	if (session_is_typing(s) && session_focus(s) == 0)
		return event_of(event, EV_CARET, (uint32_t)s->caret + (forward ? 1u : 0u) -
		                (!forward && s->caret > 0 ? 1u : 0u), 0);
	if (has_drawn_letters(s))
		return press_next(event, EV_FOCUS, forward, at);
	/* Whoever listens knows of contests, and of no pages: those have keys of their own. */
	wish = s->set.speaks && s->over == OVER_NONE ? PRESS_NOTHING :
	                                               turn(event, reading, forward, s, at);
	if (wish != PRESS_NOTHING || s->over != OVER_NONE)
		return wish;
	if (forward && s->at == AT_CONTEST)
		return command(event, CMD_NEXT);
	return !forward && session_offers(s, CMD_BACK) ? command(event, CMD_BACK) : PRESS_NOTHING;
}

/* --- choosing -------------------------------------------------------------------------------- */

static enum press_wish choose(struct session_event *event, uint16_t *reading,
                              const struct session *s, const struct draw_place *at)
{
	const struct draw_target *t;

	if (at->focus == DRAW_NOWHERE)
		return press_next(event, EV_FOCUS, true, at);
	t = &at->target[at->focus];
	if (t->reads_on)
		return turn(event, reading, true, s, at);
	if (t->page != DRAW_NOWHERE)
		return event_of(event, EV_PAGE, t->page, 0);
	return event_of(event, EV_SELECT, 0, 0);
}

static const struct draw_target *target_at(const struct draw_place *at, const struct press *p)
{
	const struct draw_target *found = NULL;

	for (uint16_t i = 0; i < at->targets_len; i++) {
		const struct draw_target *t = &at->target[i];

		if (p->row >= t->row && p->row < t->row + t->rows && p->column >= t->column &&
		    p->column < t->column + t->columns)
			found = t;
	}
	return found;
}

static bool is_same(const struct draw_target *a, const struct draw_target *b)
{
	return a->item == b->item && a->on_minus == b->on_minus && a->row == b->row &&
	       a->column == b->column;
}

/* Touch and release must meet the same thing.  The first moves the focus, the second chooses; where
 * the focus went on by itself meanwhile (EV_SCAN), it only comes back. */
static enum press_wish touch(struct press_hand *hand, struct session_event *event,
                             uint16_t *reading, const struct press *p, const struct session *s,
                             const struct draw_place *at)
{
	const struct draw_target *t = target_at(at, p);
	bool was_down = hand->is_down;

	hand->is_down = false;
	if (t == NULL)
		return PRESS_NOTHING;
	if (p->kind == PRESS_TOUCH) {
		hand->is_down = true;
		hand->under = *t;
		return focus_on(event, EV_FOCUS, t);
	}
	if (!was_down || !is_same(t, &hand->under))
		return PRESS_NOTHING;
	return at->focus != DRAW_NOWHERE && is_same(t, &at->target[at->focus]) ?
	       choose(event, reading, s, at) : focus_on(event, EV_FOCUS, t);
}

/* --- letters --------------------------------------------------------------------------------- */

/* As on VotingWorks' controllers, and a few more. */
static enum session_command command_of(char c)
{
	static const struct { char key; enum session_command command; } keys[] = {
		{ 'r', CMD_HELP }, { 'l', CMD_LANGUAGE }, { 'p', CMD_PAUSE }, { 'm', CMD_MUTE },
		{ ',', CMD_SLOWER }, { '.', CMD_FASTER }, { '-', CMD_QUIETER }, { '=', CMD_LOUDER },
		{ 'f', CMD_FIND }, { 'a', CMD_REPEAT }, { 's', CMD_SPELL }, { 'h', CMD_HIDE },
		{ 'd', CMD_DETAILS },
	};

	if (c >= 'A' && c <= 'Z')
		c = (char)(c - 'A' + 'a');
	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		if (keys[i].key == c)
			return keys[i].command;
	return CMD_NONE;
}

/* Speed and volume go on while their key is held. */
bool press_is_turn(const struct press *p, const struct session *s)
{
	const enum session_command c = p->kind == PRESS_CHAR ? command_of(p->c) : CMD_NONE;

	if (p->kind == PRESS_LEFT || p->kind == PRESS_RIGHT)
		return !has_drawn_letters(s);
	if (c != CMD_NONE)
		return !has_drawn_letters(s) && c != CMD_SLOWER && c != CMD_FASTER && c != CMD_QUIETER &&
		       c != CMD_LOUDER;
	return p->kind == PRESS_PAGE_UP || p->kind == PRESS_PAGE_DOWN || p->kind == PRESS_ESC ||
	       p->kind == PRESS_HELP;
}

static enum press_wish give(struct session_event *event, const struct session *s, uint32_t points)
{
	uint16_t option = votes_option_at(s, s->place, s->focus);
	uint32_t now = votes_of(s, s->place, option);

	if (s->on_minus)
		return event_of(event, EV_POINTS, option, now > points ? now - points : 0);
	return event_of(event, EV_POINTS, option, now + points);
}

/* On the start screen, letters and digits begin the code.  The exceptions are the keys that
 * accessible controllers send, and all of them for a voter who listens or uses a single switch. */
static bool begins_code(char c, const struct session *s)
{
	return s->at == AT_START && (s->over == OVER_NONE || s->over == OVER_HELP) && !s->set.speaks &&
	       s->set.scan == 0 && isalnum((unsigned char)c) && c != '1' && c != '2' &&
	       command_of(c) != CMD_HELP && command_of(c) != CMD_LANGUAGE &&
	       command_of(c) != CMD_MUTE;   /* which also turns the voice on */
}

static enum press_wish character(struct press_hand *hand, struct session_event *event,
                                 uint16_t *reading, char c, const struct session *s,
                                 const struct draw_place *at)
{
	bool is_switch = c == '1' || c == '2';
	enum session_command wanted = command_of(c);
	const char before = hand->help_key;

	hand->help_key = '\0';
	if (!is_switch)
		hand->switch_presses = 0;
	else if (hand->switch_presses < PRESS_SWITCHES_SURE)
		hand->switch_presses++;
	if (begins_code(c, s)) {
		hand->has_switches = false;
		return event_of(event, EV_TYPE, (unsigned char)c, (unsigned char)before);
	}
	if (wanted == CMD_HELP && s->at == AT_START)
		hand->help_key = c;
	if (has_drawn_letters(s) && !(has_switches(hand, s) && (is_switch || c == ' '))) {
		hand->has_switches = session_is_shortcut(s, SESSION_SWITCH_KEYS, c);
		return event_of(event, EV_TYPE, (unsigned char)c, 0);
	}
	hand->has_switches = is_switch;
	if (c == '1' && s->set.scan == 0)
		return press_next(event, EV_FOCUS, true, at);
	if (is_switch || c == ' ')
		return choose(event, reading, s, at);
	if (points_of(c, s) > 0)
		return give(event, s, points_of(c, s));
	if ((wanted == CMD_FIND || wanted == CMD_DETAILS) && !session_offers(s, wanted))
		return PRESS_NOTHING;
	return wanted == CMD_NONE ? PRESS_NOTHING : command(event, wanted);
}

/* --- one key --------------------------------------------------------------------------------- */

static enum press_wish help(struct session_event *event, const struct session *s)
{
	if (s->over == OVER_HELP)
		return command(event, CMD_CLOSE);
	return session_offers(s, CMD_HELP) ? command(event, CMD_HELP) : PRESS_NOTHING;
}

enum press_wish press_meaning(struct press_hand *hand, struct session_event *event,
                              uint16_t *reading, const struct press *p, const struct session *s,
                              const struct draw_place *at)
{
	if (at->is_too_small || session_is_waiting(s))
		return PRESS_NOTHING;
	if (s->over == OVER_STILL && p->kind != PRESS_TOUCH)
		return command(event, CMD_STILL);
	if (p->kind != PRESS_CHAR && p->kind != PRESS_OTHER) {
		hand->has_switches = false;
		hand->switch_presses = 0;
		hand->help_key = '\0';
	}
	switch (p->kind) {
	case PRESS_UP:
	case PRESS_DOWN:
		return up_down(event, p->kind == PRESS_DOWN, s, at);
	case PRESS_LEFT:
	case PRESS_RIGHT:
		return sideways(event, reading, p->kind == PRESS_RIGHT, s, at);
	case PRESS_ENTER:
		return choose(event, reading, s, at);
	case PRESS_CHAR:
		return character(hand, event, reading, p->c, s, at);
	case PRESS_ERASE:
		return session_is_typing(s) ? event_of(event, EV_ERASE, 0, 0) : PRESS_NOTHING;
	case PRESS_PAGE_UP:
	case PRESS_PAGE_DOWN:
		return turn(event, reading, p->kind == PRESS_PAGE_DOWN, s, at);
	case PRESS_ESC:
		return escape(event, s);
	case PRESS_HELP:
		return help(event, s);
	case PRESS_TOUCH:
	case PRESS_RELEASE:
		return touch(hand, event, reading, p, s, at);
	case PRESS_RESIZE:
	case PRESS_OTHER:
	case PRESS_COUNT:
		break;
	}
	return PRESS_NOTHING;
}
