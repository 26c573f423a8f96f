/*
 * form_prompts.c: reads, cleans and corrects texts and lists at the terminal.
 */
#include "tally-server/officer/form/form_prompts.h"

#include "common/prompt/saved_answers.h"
#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/officer/form/form_impl.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

bool form_clean_answer(char line[static TALK_LINE])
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

enum status form_ask_line(char line[static TALK_LINE], unsigned int how, const char *question)
{
	if ((how & ASK_CONTINUES) != 0)
		return talk_ask_next(line, question);
	if ((how & ASK_SKIPPED) == 0)
		return talk_ask(line, "%s", question);
	if (!saved_answers_find(line, question)) {
		line[0] = '\0';
		saved_answers_add(question, line); /* or a replay would jump to a later correction */
	}
	return ST_OK;
}

/* People try these words as commands.  With a capital letter, they can be a name or an answer. */
static bool is_meant_as_command(const char *line)
{
	static const char *const COMMANDS[] = { WORDS("back"), WORDS("help"), WORDS("undo") };

	for (size_t i = 0; i < sizeof(COMMANDS) / sizeof(COMMANDS[0]); i++)
		if (line[0] >= 'a' && line[0] <= 'z' &&
		    (fold_is_same(line, COMMANDS[i]) || fold_is_same(line, talk_word(COMMANDS[i])))) {
			talk_say(TALK_WAIT,
			         "\"%s\" is not a command here. Go on, and correct any answer in the summary "
			         "at the end. If this word is your answer, begin it with a capital letter.",
			         line);
			return true;
		}
	return false;
}

const char *form_ask_text(struct form *f, unsigned int how, const char *question)
{
	char line[TALK_LINE];

	while (form_ask_line(line, how, talk_word(question)) == ST_OK) {
		if (line[0] == '\0' && (how & ASK_MAY_END) != 0)
			return "";
		if (form_clean_answer(line) && !is_meant_as_command(line))
			return arena_text(&f->plan.arena, line);
	}
	return NULL;
}

static const char **text_at(const struct form_list *l, unsigned int index)
{
	return (const char **)(void *)((char *)l->text + index * l->size);
}

bool form_is_placeholder(const char *name)
{
	char word[FOLD_BYTES];

	form_word(word, name);
	return strcmp(word, FORM_FREE) == 0;
}

bool form_is_named(const struct form_list *l, unsigned int count, const char *name)
{
	for (unsigned int i = 0; i < count && !form_is_placeholder(name); i++)
		if (fold_is_same(*text_at(l, i), name)) {
			talk_say(TALK_WAIT, "You have named %s already.", name);
			return true;
		}
	return false;
}

enum status form_correct_list(struct form *f, unsigned int count, const struct form_list *l)
{
	for (;;) {
		const char *text, *before;
		unsigned int chosen;
		enum status st;

		for (unsigned int i = 0; i < count; i++)
			talk_say(TALK_LIST, "%u  %s", i + 1, *text_at(l, i));
		st = talk_choose(&chosen, count,
		                 "To correct one of these names, type its number. If all "
		                 "are correct, press Enter");
		if (st != ST_OK || chosen == 0)
			return st;
		before = *text_at(l, chosen - 1);
		*text_at(l, chosen - 1) = ""; /* a change of case must not count as a duplicate */
		text = form_ask_text(f, ASK_REQUIRED, WORDS("Type the correct name"));
		*text_at(l, chosen - 1) = text == NULL || form_is_placeholder(text) ||
		                                  form_is_named(l, count, text) ?
		                              before :
		                              text;
		if (text == NULL)
			return ST_DENIED;
	}
}

enum status form_ask_list(struct form *f, unsigned int *count, const struct form_list *l)
{
	char question[TALK_LINE];

	for (const unsigned int first = *count; *count < l->max; (*count)++) {
		const bool may_keep = l->may_keep && *count == 0;
		const bool may_end = may_keep || l->may_be_short || *count >= l->least;
		const unsigned int how = (may_end ? ASK_MAY_END : 0U) |
		                         (*count > first ? ASK_CONTINUES : 0U);
		const char *text;

		(void)snprintf(question, sizeof(question), "%s%s",
		               talk_word(*count == 0 ? l->first : l->next),
		               may_keep           ? talk_word(FORM_KEEP_LIST) :
		               *count >= l->least ? talk_word(". If there are no more, press Enter") :
		                                    "");
		do {
			text = form_ask_text(f, how, question);
			if (text != NULL && l->me != NULL && fold_is_same(text, talk_word("me")))
				text = l->me;
		} while (text != NULL && form_is_named(l, *count, text));
		if (text == NULL)
			return ST_DENIED;
		if (text[0] == '\0')
			break;
		*text_at(l, *count) = text;
	}
	if (*count == l->max)
		talk_say(TALK_WAIT, "The list is full. Its last name is %s.", *text_at(l, *count - 1));
	return ST_OK;
}
