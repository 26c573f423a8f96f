/*
 * texts.c: reads, cleans and corrects the titles and names of an election (texts.h).
 */
#include "tally-server/officer/editor/texts.h"

#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/officer/form/form_impl.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

bool texts_clean(char line[static TALK_LINE])
{
	char quote[CLEAN_QUOTE_BYTES], *clean;
	enum text_flaw flaw;

	if (!text_is_utf8(line, strlen(line))) {
		talk_say(TALK_WAIT, "Your terminal does not use UTF-8, so accents cannot be read. Change "
		                    "that in its settings, or type this without accents.");
		return false;
	}
	for (char *tab = line; (tab = strchr(tab, '\t')) != NULL;)
		*tab = ' ';
	if ((clean = clean_copy(line)) != NULL) {
		const char *from = clean + strspn(clean, " ");
		size_t len = strlen(from);

		while (len > 0 && from[len - 1] == ' ')
			len--;
		(void)snprintf(line, TALK_LINE, "%.*s", (int)MIN(len, TALK_LINE - 1), from);
	}
	free(clean);
	flaw = text_flaw(line, strlen(line), NULL);
	if (strlen(line) > LIMIT_TEXT_BYTES)
		talk_say(TALK_WAIT, "This text is too long. Please shorten it.");
	else if (line[0] == '\0')
		talk_say(TALK_PLAIN, "Please type an answer.");
	else if (flaw != TEXT_FINE)
		talk_say(TALK_WAIT, "This text %s: \"%s\". Please type it again.",
		         talk_word(text_flaw_phrase(flaw)), clean_quote(quote, line) > 0 ? quote : line);
	else
		return true;
	return false;
}

/* People try these words as commands, also with a number.  With a capital letter, they can be a
 * name or an answer. */
static bool is_meant_as_command(const char *line)
{
	static const char *const COMMANDS[] = { WORDS("back"),   WORDS("help"),   WORDS("undo"),
		                                    WORDS("remove"), WORDS("delete"), WORDS("change"),
		                                    WORDS("done") };
	char word[TALK_LINE];
	size_t len = strlen(line);

	while (len > 0 && strchr(" 0123456789", line[len - 1]) != NULL)
		len--;
	(void)snprintf(word, sizeof(word), "%.*s", (int)len, line);
	for (size_t i = 0; i < sizeof(COMMANDS) / sizeof(COMMANDS[0]); i++)
		if (line[0] >= 'a' && line[0] <= 'z' &&
		    (fold_is_same(word, COMMANDS[i]) || fold_is_same(word, talk_word(COMMANDS[i])))) {
			talk_say(TALK_WAIT,
			         "\"%s\" is not a command here. To correct your last answer, type back. If "
			         "this word is your answer, begin it with a capital letter.",
			         line);
			return true;
		}
	return false;
}

const char *texts_keep(struct form *f, char line[static TALK_LINE])
{
	return texts_clean(line) && !is_meant_as_command(line) ? arena_text(&f->plan.arena, line) :
	                                                         NULL;
}

enum status texts_edit(const char **text, struct form *f, unsigned int flags, const char *question)
{
	const char *typed = NULL;

	while (typed == NULL) {
		char line[TALK_LINE];
		enum status st;

		(void)snprintf(line, sizeof(line), "%s", *text == NULL ? "" : *text);
		if ((st = menu_field(line, flags, talk_word(question))) != ST_OK)
			return st;
		if (*text != NULL && line[0] != '\0' && strcmp(line, *text) == 0)
			return ST_OK;
		typed = line[0] == '\0' && (flags & FIELD_MAY_END) != 0 ? "" : texts_keep(f, line);
	}
	*text = typed;
	return ST_OK;
}

/* --- lists ----------------------------------------------------------------------------------- */

static const char **text_at(const struct texts_list *l, unsigned int index)
{
	return (const char **)(void *)((char *)l->text + index * l->size);
}

bool texts_is_placeholder(const char *name)
{
	char word[FOLD_BYTES];

	form_word(word, name);
	return strcmp(word, FORM_FREE) == 0;
}

bool texts_is_named(const struct texts_list *l, unsigned int count, unsigned int own,
                    const char *name)
{
	for (unsigned int i = 0; i < count && !texts_is_placeholder(name); i++)
		if (i != own && fold_is_same(*text_at(l, i), name)) {
			talk_say(TALK_WAIT, "You have named %s already.", name);
			return true;
		}
	return false;
}

enum status texts_correct(struct form *f, unsigned int count, const struct texts_list *l)
{
	for (;;) {
		struct menu m = { .current = count };
		const char *text;
		size_t chosen = 0;
		enum status st;

		for (unsigned int i = 0; i < count; i++)
			(void)menu_add(&m, NULL, *text_at(l, i));
		(void)menu_add(&m, NULL, talk_word("Done"));
		menu_question(&m, WORDS("To correct one of these names, type its number. If all "
		                        "are correct, press Enter"));
		if ((st = menu_choose(&chosen, &m)) != ST_OK || chosen == count)
			return st == ST_AGAIN ? ST_OK : st;
		text = *text_at(l, (unsigned int)chosen);
		if ((st = texts_edit(&text, f, 0, WORDS("Type the correct name"))) == ST_DENIED)
			return st;
		if (!texts_is_placeholder(text) && !texts_is_named(l, count, (unsigned int)chosen, text))
			*text_at(l, (unsigned int)chosen) = text;
	}
}

static enum status ask_entry(const char **text, struct form *f, const struct texts_list *l,
                             unsigned int index, unsigned int flags)
{
	const bool may_keep = l->may_keep && index == 0;
	const char *before = *text;
	char question[TALK_LINE];
	enum status st;

	flags |= may_keep || l->may_be_short || index >= l->least ? FIELD_MAY_END : 0U;
	(void)snprintf(question, sizeof(question), "%s%s", talk_word(index == 0 ? l->first : l->next),
	               may_keep          ? talk_word(TEXTS_KEEP_LIST) :
	               index >= l->least ? talk_word(". If there are no more, press Enter") :
	                                   "");
	if (l->title != NULL && prompt_is_full()) {
		prompt_page(l->title);
		if (l->advice != NULL)
			talk_say(TALK_PLAIN, "%s", talk_word(l->advice));
		for (unsigned int i = 0; i < index; i++)
			talk_say(TALK_LIST, "%s", *text_at(l, i));
		if (index > l->fixed)
			talk_say(TALK_PLAIN,
			         "Esc corrects the last entry. You can also change any of them later.");
	}
	do {
		*text = before;
		st = texts_edit(text, f, flags, question);
		if (st == ST_OK && l->me != NULL && fold_is_same(*text, talk_word("me")))
			*text = l->me;
	} while (st == ST_OK && texts_is_named(l, index, index, *text));
	return st;
}

enum status texts_ask_list(struct form *f, unsigned int *count, const struct texts_list *l)
{
	unsigned int known = MAX(*count, l->known);
	bool has_typed = false;

	if (l->advice != NULL && !prompt_is_full())
		talk_say(TALK_PLAIN, "%s", talk_word(l->advice));
	*count -= *count == l->max;
	while (*count < l->max) {
		const char *text = *count < known ? *text_at(l, *count) : NULL;
		const enum status st = ask_entry(&text, f, l, *count, has_typed ? FIELD_CONTINUES : 0U);

		has_typed = st == ST_OK;
		if (st == ST_AGAIN && *count > l->fixed) {
			(*count)--;
		} else if (st != ST_OK || (text[0] == '\0' && *count >= known)) {
			return st;
		} else if (text[0] != '\0') {
			*text_at(l, (*count)++) = text;
			known = MAX(known, *count);
		} else { /* the entry was emptied */
			known--;
			for (unsigned int i = *count; i < known; i++)
				*text_at(l, i) = *text_at(l, i + 1);
		}
	}
	talk_say(TALK_WAIT, "The list is full. Its last name is %s.", *text_at(l, *count - 1));
	return ST_OK;
}
