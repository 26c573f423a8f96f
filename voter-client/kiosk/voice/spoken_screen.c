/*
 * spoken_screen.c: speaks whole screens.
 *
 * It uses the screen's texts, but omits what is purely visual, and puts the question first.
 */
#include "voter-client/kiosk/voice/spoken_impl.h"

#include "voter-client/kiosk/screen/district.h"
#include "voter-client/kiosk/session/votes.h"

#include <stddef.h>

static void offer_number(struct spoken *t)
{
	if (t->input == INPUT_KEYS && !session_is_waiting(t->s))
		spoken_print(t, t->s->check_code[0] != '\0' ?
		             words_in(t->language, "To hear the check code, press %s.") :
		             words_in(t->language, "To hear the number of your ballot, press %s."),
		             words_in(t->language, WORDS("S, as in sierra")));
}

static void lines(struct spoken *t)
{
	for (uint16_t i = 0; i < t->screen->lines_len; i++) {
		const struct screen_line *line = &t->screen->line[i];

		if (line->role == LINE_FACT) {
			spoken_label(t, line->text);
			spoken_text(t, line->value);
		} else if (line->role != LINE_NUMBER) {
			spoken_text(t, line->text);
		} else if (t->s->c.prints_nothing) { /* without a slip, the voter must note it */
			offer_number(t);
		}
	}
}

/* --- screens with their own spoken order ------------------------------------------------------ */

/* The languages are the menu's first items, so `item` is also the language's index. */
void spoken_language(struct spoken *t, uint16_t item)
{
	const char *tag = t->s->c.manifest->languages[item], *own = t->language;
	char key[2 * SPOKEN_LETTER_BYTES];

	t->language = tag;
	spoken_key(t, key, sizeof(key), item);
	if (item == t->screen->focus)
		spoken_print(t, "%s: %s.", t->screen->item[item].text, key);
	else
		/* Translators: "English: press the down arrow, then Enter." */
		spoken_print(t, words_in(tag, "%s: %s, then Enter."), t->screen->item[item].text, key);
	t->language = own;
}

void spoken_help(struct spoken *t)
{
	if (t->input == INPUT_KEYS)
		spoken_print(t, words_in(t->language, "For help, or a slower voice, %s."),
		             words_in(t->language, "press F1"));
}

/* Speaks the start screen. Each language is offered in its own voice. */
static void start(struct spoken *t)
{
	spoken_text(t, t->screen->election);
	if (t->screen->items_len > 0 && t->screen->item[0].kind == MENU_LANGUAGE &&
	    t->screen->item[t->screen->focus].kind == MENU_LANGUAGE) {
		for (uint16_t i = 0; i < t->screen->items_len; i++)
			if (t->screen->item[i].kind == MENU_LANGUAGE)
				spoken_language(t, i);
		return;
	}
	spoken_hint(t, spoken_find(t, CMD_START));
	spoken_help(t);
}

static void ballot(struct spoken *t)
{
	const struct manifest *m = t->s->c.manifest;
	const struct manifest_style *style = &m->styles[t->s->style];
	uint16_t places = style->contests_len;

	spoken_text(t, t->screen->title);
	if (district_is_shown(m))
		spoken_print(t,
		             words_count(t->language, "District %s, %u question.",
		                         "District %s, %u questions.", places),
		             m->units[style->unit].name.in[t->s->set.language], places);
	else
		spoken_print(
			t, words_count(t->language, "It has %u question.", "It has %u questions.", places),
			places);
	/* The earlier ballot's number is omitted here.  It can be compared with the slip later. */
	if (t->s->has_live)
		spoken_text(t, words_in(t->language, "You have already voted. A new ballot will replace "
		                                     "that vote. You need your earlier slip."));
	for (uint16_t i = 0; i < t->screen->lines_len; i++)
		if (t->screen->line[i].role == LINE_PLAIN)
			spoken_text(t, t->screen->line[i].text);
	spoken_hints(t);
}

/* Says how to get back to the options from the buttons after them. */
static void say_change(struct spoken *t)
{
	char key[2 * SPOKEN_LETTER_BYTES];
	uint16_t last = 0;

	for (uint16_t i = 0; i < t->screen->items_len; i++)
		if (t->screen->item[i].kind == MENU_OPTION || t->screen->item[i].kind == MENU_BLANK ||
		    t->screen->item[i].kind == MENU_CONTEST)
			last = i;
	spoken_key(t, key, sizeof(key), t->input == INPUT_KEYS ? last : 0);
	spoken_print(t, words_in(t->language, "To change it, %s."), key);
}

/* Says how to reach the options, which are called answers if there are two at most, and otherwise
 * names.  A contest with points uses neutral wording. */
void spoken_offer(struct spoken *t)
{
	const struct manifest_contest *c = votes_contest(t->s, t->s->place);
	const char *l = t->language;
	const uint16_t named = manifest_named(c);   /* options, without placeholders */
	char key[2 * SPOKEN_LETTER_BYTES];

	if (t->s->in_order) {
		spoken_next_step(t);
		say_change(t);
		return;
	}
	spoken_key(t, key, sizeof(key), 0);
	if (votes_in_points(c)) {
		spoken_print(t, words_in(l, "For the first one, %s."), key);
	} else if (named <= 2) {
		spoken_print(t, words_in(l, "For the answers, %s."), key);
	} else {
		spoken_print(t, words_count(l, "There is %u name.", "There are %u names.", named), named);
		spoken_print(t, words_in(l, "For the first name, %s."), key);
	}
}

void spoken_next_step(struct spoken *t)
{
	uint16_t next = spoken_find(t, t->s->from_review ? CMD_REVIEW : CMD_NEXT);

	if (t->input == INPUT_KEYS)
		spoken_print(t, spoken_purpose(t->s, t->screen->item[next].command),
		             words_in(t->language, "press the right arrow"));
	else if (t->screen->select_goes_on)
		spoken_print(t, spoken_purpose(t->s, t->screen->item[next].command), spoken_enter(t));
	else
		spoken_hint(t, next);
}

/* Lists the actions available from the question: the options, search, descriptions, and
 * continuing. */
static void say_next_step(struct spoken *t)
{
	spoken_offer(t);
	if (t->s->in_order)
		return;
	if (t->input == INPUT_KEYS && spoken_find(t, CMD_FIND) < t->screen->items_len)
		spoken_print(t, spoken_purpose(t->s, CMD_FIND),
		             words_in(t->language, "press F, as in foxtrot"));
	if (t->input == INPUT_KEYS && spoken_find(t, CMD_DETAILS) < t->screen->items_len)
		spoken_print(t, spoken_purpose(t->s, CMD_DETAILS),
		             words_in(t->language, "press D, as in delta"));
	spoken_next_step(t);
}

static void contest(struct spoken *t)
{
	const struct screen_item *item = &t->screen->item[t->screen->focus];

	spoken_text(t, t->screen->progress);
	spoken_text(t, t->screen->title);
	lines(t);
	spoken_text(t, t->s->in_order ? words_in(t->language, "Is this your order?") : t->screen->ask);
	if (votes_total(t->s, t->s->place) > 0 || votes_is_blank(t->s, t->s->place))
		spoken_text(t, t->screen->status);
	if (item->kind != MENU_ASK)
		spoken_focus(t);
	if (item->place == PLACE_NEXT)
		say_change(t);
	else if (item->kind == MENU_ASK || item->kind == MENU_COMMAND)
		say_next_step(t);
	else if (!votes_in_points(votes_contest(t->s, t->s->place)) &&
	         (votes_state(t->s, t->s->place) == VOTES_FULL || votes_is_blank(t->s, t->s->place)))
		spoken_next_step(t);
}

static void review(struct spoken *t)
{
	spoken_text(t, screen_paper_advice(t->s));
	spoken_text(t, words_in(t->language, "Check your ballot."));
	if (!t->screen->is_message)
		spoken_text(t, t->screen->status);
	for (uint16_t i = 0; i < t->screen->items_len; i++)
		if (t->screen->item[i].kind == MENU_CONTEST) {
			spoken_label(t, t->screen->item[i].text);
			spoken_text(t, t->screen->item[i].detail);
		}
	if (t->screen->item[t->screen->focus].kind == MENU_CONTEST) {
		spoken_focus(t);
		spoken_hint(t, spoken_find(t, CMD_LOCK));
		return;
	}
	spoken_hint(t, t->screen->focus);
	say_change(t);
}

const char *spoken_paper_help(const char *language)
{
	return words_in(language,
	                "Take your ballot paper, which is the loose one. Your phone or a helper of "
	                "your choice can read it to you. You can also cast without that.");
}

static void decide(struct spoken *t)
{
	const bool asks_paper = session_asks_paper(t->s);

	spoken_text(t, asks_paper ? spoken_paper_help(t->language) : t->screen->title);
	spoken_text(t, t->screen->status);
	if (asks_paper)
		spoken_text(t, t->screen->title);
	spoken_hints(t);
	/* The slip is cut off only once it says what became of the ballot. */
	if (!t->s->c.prints_nothing)
		spoken_text(t, words_in(t->language, "Leave your slip in the printer for now."));
	offer_number(t);
}

/* The time-out warning, reduced to its essential instruction. */
static void say_still_there(struct spoken *t)
{
	spoken_text(t, t->screen->title);
	spoken_text(t, words_in(t->language, "Press any key."));
}

/* The abandoned-ballot screen.  Whoever wears the headphones is presumably the voter, and is told
 * how to continue. */
static void say_call_staff(struct spoken *t)
{
	spoken_text(t, words_in(t->language, "Your ballot is not cast."));
	spoken_print(t, words_in(t->language,
	                         "To continue, %s, and type the last 4 letters of your code."),
	             spoken_enter(t));
}

/* --- all others ------------------------------------------------------------------------------ */

static void find(struct spoken *t)
{
	spoken_text(t, t->screen->title);
	spoken_text(t, words_in(t->language, "Press the first letter of the first name or the "
	                                     "surname."));
}

/* Explains the on-screen keyboard to switch users. */
static void letters(struct spoken *t)
{
	if (t->input == INPUT_SWITCHES)
		spoken_text(t, words_in(t->language, "Go through the letters with the move switch. Use the "
		                                     "select switch to enter a letter."));
	else if (t->input == INPUT_ONE_SWITCH)
		spoken_text(t, words_in(t->language, "Press your switch at each letter of your code."));
	if (t->s->typed_len > 0)
		spoken_caret(t);
}

/* Lists the shortcut key of each setting, which is quicker than navigating the menu by ear. */
static void help(struct spoken *t)
{
	static const struct { const char *purpose, *key; } keys[] = {
		{ WORDS("To hear something again, press %s."), "A" },
		{ WORDS("To hear it letter by letter, press %s."), "S" },
		{ WORDS("To pause the voice, press %s."), "P" },
		{ WORDS("For a slower voice, press %s."), WORDS("the comma key") },
		{ WORDS("For a faster voice, press %s."), WORDS("the full stop key") },
		{ WORDS("For a quieter voice, press %s."), WORDS("the minus key") },
		{ WORDS("For a louder voice, press %s."), WORDS("the equals key") },
		{ WORDS("For another language, press %s."), "L" },
		{ WORDS("To turn the screen off or on, press %s."), "H" },
	};

	char letter[SPOKEN_LETTER_BYTES];

	spoken_text(t, t->screen->title);
	for (size_t i = 0; t->input == INPUT_KEYS && i < sizeof(keys) / sizeof(keys[0]); i++) {
		const char *key = keys[i].key;

		if (key[0] == 'L' && t->s->c.manifest->languages_len == 1)
			continue;
		if (key[1] == '\0')
			spoken_letter(letter, t->language, key, 1);
		spoken_print(t, words_in(t->language, keys[i].purpose),
		             key[1] == '\0' ? letter : words_in(t->language, key));
	}
	spoken_hints(t);
}

static void say_generic(struct spoken *t)
{
	spoken_text(t, t->screen->title);
	spoken_text(t, t->screen->ask);
	lines(t);
	if (!t->screen->is_message)
		spoken_text(t, t->screen->status);
	if (t->screen->items_len > 0 && t->screen->item[t->screen->focus].kind == MENU_NAME)
		spoken_focus(t);
	else if (t->screen->field == NULL)
		spoken_hints(t);
	else
		letters(t);
}

static void ask_code(struct spoken *t)
{
	const bool is_first = t->s->c.starts_with_code && t->s->typed_len == 0;

	if (is_first)
		spoken_text(t, t->screen->election);
	say_generic(t);
	if (is_first)
		spoken_help(t);
}

void spoken_screen(struct spoken *t)
{
	static void (*const SCREENS[AT_COUNT])(struct spoken * t) = {
		[AT_START] = start,     [AT_CREDENTIAL] = ask_code, [AT_BALLOT] = ballot,
		[AT_CONTEST] = contest, [AT_REVIEW] = review,       [AT_DECIDE] = decide,
	};
	static void (*const OVERLAYS[OVER_STAFF + 1])(struct spoken * t) = {
		[OVER_STILL] = say_still_there,
		[OVER_CALL] = say_call_staff,
		[OVER_FIND] = find,
		[OVER_HELP] = help,
	};
	void (*say)(struct spoken * t) = t->s->over == OVER_NONE ? SCREENS[t->s->at] :
	                                                           OVERLAYS[t->s->over];

	if (say == NULL || (say == ballot && t->s->c.remote != NULL))
		say = say_generic;
	say(t);
}
