/*
 * form_ballot.c: reads the sheet "Ballot" of an election form, which has one candidate or option
 * per row.
 */
#include "tally-server/officer/form/form_impl.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

static void read_district(struct form_reading *r, const char *text, unsigned int contest)
{
	struct plan *p = &r->f->plan;
	char name[FOLD_BYTES], folded[FOLD_BYTES];

	form_word(folded, text);
	if (folded[0] == '\0' || strcmp(folded, "all") == 0) {
		form_note_brackets(r, text);
		r->everywhere |= 1ULL << contest;
		return;
	}
	while (form_next(name, &text) != NULL) {
		bool is_found = false;

		for (uint16_t i = 0; i < p->units; i++) {
			if (!fold_is_same(p->unit[i].name.in[0], name))
				continue;
			p->style[i].contests |= 1ULL << contest;
			is_found = true;
		}
		if (!is_found)
			form_mistake(r, "\"%s\" is not one of the districts on the sheet \"Election\"", name);
	}
}

/* Copies the part of the text that is inside of brackets, with them, or else the rest. */
static void copy_part(char out[static FOLD_BYTES], const char *text, bool is_inside)
{
	unsigned int depth = 0;
	size_t len = 0;

	for (; *text != '\0' && len + 1 < FOLD_BYTES; text++) {
		depth += *text == '(' || *text == '[';
		if ((depth > 0) == is_inside)
			out[len++] = *text;
		depth -= depth > 0 && (*text == ')' || *text == ']');
	}
	out[len] = '\0';
}

/* Reads the brackets beside a keyword as a rule.  `subject` is what the column is about. */
static void read_brackets(struct form_reading *r, const char *subject, const char *text,
                          const struct plan_contest *c)
{
	char inside[FOLD_BYTES], all[2 * FOLD_BYTES];
	struct written_rule rule;

	copy_part(inside, text, true);
	(void)snprintf(all, sizeof(all), "%s%s", subject, inside);
	if (inside[0] != '\0')
		(void)form_state(&rule, r, c, all, RULE_OF_QUESTION | 1U << RULE_PART_ROLE);
}

/* Parses the column "Choose". "2" lets voters choose two names, "in order" makes the contest
 * ranked, and "in order, 2" elects two. In a ranked contest, "compared" selects pairwise
 * comparison, and "equal" also allows equal ranks. A rule's name, such as "meek", selects that
 * rule. */
static void read_choice(struct form_reading *r, const char *text, struct plan_contest *c)
{
	char part[FOLD_BYTES], word[FOLD_BYTES];
	const struct count_rule *named = NULL;
	char keywords[FOLD_BYTES];
	const char *rest = keywords;

	copy_part(keywords, text, false);
	form_word(word, form_next(part, &rest) == NULL ? "" : part);
	c->ranked = plan_default_rule(strcmp(word, FORM_ORDER) == 0, false);
	if (c->ranked == NULL && strpbrk(text, "0123456789") == NULL)
		form_mistake(r,
		             "\"%s\" was not understood. Write how many names a voter may choose, or "
		             "\"in order\" for the single transferable vote",
		             text);
	else if (c->ranked == NULL)
		form_keep_number(r, &c->max, text, LIMIT_OPTIONS);
	while (c->ranked != NULL && form_next(part, &rest) != NULL) {
		form_word(word, part);
		c->may_be_equal |= strcmp(word, FORM_EQUAL) == 0;
		if (strcmp(word, FORM_COMPARED) == 0 || strcmp(word, FORM_EQUAL) == 0)
			c->ranked = plan_default_rule(true, true);
		else if (named == NULL && count_find(word) != NULL)
			named = count_find(word);
		else
			form_keep_number(r, &c->max, part, PLAN_RANKED_MAX - 1);
	}
	if (c->ranked != NULL && c->max > 0)
		form_state_part(r, c, RULE_PART_SEATS, c->max);
	if (c->ranked != NULL)
		read_brackets(r, "", text, c);
	if (named != NULL && plan_is_compared(c) && named->encoding != ENCODING_PAIRS)
		form_mistake(r, "\"%s\" does not compare names in pairs: name only one method",
		             named->name);
	c->ranked = named != NULL ? named : c->ranked;
}

/* Reads one cell, whose column heading is head, into the option or the contest. The contest's
 * settings are read only from its first row. */
static void read_ballot_cell(struct form_reading *r, const char *head, const char *text,
                             struct plan_contest *c, struct plan_option *o, bool is_first)
{
	uint16_t language = form_language_of(&r->f->plan, head);
	char keyword[FOLD_BYTES];
	bool is_blank;

	if (text[0] == '\0')
		return;
	if (language == LIMIT_LANGUAGES)
		form_mistake(r, "this is not one of the election's languages: %s", head);
	else if (form_asks(head, "name on the ballot"))
		o->name.in[language] = form_keep(r, form_cell_text(r));
	else if (!is_first)
		return;
	else if (form_asks(head, "question"))
		c->title.in[language] = form_keep(r, form_cell_text(r));
	else if (form_asks(head, "choose"))
		read_choice(r, text, c);
	else if (form_asks(head, "blank vote")) {
		copy_part(keyword, text, false);
		form_keep_yes(r, &is_blank, keyword);
		read_brackets(r, "blank votes ", text, c);
		c->has_no_blank = !is_blank;
	}
}

/* True if this row starts a second contest with an earlier contest's title. is_last is set if the
 * row would continue the previous contest. */
static bool is_duplicate(const struct form_reading *r, const char *question, unsigned int column,
                         bool is_last)
{
	const struct plan *p = &r->f->plan;

	/* Repeating the title on every row is allowed; repeating it after an empty cell is not. */
	if (is_last)
		return table_text(r->t, r->row - 1, column)[0] == '\0';
	for (uint16_t i = 0; i < p->contests; i++)
		if (question[0] != '\0' && p->contest[i].title.in[0] != NULL &&
		    strcmp(question, p->contest[i].title.in[0]) == 0)
			return true;
	return false;
}

/* Returns the contest to which this row belongs, or NULL after some errors. A new title starts a
 * contest and sets *is_first; an empty or repeated title continues the previous one. */
static struct plan_contest *contest_of(struct form_reading *r, const char *question, bool *is_first)
{
	struct plan *p = &r->f->plan;
	struct plan_contest *last = p->contests == 0 ? NULL : &p->contest[p->contests - 1];
	bool is_named = question[0] != '\0' && last != NULL && last->title.in[0] != NULL;

	*is_first = last == NULL || (is_named && strcmp(question, last->title.in[0]) != 0);
	if (is_named && is_duplicate(r, question, r->column, !*is_first)) {
		form_mistake(r, "this question already appears above.  If it is a different question, "
		             "rename it.  If it is the same, list all its names together and leave this "
		             "cell empty");
		return last;
	}
	if (!*is_first)
		return last;
	if (question[0] == '\0') {
		form_mistake(r, "there is no question above this name");
		return NULL;
	}
	if (p->contests == LIMIT_CONTESTS) {
		form_mistake(r, "an election can have at most %d questions", LIMIT_CONTESTS);
		return NULL;
	}
	return &p->contest[p->contests++];
}

/* A row without a question and a name is unused, even if other cells hold default values. */
static bool is_unused(const struct form_reading *r, unsigned int question, unsigned int name)
{
	return table_text(r->t, r->row, question)[0] == '\0' &&
	       table_text(r->t, r->row, name)[0] == '\0';
}

/* Appends the option. Records an error and returns false if the contest is full. */
static bool add_option(const struct form_reading *r, struct plan_contest *c,
                       const struct plan_option *option)
{
	const uint16_t before = c->options;

	if (plan_is_compared(c) && c->options + c->spares >= PLAN_COMPARED_MAX)
		form_mistake(r, "at most %d names can be compared in pairs", PLAN_COMPARED_MAX);
	else if (c->ranked != NULL && c->options + c->spares >= PLAN_RANKED_MAX)
		form_mistake(r, "at most %d names can be ranked", PLAN_RANKED_MAX);
	else if (c->options + c->spares >= LIMIT_OPTIONS)
		form_mistake(r, "a question can have at most %d names", LIMIT_OPTIONS);
	else
		c->option[c->options++] = *option;
	return c->options > before;
}

/* Adds the option of the current cell, unless it is a placeholder or crossed out. */
static void read_option(struct form_reading *r, size_t heading, struct plan_contest *c,
                        const struct plan_option *option)
{
	char head[FOLD_BYTES];

	form_word(head, option->name.in[0]);
	if (strcmp(head, FORM_FREE) == 0) {
		c->spares++;
		return;
	}
	if (table_is_struck(r->t, r->row, r->column)) {
		findings_note(&r->f->found, "\"%s\" is crossed out and was left off the ballot",
		              option->name.in[0]);
		return;
	}
	for (uint16_t i = 0; i < c->options; i++)
		if (c->option[i].name.in[0] != NULL && option->name.in[0][0] != '\0' &&
		    fold_is_same(c->option[i].name.in[0], option->name.in[0]))
			form_mistake(r, "this name already appears above.  If these are two people, add "
			                "something that tells them apart");
	/* Without the sheet "Rules", columns such as "Cost" may be the officer's own notes. */
	if (add_option(r, c, option) && r->rules != NULL)
		form_read_option_rules(r, heading, c);
}

static void read_ballot_row(struct form_reading *r, size_t heading, unsigned int question,
                            unsigned int district, unsigned int name)
{
	struct plan_option option = { .id = "" };
	struct plan_contest *c;
	char head[FOLD_BYTES];
	uint16_t before;
	bool is_first;

	r->column = question;
	if ((c = contest_of(r, table_text(r->t, r->row, question), &is_first)) == NULL)
		return;
	if (is_first) {
		r->contest_row[r->f->plan.contests - 1] = r->row;
		r->f->contest_row[r->f->plan.contests - 1] = r->t->row[r->row].number;
		form_check_not_struck(r);
	}
	for (r->column = 0; r->column < r->t->row[heading].count; r->column++) {
		form_word(head, table_text(r->t, heading, r->column));
		read_ballot_cell(r, head, table_text(r->t, r->row, r->column), c, &option, is_first);
	}
	r->column = district == TABLE_COLUMNS_MAX ? question : district;
	if (is_first)
		read_district(r, table_text(r->t, r->row, district), r->f->plan.contests - 1U);
	before = c->options;
	r->column = name;
	if (option.name.in[0] != NULL)
		read_option(r, heading, c, &option);
	form_read_kind(r, heading, c, c->options > before);
}

/* Checks that each contest has enough names. choose is the index of the column "Choose", or
 * TABLE_COLUMNS_MAX if there is none. */
static void check_contests(struct form_reading *r, unsigned int question, unsigned int choose)
{
	for (uint16_t i = 0; i < r->f->plan.contests; i++) {
		const struct plan_contest *c = &r->f->plan.contest[i];
		const unsigned int names = (unsigned int)c->options + c->spares;

		r->row = r->contest_row[i];
		r->column = names == 0 || choose == TABLE_COLUMNS_MAX ? question : choose;
		if (names <= MAX(c->max, 1) && (r->f->needs_vote != FORM_UNSAID || c->kind == PLAN_POST))
			continue;   /* it may be vacant or unopposed */
		if (names == 0)
			form_mistake(r, "\"%s\" has no names to choose from.  Add them under \"Name on the "
			             "ballot\", or delete this row", table_text(r->t, r->row, question));
		else if (c->max > names && c->ranked == NULL)
			form_mistake(r, "voters cannot choose %u, because the number of names is only %u",
			             c->max, names);
	}
}

void form_read_ballot(struct form_reading *r)
{
	unsigned int question, district, name;
	size_t heading;

	if (!form_has_heading(r->t, "question", &heading)) {
		r->row = r->column = 0;
		if (r->t->rows > 0)
			form_mistake(r, "there is no column called \"Question\"");
		return;
	}
	form_check_strikes(r);
	question = form_column_of(r->t, heading, "question");
	district = form_column_of(r->t, heading, "for voters in");
	name = form_column_of(r->t, heading, "name on the ballot");
	r->kind = form_column_of(r->t, heading, "post or motion");
	for (r->row = heading + 1; r->row < r->t->rows; r->row++)
		if (!is_unused(r, question, name))
			read_ballot_row(r, heading, question, district, name);
	check_contests(r, question, form_column_of(r->t, heading, "choose"));
}
