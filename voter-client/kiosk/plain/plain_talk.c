/*
 * plain_talk.c: the output of line mode (plain.h).
 *
 * It uses the screen's texts, and replaces each button with the word to type.
 */
#include "voter-client/kiosk/plain/plain.h"

#include "common/define/consequence.h"
#include "common/define/rule_words.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/screen/district.h"
#include "voter-client/kiosk/session/votes.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum {
	SENTENCE_BYTES = 2 * LIMIT_TEXT_BYTES + 512,
	FOUND_MAX = 9          /* the most search results that are listed */
};

struct talk {
	const struct plain_out *out;
	const struct session *s;
	const struct screen *screen;
	const char *language;
	bool has_begun;          /* the current line is not empty */
};

static struct talk talk_of(const struct plain_out *out, const struct session *s,
                           const struct screen *screen)
{
	return (struct talk){ .out = out, .s = s, .screen = screen,
	                      .language = s->c.manifest->languages[s->set.language] };
}

/* --- sentences ------------------------------------------------------------------------------- */

static void put(struct talk *t, const char *text, size_t len)
{
	t->out->put(t->out->ctx, text, len);
}

static void end_line(struct talk *t)
{
	if (t->has_begun)
		put(t, "\n", 1);
	t->has_begun = false;
}

static bool has_end_mark(const char *text)
{
	size_t len = strlen(text);

	return len > 0 && strchr(".?!:", text[len - 1]) != NULL;
}

/* Appends a sentence to the current line.  It gets a full stop if it has none, so that a screen
 * reader pauses. */
static void say(struct talk *t, const char *text)
{
	size_t len;

	if (text == NULL || text[0] == '\0')
		return;
	if (t->has_begun)
		put(t, " ", 1);
	t->has_begun = true;
	for (; (len = strcspn(text, "\n")) < strlen(text); text += len + strspn(text + len, "\n")) {
		put(t, text, len);
		put(t, " ", 1);
	}
	put(t, text, len);
	if (!has_end_mark(text))
		put(t, ".", 1);
}

/* Writes a text that may contain a description.  The lines of long texts are kept.  They are
 * indented, so that none can be mistaken for a refusal or a key=value line. */
static void describe(struct talk *t, const char *text)
{
	end_line(t);
	for (size_t len; *text != '\0'; text += len + (text[len] == '\n')) {
		len = strcspn(text, "\n");
		put(t, "  ", len > 0 ? 2 : 0);
		put(t, text, len);
		put(t, "\n", 1);
	}
}

__attribute__((format(printf, 2, 3)))
static void print(struct talk *t, const char *format, ...)
{
	char text[SENTENCE_BYTES];
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	say(t, text);
	mem_wipe(text, sizeof(text));
}

/* Appends a label, such as "Mayor:". */
static void label(struct talk *t, const char *text)
{
	print(t, "%s%s", text, has_end_mark(text) ? "" : ":");
}

/* "To cast your ballot, type cast." */
static void say_hint(struct talk *t, enum session_command command)
{
	const char *purpose = spoken_purpose(t->s, command), *word = plain_word(t->language, command);
	char type[64];

	/* On this screen, "yes" already confirms that the ballot is the voter's. */
	if (command == CMD_LEAVE && t->s->at == AT_BALLOT && t->s->over == OVER_NONE)
		word = plain_word(t->language, CMD_STOP);
	if (purpose == NULL || word == NULL)
		return;
	(void)snprintf(type, sizeof(type), words_in(t->language, "type %s"), word);
	print(t, purpose, type);
}

/* Says how to give each command, starting with the one that continues. */
static void say_hints(struct talk *t)
{
	for (int is_rest = 0; is_rest <= (t->s->over != OVER_STATEMENT); is_rest++)
		for (uint16_t i = 0; i < t->screen->items_len; i++) {
			const struct screen_item *item = &t->screen->item[i];

			if (item->kind == MENU_COMMAND && (item->place != PLACE_NEXT) == (is_rest == 1))
				say_hint(t, item->command);
		}
}

/* --- names ----------------------------------------------------------------------------------- */

static void one_name(struct talk *t, unsigned int number, const struct screen_item *item)
{
	const char *l = t->language;

	if (item->has_points && item->points > 0)
		print(t, words_count(l, "%u %s, %u point", "%u %s, %u points", item->points), number,
		      item->text, item->points);
	else if (item->rank > 0)
		print(t, words_in(l, "%u %s, choice %u"), number, item->text, item->rank);
	else if (item->is_marked)
		print(t, words_in(l, "%u %s, chosen"), number, item->text);
	else
		print(t, "%u %s", number, item->text);
	if (item->detail != NULL && t->s->shows_details && session_has_long_statement(t->s))
		describe(t, item->detail);
	else
		say(t, item->detail);
	end_line(t);
}

void plain_names(const struct plain_out *out, const struct session *s, const struct screen *screen,
                 uint16_t first)
{
	struct talk t = talk_of(out, s, screen);
	/* manifest_named counts the options, without placeholder candidates. */
	unsigned int all = manifest_named(votes_contest(s, s->place));
	unsigned int last = first + (unsigned int)PLAIN_PAGE < all ? first + (unsigned int)PLAIN_PAGE :
	                                                             all;

	for (unsigned int i = first; i < last; i++)
		one_name(&t, screen->item[i].slot + 1, &screen->item[i]);
	if (all > PLAIN_PAGE) {
		print(&t, words_in(t.language, "Those were names %u to %u of %u."), first + 1u, last, all);
		say(&t, words_in(t.language, "For more, type names. You can also type part of a name."));
	}
	end_line(&t);
}

/* Says that the option is already chosen, and how to remove it. */
void plain_has(const struct plain_out *out, const struct session *s, uint32_t option)
{
	struct talk t = talk_of(out, s, NULL);
	const char *name = votes_contest(s, s->place)->options[option].name.in[s->set.language];

	print(&t, words_in(t.language, "%s is already chosen."), name);
	print(&t, words_in(t.language, "To remove it, type minus %u."), option + 1);
	end_line(&t);
}

/* Asks which option is meant, when the input is one option's name and another's number. */
void plain_doubt(const struct plain_out *out, const struct session *s,
                 const struct session_event *event)
{
	struct talk t = talk_of(out, s, NULL);
	const struct manifest_option *option = votes_contest(s, s->place)->options;
	const char *named = option[event->value].name.in[s->set.language];

	print(&t, words_in(t.language, "Do you mean the answer %s, or answer number %s, which is %s?"),
	      named, named, option[event->number].name.in[s->set.language]);
	print(&t, words_in(t.language, "Type name %s, or number %s."), named, named);
	end_line(&t);
}

void plain_found(const struct plain_out *out, const struct session *s, const char *words,
                 size_t len)
{
	struct talk t = talk_of(out, s, NULL);
	const struct manifest_contest *c = votes_contest(s, s->place);

	unsigned int count = 0;

	for (uint16_t i = 0; i < manifest_named(c); i++)
		count += plain_has_words(c->options[i].name.in[s->set.language], words, len);
	if (count > FOUND_MAX) {
		print(&t, words_in(t.language, "%u names match. Type more of the name."), count);
		end_line(&t);
		return;
	}
	for (uint16_t i = 0; i < manifest_named(c); i++)
		if (plain_has_words(c->options[i].name.in[s->set.language], words, len))
			print(&t, "%u %s", i + 1u, c->options[i].name.in[s->set.language]);
	say(&t, words_in(t.language, "Type one of these numbers."));
	end_line(&t);
}

/* --- prompts ---------------------------------------------------------------------------------- */

static void lines(struct talk *t)
{
	for (uint16_t i = 0; i < t->screen->lines_len; i++) {
		const struct screen_line *line = &t->screen->line[i];

		end_line(t);
		if (line->role == LINE_FACT)
			label(t, line->text);
		if (line->role == LINE_PLAIN && (t->s->at == AT_CONTEST || t->s->at == AT_BALLOT))
			describe(t, line->text);
		else
			say(t, line->role == LINE_FACT ? line->value : line->text);
	}
	end_line(t);
}

static void ask_contest(struct talk *t, uint16_t first)
{
	const struct manifest_contest *c = votes_contest(t->s, t->s->place);

	say(t, t->screen->progress);
	say(t, t->screen->title);
	say(t, t->screen->ask);
	lines(t);
	plain_names(t->out, t->s, t->screen, first);
	say(t, votes_in_points(c) ? words_in(t->language, "Type a number and its points, such as "
	                                                  "1 3.") :
	                            words_in(t->language, "Type the number of a name."));
	if (votes_in_order(c))
		say(t, words_in(t->language, "Or type several in your order, such as 2 1."));
	if (consequence_blank_abstains(c))
		say(t, words_in(t->language, "To abstain, type blank."));
	else if (c->blank)
		say(t, words_in(t->language, "To leave it blank, type blank."));
	if (consequence_blank_abstains(c))
		say(t, rule_abstention(c, t->language));
	for (uint16_t i = 0; i < t->screen->items_len; i++)
		if (t->screen->item[i].command == CMD_DETAILS)
			say_hint(t, CMD_DETAILS);
	if (session_has_long_statement(t->s))
		print(t, words_in(t->language, "For one statement, type %s and its number."),
		      plain_word(t->language, CMD_DETAILS));
	say_hint(t, t->s->from_review ? CMD_REVIEW : CMD_NEXT);
	end_line(t);
}

static void ask_review(struct talk *t)
{
	say(t, screen_paper_advice(t->s));
	say(t, words_in(t->language, "Check your ballot."));
	end_line(t);
	for (uint16_t i = 0; i < t->screen->items_len; i++) {
		const struct screen_item *item = &t->screen->item[i];

		if (item->kind != MENU_CONTEST)
			continue;
		print(t, "%u %s%s", i + 1u, item->text, has_end_mark(item->text) ? "" : ":");
		say(t, item->detail);
		end_line(t);
	}
	say_hint(t, CMD_LOCK);
	say(t, words_in(t->language, "To change a line, type its number."));
	end_line(t);
}

/* Offers the other languages, each in that language. */
static void ask_language(struct talk *t)
{
	const struct manifest *m = t->s->c.manifest;
	char type[64];

	for (uint16_t i = 0; i < m->languages_len; i++) {
		const char *l = m->languages[i];

		if (i == t->s->set.language || !words_has(l))
			continue;
		(void)snprintf(type, sizeof(type), words_in(l, "type %s"), l);
		print(t, "%s: %s", words_name(l), type);
	}
	end_line(t);
}

static void ask_code(struct talk *t)
{
	if (t->screen->banner != NULL) {
		say(t, t->screen->banner);
		end_line(t);
	}
	say(t, t->screen->election);
	end_line(t);
	ask_language(t);
	say(t, t->screen->title);
	say(t, t->screen->ask);
	say(t, words_in(t->language, "To hear a question again, press Enter."));
	end_line(t);
}

static void ask_ballot(struct talk *t)
{
	const struct manifest *m = t->s->c.manifest;
	const struct manifest_style *style = &m->styles[t->s->style];

	say(t, t->screen->title);
	if (district_is_shown(m))
		print(t,
		      words_count(t->language, "District %s, %u question.", "District %s, %u questions.",
		                  style->contests_len),
		      m->units[style->unit].name.in[t->s->set.language], style->contests_len);
	else
		print(t,
		      words_count(t->language, "It has %u question.", "It has %u questions.",
		                  style->contests_len),
		      style->contests_len);
	if (!t->s->c.has_no_print)
		print(t, words_in(t->language, "Card fingerprint %s."), t->s->fingerprint);
	for (uint16_t i = 0; i < t->screen->lines_len; i++)
		if (t->screen->line[i].role == LINE_WARN)
			say(t, t->screen->line[i].text);
		else if (t->screen->line[i].role == LINE_PLAIN)
			describe(t, t->screen->line[i].text);
	say_hints(t);
	end_line(t);
}

static void ask_decide(struct talk *t)
{
	const bool asks_paper = session_asks_paper(t->s);

	say(t, asks_paper ? spoken_paper_help(t->language) : t->screen->title);
	say(t, t->screen->status);
	if (asks_paper)
		say(t, t->screen->title);
	say_hints(t);
	if (!t->s->is_over && t->s->c.remote == NULL)   /* is_over: too late for another ballot */
		say(t, words_in(t->language, "A test makes the choices on this ballot public."));
	if (t->s->c.remote != NULL)
		end_line(t);   /* so that the terminal does not wrap the number that must be copied */
	print(t, t->s->c.prints_nothing ?
	      words_in(t->language, "The number of your ballot is %s. Write it down.") :
	      words_in(t->language, "Leave your slip in the printer for now. Its number is %s."),
	      t->s->tracker);
	say(t, words_in(t->language, "To hear it letter by letter, type spell."));
	end_line(t);
}

static void ask_any(struct talk *t)
{
	say(t, t->screen->title);
	if (t->out->is_for_program && (t->s->at == AT_END || t->s->at == AT_OUT))
		end_line(t);
	say(t, t->screen->ask);
	if (!t->screen->is_waiting || t->s->at == AT_OUT)   /* AT_OUT: out of service */
		lines(t);
	if (!t->screen->is_message && t->screen->field == NULL)
		say(t, t->screen->status);
	if (t->screen->field == NULL)
		say_hints(t);
	end_line(t);
}

void plain_ask(const struct plain_out *out, const struct session *s, const struct screen *screen,
               uint16_t first)
{
	struct talk t = talk_of(out, s, screen);

	const enum session_at at = s->over == OVER_NONE ? s->at : AT_COUNT; /* over: the overlay */

	if (at == AT_BALLOT && s->c.remote != NULL)
		ask_language(&t);
	if (at == AT_CREDENTIAL)
		ask_code(&t);
	else if (at == AT_BALLOT && s->c.remote == NULL)
		ask_ballot(&t);
	else if (at == AT_CONTEST)
		ask_contest(&t, first);
	else if (at == AT_REVIEW)
		ask_review(&t);
	else if (at == AT_DECIDE)
		ask_decide(&t);
	else if (at != AT_LOOKUP && at != AT_OLD_CHECK) /* too brief to announce */
		ask_any(&t);
}

/* --- replies to input ------------------------------------------------------------------------- */

static void say_change(struct talk *t, const struct manifest_option *option, uint32_t was,
                       uint32_t is)
{
	const char *l = t->language, *name = option->name.in[t->s->set.language];

	if (is < was && is == 0)
		print(t, words_in(l, "Removed: %s."), name);
	else if (!votes_in_points(votes_contest(t->s, t->s->place)))
		print(t, words_in(l, "Added %s."), name);
	else if (is < was)
		print(t, words_count(l, "%s has only %u point now.", "%s has only %u points now.", is),
		      name, is);
	else
		print(t, words_count(l, "Added %s, %u point.", "Added %s, %u points.", is), name, is);
}

static void say_left(struct talk *t)
{
	const struct session *s = t->s;
	uint32_t left = votes_max(votes_contest(s, s->place)) - votes_total(s, s->place);

	if (manifest_is_ranked(votes_contest(s, s->place))) {
		say(t, t->screen->status);
		say_hint(t, s->from_review ? CMD_REVIEW : CMD_NEXT);
		return;
	}
	say(t, t->screen->warning);
	if (votes_is_blank(s, s->place)) {
		say(t, t->screen->status);
	} else if (left > 0) {
		print(t, words_count(t->language, "%u left.", "%u left.", left), left);
		return;
	} else {
		say(t, words_in(t->language, "None left."));
	}
	say_hint(t, s->from_review ? CMD_REVIEW : CMD_NEXT);
}

/* Explains a refusal.  If no choices are left, it also says how to remove one. */
static void say_refusal(struct talk *t)
{
	const struct session *s = t->s;
	const struct manifest_contest *c;
	uint16_t bad;

	if (s->notice == NOTICE_TOO_FEW && (bad = votes_first_bad(s)) < votes_places(s))
		print(t, "%u %s", bad + 1u, votes_contest(s, bad)->title.in[s->set.language]);
	if (s->notice != NOTICE_FULL && s->notice != NOTICE_POINTS_GONE) {
		say(t, t->screen->status);
		return;
	}
	c = votes_contest(s, s->place);
	say(t, t->screen->status_brief == NULL ? t->screen->status : t->screen->status_brief);
	for (uint16_t i = 0; i < c->options_len; i++)
		if (votes_of(s, s->place, i) != 0) {
			print(t, words_in(t->language, "To remove %s, type minus %u."),
			      c->options[i].name.in[s->set.language], i + 1u);
			return;
		}
}

void plain_answer(const struct plain_out *out, const struct session *s,
                  const struct session *before, const struct screen *screen)
{
	struct talk t = talk_of(out, s, screen);
	bool has_changed = false;

	if (screen->is_message) {
		say_refusal(&t);
		if (s->notice == NOTICE_NOT_UNDERSTOOD && !out->is_for_program)
			say(&t, words_in(t.language, "To hear a question again, press Enter."));
	} else if (s->at == AT_CONTEST && s->over == OVER_NONE) {
		const struct manifest_contest *c = votes_contest(s, s->place);

		for (uint16_t i = 0; i < c->options_len; i++) {
			uint32_t was = votes_of(before, s->place, i), is = votes_of(s, s->place, i);

			if (was != is && !manifest_is_ranked(c))   /* a ranking is read out whole instead */
				say_change(&t, &c->options[i], was, is);
			has_changed = has_changed || was != is;
		}
		if (has_changed || votes_is_blank(s, s->place) != votes_is_blank(before, s->place))
			say_left(&t);
		else
			say(&t, words_in(t.language, "Nothing has changed."));
	} else {   /* silence would suggest success */
		say(&t, words_in(t.language, "That is not possible here."));
	}
	end_line(&t);
}

static void on_letter(void *ctx, const char *language, const char *text)
{
	(void)language;
	say(ctx, text);
}

void plain_spell(const struct plain_out *out, const struct session *s, struct screen *room)
{
	struct talk t = talk_of(out, s, room);
	const struct spoken_sink sink = { .emit = on_letter, .ctx = &t };

	spoken_spelt(&sink, s, room);
	end_line(&t);
}

/* --- command words ---------------------------------------------------------------------------- */

const char *plain_word(const char *language, enum session_command command)
{
	static const char *const word[CMD_COUNT] = {
		[CMD_YES] = WORDS("yes"), [CMD_NO] = WORDS("no"), [CMD_NEXT] = WORDS("next"),
		[CMD_BACK] = WORDS("back"), [CMD_CLOSE] = WORDS("back"), [CMD_REVIEW] = WORDS("review"),
		[CMD_LOCK] = WORDS("lock"),
		[CMD_CAST] = WORDS("cast"), [CMD_TEST] = WORDS("test"), [CMD_CHANGE] = WORDS("change"),
		[CMD_AGAIN] = WORDS("vote"), [CMD_VOTE_NOW] = WORDS("vote"), [CMD_STOP] = WORDS("stop"),
		[CMD_STAY] = WORDS("no"), [CMD_OPEN] = WORDS("yes"), [CMD_LEAVE] = WORDS("yes"),
		[CMD_STILL] = WORDS("yes"), [CMD_OK] = WORDS("ok"), [CMD_DONE] = WORDS("done"),
		[CMD_ALL] = WORDS("all"), [CMD_CALL] = WORDS("call"), [CMD_MINE] = WORDS("mine"),
		[CMD_DETAILS] = WORDS("details"), [CMD_CHECK] = WORDS("check"),
		[CMD_ELSEWHERE] = WORDS("leave"),
	};

	return word[command] == NULL ? NULL : words_in(language, word[command]);
}
