/*
 * words_buttons.c: the labels of the buttons (screen.h).
 *
 * A button has a label, perhaps a short label for small screens, and a line of explanation if its
 * effect is not obvious.  The explanation is shown at every size, so a long one needs a short form
 * too.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

#include "voter-client/kiosk/session/votes.h"

#include <stddef.h>

/* --- settings -------------------------------------------------------------------------------- */

static const char *const SIZES[SIZE_COUNT] = { WORDS("Small"), WORDS("Medium"), WORDS("Large"),
                                               WORDS("Very large") };
static const char *const COLOURS[COLOURS_COUNT] = {
	WORDS("Dark on light"), WORDS("Light on dark"), WORDS("Black on white"),
	WORDS("White on black")
};

static const char *on_off(const char *l, bool is_on)
{
	return is_on ? words_in(l, "On") : words_in(l, "Off");
}

static const char *level(struct screen *out, unsigned int now, unsigned int count)
{
	return screen_print(out, "%u / %u", now + 1, count);
}

/* The current value of a setting, or NULL if the command is not a setting. */
static const char *setting(const struct session *s, struct screen *out, enum session_command c)
{
	const struct session_settings *set = &s->set;
	const char *l = screen_language(s);

	if (c == CMD_LANGUAGE)
		return words_name(l);
	if (c == CMD_SIZE)
		return words_in(l, SIZES[set->size]);
	if (c == CMD_COLOURS)
		return words_in(l, COLOURS[set->colours]);
	if (c == CMD_SCAN && set->scan > 0)
		return screen_print(out, words_count(l, "Every %u second", "Every %u seconds", set->scan),
		                    set->scan);
	if (c == CMD_SCAN || c == CMD_VOICE)
		return on_off(l, c == CMD_VOICE && set->speaks);
	if (c == CMD_HIDE)
		return on_off(l, !set->is_hidden);
	if (c == CMD_SLOWER || c == CMD_FASTER)
		return level(out, set->speed, SETTING_SPEEDS);
	if (c == CMD_QUIETER || c == CMD_LOUDER)
		return level(out, set->volume, SETTING_VOLUMES);
	return NULL;
}

/* --- buttons --------------------------------------------------------------------------------- */

struct button {
	const char *text;
	const char *brief;
	const char *detail;
	const char *detail_brief;
};

static const struct button BUTTON[CMD_COUNT] = {
	/* Translators: in your language, "Start in" your language. */
	[CMD_START] = { .text = WORDS("Start in English") },
	[CMD_SUBMIT] = { .text = WORDS("Check the code") },
	[CMD_YES] = { .text = WORDS("Yes, start voting") },
	[CMD_NO] = { .text = WORDS("No, this is not my ballot"),
	             .detail = WORDS("Nothing is lost. We will call a poll worker."),
	             .detail_brief = WORDS("We will call a poll worker.") },
	[CMD_BACK] = { .text = WORDS("Back") },
	[CMD_CLOSE] = { .text = WORDS("Back") },
	[CMD_STOP] = { .text = WORDS("Stop") },
	[CMD_LEAVE] = { .text = WORDS("Yes, stop without voting"),
	                .detail = WORDS("Your choices will be deleted.") },
	[CMD_STAY] = { .text = WORDS("No, continue voting") },
	[CMD_REVIEW] = { .text = WORDS("Back to review") },
	[CMD_LOCK] = { .text = WORDS("Yes, lock my ballot"), .brief = WORDS("Lock my ballot") },
	[CMD_CAST] = { .text = WORDS("Cast my ballot") },
	[CMD_TEST] = { .text = WORDS("Test this machine"),
	               .detail = WORDS("Your choices become public and do not count. You vote again."),
	               .detail_brief = WORDS("Makes your choices public.") },
	[CMD_CHANGE] = { .text = WORDS("Change my ballot"),
	                 .detail = WORDS("This locked ballot is cancelled. Your choices are kept."),
	                 .detail_brief = WORDS("Cancels this locked ballot.") },
	[CMD_ELSEWHERE] = { .text = WORDS("Vote at another machine") },
	[CMD_OPEN] = { .text = WORDS("Yes, test this machine") },
	[CMD_CHECK] = { .text = WORDS("Get a check code") },
	[CMD_AGAIN] = { .text = WORDS("Vote now") },
	[CMD_VOTE_NOW] = { .text = WORDS("Vote now") },
	[CMD_DONE] = { .text = WORDS("Done") },
	[CMD_OK] = { .text = WORDS("Keep waiting") },
	[CMD_STILL] = { .text = WORDS("Yes, I am still voting"), .brief = WORDS("Yes, I am here") },
	[CMD_ALL] = { .text = WORDS("See all questions") },
	[CMD_CALL] = { .text = WORDS("Call a poll worker"), .brief = WORDS("Call a helper") },
	[CMD_STAFF] = { .text = WORDS("I am a poll worker"),
	                .detail = WORDS("Use your card or your PIN.") },
	[CMD_MINE] = { .text = WORDS("This is my ballot: type my code"),
	               .brief = WORDS("This is my ballot") },
	[CMD_BEFORE] = { .text = WORDS("Previous") },
	[CMD_MORE] = { .text = WORDS("More") },
	[CMD_FIND] = { .text = WORDS("Find by letter"), .brief = WORDS("Find") },
	[CMD_DETAILS] = { .text = WORDS("Show descriptions") },
	[CMD_GO] = { .text = WORDS("Go to these names"), .brief = WORDS("Go to names") },
	[CMD_ERASE] = { .text = WORDS("Delete") },
	[CMD_HELP] = { .text = WORDS("Help and settings"), .brief = WORDS("Help") },
	[CMD_LANGUAGE] = { .text = WORDS("Language") },
	[CMD_SIZE] = { .text = WORDS("Text size") },
	[CMD_COLOURS] = { .text = WORDS("Colours") },
	[CMD_SCAN] = { .text = WORDS("Single-switch scanning"), .brief = WORDS("Single switch") },
	[CMD_VOICE] = { .text = WORDS("Hear this ballot") },
	[CMD_HIDE] = { .text = WORDS("Screen") },
	[CMD_SLOWER] = { .text = WORDS("Slower voice") },
	[CMD_FASTER] = { .text = WORDS("Faster voice") },
	[CMD_QUIETER] = { .text = WORDS("Quieter voice") },
	[CMD_LOUDER] = { .text = WORDS("Louder voice") },
};

/* --- labels that depend on the context -------------------------------------------------------- */

static const struct button
	VOTE_AGAIN = { .text = WORDS("Yes, cast a new ballot"), .brief = WORDS("Yes, vote again") },
	MY_CHOICES = { .text = WORDS("Yes, I chose this") }, OTHER_CHOICES = { .text = WORDS("No") },
	RIGHT_PAPER = { .text = WORDS("Yes, cast my ballot") },
	WRONG_PAPER = { .text = WORDS("No, it is wrong") },
	PAPER_TEST = { .text = WORDS("Test this machine") },
	PAPER_CHANGE = { .text = WORDS("Change my ballot") },
	AGAIN_HERE = { .text = WORDS("Vote again here") },
	NO_TEST = { .text = WORDS("No, go back") },
	TYPE_AGAIN = { .text = WORDS("Start again"), .brief = WORDS("Again") },
	STOP_ALL = { .text = WORDS("Stop without voting") },
	HIDE_DETAILS = { .text = WORDS("Hide descriptions") },
	STATEMENTS = { .text = WORDS("Read a statement") },
	ALL_NAMES = { .text = WORDS("Back to all names") },
	VOTE_STAYS = { .text = WORDS("No, keep my earlier vote"),
	               .detail = WORDS("Nothing changes. You can go.") },
	NEW_BALLOT = { .text = WORDS("Cast a new ballot"),
	               .detail = WORDS("Your new vote will replace the earlier one."),
	               .detail_brief = WORDS("Replaces your earlier vote.") },
	GIVE_UP = { .text = WORDS("Stop trying"), .detail = WORDS("Your vote may not arrive.") },
	NO_VOTE = { .text = WORDS("I am done"), .detail = WORDS("Leave without voting.") };

static const struct button *stop(const struct session *s)
{
	if (s->at == AT_CREDENTIAL && s->typed_len > 0)
		return &TYPE_AGAIN;
	if (s->over == OVER_HELP)   /* over: the overlay */
		return &STOP_ALL;
	return &BUTTON[s->at == AT_CREDENTIAL ? CMD_BACK : CMD_STOP];
}

/* Four buttons with explanations would hide the question.  A test is explained before it starts. */
static const struct button *const ABOUT_PAPER[CMD_COUNT] = {
	[CMD_CAST] = &RIGHT_PAPER,
	[CMD_NO] = &WRONG_PAPER,
	[CMD_TEST] = &PAPER_TEST,
	[CMD_CHANGE] = &PAPER_CHANGE,
};

static const struct button *button_of(const struct session *s, const struct screen *out,
                                      const struct screen_item *item)
{
	enum session_command c = item->command;

	if (c == CMD_STOP)
		return stop(s);
	if (c == CMD_DETAILS && session_opens_statements(s))
		return &STATEMENTS;
	if (c == CMD_DETAILS && s->shows_details)
		return &HIDE_DETAILS;
	if ((c == CMD_YES || c == CMD_NO) && s->at == AT_OPENED)
		return c == CMD_YES ? &MY_CHOICES : &OTHER_CHOICES;
	if ((c == CMD_CHANGE && s->over == OVER_CALLED) || (c == CMD_AGAIN && s->test == TEST_FAILED))
		return &AGAIN_HERE;
	if (session_asks_paper(s) && ABOUT_PAPER[c] != NULL)
		return ABOUT_PAPER[c];
	if (c == CMD_YES && s->has_live)   /* has_live: an earlier ballot counts */
		return &VOTE_AGAIN;
	if (c == CMD_STAY && s->over == OVER_TEST)
		return &NO_TEST;
	if (c == CMD_CLOSE && item->place == PLACE_NEXT &&
	    (s->over == OVER_FOUND || s->over == OVER_READ || s->over == OVER_STATEMENT))
		return &ALL_NAMES;
	if (c == CMD_FIND && item->place == PLACE_BACK)
		return &BUTTON[CMD_BACK];
	if (c == CMD_LEAVE && s->over != OVER_STOP)
		return &VOTE_STAYS;
	if (c == CMD_VOTE_NOW && s->has_voted_before)
		return &NEW_BALLOT;
	if (c == CMD_DONE && session_is_sending(s))
		return &GIVE_UP;
	if (c == CMD_DONE && out->sign == SIGN_NOT_VOTED && s->end != END_ELSEWHERE)
		return &NO_VOTE;
	return &BUTTON[c];
}

/* --- one button ------------------------------------------------------------------------------ */

static void next(const struct session *s, struct screen *out, struct screen_item *item)
{
	const char *l = screen_language(s);

	item->brief = words_in(l, "Next");
	if (session_leads_to_order(s)) {
		item->text = words_in(l, "Next: your order");
		return;
	}
	if (s->place + 1 == votes_places(s)) {
		item->text = words_in(l, "Next: check your ballot");
		return;
	}
	item->text = screen_print(out, words_in(l, "Next: %s"), screen_text(s,
	                          &votes_contest(s, (uint16_t)(s->place + 1))->title));
}

/* The Lock button warns of empty contests, in case the voter skipped them without reading.  While a
 * contest is incomplete, the button leads to that contest instead. */
static void lock(const struct session *s, struct screen *out, struct screen_item *item)
{
	unsigned int empty = words_empty(s);
	const char *l = screen_language(s);
	uint16_t bad = votes_first_bad(s);

	if (bad < votes_places(s)) {
		item->text = screen_print(out, words_in(l, "Next: %s"),
		                          screen_text(s, &votes_contest(s, bad)->title));
		item->brief = words_in(l, "Next");
		return;
	}
	if (empty == 0)
		return;
	item->text = screen_print(out, words_count(l, "Lock with %u empty question",
	                                           "Lock with %u empty questions", empty), empty);
	/* Translators: the same on a small button, at most 24 letters. */
	item->brief = screen_print(out, words_in(l, "Lock (empty: %u)"), empty);
}

static const char *in(const char *l, const char *text)
{
	return text == NULL ? NULL : words_in(l, text);
}

void words_command(const struct session *s, struct screen *out, struct screen_item *item)
{
	const struct button *b = button_of(s, out, item);
	const char *l = screen_language(s), *now;

	if (item->command == CMD_NEXT || (item->command == CMD_REVIEW && session_leads_to_order(s))) {
		next(s, out, item);
		return;
	}
	item->text = b->text == NULL ? "" : words_in(l, b->text);
	item->brief = in(l, b->brief);
	now = item->kind == MENU_COMMAND ? setting(s, out, item->command) : NULL;
	item->detail = now != NULL ? now : in(l, b->detail);
	item->detail_brief = in(l, b->detail_brief);
	if (item->command == CMD_LOCK)
		lock(s, out, item);
}
