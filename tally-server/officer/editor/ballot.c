/*
 * ballot.c: the editor's list of questions.
 */
#include "tally-server/officer/editor/editor.h"

#include "common/prompt/saved_answers.h"
#include "tally-server/officer/form/form_slate.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

struct texts_list editor_titles(struct plan *p)
{
	return (struct texts_list){ .text = &p->contest[0].title.in[0], .size = sizeof(p->contest[0]) };
}

void editor_forget_persons(struct plan *p, size_t first)
{
	for (struct plan_contest *c = p->contest + first; c < p->contest + p->contests; c++)
		for (unsigned int i = 0; i < LIMIT_OPTIONS; i++)
			c->option[i].same_as = NULL;
}

void editor_add_doubts(struct prompt_item *item, const struct form *f, const struct plan_contest *c,
                       unsigned int subject)
{
	struct ballot_doubt d = form_doubts(f);

	while (ballot_doubts_next(&d, c)) {
		char text[FAULT_TEXT_BYTES + 1];
		const bool has_end = strchr("?.", strchr(d.fault.what, '\0')[-1]) != NULL;

		(void)snprintf(text, sizeof(text), "%s%s", d.fault.what, has_end ? "" : ".");
		text[0] = (char)toupper((unsigned char)text[0]);
		if (subject == EDITOR_ALL || subject == (d.is_about_title ? EDITOR_TITLE : d.option))
			menu_detail(item, TALK_WAIT, text);
	}
}

/* --- adding, moving and deleting ------------------------------------------------------------- */

/* `title` is NULL unless it was typed at the list. */
static enum status add_question(struct form *f, const char *title)
{
	struct plan *p = &f->plan;
	const struct texts_list titles = editor_titles(p);
	struct plan_contest *c = &p->contest[p->contests];
	enum status st = ST_AGAIN;

	for (bool has_title = title != NULL; st == ST_AGAIN; has_title = false) {
		if (!has_title && (st = texts_edit(&title, f, 0, WORDS("What do you vote on?"))) != ST_OK)
			return st;
		st = ST_AGAIN;
		if (texts_is_named(&titles, p->contests, p->contests, title)) {
			if (has_title)
				return ST_AGAIN;
			title = NULL;
			continue;
		}
		*c = (struct plan_contest){ .title.in[0] = title };
		if ((st = editor_new_question(f, c)) == ST_AGAIN)
			menu_page(talk_word("The ballot"));
	}
	for (uint16_t i = 0; st == ST_OK && i < p->styles; i++)
		p->style[i].contests |= UINT64_C(1) << p->contests;
	if (st == ST_OK)
		p->contests++;
	return st;
}

static void swap_with_next(struct plan *p, size_t index)
{
	static struct plan_contest moved;

	moved = p->contest[index];
	p->contest[index] = p->contest[index + 1];
	p->contest[index + 1] = moved;
	for (uint16_t i = 0; i < p->styles; i++) {
		const uint64_t pair = p->style[i].contests >> index & 3;

		p->style[i].contests ^= pair == 1 || pair == 2 ? UINT64_C(3) << index : 0;
	}
}

static enum status confirm_deletion(bool *deletes, const char *title)
{
	struct menu m = { .title = title };
	size_t chosen = 0;
	enum status st;

	(void)menu_add(&m, NULL, talk_word("Keep it"));
	(void)menu_add(&m, "remove", talk_word("Remove the question with all its names"));
	menu_question(&m, WORDS("To keep \"%s\", press Enter. To remove it, type [remove]"), title);
	st = menu_choose(&chosen, &m);
	*deletes = chosen == 1;
	return st == ST_AGAIN ? ST_OK : st;
}

enum status editor_arrange(struct form *f, size_t *index, enum prompt_verb verb)
{
	struct plan *p = &f->plan;
	const size_t before = *index;
	bool deletes = false;
	enum status st = ST_OK;

	if (*index >= p->contests) /* another row of the list */
		return ST_OK;
	if (verb == PROMPT_MOVE_UP && *index > 0)
		swap_with_next(p, --*index);
	else if (verb == PROMPT_MOVE_DOWN && *index < LIMIT_CONTESTS && *index + 1 < p->contests)
		swap_with_next(p, (*index)++);
	else if (verb == PROMPT_DELETE)
		st = confirm_deletion(&deletes, p->contest[*index].title.in[0]);
	for (size_t i = *index; deletes && i + 1 < p->contests; i++)
		swap_with_next(p, i);
	p->contests -= deletes;
	if (deletes || *index != before)
		editor_forget_persons(p, before < *index ? before : *index);
	return st;
}

/* --- the list -------------------------------------------------------------------------------- */

static const char *describe(struct menu *m, const struct plan_contest *c)
{
	const char *text = NULL;

	if (c->kind == PLAN_POST || c->ranked != NULL)
		menu_append(m, &text, "",
		            menu_print(m, words_count(words_locale(), "%u seat", "%u seats", form_seats(c)),
		                       form_seats(c)));
	else
		menu_append(m, &text, "", c->kind == PLAN_MOTION ? talk_word("motion") : talk_word("poll"));
	if (c->ranked != NULL)
		menu_append(m, &text, ", ", talk_word("voters rank the names"));
	else if (editor_rule_applies(c, RULE_STEP_MAJORITY))
		menu_append(m, &text, ", ", editor_rule_value(m, c, RULE_STEP_MAJORITY));
	return text;
}

static void list_questions(struct menu *m, const struct form *f, size_t current, bool is_correction)
{
	const struct plan *p = &f->plan;

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		struct prompt_item *item = menu_add(m, NULL, c->title.in[0]);
		const char *names = NULL;

		item->value = describe(m, c);
		for (uint16_t i = 0; i < c->options + c->spares; i++)
			menu_append(m, &names, "; ",
			            i < c->options ? c->option[i].name.in[0] : talk_word("free place"));
		menu_detail(item, TALK_PLAIN, names != NULL ? names : talk_word("no candidates"));
		editor_add_doubts(item, f, c, EDITOR_ALL);
		item->is_movable = true;
	}
	m->current = current < m->count ? current : m->count;
	(void)menu_add(m, "add", talk_word("Add a question"));
	(void)menu_add(m, "preview", talk_word("See it as voters will"));
	(void)menu_add(m, "done", talk_word("The ballot is complete"));
	m->title = talk_word("The ballot");
	m->takes_text = true;
	menu_question(m, is_correction ?
	                     WORDS("What else do you vote on? To return to the summary, type [done]") :
	                     WORDS("What else do you vote on? If there is nothing more, type [done]"));
}

/* Until release 0.10.0, Enter ended the ballot, and stored answers still do so. */
static bool take_stored_answer(struct menu *m)
{
	if (!saved_answers_find(m->text, talk_word("What else do you vote on? If there is nothing "
	                                           "more, press Enter")))
		return false;
	m->current = m->count - 1;
	m->verb = m->text[0] == '\0' ? PROMPT_CHOOSE : PROMPT_TYPED;
	return true;
}

static enum status act(struct form *f, struct menu *m, size_t *current)
{
	const char *title = NULL;

	*current = SIZE_MAX;
	if (menu_chose(m, "preview"))
		return m->is_replayed ? ST_OK : editor_preview(f);
	if (m->verb == PROMPT_CHOOSE && m->current < f->plan.contests) {
		/* In line mode, and so in its saved answers, Enter goes on to add a question. */
		if (prompt_is_full() && !m->is_replayed)
			*current = m->current;
		return editor_question(f, &f->plan.contest[m->current]);
	}
	if (m->verb != PROMPT_CHOOSE && m->verb != PROMPT_TYPED) {
		*current = m->current;
		return editor_arrange(f, current, m->verb);
	}
	if (f->plan.contests == LIMIT_CONTESTS) {
		talk_say(TALK_WAIT, "A ballot can have at most %u questions.", LIMIT_CONTESTS);
		return ST_OK;
	}
	if (m->verb == PROMPT_TYPED && (title = texts_keep(f, m->text)) == NULL)
		return ST_OK;
	if (title == NULL)
		menu_page(m->title);
	return add_question(f, title);
}

enum status editor_ballot(struct form *f, bool is_correction)
{
	size_t current = SIZE_MAX;
	bool is_done = false;
	enum status st = ST_OK;

	while (st == ST_OK && !is_done) {
		struct menu m = { .count = 0 };

		if (f->plan.contests == 0) {
			menu_page(talk_word("The ballot"));
			talk_say(TALK_PLAIN, "Type each post or question, and then its candidates or answers.");
			st = add_question(f, NULL);
			continue;
		}
		list_questions(&m, f, current, is_correction);
		if (take_stored_answer(&m))
			is_done = menu_chose(&m, "done");
		else if ((st = menu_ask(&m)) == ST_OK && menu_chose(&m, "done"))
			/* The user may have come Back from the officials, who are not asked for again. */
			is_done = is_correction || !f->has_keys || saved_answers_peek(m.question) == NULL;
		if (st == ST_OK && !menu_chose(&m, "done") && (st = act(f, &m, &current)) == ST_AGAIN)
			st = ST_OK;
		menu_free(&m);
	}
	return st;
}
