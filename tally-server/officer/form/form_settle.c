/*
 * form_settle.c: applies a form's rules for posts and motions to its ballot, and notes what was
 * understood.  Where the form does not say what a question is, its answers' words decide.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/define/names.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_slate.h"

#include <stdio.h>
#include <string.h>

/* --- posts ------------------------------------------------------------------------------------ */

static bool is_answer(const char *name)
{
	bool answer;

	return form_yes(&answer, name) == ST_OK || strcmp(names_answer(name), "yes") == 0 ||
	       fold_is_same(name, "Dafür");
}

bool form_may_be_post(const struct plan_contest *c)
{
	return c->title.in[0] != NULL && c->rules.budget == 0 && c->rules.method == METHOD_NONE;
}

bool form_is_post(const struct plan_contest *c)
{
	for (uint16_t i = 0; c->kind == PLAN_UNSAID && i < c->options; i++)
		if (c->option[i].name.in[0] != NULL && is_answer(c->option[i].name.in[0]))
			return false;
	return form_may_be_post(c) && (c->kind == PLAN_POST || c->kind == PLAN_UNSAID);
}

uint64_t form_posts(const struct form *f)
{
	uint64_t posts = 0;

	for (uint16_t i = 0; i < f->plan.contests; i++) {
		const struct plan_contest *c = &f->plan.contest[i];

		if (form_is_post(c) && (c->kind == PLAN_POST || f->has_slate_rules))
			posts |= 1ULL << i;
	}
	return posts;
}

const struct plan_contest *form_first_unopposed(const struct plan *p)
{
	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		if (c->kind == PLAN_POST && c->options > 0 && form_is_unopposed(c))
			return c;
	return NULL;
}

/* --- doubts ----------------------------------------------------------------------------------- */

static bool has_name(const struct plan_contest *c, const char *name)
{
	for (uint16_t i = 0; i < c->options; i++)
		if (form_match_names(c->option[i].name.in[0], name) == FORM_NAMES_EQUAL)
			return true;
	return false;
}

static bool has_answers_of(const struct plan_contest *c, const struct plan_contest *other)
{
	for (uint16_t i = 0; i < other->options; i++) {
		const char *name = other->option[i].name.in[0];

		if (strcmp(names_answer(name), "abstain") != 0 && !has_name(c, name))
			return false;
	}
	return true;
}

static bool has_people(const struct plan_contest *c)
{
	for (uint16_t i = 0; c->kind != PLAN_POST && i < c->options; i++)
		if (answer_name_meaning(c->option[i].name.in[0]) == ANSWER_NAME_ORDINARY &&
		    !form_is_full_name(c->option[i].name.in[0]))
			return false;
	return true;
}

/* Refuses two questions of unknown kind that look like motions with the same answers. */
static bool refuse_twins(struct form *f, const struct form_namesakes *pair)
{
	const struct plan_contest *a = pair->earlier_post, *b = pair->post;
	char option[64];
	struct fault fault;

	if (has_people(a) || has_people(b) || b->options < 2 || !has_answers_of(a, b) ||
	    !has_answers_of(b, a))
		return false;
	(void)fault_set(&fault, ST_FORMAT,
	                "\"%s\" and \"%s\" have the same answers. Is \"%s\" a person? On the sheet "
	                "\"Ballot\", write post or motion for both questions in a column \"Post or "
	                "motion\"",
	                a->title.in[0], b->title.in[0], pair->option->name.in[0]);
	(void)snprintf(option, sizeof(option), "--rule %td=post", b - f->plan.contest + 1);
	form_refuse(f, f->contest_row[b - f->plan.contest], NULL, fault.what, option);
	return true;
}

static enum status judge_namesakes(void *form, const struct form_namesakes *pair)
{
	const char *earlier = pair->earlier->name.in[0], *name = pair->option->name.in[0];
	struct form *f = form;

	if (pair->match == FORM_NAMES_EQUAL && refuse_twins(f, pair))
		return ST_FORMAT;
	if (pair->match == FORM_NAMES_EQUAL)
		pair->option->same_as = earlier;
	else
		findings_mistake(&f->found, f->contest_row[pair->post - f->plan.contest], NULL,
		                 "are \"%s\" and \"%s\" one person? On the sheet \"Ballot\", add a column "
		                 "\"Same person as\". Beside the later name, write the earlier one, or "
		                 "nobody",
		                 earlier, name);
	return ST_OK;
}

/* A post with an answer such as "No" looks like a motion, which a person could win as well. */
static void refuse_false_motion(struct form *f, const struct plan_contest *c, uint64_t posts)
{
	for (uint16_t k = 0; c->kind == PLAN_UNSAID && form_may_be_post(c) && k < c->options; k++)
		for (uint16_t i = 0; i < f->plan.contests; i++)
			if ((posts >> i & 1) != 0 && has_name(&f->plan.contest[i], c->option[k].name.in[0]) &&
			    answer_name_meaning(c->option[k].name.in[0]) == ANSWER_NAME_ORDINARY &&
			    !is_answer(c->option[k].name.in[0])) {
				findings_mistake(
					&f->found, f->contest_row[c - f->plan.contest], NULL,
					"\"%s\" looks like a motion, but %s also stands for \"%s\". In the "
					"column \"Post or motion\", say which it is",
					c->title.in[0], c->option[k].name.in[0], f->plan.contest[i].title.in[0]);
				return;
			}
}

void form_check_persons(struct form *f)
{
	const struct plan_contest *unopposed = form_first_unopposed(&f->plan);
	const uint64_t posts = form_posts(f);
	const struct plan_contest *again;
	struct fault doubt;

	if (f->needs_vote == FORM_UNSAID && unopposed != NULL)
		findings_mistake(&f->found, f->contest_row[unopposed - f->plan.contest], NULL,
		                 "\"%s\" is unopposed. On the sheet \"Election\", answer \"Unopposed "
		                 "candidates need a vote\" with yes or no",
		                 unopposed->title.in[0]);
	if (f->one_post == FORM_UNSAID &&
	    (again = ballot_doubts_one_post(&f->plan, posts, &doubt)) != NULL)
		findings_mistake(&f->found, f->contest_row[again - f->plan.contest], NULL,
		                 "%s. On the sheet \"Election\", answer \"One post each\" with yes or no",
		                 doubt.what);
	if (f->one_post != FORM_YES ||
	    form_visit_namesakes(&f->plan, posts, judge_namesakes, f) != ST_OK)
		return;
	for (uint16_t i = 0; i < f->plan.contests; i++)
		if ((posts >> i & 1) == 0)
			refuse_false_motion(f, &f->plan.contest[i], posts);
}

/* --- applying the rules ----------------------------------------------------------------------- */

static void drop_elected(struct form *f, struct plan_contest *c)
{
	for (uint16_t i = c->options; i-- > 0;) {
		const struct plan_contest *won = form_elected_in(&f->plan, c, i);
		const char *name = c->option[i].name.in[0];

		if (form_drop_elected(&f->plan, c, i))
			findings_note(&f->found,
			              "%s is unopposed for \"%s\", and so no longer stands for "
			              "\"%s\"",
			              name, won->title.in[0], c->title.in[0]);
	}
}

static void note_person(struct form *f, const struct plan_contest *c, const struct plan_option *o)
{
	for (const struct plan_contest *post = f->plan.contest; o->person != 0 && post < c; post++)
		for (const struct plan_option *e = post->option; e < post->option + post->options; e++)
			if (e->person == o->person && strcmp(e->name.in[0], o->name.in[0]) == 0)
				findings_note(&f->found, "if %s wins \"%s\", they are not counted for \"%s\"",
				              o->name.in[0], post->title.in[0], c->title.in[0]);
			else if (e->person == o->person)
				findings_note(&f->found, "if %s wins \"%s\", %s is not counted for \"%s\"",
				              e->name.in[0], post->title.in[0], o->name.in[0], c->title.in[0]);
}

static void note_contest(struct form *f, const struct plan_contest *c)
{
	const char *unsound = form_unsound(c);
	char text[FORM_DECLARATION_BYTES];

	if (c->is_uncontested)
		findings_note(&f->found, "no vote is held. %s",
		              form_declare(text, &f->plan, c, words_locale()));
	for (const struct plan_option *o = c->option; o < c->option + c->options; o++)
		note_person(f, c, o);
	if (unsound != NULL)
		findings_mistake(&f->found, f->contest_row[c - f->plan.contest], NULL, "%s: %s",
		                 c->title.in[0], fault_word(unsound));
}

/* Notes are not shown together with an error, so the advice says who is elected, if that fits. */
static void refuse_election(struct form *f)
{
	char *advice = f->found.advice, text[FORM_DECLARATION_BYTES];
	bool fits = true;

	findings_mistake(&f->found, 0, NULL, "no post is contested, so no election is needed");
	advice[0] = '\0';
	for (uint16_t i = 0; fits && i < f->plan.contests; i++)
		fits = bounded_printf(advice + strlen(advice), FINDING_BYTES - strlen(advice), "%s%s",
		                      i > 0 ? " " : "",
		                      form_declare(text, &f->plan, &f->plan.contest[i], words_locale()));
	if (!fits)
		advice[0] = '\0';
}

void form_settle(struct form *f)
{
	const uint64_t posts = form_posts(f);
	struct plan *p = &f->plan;

	if (f->one_post == FORM_YES)
		form_find_persons(p, posts);
	for (uint16_t i = 0; i < p->contests; i++) {
		struct plan_contest *c = &p->contest[i];
		const char *abstention = form_settle_abstention(c);

		if (abstention != NULL)
			findings_note(&f->found,
			              "in \"%s\", the blank vote takes the place of \"%s\", which cannot win",
			              c->title.in[0], abstention);
		if ((posts >> i & 1) == 0)
			continue;
		c->rules.seats = form_seats(c);
		drop_elected(f, c);
		if ((f->needs_vote != FORM_UNSAID || c->options == 0) && form_is_unopposed(c))
			form_settle_unopposed(p, c, f->needs_vote == FORM_YES);
	}
	for (struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		note_contest(f, c);
		if (!c->is_uncontested && (f->one_post != FORM_UNSAID || c->kind != PLAN_UNSAID))
			ballot_doubts_confirm_namesakes(p, c);
	}
	if (p->contests > 0 && !form_has_vote(p))
		refuse_election(f);
}
