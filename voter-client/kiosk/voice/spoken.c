/*
 * spoken.c: the audio feedback after each action (spoken.h).
 */
#include "voter-client/kiosk/voice/spoken_impl.h"

#include "crypto/mem.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { LAST_WARNING_S = 25 }; /* when the time-out warning is repeated */

/* --- sentences ------------------------------------------------------------------------------- */

/* Speaks one line, without the "! " that marks a warning on the screen. */
static void one_line(struct spoken *t, const char *text, size_t len)
{
	char line[MANIFEST_LONG_TEXT_BYTES + 1];

	if (len > 1 && text[0] == '!' && text[1] == ' ') {
		text += 2;
		len -= 2;
	}
	if (len == 0)
		return;
	if (text[len] == '\0') {
		t->sink->emit(t->sink->ctx, t->language, text);
		return;
	}
	len = len < sizeof(line) ? len : sizeof(line) - 1;
	memcpy(line, text, len);
	line[len] = '\0';
	t->sink->emit(t->sink->ctx, t->language, line);
	mem_wipe(line, len);
}

void spoken_text(struct spoken *t, const char *text)
{
	size_t len;

	for (; text != NULL && *text != '\0'; text += len + (text[len] == '\n')) {
		len = strcspn(text, "\n");
		one_line(t, text, len);
	}
}

void spoken_label(struct spoken *t, const char *text)
{
	size_t len = strlen(text);

	spoken_print(t, len > 0 && strchr(".?!:", text[len - 1]) != NULL ? "%s" : "%s:", text);
}

void spoken_print(struct spoken *t, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(t->text, sizeof(t->text), format, ap);
	va_end(ap);
	spoken_text(t, t->text);
}

/* --- the focus ------------------------------------------------------------------------------- */

static void points(struct spoken *t, const char *name, uint32_t count)
{
	const char *l = t->language;

	if (count == 0)
		spoken_print(t, words_in(l, "%s, no points."), name);
	else
		spoken_print(t, words_count(l, "%s, %u point.", "%s, %u points.", count), name, count);
}

/* Speaks an option on the page that reviews a ranking. */
static void place(struct spoken *t, const struct screen_item *item)
{
	const char *l = t->language;

	spoken_print(t, words_in(l, "Choice %u: %s."), item->rank, item->text);
	/* on_minus: on the option's minus button */
	if (t->screen->on_minus && item->rank < votes_total(t->s, t->s->place))
		spoken_print(t, words_in(l, "To move it down, %s."), spoken_enter(t));
	else if (!t->screen->on_minus && item->rank > 1)
		spoken_print(t, words_in(l, "To move it up, %s."), spoken_enter(t));
}

static void option(struct spoken *t, const struct screen_item *item)
{
	const char *l = t->language, *key = spoken_enter(t);
	const struct manifest_contest *c = votes_contest(t->s, t->s->place);
	/* Leaving it blank is counted, or a listener would stop before reaching that. */
	unsigned int all = manifest_named(c) + (c->blank ? 1u : 0u);

	if (t->s->in_order) {
		place(t, item);
	} else if (item->has_points) {
		points(t, item->text, item->points);
		spoken_print(t, t->screen->on_minus ? words_in(l, "To take 1 point back, %s.") :
		                                      words_in(l, "To give 1 point, %s."), key);
	} else {
		spoken_print(t, item->is_marked ? words_in(l, "%s. %u of %u. Chosen.") :
		                                  words_in(l, "%s. %u of %u. Not chosen."),
		             item->text, t->screen->focus + 1u, all);
		if ((t->screen->focus == 0 || t->is_new) && !t->screen->has_just_chosen)
			spoken_print(t, item->is_marked ? words_in(l, "To remove it, %s.") :
			                                  words_in(l, "To choose, %s."), key);
	}
	spoken_text(t, item->detail);
}

/* Speaks an item's detail.  A level such as "4 / 7" is put into words. */
static void detail(struct spoken *t, const struct screen_item *item)
{
	const struct session_settings *set = &t->s->set;
	const char *l = t->language;

	if (item->command == CMD_SLOWER || item->command == CMD_FASTER)
		spoken_print(t, words_in(l, "Speed %u of %u."), set->speed + 1u,
		             (unsigned int)SETTING_SPEEDS);
	else if (item->command == CMD_QUIETER || item->command == CMD_LOUDER)
		spoken_print(t, words_in(l, "Volume %u of %u."), set->volume + 1u,
		             (unsigned int)SETTING_VOLUMES);
	else
		spoken_text(t, item->detail);
}

static void command(struct spoken *t, const struct screen_item *item)
{
	const char *purpose = spoken_purpose(t->s, item->command);

	if (purpose == NULL || item->detail != NULL)
		spoken_text(t, item->text);
	detail(t, item);
	if (purpose == NULL)
		purpose = item->detail != NULL ? words_in(t->language, "To change it, %s.") :
		                                 words_in(t->language, "To choose this, %s.");
	spoken_print(t, purpose, spoken_enter(t));
	if (item->command == CMD_START)
		spoken_help(t);
}

/* In the search by letter, speaks the names whose initial is the focused letter. */
static void found(struct spoken *t)
{
	if (t->screen->lines_len > 0)
		spoken_text(t, t->screen->line[0].text);
	spoken_print(t, words_in(t->language, "To go there, %s."),
	             spoken_enter(t));
}

void spoken_focus(struct spoken *t)
{
	const struct screen_item *item = &t->screen->item[t->screen->focus];
	char letter[SPOKEN_LETTER_BYTES];

	if (t->screen->items_len == 0)
		return;
	switch (item->kind) {
	case MENU_OPTION:
		option(t, item);
		break;
	case MENU_BLANK:
		spoken_text(t, item->text);
		spoken_text(t, item->detail);
		if (!t->screen->has_just_chosen)
			spoken_print(t, item->is_marked ? words_in(t->language, "To remove it, %s.") :
			                                  words_in(t->language, "To choose, %s."),
			             spoken_enter(t));
		break;
	case MENU_COMMAND:
		command(t, item);
		break;
	case MENU_CONTEST:
		spoken_label(t, item->text);
		spoken_text(t, item->detail);
		spoken_print(t, words_in(t->language, "To change it, %s."),
		             spoken_enter(t));
		break;
	case MENU_KEY:
		if (t->s->over == OVER_STAFF)   /* over: the overlay */
			break;   /* PIN digits stay silent: a voter may have the headphones on */
		spoken_letter(letter, t->language, item->text, strlen(item->text));
		spoken_text(t, letter);
		if (t->s->over == OVER_FIND)
			found(t);
		else if (t->input == INPUT_KEYS)
			spoken_print(t, words_in(t->language, "To choose, %s."), spoken_enter(t));
		break;
	case MENU_NAME:
		spoken_text(t, item->text);
		spoken_print(t, words_in(t->language, "To go there, %s."),
		             spoken_enter(t));
		break;
	case MENU_LANGUAGE:
		spoken_language(t, t->screen->focus);
		break;
	case MENU_FIELD:
		spoken_text(t, item->text);
		break;
	case MENU_ASK:
		spoken_text(t, t->screen->title);
		spoken_text(t, t->screen->status);
		spoken_offer(t);
		break;
	}
}

/* --- what changed ---------------------------------------------------------------------------- */

/* Announces how the last action changed the contest. */
static void say_action(struct spoken *t)
{
	const struct session *s = t->s;
	const struct manifest_contest *c = votes_contest(s, s->place);
	const char *l = t->language, *name = c->options[s->deed_option].name.in[s->set.language];
	uint32_t left = votes_max(c) - votes_total(s, s->place);
	uint32_t here = votes_of(s, s->place, s->deed_option);

	switch (s->deed) {
	case DEED_NONE:   /* deed: the voter's last action */
	case DEED_MOVED:   /* the focus moved too, which announces the new rank */
		return;
	case DEED_CHOSEN:
		if (votes_in_order(c))
			spoken_print(t, words_in(l, "Choice %u: %s."), here, name);
		else
			spoken_print(t, words_in(l, "Chosen: %s."), name);
		break;
	case DEED_TAKEN_AWAY:
		spoken_print(t, words_in(l, "Removed: %s."), name);
		break;
	case DEED_GIVEN:
	case DEED_TAKEN_BACK:
		points(t, name, here);
		spoken_text(t, t->screen->warning);
		if (!c->may_be_equal)
			spoken_print(t, words_count(l, "%u is left.", "%u are left.", left), left);
		return;
	}
	spoken_text(t, t->screen->warning);
	if (left == 0)
		spoken_text(t, words_in(l, "That is all you can choose here."));
	else
		spoken_print(t, words_count(l, "You can choose %u more.", "You can choose %u more.", left),
		             left);
}

/* When a contest has just been completed, says how to continue. */
static void say_next_step(struct spoken *t, const struct session *before)
{
	const struct session *s = t->s;
	bool is_blank = s->at == AT_CONTEST && s->over == OVER_NONE && votes_is_blank(s, s->place) &&
	                !votes_is_blank(before, s->place);

	if (is_blank || (s->deed == DEED_CHOSEN && votes_state(s, s->place) == VOTES_FULL))
		spoken_next_step(t);
}

/* Announces that "leave blank" was selected or deselected. */
static void blank(struct spoken *t, const struct session *before)
{
	const struct session *s = t->s;

	if (s->at == AT_CONTEST && s->over == OVER_NONE && s->place == before->place &&
	    votes_is_blank(s, s->place) != votes_is_blank(before, s->place))
		spoken_text(t, t->screen->status);
}

static void typed(struct spoken *t, const struct session *before)
{
	const struct session *s = t->s;
	char letter[SPOKEN_LETTER_BYTES];

	if (s->typed_len + 1 < before->typed_len) { /* the switches have been recognised */
		spoken_screen(t);
		spoken_focus(t);
	} else if (s->typed_len < before->typed_len) {
		spoken_letter(letter, t->language, before->typed + s->caret, 1);
		spoken_print(t, words_in(t->language, "Deleted: %s."), letter);
	} else if (s->typed_len > 0) {
		size_t at = 0;

		while (at + 1 < s->typed_len && s->typed[at] == before->typed[at])
			at++;
		spoken_letter(letter, t->language, s->typed + at, 1);
		spoken_text(t, letter);
	}
	if (session_shortcut_presses(s, SESSION_SWITCH_KEYS) > 0)
		spoken_text(t, t->screen->status);
	if (s->typed_len == session_code_len(s))
		spoken_print(t, spoken_purpose(s, CMD_SUBMIT), spoken_enter(t));
}

void spoken_caret(struct spoken *t)
{
	const struct session *s = t->s;
	char letter[SPOKEN_LETTER_BYTES];

	if (s->caret < s->typed_len) {
		spoken_letter(letter, t->language, s->typed + s->caret, 1);
		spoken_text(t, letter);
	} else if (s->caret == session_code_len(s)) {
		spoken_print(t, spoken_purpose(s, CMD_SUBMIT), spoken_enter(t));
	} else {
		spoken_print(t, words_in(t->language, "Letter %u of %u."), (unsigned int)s->caret + 1,
		             (unsigned int)session_code_len(s));
	}
}

static void settings(struct spoken *t, const struct session_settings *before)
{
	const struct session_settings *now = &t->s->set;
	const char *l = t->language;

	if (now->speed != before->speed)
		spoken_print(t, words_in(l, "Speed %u of %u."), now->speed + 1u,
		             (unsigned int)SETTING_SPEEDS);
	if (now->volume != before->volume)
		spoken_print(t, words_in(l, "Volume %u of %u."), now->volume + 1u,
		             (unsigned int)SETTING_VOLUMES);
	if (now->is_hidden != before->is_hidden)
		spoken_text(t, now->is_hidden ? words_in(l, "The screen is off.") :
		                                words_in(l, "The screen is on."));
	if (now->size != before->size || now->colours != before->colours || now->scan != before->scan)
		spoken_text(t, t->screen->item[t->screen->focus].detail);
}

/* Repeats the time-out warning when LAST_WARNING_S seconds are left. */
static void repeat_warning(struct spoken *t, const struct session *before)
{
	uint32_t now = session_seconds_left(t->s), then = session_seconds_left(before);

	/* OVER_STILL: the inactivity warning */
	if (t->s->over != OVER_STILL || now > LAST_WARNING_S || then <= LAST_WARNING_S)
		return;
	if (t->s->at != AT_DECIDE)
		spoken_print(t, words_count(t->language, "Your choices will be deleted in %u second.",
		                            "Your choices will be deleted in %u seconds.", now), now);
	spoken_text(t, words_in(t->language, "Press any key."));
}

static bool has_moved(const struct session *now, const struct session *before)
{
	return session_focus(now) != session_focus(before) || now->on_minus != before->on_minus;
}

/* Whether the voter did anything.  Comparing touched_ms is not enough, since two actions can have
 * the same timestamp. */
static bool has_acted(const struct session *now, const struct session *before)
{
	return now->touched_ms != before->touched_ms || has_moved(now, before) ||
	       now->notice != before->notice || now->deed != before->deed ||
	       now->deed_option != before->deed_option || strcmp(now->typed, before->typed) != 0 ||
	       memcmp(now->value, before->value, sizeof(now->value)) != 0;
}

/* Speaks a message.  Hints that rely on seeing the screen are replaced by spoken instructions. */
static void message(struct spoken *t)
{
	const struct session *s = t->s;

	if (s->notice == NOTICE_QUESTION) {
		spoken_offer(t);
		return;
	}
	spoken_text(t, t->screen->status);
	if (t->screen->field == NULL)
		return;
	if (s->wrong_at > 0) {
		spoken_text(t, words_in(t->language, "You typed:"));
		spoken_caret(t);
		spoken_text(t, words_in(t->language, "Type the right letter now."));
	} else if ((s->notice == NOTICE_CODE_WRONG || s->notice == NOTICE_CODE_SHORT) &&
	           s->typed_len > 0) {
		spoken_text(t, words_in(t->language, "To hear each letter, press the left arrow."));
	}
}

static void changes(struct spoken *t, const struct session *before)
{
	const struct session *s = t->s;

	if (s->spells != before->spells) {
		spoken_spell(t);
		return;
	}
	if (s->slip != before->slip && (s->at == AT_END || s->at == AT_OPENED)) {
		spoken_text(t, t->screen->status);
		return;
	}
	settings(t, &before->set);
	if (!has_acted(s, before)) {
		repeat_warning(t, before);
		return;
	}
	if (t->screen->is_message) {
		message(t);
	} else if (strcmp(s->typed, before->typed) != 0) {
		typed(t, before);
		return;
	} else {
		say_action(t);
		blank(t, before);
		if (s->caret != before->caret)
			spoken_caret(t);
	}
	if (has_moved(s, before))
		spoken_focus(t);
	else
		say_next_step(t, before);
}

void spoken_spelt(const struct spoken_sink *sink, const struct session *s, struct screen *screen)
{
	struct spoken t = { .sink = sink, .s = s, .screen = screen,
	                    .language = s->c.manifest->languages[s->set.language] };

	session_screen(s, screen);
	spoken_spell(&t);
	mem_wipe(t.text, sizeof(t.text));
}

void spoken_say(const struct spoken_sink *sink, enum spoken_input input, const struct session *now,
                const struct session *before, struct screen *screen)
{
	struct spoken t = { .sink = sink, .s = now, .screen = screen, .input = input,
	                    .language = now->c.manifest->languages[now->set.language] };

	session_screen(now, screen);
	if (before != NULL && session_is_same_screen(now, before) && now->repeats == before->repeats) {
		changes(&t, before);
	} else {
		if (screen->is_message && now->notice != NOTICE_QUESTION)
			message(&t);
		t.is_new = true;
		spoken_screen(&t);
	}
	mem_wipe(t.text, sizeof(t.text));
}
