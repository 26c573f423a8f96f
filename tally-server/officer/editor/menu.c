/*
 * menu.c: builds menus, and asks them and fields (menu.h).
 */
#include "tally-server/officer/editor/menu.h"

#include "common/prompt/saved_answers.h"
#include "common/text/fold.h"
#include "common/words/words.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- building -------------------------------------------------------------------------------- */

__attribute__((format(printf, 2, 0))) static const char *print(struct menu *m, const char *format,
                                                               va_list args)
{
	const char *kept = NULL;
	char *text;

	if (vasprintf(&text, format, args) >= 0) {
		kept = arena_text(&m->arena, text);
		free(text);
	}
	if (kept == NULL)
		abort(); /* out of memory: nobody may confirm a ballot without having read it */
	return kept;
}

const char *menu_print(struct menu *m, const char *format, ...)
{
	const char *text;
	va_list args;

	va_start(args, format);
	text = print(m, format, args);
	va_end(args);
	return text;
}

void menu_append(struct menu *m, const char **text, const char *between, const char *more)
{
	*text = *text == NULL ? menu_print(m, "%s", more) :
	                        menu_print(m, "%s%s%s", *text, between, more);
}

struct prompt_item *menu_add(struct menu *m, const char *keyword, const char *label)
{
	m->keyword[m->count] = keyword;
	m->item[m->count] = (struct prompt_item){ .label = label };
	return &m->item[m->count++];
}

void menu_detail(struct prompt_item *item, enum talk_sign sign, const char *text)
{
	notices_add(&item->details, sign, "%s", text);
}

/* Returns NULL unless the question has this keyword.  Translations keep the keywords' order. */
static const char *translate_keyword(char out[static FOLD_BYTES], const struct menu *m,
                                     const char *keyword)
{
	const char *english = m->format, *own = talk_word(m->format);

	while (keyword != NULL && (english = strchr(english, '[')) != NULL &&
	       (own = strchr(own, '[')) != NULL) {
		english++;
		own++;
		if (strlen(keyword) == strcspn(english, "]") &&
		    strncmp(keyword, english, strlen(keyword)) == 0) {
			(void)snprintf(out, FOLD_BYTES, "%.*s", (int)strcspn(own, "]"), own);
			return out;
		}
	}
	return NULL;
}

void menu_question(struct menu *m, const char *format, ...)
{
	char bare[2 * TALK_LINE], word[FOLD_BYTES];
	size_t len = 0;
	va_list args;

	m->format = format;
	for (size_t i = 0; i < m->count; i++)
		if (translate_keyword(word, m, m->keyword[i]) != NULL)
			m->item[i].word = menu_print(m, "%s", word);
	for (const char *c = talk_word(format); *c != '\0' && len + 1 < sizeof(bare); c++)
		if (*c != '[' && *c != ']')
			bare[len++] = *c;
	bare[len] = '\0';
	va_start(args, format);
	m->question = print(m, bare, args);
	va_end(args);
}

void menu_free(struct menu *m)
{
	for (size_t i = 0; i < m->count; i++)
		notices_free(&m->item[i].details);
	notices_free(&m->above);
	arena_free(&m->arena);
}

void menu_page(const char *title)
{
	if (prompt_is_full())
		prompt_page(title);
}

/* --- menus ----------------------------------------------------------------------------------- */

/* Returns true if a skipped question is answered with Enter.  That is saved too, or a replay would
 * jump to a later correction. */
static bool skip(const char *question)
{
	const char *saved = saved_answers_peek(question);
	char line[TALK_LINE];

	if (saved != NULL && saved[0] != '\0')
		return false;
	if (!saved_answers_find(line, question))
		saved_answers_add(question, "");
	return true;
}

static bool is_word(const char *typed, const char *word)
{
	char one[FOLD_BYTES], other[FOLD_BYTES];

	fold_words(one, typed);
	fold_words(other, word == NULL ? "" : word);
	return other[0] != '\0' && strcmp(one, other) == 0;
}

/* Returns false if the text is no answer. */
static bool take_answer(struct menu *m, const struct prompt_menu *p)
{
	m->verb = p->verb;
	m->current = p->current;
	memcpy(m->text, p->typed, sizeof(m->text));
	for (size_t i = 0; m->verb == PROMPT_TYPED && i < m->count; i++)
		if (is_word(m->text, m->item[i].word) ||
		    (is_word(m->text, m->keyword[i]) &&
		     (m->item[i].word != NULL || islower((unsigned char)m->text[0])))) {
			m->verb = PROMPT_CHOOSE;
			m->current = i;
		}
	if (m->verb != PROMPT_TYPED || (m->takes_text && m->text[0] != '\0'))
		return true;
	if (m->text[0] == '\0')
		talk_say(TALK_PLAIN, "Please type an answer.");
	else
		talk_say(TALK_PLAIN, "\"%s\" is not one of the choices.", m->text);
	return false;
}

/* A menu shows the current item, and hides what does not fit, whereas a page must be read to its
 * end.  Returns ST_AGAIN if the menu itself is wanted.  The answer is saved as the menu's. */
static enum status ask_below_page(struct menu *m)
{
	char word[FOLD_BYTES];
	const struct prompt_item replies[] = { { m->item[m->current].label, .word = talk_word("yes") },
		                                   { talk_word("Correct something"),
		                                     .word = translate_keyword(word, m, "change") } };
	struct prompt_menu p = { talk_word("Is all of it right?"), replies, 2, .takes_text = true,
		                     .confirms_page = true };
	const size_t confirmation = m->current;
	unsigned long number = 0;
	enum status st;

	notices_print(&m->above);
	for (size_t i = 0; i <= m->current; i++) {
		if (i < m->current)
			talk_indented(2, "%-2zu %s", i + 1, m->item[i].label);
		for (size_t k = 0; k < m->item[i].details.count; k++) {
			const struct notice *n = &m->item[i].details.list[k];

			if (*talk_label(n->sign) != '\0')
				talk_say(n->sign, "%s", n->text);
			else
				talk_say(TALK_LIST, "    %s", n->text + strspn(n->text, " "));
		}
	}
	saved_answers_pause(true);
	st = prompt_menu(&p);
	saved_answers_pause(false);
	if (st != ST_OK || (p.verb == PROMPT_CHOOSE && p.current == 1))
		return st == ST_OK ? ST_AGAIN : st;
	if (p.verb == PROMPT_CHOOSE)
		return skip(m->question) ? ST_OK : ST_AGAIN;
	p.current = m->current;
	if (talk_number(&number, p.typed, "") && number >= 1 && number <= m->current) {
		p.verb = PROMPT_CHOOSE;
		p.current = number - 1;
	}
	if (!take_answer(m, &p) || (m->verb == PROMPT_TYPED && !menu_begins_with(m, "change")))
		return ST_AGAIN;
	if (m->verb == PROMPT_CHOOSE && m->current == confirmation)
		return skip(m->question) ? ST_OK : ST_AGAIN;
	saved_answers_add(m->question, p.typed);
	return ST_OK;
}

enum status menu_ask(struct menu *m)
{
	struct prompt_menu p = { m->question,        m->item,
		                     m->count,           m->current,
		                     .takes_text = true, .confirms_page = m->is_review };
	enum status st;

	m->verb = PROMPT_CHOOSE;
	if (m->is_skipped && skip(m->question))
		return ST_OK;
	m->is_replayed = saved_answers_peek(m->question) != NULL;
	if (!m->is_replayed && m->is_review && m->current > 0 && prompt_is_full()) {
		prompt_page(m->title);
		if ((st = ask_below_page(m)) != ST_AGAIN)
			return st;
		p.heading = talk_word("What do you want to correct?");
	}
	if (!m->is_replayed && m->title != NULL)
		menu_page(m->title);
	if (!m->is_replayed)
		notices_print(&m->above);
	while ((st = prompt_menu(&p)) == ST_OK && !take_answer(m, &p))
		m->is_replayed = saved_answers_peek(m->question) != NULL;
	return st;
}

bool menu_chose(const struct menu *m, const char *keyword)
{
	return m->verb == PROMPT_CHOOSE && m->keyword[m->current] != NULL &&
	       strcmp(m->keyword[m->current], keyword) == 0;
}

bool menu_begins_with(const struct menu *m, const char *keyword)
{
	char first[TALK_LINE], word[FOLD_BYTES];

	(void)snprintf(first, sizeof(first), "%.*s", (int)strcspn(m->text, "0123456789"), m->text);
	return translate_keyword(word, m, keyword) != NULL &&
	       (is_word(first, word) || is_word(first, keyword));
}

enum status menu_choose(size_t *chosen, struct menu *m)
{
	const enum status st = menu_ask(m);

	if (st == ST_OK)
		*chosen = m->current;
	menu_free(m);
	return st;
}

/* --- fields ---------------------------------------------------------------------------------- */

enum status menu_field(char line[static TALK_LINE], unsigned int flags, const char *question)
{
	if ((flags & FIELD_SKIPPED) != 0 && skip(question))
		return ST_OK;
	return prompt_field(line, question, (flags & FIELD_CONTINUES) != 0);
}

enum status menu_number(uint32_t *number, uint32_t least, uint32_t most, unsigned int flags,
                        const char *question)
{
	for (;;) {
		char line[TALK_LINE] = "";
		unsigned long typed = 0;
		const enum status st = menu_field(line, flags, question);

		if (st != ST_OK || line[0] == '\0')
			return st;
		if (talk_number(&typed, line, "m") && typed >= least && typed <= most) {
			*number = (uint32_t)typed;
			return ST_OK;
		}
		talk_say(TALK_PLAIN, "Please type a number from %u to %u, or just press Enter.", least,
		         most);
	}
}
