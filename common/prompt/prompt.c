/*
 * prompt.c: lists the items, and interprets the answers of both modes (prompt.h).
 */
#include "common/prompt/prompt.h"

#include "common/prompt/answer.h"
#include "common/prompt/frame.h"
#include "common/prompt/pager.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/words/words.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

/* Line mode does not repeat these. */
static char last_title[TALK_LINE], *last_list;

bool prompt_is_full(void)
{
	return frame_is_open();
}

void prompt_page(const char *title)
{
	if (frame_is_open()) {
		frame_send(&(struct frame_record){ FRAME_PAGE, .text = { title } });
	} else if (strncmp(title, last_title, sizeof(last_title) - 1) != 0) {
		(void)bounded_printf(last_title, sizeof(last_title), "%s", title);
		talk_gap();
		talk_say(TALK_PLAIN, "%s", title);
		free(last_list);
		last_list = NULL;
	}
}

void prompt_name_election(const char *name)
{
	if (frame_is_open())
		frame_send(&(struct frame_record){ FRAME_NAME, .text = { name } });
}

/* Only in lower case, because "Back" may be somebody's name. */
static bool is_back(const char *line)
{
	return strcmp(line, "back") == 0 || strcmp(line, talk_word("back")) == 0;
}

static enum status ask(char line[static TALK_LINE], const struct question *q)
{
	enum status st;

	while ((st = question_ask(line, q)) == ST_OK && answer_is_secret(line))
		continue;
	return st == ST_OK && is_back(line) ? ST_AGAIN : st;
}

void prompt_allow_back(void)
{
	(void)frame_set_earlier_question(true);
}

bool prompt_went_back(enum status st)
{
	return frame_set_earlier_question(false) && st != ST_OK && frame_was_left();
}

/* --- menus ----------------------------------------------------------------------------------- */

static void send_items(const struct prompt_menu *m)
{
	for (size_t i = 0; i < m->count; i++) {
		const struct prompt_item *item = &m->items[i];
		char number[24];

		(void)snprintf(number, sizeof(number), "%zu", i + 1);
		frame_send(&(struct frame_record){
			FRAME_ITEM, item->is_movable,
			.text = { item->label, item->value, item->word != NULL ? item->word : number } });
		for (size_t k = 0; k < item->details.count; k++)
			frame_send(&(struct frame_record){ FRAME_DETAIL, (int)item->details.list[k].sign,
			                                   .text = { item->details.list[k].text } });
	}
}

static void print_items(const struct prompt_menu *m)
{
	bool has_movable = false;

	for (size_t i = 0; i < m->count; i++) {
		const struct prompt_item *item = &m->items[i];
		const bool has_value = item->value != NULL && item->value[0] != '\0';
		char number[24];

		(void)snprintf(number, sizeof(number), "%zu", i + 1);
		talk_indented(2, "%s  %s%s%s", item->word != NULL ? item->word : number, item->label,
		              has_value ? ": " : "", has_value ? item->value : "");
		for (size_t k = 0; k < item->details.count; k++) {
			const struct notice *n = &item->details.list[k];

			talk_indented(5, "%s%s%s", talk_label(n->sign), *talk_label(n->sign) ? "  " : "",
			              n->text);
		}
		has_movable |= item->is_movable;
	}
	if (has_movable)
		talk_say(TALK_PLAIN, "To move or delete a line, type up, down or delete, and its number.");
}

static void list_items(const void *menu)
{
	char *text;

	if (frame_is_open()) {
		send_items(menu);
	} else if (!pager_capture()) {
		print_items(menu);
	} else {
		print_items(menu);
		if ((text = pager_take()) == NULL)
			print_items(menu);
		else if (last_list == NULL || strcmp(text, last_list) != 0)
			printf("%s", text);
		free(last_list);
		last_list = text;
	}
}

/* Returns `count` if the text names none. */
static size_t find_item(const struct prompt_menu *m, const char *text)
{
	unsigned long number;

	for (size_t i = 0; i < m->count; i++)
		if (m->items[i].word != NULL && fold_is_same(text, m->items[i].word))
			return i;
	return talk_number(&number, text, "") && number >= 1 && number <= m->count &&
	               m->items[number - 1].word == NULL ?
	           number - 1 :
	           m->count;
}

static bool interpret(struct prompt_menu *m)
{
	static const char *const VERBS[] = {
		/* Translators: one word each, which is typed before the number of a line to move it. */
		[PROMPT_MOVE_UP] = WORDS("up"),
		[PROMPT_MOVE_DOWN] = WORDS("down"),
		[PROMPT_DELETE] = WORDS("delete"),
	};
	const size_t len = strcspn(m->typed, " ");
	const size_t moved = find_item(m, m->typed + len + strspn(m->typed + len, " "));
	size_t chosen = m->typed[0] == '\0' ? m->current : find_item(m, m->typed);
	char first[TALK_LINE];

	(void)snprintf(first, sizeof(first), "%.*s", (int)len, m->typed);
	m->verb = chosen < m->count ? PROMPT_CHOOSE : PROMPT_TYPED;
	for (int verb = PROMPT_MOVE_UP; verb <= PROMPT_DELETE; verb++)
		if (moved < m->count && m->items[moved].is_movable &&
		    (fold_is_same(first, VERBS[verb]) || fold_is_same(first, talk_word(VERBS[verb])))) {
			m->verb = (enum prompt_verb)verb;
			chosen = moved;
		}
	if (chosen < m->count)
		m->current = chosen;
	return chosen < m->count || m->takes_text;
}

enum status prompt_menu(struct prompt_menu *m)
{
	char heading[QUESTION_BYTES];
	const struct question q = { m->question,
		                        FORM_MENU,
		                        m->heading != NULL ? m->heading :
		                                             question_heading(heading, m->question),
		                        .current = m->current < m->count ? (int)m->current : -1,
		                        .has_back = true,
		                        .continues_list = m->continues_list,
		                        .confirms_page = m->confirms_page,
		                        .list = list_items,
		                        .context = m };
	enum status st;

	while ((st = ask(m->typed, &q)) == ST_OK && !interpret(m))
		if (m->typed[0] != '\0')
			talk_say(TALK_PLAIN, "\"%s\" is not one of the choices.", m->typed);
	return st;
}

/* --- fields ---------------------------------------------------------------------------------- */

static void say_preset(const void *text)
{
	if (!frame_is_open() && *(const char *)text != '\0')
		talk_say(TALK_LIST, "Enter keeps this: %s", (const char *)text);
}

static enum status edit(char text[static TALK_LINE], struct question *q)
{
	char line[TALK_LINE];
	enum status st;

	q->preset = text;
	q->has_back = true;
	if ((st = ask(line, q)) == ST_OK && line[0] != '\0')
		(void)snprintf(text, TALK_LINE, "%s", strcmp(line, "-") == 0 ? "" : line);
	return st;
}

enum status prompt_field(char text[static TALK_LINE], const char *question, bool continues_list)
{
	return edit(text, &(struct question){ question, .continues_list = continues_list,
	                                      .list = say_preset, .context = text });
}

struct form {
	const struct prompt_cell *cells;
	size_t count, current;
};

static void list_cells(const void *context)
{
	const struct form *f = context;
	const struct prompt_cell *current = &f->cells[f->current];

	if (!frame_is_open() && current->note != NULL)
		talk_say(TALK_WAIT, "%s", current->note);
	say_preset(current->text);
	for (const struct prompt_cell *c = f->cells; frame_is_open() && c < f->cells + f->count; c++) {
		frame_send(&(struct frame_record){ FRAME_ITEM, .text = { c->label, c->text } });
		if (c->note != NULL)
			frame_send(&(struct frame_record){ FRAME_DETAIL, TALK_WAIT, .text = { c->note } });
	}
}

enum status prompt_form(struct prompt_cell *cells, size_t count, size_t *current,
                        const char *question)
{
	if (!frame_is_open())
		talk_say(TALK_PLAIN, "%s", question);
	while (*current < count) {
		const struct form f = { cells, count, *current };
		const enum status st = edit(cells[*current].text,
		                            &(struct question){ cells[*current].label, FORM_CELLS, question,
		                                                .current = (int)*current,
		                                                .list = list_cells, .context = &f });
		const enum frame_reply_kind reply = frame_last_reply();

		if (st == ST_DENIED || (st == ST_AGAIN && *current == 0))
			return frame_was_left() ? ST_AGAIN : st;
		if (st == ST_AGAIN || reply == REPLY_UP)
			*current -= *current > 0;
		else if (*current + 1 < count)
			++*current;
		else if (reply == REPLY_ANSWER)
			break;
	}
	return ST_OK;
}

/* --- waiting --------------------------------------------------------------------------------- */

void prompt_keep_page(const char *title)
{
	if (frame_is_open())
		frame_send(&(struct frame_record){ FRAME_PAGE, true, .text = { title } });
}

static void discard_input(void)
{
	struct frame_reply stale;

	(void)fflush(stdout);
	(void)tcflush(STDIN_FILENO, TCIFLUSH);
	while (frame_is_open() &&
	       poll(&(struct pollfd){ .fd = STDIN_FILENO, .events = POLLIN }, 1, 0) == 1 &&
	       frame_receive(&stale))
		continue;
}

void prompt_begin_wait(void)
{
	discard_input();
	if (frame_is_open())
		frame_pose(&(struct question){ .text = "", .form = FORM_PAUSE });
}

void prompt_end_wait(void)
{
	if (frame_is_open())
		frame_signal(FRAME_ANSWERED);
	discard_input();
}
