/*
 * session_menu.c: what can be focused on each screen, in order: see session.h.
 *
 * Invariant: a menu is empty only where the session waits for the shell or is out of service.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include "voter-client/kiosk/session/votes.h"

#include <assert.h>

static void add(struct menu *m, struct menu_item item)
{
	assert(m->len < MENU_MAX);
	m->item[m->len++] = item;
}

static void add_command(struct menu *m, enum menu_place place, enum session_command command)
{
	add(m, (struct menu_item){ .kind = MENU_COMMAND, .place = place, .command = command });
}

static void add_slots(struct menu *m, enum menu_kind kind, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		add(m, (struct menu_item){ .kind = kind, .slot = i });
}

/* What follows a list.  The first button that is shown leads forward, on every page. */
static void add_pages(struct menu *m, enum session_command next)
{
	add_command(m, PLACE_PAGES, CMD_MORE);
	add_command(m, PLACE_NEXT, next);
	add_command(m, PLACE_PAGES, CMD_BEFORE);
}

static void add_keypad(const struct session *s, struct menu *m)
{
	add(m, (struct menu_item){ .kind = MENU_FIELD, .command = CMD_SUBMIT });
	for (const char *c = session_alphabet(s); *c != '\0'; c++)
		add(m, (struct menu_item){ .kind = MENU_KEY, .slot = (uint8_t)*c });
	add_command(m, PLACE_BODY, CMD_ERASE);
	add_command(m, PLACE_NEXT, CMD_SUBMIT);
}

/* --- screens --------------------------------------------------------------------------------- */

static void start_menu(const struct session *s, struct menu *m)
{
	if (s->c.manifest->languages_len > 1)
		add_slots(m, MENU_LANGUAGE, s->c.manifest->languages_len);
	if (s->c.can.sizes)
		add_command(m, PLACE_BODY, CMD_SIZE);
	if (s->c.can.colours)
		add_command(m, PLACE_BODY, CMD_COLOURS);
	add_command(m, PLACE_NEXT, CMD_START);
}

/* The names in the voter's order.  The focus starts between the names and the buttons, so that
 * Down and Enter, the keys that chose the names, go on without changing the order. */
static void order_menu(const struct session *s, struct menu *m)
{
	uint32_t total = votes_total(s, s->place);

	for (uint32_t rank = 1; rank <= total; rank++)
		add(m, (struct menu_item){ .kind = MENU_OPTION, .slot = votes_at(s, s->place, rank) });
	add(m, (struct menu_item){ .kind = MENU_ASK, .place = PLACE_ASK });
	add_pages(m, s->from_review ? CMD_REVIEW : CMD_NEXT);
	add_command(m, PLACE_BACK, CMD_BACK);
}

/* Does an option of the contest at hand have a description or a link? */
static bool has_details(const struct session *s)
{
	if (s->at != AT_CONTEST || s->in_order)
		return false;
	for (uint16_t i = 0; i < manifest_named(votes_contest(s, s->place)); i++)
		if (session_has_statement(s, i))
			return true;
	return false;
}

static void contest_menu(const struct session *s, struct menu *m)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	uint32_t letters[SESSION_LETTERS_MAX];

	for (uint16_t i = 0; i < manifest_named(c); i++)
		add(m, (struct menu_item){ .kind = MENU_OPTION,
		                           .slot = votes_option_at(s, s->place, i) });
	if (c->blank)
		add(m, (struct menu_item){ .kind = MENU_BLANK });
	if (has_details(s))
		add_command(m, PLACE_BODY, CMD_DETAILS);
	add_pages(m, s->from_review ? CMD_REVIEW : CMD_NEXT);
	if (session_letters(s, letters) > 1)
		add_command(m, PLACE_PAGES, CMD_FIND);
	if (!s->from_review && s->place > 0)
		add_command(m, PLACE_BACK, CMD_BACK);
}

static void review_menu(const struct session *s, struct menu *m)
{
	add_slots(m, MENU_CONTEST, votes_places(s));
	add_pages(m, s->has_no_paper ? CMD_CALL : CMD_LOCK);
	add_command(m, PLACE_BACK, CMD_BACK);
}

static void ballot_menu(const struct session *s, struct menu *m)
{
	/* This text has several pages, and No should be on each. Audio has no pages. */
	if (s->c.remote != NULL && s->at == AT_BALLOT && !s->set.speaks) {
		add_command(m, PLACE_NEXT, CMD_YES);
		add_command(m, PLACE_BACK, CMD_NO);
		return;
	}
	if (s->has_live)
		add_command(m, PLACE_BODY, CMD_LEAVE);
	add_command(m, PLACE_BODY, CMD_NO);
	add_command(m, PLACE_NEXT, CMD_YES);
}

/* Whoever gives up a ballot that was locked in time can lock no other after the close. */
static void decide_menu(const struct session *s, struct menu *m)
{
	if (session_asks_paper(s))
		add_command(m, PLACE_BODY, CMD_NO);
	if (!s->is_over) {
		if (s->c.remote == NULL)
			add_command(m, PLACE_BODY, CMD_TEST);
		add_command(m, PLACE_BODY, CMD_CHANGE);
	}
	add_command(m, PLACE_NEXT, CMD_CAST);
}

static void opened_menu(const struct session *s, struct menu *m)
{
	uint16_t differences = session_differences(s);

	switch (s->test) {
	case TEST_ASKED: /* No stays in view on every page, but audio has no pages */
		if (s->set.speaks)
			add_command(m, PLACE_BODY, CMD_NO);
		add_command(m, PLACE_NEXT, CMD_YES);
		if (!s->set.speaks)
			add_command(m, PLACE_BACK, CMD_NO);
		break;
	case TEST_CONFIRMED:
		if (!s->no_tests_left)
			add_command(m, PLACE_NEXT, CMD_AGAIN);
		add_command(m, s->no_tests_left ? PLACE_NEXT : PLACE_BACK, CMD_STOP);
		break;
	case TEST_FAILED:
		if (differences > 0 && differences < votes_places(s) && !s->sees_all)
			add_command(m, PLACE_BODY, CMD_ALL);
		if (differences == 0 && !s->no_tests_left) /* there may be no other machine */
			add_command(m, PLACE_BODY, CMD_AGAIN);
		add_command(m, PLACE_BODY, CMD_ELSEWHERE);
		add_command(m, PLACE_NEXT, CMD_CALL);
		break;
	}
}

bool session_is_sending(const struct session *s)
{
	return s->at == AT_END && s->end == END_REMOTE && s->outcome == OUTCOME_UNCONFIRMED;
}

/* Whoever has not voted is asked to; whoever has may go. */
static void end_menu(const struct session *s, struct menu *m)
{
	bool can_vote = s->service == SERVICE_READY &&
	                (s->end == END_VOIDED || s->end == END_CLEARED || s->end == END_STOPPED ||
	                 (s->end == END_TEST_LEFT && !s->no_tests_left));

	if (session_is_sending(s)) {
		add_command(m, PLACE_BODY, CMD_DONE);
		add_command(m, PLACE_NEXT, CMD_OK);
		return;
	}
	if (session_offers_check(s))
		add_command(m, PLACE_BODY, CMD_CHECK);
	if (can_vote && s->has_voted_before)
		add_command(m, PLACE_BODY, CMD_VOTE_NOW);
	if (!can_vote || s->has_voted_before) {
		add_command(m, PLACE_NEXT, CMD_DONE);
		return;
	}
	add_command(m, PLACE_BODY, CMD_DONE);
	add_command(m, PLACE_NEXT, CMD_VOTE_NOW);
}

static void base_menu(const struct session *s, struct menu *m)
{
	switch (s->at) {
	case AT_OUT:
		if (s->c.staff != NULL)
			add_command(m, PLACE_NEXT, CMD_STAFF);
		break;
	case AT_LOOKUP:
	case AT_OLD_CHECK:
	case AT_LOCKING:
	case AT_CASTING:
	case AT_TESTING:
	case AT_COUNT:
		break;
	case AT_START:
		start_menu(s, m);
		break;
	case AT_CREDENTIAL:
	case AT_OLD_SLIP:
		add_keypad(s, m);
		if (!s->c.starts_with_code || session_has_voter(s))
			add_command(m, PLACE_BACK, CMD_STOP);
		break;
	case AT_BALLOT:
		ballot_menu(s, m);
		break;
	case AT_CONTEST:
		if (s->in_order)
			order_menu(s, m);
		else
			contest_menu(s, m);
		break;
	case AT_REVIEW:
		review_menu(s, m);
		break;
	case AT_DECIDE:
		decide_menu(s, m);
		break;
	case AT_OPENED:
		if (session_is_checking(s))
			ballot_menu(s, m);
		else
			opened_menu(s, m);
		break;
	case AT_END:
		end_menu(s, m);
		break;
	}
	if (m->len > 0 && s->at != AT_OUT)
		add_command(m, PLACE_HELP, CMD_HELP);
	if (s->at == AT_CONTEST && !s->in_order)
		add(m, (struct menu_item){ .kind = MENU_ASK, .place = PLACE_ASK });
}

/* --- what lies over them --------------------------------------------------------------------- */

/* Where no choice is at hand, and where a voter waits for a slip that a poll worker can bring. */
static bool may_open_desk(const struct session *s)
{
	return s->c.staff != NULL && (!session_has_voter(s) || s->at == AT_END ||
	                              (s->at == AT_OPENED && s->slip == SLIP_STUCK));
}

/* What is no setting. */
static void add_deeds(const struct session *s, struct menu *m)
{
	if (s->c.remote == NULL)
		add_command(m, PLACE_BODY, CMD_CALL);
	if (may_open_desk(s))
		add_command(m, PLACE_BODY, CMD_STAFF);
	if (session_may_stop(s) && session_has_voter(s))
		add_command(m, PLACE_BODY, CMD_STOP);
}

/* Whoever listens has a key for each setting, and hears how many steps lead to the rest: that is on
 * the first page, so that no button for pages lies between. */
static void help_menu(const struct session *s, struct menu *m)
{
	static const enum session_command voice[] = { CMD_SLOWER, CMD_FASTER, CMD_QUIETER, CMD_LOUDER,
	                                              CMD_HIDE };

	if (s->set.speaks)
		add_deeds(s, m);
	if (has_details(s))
		add_command(m, PLACE_BODY, CMD_DETAILS);
	if (s->c.manifest->languages_len > 1)
		add_command(m, PLACE_BODY, CMD_LANGUAGE);
	if (s->c.can.sizes)
		add_command(m, PLACE_BODY, CMD_SIZE);
	if (s->c.can.colours)
		add_command(m, PLACE_BODY, CMD_COLOURS);
	add_command(m, PLACE_BODY, CMD_SCAN);
	if (s->c.can.voice)
		add_command(m, PLACE_BODY, CMD_VOICE);
	for (size_t i = 0; s->set.speaks && i < sizeof(voice) / sizeof(voice[0]); i++)
		add_command(m, PLACE_BODY, voice[i]);
	if (!s->set.speaks)
		add_deeds(s, m);
	add_pages(m, CMD_CLOSE);
}

static void find_menu(const struct session *s, struct menu *m)
{
	uint32_t letters[SESSION_LETTERS_MAX];
	size_t len = session_letters(s, letters);

	for (size_t i = 0; i < len; i++)
		add(m, (struct menu_item){ .kind = MENU_KEY, .slot = letters[i] });
	add_command(m, PLACE_NEXT, CMD_GO);
	add_command(m, PLACE_BACK, CMD_CLOSE);
}

static void found_menu(const struct session *s, struct menu *m)
{
	for (uint16_t i = 0; i < manifest_named(votes_contest(s, s->place)); i++) {
		uint16_t option = votes_option_at(s, s->place, i);

		if (s->over == OVER_READ ? session_has_statement(s, option) :
		                           session_has_letter(s, option, s->letter))
			add(m, (struct menu_item){ .kind = MENU_NAME, .slot = option });
	}
	add_pages(m, CMD_CLOSE);
	if (s->over == OVER_FOUND)
		add_command(m, PLACE_BACK, CMD_FIND);
}

/* After a wrong ballot paper, the voter can vote again, unless it is too late to lock a ballot. */
static void called_menu(const struct session *s, struct menu *m)
{
	const bool votes_again = session_asks_paper(s) && s->paper == BALLOT_PAPER_WRONG && !s->is_over;

	if (votes_again) {
		add_command(m, PLACE_BODY, CMD_ELSEWHERE);
		add_command(m, PLACE_NEXT, CMD_CHANGE);
	}
	add_command(m, votes_again ? PLACE_BACK : PLACE_NEXT, CMD_CLOSE);
}

void session_menu(const struct session *s, struct menu *out)
{
	out->len = 0;
	switch (s->over) {
	case OVER_NONE:
		base_menu(s, out);
		break;
	case OVER_STOP:
		add_command(out, PLACE_BODY, CMD_LEAVE);
		add_command(out, PLACE_NEXT, CMD_STAY);
		break;
	case OVER_STILL:
		add_command(out, PLACE_NEXT, CMD_STILL);
		break;
	case OVER_TEST:
		add_command(out, PLACE_BODY, CMD_OPEN);
		add_command(out, PLACE_NEXT, CMD_STAY);
		break;
	case OVER_HELP:
		help_menu(s, out);
		break;
	case OVER_FIND:
		find_menu(s, out);
		break;
	case OVER_STATEMENT:   /* Back stays visible while the other button turns the pages */
		add_command(out, PLACE_NEXT, CMD_CLOSE);
		add_command(out, PLACE_BACK, CMD_CLOSE);
		break;
	case OVER_FOUND:
	case OVER_READ:
		found_menu(s, out);
		break;
	case OVER_CALL:
		if (s->c.staff != NULL)
			add_command(out, PLACE_BODY, CMD_STAFF);
		add_command(out, PLACE_NEXT, CMD_MINE);
		break;
	case OVER_PROOF:
		add_keypad(s, out);
		add_command(out, PLACE_BACK, CMD_CLOSE);
		break;
	case OVER_CALLED:
		called_menu(s, out);
		break;
	case OVER_STAFF:
		s->c.staff->menu(s->c.staff->ctx, out);
		break;
	}
}

/* --- the focus ------------------------------------------------------------------------------- */

uint16_t session_focus(const struct session *s)
{
	return s->over == OVER_NONE ? s->focus : s->over_focus;
}

uint16_t session_top(const struct session *s)
{
	return s->over == OVER_NONE ? s->top : s->over_top;
}

uint16_t session_find_command(const struct menu *m, enum session_command command)
{
	uint16_t i = 0;

	while (i < m->len && m->item[i].command != command)
		i++;
	return i;
}

bool session_offers(const struct session *s, enum session_command command)
{
	struct menu m;

	session_menu(s, &m);
	return session_find_command(&m, command) < m.len;
}

uint16_t session_find_place(const struct menu *m, enum menu_place place)
{
	for (uint16_t i = 0; i < m->len; i++)
		if (m->item[i].place == place)
			return i;
	return 0;
}

/* In a contest that has choices already, Down and Enter from the question would remove one. */
static bool starts_on_question(const struct session *s)
{
	return s->over == OVER_NONE && s->at == AT_CONTEST &&
	       (s->in_order || (!s->from_review && votes_total(s, s->place) == 0));
}

/* On the question of a new contest, so that a stray Enter chooses nobody; on the letters of a code;
 * on the language; elsewhere on the way on. */
uint16_t session_first_focus(const struct session *s)
{
	struct menu m;

	session_menu(s, &m);
	if (session_is_typing(s) || s->over == OVER_FIND || s->over == OVER_FOUND ||
	    s->over == OVER_READ || m.len == 0)
		return 0;
	if (s->over == OVER_NONE && s->at == AT_START && m.item[0].kind == MENU_LANGUAGE)
		return s->set.language;
	return session_find_place(&m, starts_on_question(s) ? PLACE_ASK : PLACE_NEXT);
}

static bool has_minus(const struct session *s, const struct menu_item *item)
{
	return s->over == OVER_NONE && s->at == AT_CONTEST && item->kind == MENU_OPTION &&
	       (s->in_order || votes_in_points(votes_contest(s, s->place))) &&
	       votes_of(s, s->place, (uint16_t)item->slot) > 0;
}

void session_set_focus(struct session *s, uint32_t item, bool on_minus)
{
	uint16_t *focus = s->over == OVER_NONE ? &s->focus : &s->over_focus;
	struct menu m;

	session_menu(s, &m);
	if (item >= m.len)
		return;
	*focus = (uint16_t)item;
	s->has_just_chosen &= s->over != OVER_NONE;
	s->on_minus = on_minus && has_minus(s, &m.item[item]);
	if (m.item[item].place == PLACE_BODY)
		*(s->over == OVER_NONE ? &s->top : &s->over_top) = (uint16_t)item;
	if (s->over == OVER_FIND && m.item[item].kind == MENU_KEY)
		s->letter = m.item[item].slot;
}

static bool is_same(const struct menu_item *a, const struct menu_item *b)
{
	return a->kind == b->kind && a->slot == b->slot && a->command == b->command;
}

void session_keep_focus(struct session *s, const struct menu_item *item)
{
	uint16_t focus = session_focus(s);
	struct menu m;

	session_menu(s, &m);
	if (m.len == 0 || (focus < m.len && is_same(&m.item[focus], item)))
		return;
	for (uint16_t i = 0; i < m.len; i++)
		if (is_same(&m.item[i], item)) {
			session_set_focus(s, i, s->on_minus);
			return;
		}
	session_set_focus(s, session_first_focus(s), false);
}

void session_move_focus(struct session *s, bool forward)
{
	uint16_t focus = session_focus(s);
	struct menu m;

	session_menu(s, &m);
	if (m.len == 0)
		return;
	if (forward && !s->on_minus && has_minus(s, &m.item[focus])) {
		s->on_minus = true;
	} else if (!forward && s->on_minus) {
		s->on_minus = false;
	} else {
		focus = (uint16_t)((focus + (forward ? 1 : m.len - 1)) % m.len);
		session_set_focus(s, focus, !forward);
	}
}
