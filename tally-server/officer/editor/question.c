/*
 * question.c: the editor's page for one question: its names, its title and its rules.
 */
#include "tally-server/officer/editor/editor.h"

#include "common/base/alloc.h"
#include "common/prompt/platform.h"
#include "common/prompt/saved_answers.h"
#include "tally-server/officer/form/form_impl.h"
#include "tally-server/officer/form/form_slate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* The items that change rules, each with the steps that depend on it. */
static const struct setting {
	const char *keyword, *label;
	enum editor_rule first, last;
} SETTINGS[] = {
	{ "kind", WORDS("Kind"), RULE_STEP_KIND, RULE_STEP_ABSTENTIONS },
	{ "favour", WORDS("Answer in favour"), RULE_STEP_YES, RULE_STEP_NO },
	{ "seats", WORDS("Seats"), RULE_STEP_SEATS, RULE_STEP_SEATS },
	{ "method", WORDS("Way of voting"), RULE_STEP_METHOD, RULE_STEP_NAMES },
	{ "count", WORDS("Way of counting"), RULE_STEP_COUNT, RULE_STEP_COUNT },
	{ "seats", WORDS("Seats"), RULE_STEP_WINNERS, RULE_STEP_WINNERS },
	{ "choices", WORDS("Choices for each voter"), RULE_STEP_CHOICES, RULE_STEP_CHOICES },
	{ "majority", WORDS("Majority"), RULE_STEP_MAJORITY, RULE_STEP_ABSTENTIONS },
};
enum { SETTINGS_COUNT = sizeof(SETTINGS) / sizeof(SETTINGS[0]) };

struct page {
	struct form *f;
	struct plan_contest *c;
	struct plan_contest before; /* the last change */
	struct plan_contest trial;  /* before the change that is being made */
	const char *deleted;        /* the name that the last change deleted, or NULL */
	bool may_undo;
	size_t moved; /* the item to select after a move or a deletion, from 1 */
};

/* --- names ----------------------------------------------------------------------------------- */

struct texts_list editor_names(struct plan_contest *c)
{
	return (struct texts_list){ .text = &c->option[0].name.in[0],
		                        .size = sizeof(c->option[0]),
		                        .max = (unsigned int)LIMIT_OPTIONS - c->spares,
		                        .least = 2,
		                        .title = c->title.in[0],
		                        .first = WORDS("First name on the ballot (or answer, such as Yes)"),
		                        .next = WORDS("Next name"),
		                        .may_be_short = true };
}

/* Takes the names up to `count` that were typed after the question's own. */
static void take_names(struct plan_contest *c, unsigned int count)
{
	for (unsigned int i = c->options; i < count; i++)
		if (texts_is_placeholder(c->option[i].name.in[0]))
			c->spares++;
		else
			c->option[c->options++] = (struct plan_option){ .name.in[0] = c->option[i].name.in[0] };
	memset(c->option + c->options, 0, (size_t)(LIMIT_OPTIONS - c->options) * sizeof(c->option[0]));
}

enum status editor_new_question(struct form *f, struct plan_contest *c)
{
	const char *name[LIMIT_OPTIONS], *title = c->title.in[0];
	struct texts_list names = editor_names(c);
	unsigned int count = 0;
	enum status st;

	names.text = name;
	names.size = sizeof(name[0]);
	if (f->plan.contests == 0 && platform()->has_desktop)
		names.advice = WORDS("You can paste a list with one name on each line. If a post has one "
		                     "candidate or none, press Enter when there are no more.");
	else if (f->plan.contests == 0)
		names.advice = WORDS("If a post has one candidate or none, press Enter when there are no "
		                     "more.");
	while ((st = texts_ask_list(f, &count, &names)) == ST_OK) {
		*c = (struct plan_contest){ .title.in[0] = title };
		for (unsigned int i = 0; i < count; i++)
			c->option[i].name.in[0] = name[i];
		take_names(c, count);
		if ((st = editor_ask_rules(f, c, RULE_STEP_KIND, RULE_STEP_ABSTENTIONS)) != ST_AGAIN)
			break;
		names.advice = NULL;
	}
	return st;
}

static enum status add_names(struct form *f, struct plan_contest *c)
{
	struct texts_list names = editor_names(c);
	unsigned int count = names.fixed = c->options;
	const enum status st = count < names.max ? texts_ask_list(f, &count, &names) : ST_AGAIN;

	if (st == ST_OK)
		take_names(c, count);
	return st;
}

static void delete_name(struct page *p, size_t index)
{
	if (index >= p->c->options) {
		p->deleted = talk_word(FORM_FREE);
		p->c->spares--;
		return;
	}
	p->deleted = p->c->option[index].name.in[0];
	p->c->rules.reopen = p->c->rules.reopen == index + 1 ? 0 : p->c->rules.reopen;
	p->c->rules.seats = p->c->kind == PLAN_POST ? form_seats(p->c) : p->c->rules.seats;
	form_drop_option(p->c, (uint16_t)index);
}

static enum status change_name(struct page *p, size_t index)
{
	struct plan_contest *c = p->c;
	const struct texts_list names = editor_names(c);
	const bool is_free = index >= c->options;
	struct plan_option *o = &c->option[is_free ? c->options : index];
	const char *name = is_free ? NULL : o->name.in[0];
	const enum status st = texts_edit(&name, p->f, is_free ? 0 : FIELD_MAY_END,
	                                  WORDS("Type the correct name"));

	if (st != ST_OK || name == o->name.in[0] || (is_free && texts_is_placeholder(name)) ||
	    texts_is_named(&names, c->options, (unsigned int)index, name))
		return st == ST_OK ? ST_AGAIN : st;
	if (name[0] == '\0' || texts_is_placeholder(name)) {
		if (name[0] != '\0')
			c->spares++;
		delete_name(p, index);
		return ST_OK;
	}
	c->options += is_free;
	c->spares -= is_free;
	c->rules.reopen = c->rules.reopen == index + 1 ? 0 : c->rules.reopen; /* it is asked again */
	o->name = (struct manifest_text){ .in[0] = name };
	o->id[0] = '\0'; /* it is derived from the name again; a motion asks what it is */
	return ST_OK;
}

static void swap_members(const struct plan_subsets *all, size_t a, size_t b)
{
	for (struct plan_subset *s = all->at; s != NULL && s < all->at + all->len; s++) {
		const bool has = s->has[a];

		s->has[a] = s->has[b];
		s->has[b] = has;
	}
}

static enum status move_name(struct page *p, size_t index, bool is_up)
{
	struct plan_contest *c = p->c;
	const size_t to = is_up ? index - 1 : index + 1;
	struct plan_option moved;

	if (index >= c->options || to >= c->options)
		return ST_AGAIN;
	moved = c->option[index];
	c->option[index] = c->option[to];
	c->option[to] = moved;
	swap_members(&c->rules.categories, index, to);
	swap_members(&c->rules.lists, index, to);
	if (c->rules.reopen == index + 1 || c->rules.reopen == to + 1)
		c->rules.reopen = (uint32_t)(index + to + 2 - c->rules.reopen);
	p->moved = to + 1;
	return ST_OK;
}

/* --- the page -------------------------------------------------------------------------------- */

static enum status change_title(struct page *p)
{
	const struct texts_list titles = editor_titles(&p->f->plan);
	const char *title = p->c->title.in[0];
	const enum status st = texts_edit(&title, p->f, 0, WORDS("What do you vote on?"));

	if (st != ST_OK || title == p->c->title.in[0] ||
	    texts_is_named(&titles, p->f->plan.contests, (unsigned int)(p->c - p->f->plan.contest),
	                   title))
		return st == ST_OK ? ST_AGAIN : st;
	p->c->title = (struct manifest_text){ .in[0] = title };
	p->c->id[0] = '\0'; /* it is derived from the title again */
	return ST_OK;
}

static void list_items(struct menu *m, const struct page *p)
{
	const struct plan_contest *c = p->c;
	struct prompt_item *item;

	for (uint16_t i = 0; i < c->options + c->spares; i++) {
		item = menu_add(m, NULL, i < c->options ? c->option[i].name.in[0] : talk_word(FORM_FREE));
		editor_add_doubts(item, p->f, c, i);
		item->is_movable = true;
	}
	item = menu_add(m, "add", talk_word("Add a name"));
	if (prompt_is_full())
		menu_detail(item, TALK_PLAIN, " "); /* a gap between the names and the settings */
	item = menu_add(m, "title", talk_word("Title"));
	item->value = c->title.in[0];
	editor_add_doubts(item, p->f, c, EDITOR_TITLE);
	for (const struct setting *s = SETTINGS; s < SETTINGS + SETTINGS_COUNT; s++)
		if (editor_rule_applies(c, s->first))
			menu_add(m, s->keyword, talk_word(s->label))->value = editor_rule_value(m, c, s->first);
	if (p->may_undo)
		(void)menu_add(m, "undo",
		               p->deleted != NULL ? menu_print(m, talk_word("Put %s back"), p->deleted) :
		                                    talk_word("Undo the last change"));
	(void)menu_add(m, "done", talk_word("This question is finished"));
	m->title = c->title.in[0];
	m->current = p->moved > 0 ? p->moved - 1 : m->count - 1;
	menu_question(m, WORDS("What do you want to change in \"%s\"? If nothing, type [done]"),
	              c->title.in[0]);
}

/* ST_AGAIN: nothing is to change. */
static enum status change(struct page *p, const struct menu *m)
{
	if (m->verb == PROMPT_DELETE) {
		delete_name(p, m->current);
		p->moved = MIN(m->current + 1, MAX((size_t)p->c->options + p->c->spares, 1));
		return ST_OK;
	}
	if (m->verb != PROMPT_CHOOSE)
		return move_name(p, m->current, m->verb == PROMPT_MOVE_UP);
	if (m->item[m->current].is_movable)
		return change_name(p, m->current);
	if (menu_chose(m, "add"))
		return add_names(p->f, p->c);
	if (menu_chose(m, "title"))
		return change_title(p);
	for (const struct setting *s = SETTINGS; s < SETTINGS + SETTINGS_COUNT; s++)
		if (menu_chose(m, s->keyword) && editor_rule_applies(p->c, s->first))
			return editor_ask_rules(p->f, p->c, s->first, s->last);
	*p->c = p->before;
	return ST_OK;
}

static enum status try_change(struct page *p, const struct menu *m)
{
	struct plan_contest *c = p->c;
	const char *deleted = p->deleted;
	enum status st;

	p->trial = *c;
	p->deleted = NULL;
	p->moved = 0;
	if ((st = change(p, m)) != ST_OK) {
		*c = p->trial;
		p->deleted = deleted;
	} else {
		/* A copy of the question does not include its categories and lists. */
		p->may_undo = !menu_chose(m, "undo") && c->rules.categories.len + c->rules.lists.len == 0;
		p->before = p->trial;
		if (c->ranked == NULL && p->may_undo &&
		    (m->verb == PROMPT_DELETE || menu_chose(m, "add") || m->item[m->current].is_movable))
			editor_fit_rules(c, editor_is_unopposed(&p->trial));
	}
	return st == ST_AGAIN ? ST_OK : st;
}

static bool has_answers(const struct plan_contest *c)
{
	unsigned int sides = 0;

	for (uint16_t i = 0; i < c->options; i++) {
		if (c->option[i].id[0] == '\0')
			return false;
		sides += strcmp(c->option[i].id, "yes") == 0 || strcmp(c->option[i].id, "no") == 0;
	}
	return sides == 2 && c->spares == 0;
}

/* Asks for the rules that the changes have left open. */
static enum status complete(struct form *f, struct plan_contest *c)
{
	const bool is_motion = c->kind == PLAN_MOTION;

	if (is_motion && !has_answers(c) && editor_rule_applies(c, RULE_STEP_YES))
		return editor_ask_rules(f, c, RULE_STEP_YES, RULE_STEP_NO);
	if ((is_motion && !has_answers(c)) || (c->kind != PLAN_POST && c->options + c->spares < 2))
		return editor_ask_rules(f, c, RULE_STEP_KIND, RULE_STEP_ABSTENTIONS);
	if (c->ranked != NULL)
		editor_fit_rules(c, false);
	if (editor_rule_applies(c, RULE_STEP_MAJORITY) && !c->rules.has_needed)
		return editor_ask_rules(f, c, RULE_STEP_NAMES, RULE_STEP_ABSTENTIONS);
	return editor_ask_rules(f, c, RULE_STEP_NAMES, RULE_STEP_NAMES);
}

enum status editor_question(struct form *f, struct plan_contest *c)
{
	struct page *p = alloc_zero(1, sizeof(*p));
	enum status st = p == NULL ? ST_NO_MEMORY : ST_AGAIN;

	if (p != NULL) {
		p->f = f;
		p->c = c;
	}
	c->is_uncontested = false;
	while (st == ST_AGAIN) {
		struct menu m = { .count = 0 };

		list_items(&m, p);
		st = menu_ask(&m);
		if (st == ST_AGAIN || (st == ST_OK && menu_chose(&m, "done")))
			st = complete(f, c);
		else if (st == ST_OK && (st = try_change(p, &m)) == ST_OK)
			st = ST_AGAIN;
		menu_free(&m);
	}
	if (p != NULL && p->before.title.in[0] != NULL) /* something was changed */
		editor_forget_persons(&f->plan, (size_t)(c - f->plan.contest));
	free(p);
	return st;
}

/* --- stored corrections ---------------------------------------------------------------------- */

enum status editor_replay_correction(struct form *f, size_t index)
{
	struct plan_contest *c = &f->plan.contest[index];
	struct texts_list names = editor_names(c);
	const uint16_t contests = f->plan.contests;
	unsigned int count = 0;
	char line[TALK_LINE];
	enum status st = ST_OK;

	if (!saved_answers_find(line,
	                        contests == 1 ?
	                            talk_word("What do you vote on? To keep the title, press Enter") :
	                            talk_word("What do you vote on? To keep the title, or to "
	                                      "remove the question, press Enter")))
		return ST_NOT_FOUND;
	editor_forget_persons(&f->plan, index);
	c->id[0] = '\0';
	if (line[0] != '\0' && texts_clean(line))
		c->title = (struct manifest_text){ .in[0] = arena_text(&f->plan.arena, line) };
	else if (contests > 1)
		st = editor_arrange(f, &index, PROMPT_DELETE);
	if (st != ST_OK || f->plan.contests < contests)
		return st;
	for (uint16_t i = 0; c->kind != PLAN_MOTION && i < c->options; i++)
		c->option[i].id[0] = '\0';
	names.may_keep = c->options > 0;
	names.first = names.may_keep ? WORDS("First name on the ballot") : names.first;
	if ((st = texts_ask_list(f, &count, &names)) != ST_OK || count == 0)
		return st == ST_OK && names.may_keep ? texts_correct(f, c->options, &names) : st;
	c->options = c->spares = 0;
	c->rules.reopen = 0;
	take_names(c, count);
	editor_fit_rules(c, true);
	return editor_ask_rules(f, c, RULE_STEP_KIND, RULE_STEP_ABSTENTIONS);
}
