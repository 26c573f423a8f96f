/*
 * form_stated.c: collects what the cells of a form, and the option --rule, state about a question.
 *
 * Invariant: no statement replaces another, except that --rule replaces those of the cells.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/text/bounded.h"
#include "common/text/number.h"
#include "tally-server/officer/form/form_slate.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

void form_refuse(struct form *f, uint32_t row, const char *cell, const char *what,
                 const char *option)
{
	if (f->options == NULL || option == NULL)
		findings_mistake(&f->found, row, cell, "%s", what);
	else
		findings_mistake(&f->found, row, cell, "%.300s. Without changing the form, use %s", what,
		                 option);
}

static void refuse_rule(struct form *f, const struct plan_contest *c, uint32_t row,
                        const char *cell, const char *what)
{
	char option[64];

	(void)snprintf(option, sizeof(option), "--rule '%td=...'", c - f->plan.contest + 1);
	form_refuse(f, row, cell, what, option);
}

static struct form_place place_of(const struct form_reading *r, const char *text)
{
	struct form_place at = { .sheet = r->t->name, .text = text, .row = r->t->row[r->row].number };

	table_place(at.cell, r->t, r->row, r->column);
	return at;
}

static void refuse_at(struct form *f, const struct plan_contest *c, const struct form_place *at,
                      const char *what)
{
	char text[FINDING_BYTES];

	(void)bounded_printf(text, sizeof(text), "%s: %s", at->sheet, what); /* it may be cut */
	refuse_rule(f, c, at->row, at->cell, text);
}

void form_note_remark(const struct form_reading *r, const char *remark)
{
	const struct form_place at = place_of(r, remark);

	findings_note(&r->f->found, "%s, %s: \"%s\" was taken for a remark, and changes nothing",
	              at.sheet, at.cell, remark);
}

/* --- the option --rule ------------------------------------------------------------------------ */

/* Returns the rule in "QUESTION=RULE" if QUESTION is this contest's number or title, or NULL. */
static const char *rule_for(const struct form *f, const struct plan_contest *c, const char *given)
{
	const char *title = c->title.in[0] != NULL ? c->title.in[0] : "";
	const size_t digits = strspn(given, "0123456789");
	uint64_t number;

	if (given[digits] == '=' && number_decode(&number, given, digits, LIMIT_CONTESTS) == ST_OK)
		return number == (uint64_t)(c - f->plan.contest) + 1 ? given + digits + 1 : NULL;
	return strncmp(given, title, strlen(title)) == 0 && given[strlen(title)] == '=' ?
	           given + strlen(title) + 1 :
	           NULL;
}

enum { RULE_OF_OPTION = RULE_OF_QUESTION | 1 << RULE_PART_ROLE };

static struct written_rule given_rule(const struct form *f, const struct plan_contest *c)
{
	struct written_rule all = { .parts = 0 };

	for (size_t i = 0; f->options != NULL && i < f->options->rules.count; i++) {
		const char *text = rule_for(f, c, f->options->rules.word[i]);
		struct written_rule rule;
		struct fault ignored; /* state_given reports it */

		if (text != NULL && rule_read(&rule, text, RULE_OF_OPTION, &ignored) == ST_OK)
			(void)rule_merge(&all, &rule); /* state_given reports a conflict */
	}
	return all;
}

unsigned int form_given_parts(const struct form *f, const struct plan_contest *c)
{
	return given_rule(f, c).parts & RULE_OF_QUESTION;
}

enum rule_role form_given_role(const struct form *f, const struct plan_contest *c)
{
	return (enum rule_role)given_rule(f, c).value[RULE_PART_ROLE];
}

/* --- collecting ------------------------------------------------------------------------------- */

static void add(struct form_reading *r, const struct plan_contest *c, struct written_rule rule,
                const struct form_place *at)
{
	struct form_stated *known = &r->stated[c - r->f->plan.contest];
	char text[FINDING_BYTES];
	enum rule_part part;

	if ((part = rule_merge(&known->rule, &rule)) == RULE_PARTS) {
		for (part = 0; part < RULE_PARTS; part++)
			known->at[part] = rule_has(&rule, part) ? *at : known->at[part];
		return;
	}
	(void)bounded_printf(
		text, sizeof(text),
		part == RULE_PART_SHARE ?
			fault_word("the majority \"%.80s\" conflicts with \"%.80s\" (%s, %s)") :
		part == RULE_PART_KIND ?
			fault_word(
				"\"%.80s\" conflicts with \"%.80s\" (%s, %s): write post, motion or poll, and "
				"only one of them for each question") :
			fault_word("\"%.80s\" conflicts with \"%.80s\" (%s, %s)"),
		at->text, known->at[part].text, known->at[part].sheet, known->at[part].cell);
	refuse_at(r->f, c, at, text);
}

void form_state_part(struct form_reading *r, const struct plan_contest *c, enum rule_part part,
                     uint32_t value)
{
	const struct form_place at = place_of(r, table_text(r->t, r->row, r->column));
	struct written_rule rule = { .parts = 1U << part & ~form_given_parts(r->f, c) };

	rule.value[part] = value;
	add(r, c, rule, &at);
}

/* With --rule, only the first word of an unreadable cell still matters, as in "motion, ...". */
static void read_first_word(struct written_rule *out, const char *text, unsigned int allowed)
{
	char word[FOLD_BYTES];
	struct fault ignored;

	(void)bounded_printf(word, sizeof(word), "%.*s", (int)strcspn(text, " ,;:(["), text);
	if (rule_read(out, word, allowed & (1U << RULE_PART_KIND | 1U << RULE_PART_ROLE), &ignored) !=
	    ST_OK)
		*out = (struct written_rule){ .parts = 0 };
}

bool form_state(struct written_rule *out, struct form_reading *r, const struct plan_contest *c,
                const char *text, unsigned int allowed)
{
	const unsigned int given = form_given_parts(r->f, c);
	const struct form_place at = place_of(r, table_text(r->t, r->row, r->column));
	struct written_rule kept;
	struct fault fault;

	if (rule_read(out, text, allowed, &fault) != ST_OK) {
		if (given == 0) {
			if (r->f->found.mistakes == 0) /* the advice is shown with the first error */
				(void)bounded_printf(r->f->found.advice, FINDING_BYTES, "%s", fault.next);
			else if (fault.next[0] != '\0' && strcmp(fault.next, r->f->found.advice) != 0)
				bounded_append(fault.what, sizeof(fault.what), ". ", "%s", fault.next);
			refuse_at(r->f, c, &at, fault.what);
			return false;
		}
		findings_note(&r->f->found, "%s, %s: --rule replaces \"%s\"", at.sheet, at.cell, at.text);
		read_first_word(out, text, allowed);
	}
	if (out->remark[0] != '\0')
		form_note_remark(r, out->remark);
	kept = *out;
	kept.parts &= RULE_OF_QUESTION & (~given | 1U << RULE_PART_KIND);
	add(r, c, kept, &at);
	return true;
}

void form_refuse_cell(const struct form_reading *r, const struct plan_contest *c, const char *what)
{
	const struct form_place at = place_of(r, "");

	if (form_given_parts(r->f, c) == 0)
		refuse_at(r->f, c, &at, what);
}

/* --- applying --------------------------------------------------------------------------------- */

static void state_given(struct form_reading *r, const char *given)
{
	const struct plan *p = &r->f->plan;
	const struct form_place at = { .sheet = "--rule", .text = given };
	const struct plan_contest *c = p->contest;
	const char *text = NULL;
	struct written_rule rule;
	struct fault fault;

	while (c < p->contest + p->contests && (text = rule_for(r->f, c, given)) == NULL)
		c++;
	if (text == NULL)
		findings_mistake(
			&r->f->found, 0, NULL,
			"--rule \"%s\" does not begin with a question's number or title, and \"=\"", given);
	else if (rule_read(&rule, text, RULE_OF_OPTION, &fault) != ST_OK)
		findings_mistake(&r->f->found, 0, NULL, "--rule: %s", fault.what);
	else
		add(r, c, rule, &at);
}

static void apply(struct form *f, struct plan_contest *c, const struct form_stated *s)
{
	const enum rule_part first = rule_has(&s->rule, RULE_PART_SHARE) ? RULE_PART_SHARE :
	                             rule_has(&s->rule, RULE_PART_BASE)  ? RULE_PART_BASE :
	                                                                   RULE_PART_TIE;
	struct fault fault;

	if (rule_has(&s->rule, RULE_PART_KIND))
		c->kind = (enum plan_kind)s->rule.value[RULE_PART_KIND];
	if (form_apply_rule(c, &s->rule, &fault) != ST_OK)
		refuse_at(f, c, &s->at[first], fault.what);
	else if (c->max == 0 && s->at[RULE_PART_SEATS].text != NULL &&
	         s->at[RULE_PART_SEATS].text == s->at[RULE_PART_KIND].text)
		c->max = MIN(c->rules.seats, c->options); /* "post, 3 seats", and "Choose" is empty */
}

void form_apply_stated(struct form_reading *r)
{
	struct form *f = r->f;

	for (size_t i = 0; f->options != NULL && i < f->options->rules.count; i++)
		state_given(r, f->options->rules.word[i]);
	for (uint16_t i = 0; i < f->plan.contests; i++)
		apply(f, &f->plan.contest[i], &r->stated[i]);
}

/* --- other settings that are given twice ------------------------------------------------------ */

void form_check_repeat(const struct form_reading *r, size_t earlier)
{
	const char *first = table_text(r->t, earlier, r->column);
	const struct form_place at = place_of(r, table_text(r->t, r->row, r->column));
	char cell[TABLE_PLACE_BYTES], what[FINDING_BYTES];

	if (first[0] == '\0' || fold_is_same(first, at.text) ||
	    (r->f->options != NULL && r->f->options->takes_last_row))
		return;
	table_place(cell, r->t, earlier, r->column);
	(void)bounded_printf(what, sizeof(what),
	                     fault_word("\"%.80s\" conflicts with \"%.80s\" (%s, %s)"), at.text, first,
	                     at.sheet, cell);
	form_refuse(r->f, at.row, at.cell, what, "--last-row");
}
