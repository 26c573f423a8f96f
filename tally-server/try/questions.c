/*
 * questions.c: asks for a title, a question, its options, the method and the seats.
 */
#include "tally-server/try/questions.h"

#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct method {
	const char *name, *rule;
	bool is_approval;
	unsigned int options_max;
} METHODS[] = {
	{ WORDS("Plurality: one vote for each seat"), NULL, false, LIMIT_OPTIONS },
	{ WORDS("Approval: vote for as many as you like"), NULL, true, LIMIT_OPTIONS },
	{ WORDS("Ranked, by single transferable vote"), "stv", false, PLAN_RANKED_MAX },
	{ WORDS("Ranked, by the Schulze method"), "schulze", false, PLAN_COMPARED_MAX },
	{ WORDS("Ranked, by Borda count"), "borda", false, PLAN_COMPARED_MAX },
};

bool questions_ask(char answer[static TALK_LINE], const char *question, const char *sample)
{
	while (!canvas_must_stop && talk_ask(answer, "%s [%s]", question, sample) == ST_OK) {
		if (answer[0] == '\0')
			(void)snprintf(answer, TALK_LINE, "%s", sample);
		if (text_check(answer, strlen(answer), LIMIT_TEXT_BYTES) == ST_OK)
			return true;
		talk_say(TALK_PLAIN, "That is too long, or has characters that cannot be shown.");
	}
	return false;
}

/* If the item at `text` is wholly in quotes, returns its closing quote, and sets *len to the bytes
 * of the opening one and *after to the end of the item. */
static char *find_quoted(char *text, size_t *len, char **after)
{
	static const char *const QUOTES[][2] = {
		{ "\"", "\"" }, { "'", "'" }, { "“", "”" }, { "„", "“" }, { "«", "»" }, { "‘", "’" },
	};

	for (size_t i = 0; i < sizeof(QUOTES) / sizeof(QUOTES[0]); i++) {
		char *close;

		*len = strlen(QUOTES[i][0]);
		if (strncmp(text, QUOTES[i][0], *len) != 0 ||
		    (close = strstr(text + *len, QUOTES[i][1])) == NULL)
			continue;
		*after = close + strlen(QUOTES[i][1]);
		*after += strspn(*after, " ");
		if (strchr(",;", **after) != NULL)
			return close;
	}
	return NULL;
}

/* Returns whether a semicolon separated two items. */
static bool split_at(struct typed_list *out, const char *answer, const char *separators)
{
	bool has_semicolon = false;

	out->copy = phrase("%s", answer);
	out->count = 0;
	for (char *item = out->copy.text, *after; item != NULL; item = after) {
		size_t quote;
		char *end = find_quoted(item += strspn(item, " "), &quote, &after);

		if (end != NULL)
			item += quote + strspn(item + quote, " ");
		else
			end = after = item + strcspn(item, separators);
		has_semicolon |= *after == ';';
		after = *after == '\0' ? NULL : after + 1;
		while (end > item && end[-1] == ' ')
			end--;
		*end = '\0';
		if (end > item)
			out->item[out->count++] = item;
	}
	return has_semicolon;
}

void questions_split(struct typed_list *out, const char *answer)
{
	if (split_at(out, answer, ",;"))
		(void)split_at(out, answer, ";");
}

struct phrase questions_path(const char *answer)
{
	const size_t len = strlen(answer);
	const char *home = getenv("HOME");

	if (len > 2 && strchr("'\"", answer[0]) != NULL && answer[len - 1] == answer[0])
		return phrase("%.*s", (int)len - 2, answer + 1);
	if (home != NULL && strncmp(answer, "~/", 2) == 0)
		return phrase("%s%s", home, answer + 1);
	return phrase("%s", answer);
}

static bool ask_text(struct plan *p, struct manifest_text *out, const char *question,
                     const char *sample)
{
	char answer[TALK_LINE];

	return questions_ask(answer, question, sample) &&
	       (out->in[0] = arena_text(&p->arena, answer)) != NULL;
}

static bool ask_number(unsigned long *out, const char *question, unsigned int max)
{
	char answer[TALK_LINE];

	while (questions_ask(answer, question, "1")) {
		if (talk_number(out, answer, "") && *out >= 1 && *out <= max)
			return true;
		talk_say(TALK_PLAIN, "Please type a number from 1 to %u, or just press Enter.", max);
	}
	return false;
}

bool questions_are_distinct(const struct typed_list *names)
{
	for (size_t i = 0; i < names->count; i++)
		for (size_t k = 0; k < i; k++)
			if (fold_is_same(names->item[i], names->item[k]))
				return false;
	return true;
}

static bool ask_options(struct plan *p, struct plan_contest *c)
{
	char answer[TALK_LINE];
	struct typed_list names;

	while (questions_ask(answer, talk_word("Options, separated by commas"),
	                     "Ada Lovelace, Alan Turing, Emmy Noether")) {
		questions_split(&names, answer);
		if (names.count >= 2 && names.count <= LIMIT_OPTIONS && questions_are_distinct(&names)) {
			talk_say(TALK_PLAIN, "The ballot will have these options:");
			for (; c->options < names.count; c->options++) {
				c->option[c->options].name.in[0] = arena_text(&p->arena, names.item[c->options]);
				talk_indented(4, "- %s", names.item[c->options]);
			}
			talk_gap();
			return true;
		}
		talk_say(TALK_PLAIN, "Please type 2 to %d different options on one line.", LIMIT_OPTIONS);
	}
	return false;
}

static bool ask_method(struct plan_contest *c)
{
	unsigned long number, seats = 1;
	unsigned int offered = 0;

	for (; offered < sizeof(METHODS) / sizeof(METHODS[0]) &&
	       c->options <= METHODS[offered].options_max; offered++)
		talk_indented(4, "%u  %s", offered + 1, talk_word(METHODS[offered].name));
	if (!ask_number(&number, talk_word("Voting method"), offered) ||
	    (c->options > 2 && !ask_number(&seats, talk_word("Number of winners"), c->options - 1U)))
		return false;
	c->ranked = count_find(METHODS[number - 1].rule);
	c->max = METHODS[number - 1].is_approval ? c->options : (uint32_t)seats;
	c->rules.seats = c->ranked == NULL ? (uint32_t)seats : 0;
	return true;
}

bool questions_ask_ballot(struct form *f)
{
	struct plan *p = &f->plan;
	struct plan_contest *c = &p->contest[p->contests++];

	f->workflow = FORM_DRIVE; /* so doubts are asked about, and not refused */
	p->language[p->languages++] = words_user_language();
	return ask_text(p, &p->title, talk_word("Title"), talk_word("Chess club election")) &&
	       ask_text(p, &c->title, talk_word("Question"), talk_word("Who shall chair the club?")) &&
	       ask_options(p, c) && ask_method(c) && form_settle_meaning(f) == ST_OK;
}
