/*
 * api_ballot.c: builds an election definition from the questions typed into the web console, or
 * from an uploaded spreadsheet form, and compiles it to a manifest. Each error is reported with the
 * draft field that caused it.
 */
#include "tally-server/hosted/election/api/api_ballot.h"

#include "common/define/consequence.h"
#include "common/define/names.h"
#include "common/define/rule_words.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/api/api_disclosure.h"
#include "tally-server/hosted/election/api/api_pictures.h"
#include "tally-server/hosted/election/api/api_reader.h"
#include "tally-server/hosted/election/api/api_slate.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/api/nominations/candidates.h"
#include "tally-server/hosted/election/api/questions/meaning.h"
#include "tally-server/hosted/election/api/run_off/link.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/online/service/test_ballot.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_slate.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

enum { DEFAULT_POINTS = 5, REFUSALS_MAX = 6 };

static const char PLACEHOLDER[] = "…";

/* The state of converting a draft to a struct plan, across attempts that omit faulty parts. */
struct filling {
	struct api *a;
	struct api_ballot *b;
	uint64_t left_out;                     /* bit i: question i has a problem */
	bool has_title, has_bad_description;
	uint8_t question_of[LIMIT_CONTESTS];   /* the draft's question index for each contest */
};

/* An invalid name is left out here, and reported where it was entered. */
static const char *keep_name(struct plan *p, const json_t *object, const char *key)
{
	const char *name = api_text_line(p, object, key);

	return name != NULL && text_check(name, strlen(name), LIMIT_TEXT_BYTES) == ST_OK ? name : NULL;
}

/* Adds the election's settings to the plan, which is the editable form of a definition. */
static enum status complete(struct api *a, bool is_test, size_t members, struct fault *fault)
{
	struct plan *p = &a->o->form->plan;
	enum status st = api_scrutineer_announce(a, fault);

	if (st == ST_OK)
		st = is_test ? test_ballot_complete(a->o, fault) : setup_complete(a->o, members, fault);
	api_disclosure_claim(a, is_test);
	if (st != ST_OK)
		return st;
	p->logo = api_pictures_hash(a->draft, "logo");
	p->claims.organisation = keep_name(p, a->draft, "organisation");
	p->claims.operator = keep_name(p, a->request.head, "operator");
	p->removals = p->lost_codes;   /* the same limit as for replaced codes */
	return ST_OK;
}

/* --- missing values --------------------------------------------------------------------------- */

static void add_missing(struct filling *f, size_t question, const char *part, const char *what)
{
	api_add_blocker(f->a, "missing", FORMAT("/questions/%zu/%s", question, part), what);
	f->left_out |= 1ULL << question;
}

static void add_empty_post(struct filling *f, size_t question)
{
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "question %zu has no candidate yet", question + 1);
	fault_next(&fault, "Call for nominations and accept one, type a name, or remove the question.");
	api_add_problem(f->a, "missing", "/nominations", true, &fault);
	f->left_out |= 1ULL << question;
}

/* Returns the index of the option's group, or the number of groups if the option is in no group. */
static size_t group_of(const json_t *question, const json_t *option)
{
	const json_t *groups = json_object_get(question, "groups");
	size_t i = 0;

	while (i < json_array_size(groups) &&
	       !api_is(json_array_get(groups, i), "name", json_text(option, "group")))
		i++;
	return i;
}

static bool is_reopen(const json_t *option)
{
	return json_is_true(json_object_get(option, "is_reopen"));
}

/* A null awaits the organiser's answer. Drafts with `ballot_checks` leave the key out instead. */
static bool is_unanswered(const struct api *a, const json_t *q, const char *key)
{
	const json_t *value = json_object_get(q, key);

	return json_is_null(value) || (value == NULL && api_number(a->draft, "ballot_checks") > 0);
}

/* The defaults keep an unanswered motion in the preview. */
static void check_motion(struct api *a, size_t index, const json_t *q)
{
	if (strcmp(names_answer(json_text(q, "yes_text")), "no") == 0 ||
	    strcmp(names_answer(json_text(q, "no_text")), "yes") == 0)
		api_add_blocker(a, "invalid", FORMAT("/questions/%zu/yes_text", index),
		                FAULT_TEXT("the answers in favour and against seem to be swapped"));
	if (is_unanswered(a, q, "majority") && api_is(q, "majority_text", ""))
		api_add_blocker(a, "missing", FORMAT("/questions/%zu/majority", index),
		                FAULT_TEXT("say which majority this motion needs"));
	if (is_unanswered(a, q, "majority_of") && !meaning_has_base(q) &&
	    !(api_is(q, "majority", "most") && api_is(q, "majority_text", "")))
		api_add_blocker(a, "missing", FORMAT("/questions/%zu/majority_of", index),
		                FAULT_TEXT("say whether abstentions count towards the majority"));
}

static void find_missing(struct filling *f, size_t index, const json_t *q)
{
	const json_t *options = json_object_get(q, "options"), *groups = json_object_get(q, "groups");
	/* With the rules for posts, an option that re-opens nominations is not a candidate. */
	const bool is_empty = json_array_size(options) == 0 ||
	                      (json_array_size(options) == 1 && is_reopen(json_array_get(options, 0)) &&
	                       json_object_get(f->a->draft, "slate") != NULL);
	const json_t *item;
	size_t i, marked = 0;

	if (names_is_blank(json_text(q, "text")))
		add_missing(f, index, "text", FAULT_TEXT("write the question"));
	if (api_is(q, "kind", "motion")) {
		check_motion(f->a, index, q);
		return;
	}
	if (is_empty && api_slate_is_vacant(f->a, q))
		return;
	if (is_empty && candidates_post(q) != 0) {
		add_empty_post(f, index);
		return;
	}
	if (is_empty)
		add_missing(f, index, "options", FAULT_TEXT("add the names to choose from"));
	json_array_foreach(options, i, item) {
		if (names_is_blank(json_text(item, "name")))
			add_missing(f, index, FORMAT("options/%zu/name", i),
			            FAULT_TEXT("write a name, or remove this line"));
		if (!api_is(item, "group", "") && group_of(q, item) == json_array_size(groups))
			add_missing(f, index, FORMAT("options/%zu/group", i),
			            FAULT_TEXT("choose one of this question's categories"));
		if (is_reopen(item) && ++marked == 2)
			api_add_blocker(f->a, "invalid", FORMAT("/questions/%zu/options", index),
			                FAULT_TEXT("only one option can re-open nominations"));
	}
	json_array_foreach(groups, i, item)
		if (names_is_blank(json_text(item, "name")))
			add_missing(f, index, FORMAT("groups/%zu/name", i),
			            FAULT_TEXT("write a name, or remove this line"));
		else if (api_number(item, "min") == 0 && !json_is_integer(json_object_get(item, "max")))
			add_missing(f, index, FORMAT("groups/%zu/max", i),
			            FAULT_TEXT("give the fewest or the most seats for this category"));
	if (json_object_get(q, "seats") != NULL && api_number(q, "seats") == 0)
		add_missing(f, index, "seats", FAULT_TEXT("say how many are elected"));
}

/* --- filling in struct plan ------------------------------------------------------------------- */

static struct manifest_details details_of(struct plan *p, const json_t *object, const char *key)
{
	return (struct manifest_details){ .description.in = { api_text_long(p, object, key) },
	                                  .link = api_text_line(p, object, "link") };
}

static void fill_options(struct plan *p, struct plan_contest *c, const json_t *q)
{
	const json_t *groups = json_object_get(q, "groups"), *item;
	struct plan_subsets *all = &c->rules.categories;
	size_t i;

	if ((all->at = arena_alloc(&p->arena, json_array_size(groups) + 1, sizeof(*all->at))) == NULL)
		return;   /* the contest has no options then, and is refused */
	json_array_foreach(groups, i, item)
		all->at[all->len++] = (struct plan_subset){
			.name.in = { api_text_line(p, item, "name") }, .min = api_number(item, "min"),
			.has_max = json_is_integer(json_object_get(item, "max")), .max = api_number(item, "max")
		};
	json_array_foreach(json_object_get(q, "options"), i, item) {
		c->option[c->options].name.in[0] = api_text_line(p, item, "name");
		c->option[c->options].picture = api_pictures_hash(item, "picture");
		c->option[c->options++].details = details_of(p, item, "statement");
		all->at[group_of(q, item)].has[i] = true;   /* no group: the spare last entry */
		c->rules.reopen = is_reopen(item) ? c->options : c->rules.reopen;
	}
}

/* NULL unless the question is ranked. */
static const struct count_rule *rule_of(const json_t *q)
{
	return api_is(q, "kind", "motion") ? NULL : count_find(json_text(q, "method"));
}

static void fill_method(struct plan_contest *c, const json_t *q)
{
	const uint32_t seats = api_number(q, "seats") > 0 ? api_number(q, "seats") : 1;
	const uint32_t choices = api_number(q, "choices"), points = api_number(q, "points");

	c->max = seats;
	c->rules.no_further_places = json_is_true(json_object_get(q, "no_further_places"));
	c->order = api_is(q, "order", "rotated") ? ORDER_ROTATED :
	           api_is(q, "order", "shuffled") ? ORDER_SHUFFLED : ORDER_FIXED;
	if ((c->ranked = rule_of(q)) != NULL) {
		c->may_be_equal = plan_is_compared(c) && json_is_true(json_object_get(q, "allows_equal"));
		return;
	}
	c->rules.seats = seats;
	c->max = seats < c->options ? seats : c->options;
	if (api_is(q, "method", "points")) {
		c->rules.each_max = points > 0 ? points : DEFAULT_POINTS;
		c->max = c->options * c->rules.each_max;
	}
	c->max = choices > 0 ? choices : c->max;
}

static void add_answer(struct api *a, struct plan_contest *c, const json_t *q, const char *id,
                       const char *usual)
{
	const char *own = api_text_line(&a->o->form->plan, q, FORMAT("%s_text", id));
	struct plan_option *o = &c->option[c->options++];

	o->name.in[0] = own != NULL ? own : usual;
	(void)snprintf(o->id, sizeof(o->id), "%s", id);
}

static void fill_contest(struct api *a, const json_t *q)
{
	struct plan *p = &a->o->form->plan;
	struct plan_contest *c = &p->contest[p->contests++];
	const bool is_motion = api_is(q, "kind", "motion");

	c->kind = is_motion ? PLAN_MOTION : api_is(q, "kind", "people") ? PLAN_POST : PLAN_POLL;
	c->title.in[0] = api_text_line(p, q, "text");
	c->details = details_of(p, q, "description");
	c->has_no_blank = json_is_false(json_object_get(q, "allows_blank"));
	if (is_motion) {
		add_answer(a, c, q, "yes", words_in(a->o->language, "Yes"));
		add_answer(a, c, q, "no", words_in(a->o->language, "No"));
		c->max = c->rules.seats = 1;
	} else {
		fill_options(p, c, q);
		fill_method(c, q);
	}
	api_quorum_fill(c, a);
	if (c->ranked != NULL)
		return;
	c->rules.min_votes = api_number(q, "min_votes");
	meaning_fill(c, q);
}

/* Votes are weighted if the organiser has chosen a column of weights in the member list. */
static void fill_weights(struct plan *p, const struct api *a)
{
	json_t *findings = json_read(&a->o->dir.work, API_FINDINGS);
	const json_t *weights = json_object_get(findings, "weights");

	p->has_weights = weights != NULL;
	p->weight_decimals = api_number(weights, "decimals");
	json_decref(findings);
}

/* A question that is still incomplete can already be in doubt. */
static enum status check_meaning(struct api *a, size_t index, struct fault *fault)
{
	const enum status st = setup_new_ballot(a->o, fault);

	if (st == ST_OK) {
		fill_weights(&a->o->form->plan, a);
		fill_contest(a, json_array_get(candidates_questions(a), index));
		meaning_check(a, index, a->o->form->plan.contest);
	}
	return st;
}

static enum status fill_plan(struct filling *f, struct fault *fault)
{
	const enum status st = setup_new_ballot(f->a->o, fault);
	struct plan *p = st == ST_OK ? &f->a->o->form->plan : NULL;
	const json_t *q;
	size_t i;

	if (st != ST_OK)
		return st;
	fill_weights(p, f->a);
	p->title.in[0] = f->has_title ? api_text_line(p, f->a->draft, "title") : PLACEHOLDER;
	if (!f->has_bad_description)
		p->description.in[0] = api_text_long(p, f->a->draft, "description");
	json_array_foreach(json_object_get(f->a->draft, "questions"), i, q)
		if ((f->left_out >> i & 1) == 0) {
			f->question_of[p->contests] = (uint8_t)i;
			fill_contest(f->a, q);
		}
	run_off_link_name(p, f->a);
	api_slate_apply(f->b, f->a, f->question_of);
	f->b->lacks_vote = !form_has_vote(p);
	if (f->b->lacks_vote) {   /* the rest can only be checked in an election with a contest */
		p->contests = p->contests < LIMIT_CONTESTS ? p->contests + 1 : LIMIT_CONTESTS;
		p->contest[p->contests - 1] = (struct plan_contest){
			.title.in = { PLACEHOLDER }, .option[0].name.in = { PLACEHOLDER }, .options = 1 };
	}
	return ST_OK;
}

/* Do a motion's `options` say more than yes, no and the blank vote?  Nominees are kept for the
 * case that it becomes a post again. */
static bool has_own_options(const json_t *q)
{
	const json_t *option;
	size_t i;

	json_array_foreach(json_object_get(q, "options"), i, option)
		if (!names_is_blank(json_text(option, "name")) &&
		    names_answer(json_text(option, "name"))[0] == '\0')
			return candidates_post(q) == 0;
	return false;
}

/* Refuses each key that is set, but that the question would ignore. */
static void check_ignored(struct api *a, size_t index, const json_t *q)
{
	const bool is_motion = api_is(q, "kind", "motion"), is_ranked = rule_of(q) != NULL;
	const struct {
		bool is_ignored;
		const char *key;
	} rules[] = {
		{ is_motion && has_own_options(q), "options" },
		{ is_motion && api_number(q, "seats") > 1, "seats" },
		{ is_motion && api_number(q, "choices") > 1, "choices" },
		{ is_motion && !api_is(q, "method", "") && !api_is(q, "method", "most"), "method" },
		{ !is_motion && api_is(q, "method", "") &&
		      (api_number(q, "points") > 0 || json_is_true(json_object_get(q, "allows_equal"))),
		  "method" },
		{ is_ranked && api_number(q, "choices") > 0, "choices" },
		{ is_ranked && !api_is(q, "majority", "") && !api_is(q, "majority", "most"), "majority" },
		{ is_ranked && !api_is(q, "majority_text", ""), "majority_text" },
		{ is_ranked && api_number(q, "min_votes") > 0, "min_votes" },
		{ is_ranked && json_is_false(json_object_get(q, "allows_blank")), "allows_blank" },
		{ is_ranked && json_is_true(json_object_get(q, "allows_equal")) &&
		      rule_of(q)->encoding != ENCODING_PAIRS,
		  "allows_equal" },
	};
	struct fault fault;

	if (is_motion) {
		(void)fault_set(&fault, ST_FORMAT, "a motion has only the answers yes and no");
		fault_next(&fault, "Remove this setting, or choose another kind of question.");
	} else if (!is_ranked) {
		(void)fault_set(&fault, ST_FORMAT, "points and equal ranks need a counting method");
		fault_next(&fault, "Choose the method, or remove that setting.");
	} else {
		(void)fault_set(&fault, ST_FORMAT, "this rule cannot be used for a ranked question");
		fault_next(&fault, "Remove it, or choose another counting method.");
	}
	for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++)
		if (rules[i].is_ignored)
			api_add_problem(a, "ignored", FORMAT("/questions/%zu/%s", index, rules[i].key),
			                true, &fault);
}

/* --- errors from compiling the definition ----------------------------------------------------- */

/* Maps the key of a contest that failed to compile (a glob pattern) to the draft's field, and to
 * advice. "#" stands for the array index in the key. The first match is used. */
static const struct {
	const char *key, *field, *remedy;
} FIELDS[] = {
	{ "title*", "text", NULL },
	{ "description*", "description", NULL },
	{ "options?*].name*", "options/#/name", NULL },
	{ "options?*].description*", "options/#/statement", NULL },
	{ "link", "link", NULL },
	{ "options?*].link", "options/#/link", NULL },
	{ "options", "options", FAULT_TEXT("Change the number of names, or the counting method.") },
	{ "seats", "seats", FAULT_TEXT("Add more names, or lower the number of seats.") },
	{ "max", "choices", FAULT_TEXT("Add more names, or lower this number.") },
	{ "each_max", "points", NULL },
	{ "needed*", "majority",
	  FAULT_TEXT("Remove the majority, or choose another counting method.") },
	{ "reopen", "options",
	  FAULT_TEXT("Remove the option that re-opens nominations, or change the other rules.") },
	{ "no_further_places", "options", NULL },
	{ "min_votes", "min_votes", NULL },
	{ "categories?*].name*", "groups/#/name", NULL },
	{ "categories?*].options", "groups/#/name",
	  FAULT_TEXT("Put at least one name into this category, or remove it.") },
	{ "categories?*].min", "groups/#/min",
	  FAULT_TEXT("Reserve fewer seats for this category.") },
	{ "categories?*].max", "groups/#/max", FAULT_TEXT("Add more seats, or lower this number.") },
	{ "categories*", "groups",
	  FAULT_TEXT("Remove the categories, or choose another counting method.") },
	{ "*", "method", FAULT_TEXT("Change the number of names, or the counting method.") },
};

static void add_refusal(struct filling *f, size_t question, const char *key, struct fault *fault)
{
	const json_t *q = json_array_get(candidates_questions(f->a), question);
	size_t index = strtoul(key + strcspn(key, "0123456789"), NULL, 10), i = 0;
	char field[API_FIELD_BYTES];
	const char *part, *mark;

	while (fnmatch(FIELDS[i].key, key, 0) != 0)
		i++;
	part = FIELDS[i].field;
	if (strncmp(part, "options/", strlen("options/")) == 0) {
		index = api_slate_typed_option(f->b->slate, question, index);
		part = !api_is(q, "kind", "motion") ? part : index == 0 ? "yes_text" : "no_text";
	}
	mark = part + strcspn(part, "#");
	(void)snprintf(field, sizeof(field), "/questions/%zu/%.*s%s%s", question, (int)(mark - part),
	               part, *mark == '#' ? FORMAT("%zu", index) : "", mark + (*mark == '#'));
	fault_next(fault, "%s", fault_word(FIELDS[i].remedy != NULL ? FIELDS[i].remedy :
	                                   FAULT_TEXT("Correct it, or type it again.")));
	api_add_problem(f->a, "invalid", field, true, fault);
	f->left_out |= 1ULL << question;
}

/* Reports a compilation error as a problem of the title or of one question, and omits that from the
 * next attempt. Returns false if the error cannot be attributed to either. */
static bool locate_refusal(struct filling *f, const struct fault *refusal)
{
	static const char CONTESTS[] = "contests[";
	struct refusal why;
	struct fault fault;
	unsigned long contest;
	const char *unsound;
	char *key;

	if (form_try_key(&why, f->a->o->form) == ST_OK) {
		api_add_problem(f->a, "invalid", "/questions", true, refusal);
		return false;
	}
	(void)fault_set(&fault, ST_FORMAT, "%s", why.reason);
	if (strncmp(why.path, "title", strlen("title")) == 0 && f->has_title) {
		fault_next(&fault, "Correct it, or type it again.");
		api_add_problem(f->a, "invalid", "/title", true, &fault);
		f->has_title = false;
		return true;
	}
	if (strncmp(why.path, "description", strlen("description")) == 0) {
		fault_next(&fault, "Correct it, or type it again.");
		api_add_problem(f->a, "invalid", "/description", true, &fault);
		f->has_bad_description = true;
		return true;
	}
	if (strncmp(why.path, CONTESTS, strlen(CONTESTS)) != 0) {
		fault_next(&fault, "Use fewer questions or fewer names.");
		api_add_problem(f->a, "invalid", "/questions", true, &fault);
		return false;
	}
	contest = strtoul(why.path + strlen(CONTESTS), &key, 10) % LIMIT_CONTESTS;
	key += strspn(key, "].");
	unsound = form_unsound(&f->a->o->form->plan.contest[contest]);
	if (strcmp(key, "reopen") != 0 || unsound == NULL) {
		add_refusal(f, f->question_of[contest], key, &fault);
		return true;
	}
	(void)fault_set(&fault, ST_FORMAT, "%s", words_in(f->a->language, unsound));
	api_add_problem(f->a, "unsound", FORMAT("/questions/%u/method", f->question_of[contest]), true,
	                &fault);
	f->left_out |= 1ULL << f->question_of[contest];
	return true;
}

/* This is allowed, but may be a typing mistake. */
static void warn_of_vacancies(const struct filling *f)
{
	const struct plan *p = &f->a->o->form->plan;
	struct fault fault;

	for (uint16_t i = 0; i < p->contests; i++)
		if (plan_lacks_candidates(&p->contest[i])) {
			(void)fault_set(&fault, ST_FORMAT, "question %u has more seats than candidates",
			                f->question_of[i] + 1U);
			fault_next(&fault, "The remaining seats will stay vacant.");
			api_add_problem(f->a, "vacant", FORMAT("/questions/%u/seats", f->question_of[i]), false,
			                &fault);
		}
}

static enum status define_questions(struct api_ballot *b, struct api *a, bool is_test,
                                    struct fault *fault)
{
	const json_t *questions = json_object_get(a->draft, "questions"), *q;
	struct filling f = { .a = a, .b = b,
	                     .has_title = !names_is_blank(json_text(a->draft, "title")) };
	struct fault problem;
	size_t i, len;

	if (!f.has_title)
		api_add_blocker(a, "missing", "/title", FAULT_TEXT("give the election a name"));
	if (json_array_size(questions) == 0)
		api_add_blocker(a, "missing", "/questions", FAULT_TEXT("add a question"));
	json_array_foreach(questions, i, q) {
		find_missing(&f, i, q);
		if (check_meaning(a, i, fault) != ST_OK)
			return ST_NO_MEMORY;
		check_ignored(a, i, q);
	}
	for (i = 0; i < REFUSALS_MAX; i++) {
		const enum status st = fill_plan(&f, fault);

		if (st != ST_OK)
			return st;
		if (complete(a, is_test, dir_number(&a->o->dir.work, STATE_LISTED), &problem) == ST_OK) {
			warn_of_vacancies(&f);
			api_quorum_check(a);
			b->is_whole = f.has_title && !f.has_bad_description && f.left_out == 0 &&
			              json_array_size(questions) > 0;
			return plan_write(&b->definition, &len, &a->o->form->plan) == ST_OK ? ST_OK :
			       api_no_memory(fault);
		}
		if (!locate_refusal(&f, &problem))
			break;
	}
	return ST_OK;
}

/* --- a form ----------------------------------------------------------------------------------- */

struct upload {
	const char *name;
	const uint8_t *bytes;
	size_t len, members;
	bool is_test;
};

/* Parses an uploaded form; runs in the sandboxed child process (api_reader.h). Returns {refusal} if
 * the file is not a form, and otherwise {mistakes, notes, definition}. */
static json_t *read_form(struct api *a, const void *argument)
{
	const struct upload *u = argument;
	json_t *mistakes = json_array(), *notes = json_array();
	const struct findings *found;
	struct fault fault;
	char *text = NULL;
	size_t len;

	if (setup_new_ballot(a->o, &fault) != ST_OK)
		return json_pack("{so}", "refusal", api_explain(&fault));
	if (form_read_bytes(a->o->form, u->name, u->bytes, u->len, &fault) != ST_OK)
		return json_pack("{so}", "refusal", api_explain(&fault));
	found = &a->o->form->found;
	for (size_t i = 0; i < found->mistakes && i < FINDINGS_KEPT; i++)
		json_append(mistakes, json_sprintf("%s (%s)", found->mistake[i].text,
		                                   found->mistake[i].cell));
	for (size_t i = 0; i < found->notes; i++)
		json_append(notes, api_string(found->note[i]));
	if (found->mistakes == 0 &&
	    (complete(a, u->is_test, u->members, &fault) != ST_OK ||
	     plan_write(&text, &len, &a->o->form->plan) != ST_OK))
		json_append(mistakes, api_string(fault.what));
	return json_pack("{so so ss*}", "mistakes", mistakes, "notes", notes, "definition", text);
}

static enum status ask_reader(json_t **answer, struct api *a, const struct upload *u,
                              struct fault *fault)
{
	const enum status st = api_reader_run(answer, a, read_form, u, "", fault);
	const json_t *refusal = json_object_get(*answer, "refusal");

	if (refusal == NULL)
		return st;
	(void)fault_set(fault, ST_FORMAT, "%s", json_text(refusal, "what"));
	fault_next(fault, "Download the empty form, fill it in, and upload that.");
	return ST_FORMAT;
}

enum status api_ballot_check_form(struct api *a, const char *name, const uint8_t *bytes, size_t len,
                                  struct fault *fault)
{
	json_t *answer;
	const enum status st = ask_reader(&answer, a, &(struct upload){ name, bytes, len, 0, true },
	                                  fault);

	json_decref(answer);
	return st;
}

static void add_findings(struct api *a, const json_t *texts, bool blocks)
{
	struct fault fault;
	const json_t *text;
	size_t i;

	json_array_foreach(texts, i, text) {
		(void)fault_set(&fault, ST_FORMAT, "%s",
		                json_is_string(text) ? json_string_value(text) : "");
		if (blocks)
			fault_next(&fault, "Correct the form, and upload it again.");
		api_add_problem(a, blocks ? "invalid" : "note", "/form", blocks, &fault);
	}
}

static void refuse_typed_quorum(struct api *a)
{
	static const char *const KEYS[] = { "quorum", "quorum_share", "quorum_weight_share" };
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "with a form, only the form's quorum applies");
	fault_next(&fault, "Write the quorum on the sheet \"Rules\", and remove it here.");
	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++)
		if (api_number(a->draft, KEYS[i]) > 0 || json_is_object(json_object_get(a->draft, KEYS[i])))
			api_add_problem(a, "ignored", FORMAT("/%s", KEYS[i]), true, &fault);
}

static enum status define_form(struct api_ballot *b, struct api *a, bool is_test,
                               struct fault *fault)
{
	const struct dir *work = &a->o->dir.work;
	char name[TALK_LINE];
	struct upload u = { .name = name,
		                .members = dir_number(work, STATE_LISTED),
		                .is_test = is_test };
	json_t *answer = NULL;
	uint8_t *bytes;
	enum status st = dir_read(work, API_FORM, &bytes, &u.len, API_FILE_BYTES);

	if (st != ST_OK)
		return fault_set(fault, ST_IO, "%s cannot be read: %s", API_FORM, fault_reason(st));
	(void)dir_get(work, name, sizeof(name), API_FORM_NAME);
	u.bytes = bytes;
	if (ask_reader(&answer, a, &u, fault) != ST_OK)
		api_add_problem(a, "invalid", "/form", true, fault);
	add_findings(a, json_object_get(answer, "mistakes"), true);
	refuse_typed_quorum(a);
	add_findings(a, json_object_get(answer, "notes"), false);
	if ((b->is_whole = !api_is(answer, "definition", "")) &&
	    (b->definition = strdup(json_text(answer, "definition"))) == NULL)
		st = api_no_memory(fault);
	json_decref(answer);
	free(bytes);
	return st;
}

/* --- typed questions or a form ---------------------------------------------------------------- */

/* A malicious form may have compromised the child process that parsed it, so the definition is
 * checked here. Compilation refuses one that names any file but the placeholder public-key files,
 * and the voting address and closing time must match the settings. */
enum status api_ballot_make(struct api_ballot *out, struct api *a, bool is_test,
                            struct fault *fault)
{
	const struct manifest_remote *remote;
	enum status st;

	*out = (struct api_ballot){ .definition = NULL };
	st = dir_has(&a->o->dir.work, API_FORM) ? define_form(out, a, is_test, fault) :
	                                          define_questions(out, a, is_test, fault);
	if (st == ST_OK && out->is_whole && !is_test)
		st = run_off_link_define(&out->definition, a, fault);
	out->is_whole = api_pictures_check(a) && out->is_whole;
	if (st != ST_OK || out->definition == NULL ||
	    (st = form_compile_text(&out->manifest, out->definition, strlen(out->definition),
	                            fault)) != ST_OK)
		return st;
	remote = &out->manifest->remote;
	if (remote->gateways_len == 1 &&
	    strcmp(remote->gateways[0], a->o->answer[ANSWER_ADDRESS]) == 0 &&
	    (is_test || out->manifest->day.closes == (a->o->paper.until != 0 ? a->o->paper.until :
	                                              answer_time(a->o, ANSWER_CLOSES))))
		return ST_OK;
	return fault_set(fault, ST_INTERNAL, "the process that reads the file ended unexpectedly");
}

enum status api_ballot_check_call(struct api *a, struct fault *fault)
{
	const json_t *q;
	size_t i;

	(void)json_array_clear(a->problems);
	json_array_foreach(candidates_questions(a), i, q) {
		if (candidates_post(q) != 0 && check_meaning(a, i, fault) != ST_OK)
			return ST_NO_MEMORY;
		if (json_is_true(json_object_get(json_array_get(a->problems, 0), "blocks")))
			return api_refuse_first_problem(a, fault);
	}
	return ST_OK;
}

bool api_ballot_draw_order(json_t *draft)
{
	const json_t *q;
	bool has_drawn = false;
	size_t i;

	json_array_foreach(json_object_get(draft, "questions"), i, q) {
		json_t *options = json_object_get(q, "options");

		for (size_t n = json_array_size(options); api_is(q, "order", "drawn") && n > 1; n--) {
			const size_t k = rng_below((uint32_t)n);
			json_t *drawn = json_incref(json_array_get(options, k));

			(void)json_array_set(options, k, json_array_get(options, n - 1));
			(void)json_array_set_new(options, n - 1, drawn);
			has_drawn = true;
		}
	}
	return has_drawn;
}

void api_ballot_free(struct api_ballot *b)
{
	manifest_free(b->manifest);
	free(b->definition);
	json_decref(b->slate);
	*b = (struct api_ballot){ .definition = NULL };
}

size_t api_ballot_question(const struct api_ballot *b, size_t contest)
{
	const json_t *skipped;
	size_t i;

	json_array_foreach(json_object_get(b->slate, "no_vote"), i, skipped)
		contest += (size_t)json_integer_value(skipped) <= contest;
	return contest;
}

json_t *api_ballot_questions(const struct api_ballot *b)
{
	json_t *questions = json_array();

	for (size_t k = 0; k < b->manifest->contests_len && !b->lacks_vote; k++) {
		const struct manifest_contest *c = &b->manifest->contests[k];
		const size_t index = api_ballot_question(b, k);
		json_t *names = json_array();

		/* sure_len counts the options without placeholder candidates. */
		for (uint16_t i = 0; i < c->sure_len; i++)
			json_append(names, json_string(c->options[i].name.in[0]));
		json_append(questions, json_pack("{ss so so*}", "text", c->title.in[0], "options", names,
		                                 "draft_question", index == k ? NULL : api_integer(index)));
	}
	return questions;
}

/* The console lists a draft's other conditions itself, but not a number of votes that is part of
 * `majority_text`. */
static const char *main_rule(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                             const char *language)
{
	if (c->outcome.min_votes > 0)
		return consequence_text(out, c, 0, language);
	(void)consequence_paragraph(out, c, 0, 0, language);
	return out;
}

json_t *api_ballot_consequences(const struct api_ballot *b, const struct api *a)
{
	json_t *all = json_array();
	char text[CONSEQUENCE_TEXT];

	for (size_t i = 0; i < json_array_size(candidates_questions(a)); i++)
		json_append(all, json_string(""));
	for (size_t k = 0; k < b->manifest->contests_len && !b->lacks_vote; k++)
		(void)json_array_set_new(all, api_ballot_question(b, k),
		                         api_string(
									 main_rule(text, &b->manifest->contests[k], a->language)));
	return all;
}

json_t *api_ballot_lines(const struct manifest *m, const char *language)
{
	json_t *lines = json_array();
	char text[RULE_SENTENCE_TEXT], consequence[CONSEQUENCE_TEXT];

	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++) {
		json_append(lines, json_string(c->title.in[0]));
		for (uint16_t i = 0; i < c->sure_len; i++)
			json_append(lines, json_sprintf("– %s", c->options[i].name.in[0]));
		json_append(lines, api_string(consequence_text(consequence, c, 0, language)));
		if (rule_words_signed(text, c, language)[0] != '\0')
			json_append(lines, json_string(text));
		for (unsigned int i = 0; rule_sentence(text, c, i, 0, language); i++)
			json_append(lines, json_string(text));
	}
	json_append(lines, json_string(words_in(language, "The dates, the trustees and the fewest "
	                                        "votes for a result are not taken from the form.")));
	return lines;
}
