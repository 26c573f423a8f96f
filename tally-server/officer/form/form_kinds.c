/*
 * form_kinds.c: reads the columns "Post or motion" and "Same person as" of the sheet "Ballot".
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/define/names.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_slate.h"

#include <string.h>

/* Reads what may follow the kind, as in "motion, two thirds, all ballots". */
static void read_majority(const struct form_reading *r, uint16_t contest, const char *rest)
{
	char part[FOLD_BYTES];
	struct fault fault;

	for (unsigned int i = 0; form_next(part, &rest) != NULL; i++)
		if (form_set_rule(r->f, contest, i == 0 ? "majority" : "majority_of", part, &fault) !=
		    ST_OK)
			form_mistake(r, "%s", fault.what);
}

/* `option` is that of the current row, from 1, or 0. */
static void read_kind(struct form_reading *r, struct plan_contest *c, uint16_t option)
{
	const uint16_t index = (uint16_t)(c - r->f->plan.contest);
	const char *rest = table_text(r->t, r->row, r->column);
	struct form_answers *answers = &r->motion[index];
	char part[FOLD_BYTES], word[FOLD_BYTES];
	enum plan_kind kind;

	if (form_next(part, &rest) == NULL)
		return;
	form_word(word, part);
	if (strcmp(word, "abstention") == 0) {
		answers->abstain = option;
		return;
	}
	kind = strcmp(word, "post") == 0   ? PLAN_POST :
	       strcmp(word, "motion") == 0 ? PLAN_MOTION :
	       strcmp(word, "poll") == 0   ? PLAN_POLL :
	                                     PLAN_UNSAID;
	if (kind == PLAN_UNSAID || (c->kind != PLAN_UNSAID && c->kind != kind)) {
		form_mistake(r,
		             "\"%s\": write post, motion or poll, and only one of them for each "
		             "question",
		             part);
		return;
	}
	if (c->kind == PLAN_UNSAID) {
		answers->yes = option;
		answers->row = r->row;
	}
	c->kind = kind;
	read_majority(r, index, rest);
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
	uint16_t no = 0, against = 0;

	for (uint16_t i = 0; i < c->options; i++)
		if (i + 1 != marked->yes && i + 1 != marked->abstain && !is_word_for(c, i, "abstain")) {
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
		r->row = r->motion[i].row;
		if (r->f->plan.contest[i].kind == PLAN_MOTION)
			complete_motion(r, &r->f->plan.contest[i], &r->motion[i]);
	}
}
