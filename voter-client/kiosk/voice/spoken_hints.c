/*
 * spoken_hints.c: spoken instructions, with the action before its key: "To cast your ballot, press
 * Enter."
 */
#include "voter-client/kiosk/voice/spoken_impl.h"

#include "voter-client/kiosk/session/votes.h"

#include <stdio.h>

/* --- the instruction for each command --------------------------------------------------------- */

/* In each instruction, %s stands for the action, such as "press Enter", "press the up arrow 2
 * times" or "type cast". */
static const char *const PURPOSE[CMD_COUNT] = {
	[CMD_SUBMIT] = WORDS("To check the code, %s."),
	[CMD_YES] = WORDS("If yes, %s."),
	[CMD_NO] = WORDS("If no, %s."),
	[CMD_BACK] = WORDS("To go back, %s."),
	[CMD_REVIEW] = WORDS("To go back to the review, %s."),
	[CMD_LOCK] = WORDS("To lock your ballot, %s."),
	[CMD_CAST] = WORDS("To cast your ballot, %s."),
	[CMD_TEST] = WORDS("To test this machine, %s."),
	[CMD_CHANGE] = WORDS("To change your ballot, %s."),
	[CMD_ELSEWHERE] = WORDS("To vote at another machine, %s."),
	[CMD_OPEN] = WORDS("To make it public and test this machine, %s."),
	[CMD_CHECK] = WORDS("To check your vote with a second device, %s."),
	[CMD_AGAIN] = WORDS("To vote now, %s."),
	[CMD_VOTE_NOW] = WORDS("To vote now, %s."),
	[CMD_STOP] = WORDS("To stop without voting, %s."),
	[CMD_STILL] = WORDS("To continue voting, %s."),
	[CMD_DONE] = WORDS("When you are done, %s."),
	[CMD_OK] = WORDS("To keep waiting, %s."),
	[CMD_START] = WORDS("To start, %s."),
	[CMD_ALL] = WORDS("To hear all questions, %s."),
	[CMD_CALL] = WORDS("To call a poll worker, %s."),
	[CMD_MINE] = WORDS("If this is your ballot, %s."),
	[CMD_FIND] = WORDS("To find a name by letter, %s."),
	[CMD_BEFORE] = WORDS("For the previous names, %s."),
	[CMD_MORE] = WORDS("For more names, %s."),
	[CMD_GO] = WORDS("To go there, %s."),
	[CMD_CLOSE] = WORDS("To go back, %s."),
};

const char *spoken_purpose(const struct session *s, enum session_command command)
{
	const char *l = s->c.manifest->languages[s->set.language], *text = PURPOSE[command];

	switch ((int)command) {
	case CMD_CALL:
		text = s->c.is_meeting ? WORDS("To ask for help, %s.") : text;
		break;
	case CMD_REVIEW:
	case CMD_NEXT:
		if (session_leads_to_order(s))
			text = WORDS("To hear your order, %s.");
		else if (command == CMD_NEXT)
			text = s->place + 1 < votes_places(s) ? WORDS("For the next question, %s.") :
			                                        WORDS("To check your ballot, %s.");
		break;
	case CMD_CAST:
		text = session_asks_paper(s) ? WORDS("If yes, %s to cast your ballot.") : text;
		break;
	case CMD_CHANGE:
		text = s->over == OVER_CALLED ? WORDS("To vote again here, %s.") : text;
		break;
	case CMD_AGAIN:
		text = s->test == TEST_FAILED ? WORDS("To vote again here, %s.") : text;
		break;
	case CMD_LOCK:
		if (votes_first_bad(s) < votes_places(s))
			text = WORDS("To go to the question that is not complete, %s.");
		break;
	case CMD_STAY:
		/* s->over is the overlay; OVER_TEST confirms a ballot audit. */
		text = s->over == OVER_TEST ? WORDS("To go back, %s.") : WORDS("To continue voting, %s.");
		break;
	case CMD_LEAVE:
		text = s->over == OVER_STOP ? WORDS("To stop without voting, %s.") :
		                              WORDS("To keep your earlier vote, %s.");
		break;
	case CMD_BEFORE:   /* the wording depends on what the pages list */
		text = s->over == OVER_HELP ? WORDS("For the previous settings, %s.") :
		       s->over == OVER_NONE && s->at == AT_REVIEW ? WORDS("For the previous questions, "
		           "%s.") :
		       text;
		break;
	case CMD_MORE:
		text = s->over == OVER_HELP ? WORDS("For more settings, %s.") :
		       s->over == OVER_NONE && s->at == AT_REVIEW ? WORDS("For more questions, %s.") : text;
		break;
	case CMD_DETAILS:
		text = s->shows_details && !session_opens_statements(s) ?
		       WORDS("To leave out the descriptions, %s.") : WORDS("For the descriptions, %s.");
		break;
	case CMD_DONE:
		if (session_is_sending(s))
			text = WORDS("To stop trying, although your vote may not arrive, %s.");
		break;
	case CMD_VOTE_NOW:
		if (s->has_voted_before)
			text = WORDS("To cast a new ballot, %s.");
		break;
	default:   /* the others do not depend on the screen */
		break;
	}
	return text == NULL ? NULL : words_in(l, text);
}

/* --- keys ------------------------------------------------------------------------------------ */

const char *spoken_enter(const struct spoken *t)
{
	static const char *const HOW[] = {
		[INPUT_KEYS] = WORDS("press Enter"),
		[INPUT_SWITCHES] = WORDS("press the select switch"),
		[INPUT_ONE_SWITCH] = WORDS("press your switch"),
	};

	return words_in(t->language, HOW[t->input]);
}

static const char *up(const struct spoken *t, unsigned int steps)
{
	return steps == 1 ? words_in(t->language, "press the up arrow") :
	                    words_count(t->language, "press the up arrow %u time",
	                                "press the up arrow %u times", steps);
}

static const char *down(const struct spoken *t, unsigned int steps)
{
	/* The number of steps depends on the page size, so switch users are not given one. */
	if (t->input == INPUT_SWITCHES)
		return steps == 1 ? words_in(t->language, "press the move switch") :
		                    words_in(t->language, "press the move switch until you hear it");
	if (t->input == INPUT_ONE_SWITCH)
		return steps == 1 ? words_in(t->language, "wait") :
		                    words_in(t->language, "wait until you hear it");
	if (steps == 1)
		return words_in(t->language, "press the down arrow");
	return words_count(t->language, "press the down arrow %u time", "press the down arrow %u times",
	                   steps);
}

/* The number of arrow presses from one item to another.  Page buttons are not counted, because they
 * are drawn only below lists with several pages. */
static unsigned int steps(const struct screen *screen, unsigned int from, unsigned int to, bool up)
{
	unsigned int len = screen->items_len, count = 0;

	while (from != to) {
		from = (from + (up ? len - 1 : 1)) % len;
		if (screen->item[from].command != CMD_BEFORE && screen->item[from].command != CMD_MORE)
			count++;
	}
	return count;
}

static unsigned int distance(const struct spoken *t, uint16_t item)
{
	unsigned int forward = steps(t->screen, t->screen->focus, item, false);
	unsigned int back = steps(t->screen, t->screen->focus, item, true);

	return back < forward && t->input == INPUT_KEYS ? back : forward;
}

void spoken_key(struct spoken *t, char *out, size_t out_size, uint16_t item)
{
	unsigned int forward = steps(t->screen, t->screen->focus, item, false);
	unsigned int back = steps(t->screen, t->screen->focus, item, true);
	/* Switches move only forward.  In the list of languages, a later item is always reached
	 * downwards. */
	bool is_forward = back > forward || t->input != INPUT_KEYS ||
	                  (t->screen->item[item].kind == MENU_LANGUAGE && item > t->screen->focus);

	if (forward == 0)
		(void)snprintf(out, out_size, "%s", spoken_enter(t));
	else if (is_forward)
		(void)snprintf(out, out_size, down(t, forward), forward);
	else
		(void)snprintf(out, out_size, up(t, back), back);
}

uint16_t spoken_find(const struct spoken *t, enum session_command command)
{
	uint16_t i = 0;

	while (i < t->screen->items_len && t->screen->item[i].command != command)
		i++;
	return i;
}

void spoken_hint(struct spoken *t, uint16_t item)
{
	const char *purpose = spoken_purpose(t->s, t->screen->item[item].command);
	char key[SPOKEN_LETTER_BYTES * 2];

	if (purpose == NULL)
		return;
	spoken_key(t, key, sizeof(key), item);
	spoken_print(t, purpose, key);
}

void spoken_hints(struct spoken *t)
{
	const struct screen *screen = t->screen;

	if (screen->items_len == 0)
		return;
	/* An item without an instruction, as on the staff screen, is announced by its label. */
	if (spoken_purpose(t->s, screen->item[screen->focus].command) == NULL)
		spoken_focus(t);
	else
		spoken_hint(t, screen->focus);
	/* The nearest items first, in the order in which the voter would reach them. */
	for (unsigned int away = 1; away < screen->items_len; away++)
		for (uint16_t i = 0; i < screen->items_len; i++)
			if (screen->item[i].kind == MENU_COMMAND && distance(t, i) == away &&
			    (screen->item[i].place == PLACE_BODY || screen->item[i].place == PLACE_NEXT))
				spoken_hint(t, i);
}
