/*
 * form_kinds.c: reads the columns "Post or motion" and "Same person as" of the sheet "Ballot".
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/define/names.h"
#include "tally-server/officer/form/form_slate.h"

#include <string.h>

static void read_role(const struct form_reading *r, struct plan_contest *c, uint16_t option,
                      enum rule_role role)
{
	switch (role) {
	case RULE_ROLE_UNSAID:
		break;
	case RULE_ROLE_CANDIDATE:
		c->option[option].as_written = c->option[option].name.in[0];
		break;
	case RULE_ROLE_ABSTAINS:
		r->stated[c - r->f->plan.contest].abstains[option] = true;
		break;
	case RULE_ROLE_REOPENS:
		if (c->rules.reopen > 0)
			form_mistake(r, "only one option can re-open nominations");
		c->rules.reopen = option + 1U;
		break;
	}
}

/* Reads a cell such as "motion, two thirds" or "abstention".  `option` is that of the current row,
 * from 1, or 0. */
static void read_kind(struct form_reading *r, struct plan_contest *c, uint16_t option)
{
	struct form_answers *answers = &r->motion[c - r->f->plan.contest];
	struct written_rule rule;
	struct fault fault;

	if (table_text(r->t, r->row, r->column)[0] == '\0' ||
	    !form_state(&rule, r, c, form_cell_text(r), RULE_OF_QUESTION | 1U << RULE_PART_ROLE))
		return;
	if (!rule_has(&rule, RULE_PART_KIND) && !rule_has(&rule, RULE_PART_ROLE) &&
	    (rule.parts != 0 || rule.remark[0] == '\0') && c->kind == PLAN_UNSAID) {
		(void)fault_set(&fault, ST_FORMAT,
		                "\"%s\": write post, motion or poll, and only one of them for each "
		                "question",
		                table_text(r->t, r->row, r->column));
		form_refuse_cell(r, c, fault.what);
	}
	if (option > 0)
		read_role(r, c, option - 1, (enum rule_role)rule.value[RULE_PART_ROLE]);
	if (rule_has(&rule, RULE_PART_KIND) && c->kind == PLAN_UNSAID) {
		*answers = (struct form_answers){ option, r->row };
		c->kind = (enum plan_kind)rule.value[RULE_PART_KIND];
	}
}

static void read_same_person(const struct form_reading *r, struct plan_contest *c)
{
	const char *said = table_text(r->t, r->row, r->column);
	struct plan_option *o = &c->option[c->options - 1];
	char word[FOLD_BYTES];

	if (said[0] == '\0')
		return;
	said = form_keep(r, said);
	for (const struct plan_contest *post = r->f->plan.contest; post < c; post++)
		for (const struct plan_option *e = post->option; e < post->option + post->options; e++)
			if (form_match_names(e->name.in[0], said) == FORM_NAMES_EQUAL)
				o->same_as = e->name.in[0];
	form_word(word, said);
	if (o->same_as == NULL && strcmp(word, "nobody") == 0)
		o->same_as = "";
	if (o->same_as == NULL)
		form_mistake(r,
		             "\"%s\" is not a name in an earlier question.  Copy that name, or write "
		             "nobody",
		             said);
}

void form_read_kind(struct form_reading *r, size_t heading, struct plan_contest *c, bool has_option)
{
	r->column = r->kind;
	read_kind(r, c, has_option ? c->options : 0);
	r->column = form_column_of(r->t, heading, "same person as");
	if (has_option)
		read_same_person(r, c);
}

static bool is_word_for(const struct plan_contest *c, uint16_t option, const char *answer)
{
	return strcmp(names_answer(c->option[option].name.in[0]), answer) == 0;
}

static void complete_motion(const struct form_reading *r, struct plan_contest *c,
                            const struct form_answers *marked)
{
	const bool *abstains = r->stated[c - r->f->plan.contest].abstains;
	uint16_t no = 0, against = 0;

	for (uint16_t i = 0; i < c->options; i++)
		if (i + 1 != marked->yes && !abstains[i] &&
		    !answer_name_is_neutral(c->option[i].name.in[0])) {
			no = i;
			against++;
		}
	if (marked->yes == 0 || against != 1 || c->options > 3 || c->spares > 0)
		form_mistake(r, "a motion has one answer in favour, and one against.  If it has a third, "
		                "write abstention beside that");
	else if (is_word_for(c, marked->yes - 1, "no") || is_word_for(c, marked->yes - 1, "abstain") ||
	         is_word_for(c, no, "yes"))
		form_mistake(r, "write motion beside the answer in favour");
	else if (c->ranked != NULL || c->max > 1 || c->rules.seats > 1 || c->rules.reopen > 0 ||
	         !form_may_be_post(c))
		form_mistake(r, "in a motion, voters choose one answer.  It has no seats, lists, budget or "
		                "option to re-open nominations");
	else if (!c->rules.has_needed)
		form_mistake(r, "add the majority that this motion needs, as in \"motion, more than half\" "
		                "or \"motion, two thirds\"");
	else
		form_make_motion(c, marked->yes - 1, no);
}

void form_read_kinds(struct form_reading *r)
{
	r->t = r->ballot;
	r->column = r->kind;
	for (uint16_t i = 0; r->f->found.mistakes == 0 && i < r->f->plan.contests; i++) {
		struct plan_contest *c = &r->f->plan.contest[i];

		if (r->motion[i].row == 0) /* if --rule makes it a motion, the first answer is in favour */
			r->motion[i] = (struct form_answers){ c->options > 0, r->contest_row[i] };
		r->row = r->motion[i].row;
		if (c->kind == PLAN_MOTION)
			complete_motion(r, c, &r->motion[i]);
		for (uint16_t k = c->options; c->kind != PLAN_MOTION && k-- > 0;)
			if (r->stated[i].abstains[k])
				form_make_blank(r->f, c, k);
	}
}
