/*
 * persons.c: joins candidacies into persons, first by member, then by equal and by similar names.
 *
 * Invariants: a person stands once in a post and is at most one member, and two candidacies that
 * were kept apart are never joined through a third.
 */
#include "tally-server/hosted/election/api/nominations/persons.h"

#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/api/nominations/candidates.h"
#include "tally-server/officer/form/form_persons.h"

#include <string.h>

enum { CANDIDACIES_MAX = LIMIT_CONTESTS * LIMIT_OPTIONS, APART_MAX = 4000, PAIRS_MAX = 1000 };

struct candidacy {
	const char *name; /* NULL: this option is no candidate */
	uint8_t contest;
	struct candidacy *person; /* the candidacy that stands for its person */
	uint64_t contests;        /* of that one: bit i is contest i */
	const char *member;       /* of that one: "" unless it is a nominated member */
};

struct matching {
	const struct api *a;
	struct plan *plan;
	const uint8_t *question_of;
	json_t *answers; /* name, other name: true or false */
	json_t *pairs;
	struct candidacy all[CANDIDACIES_MAX], *end;
	struct candidacy *first[LIMIT_CONTESTS];
	uint16_t equal_names[LIMIT_CONTESTS][LIMIT_CONTESTS];
	const struct candidacy *apart[APART_MAX][2];
	size_t apart_count;
};

static void put_answer(json_t *answers, const char *name, const char *other, json_t *is_same)
{
	if (json_object_get(answers, name) == NULL)
		json_put(answers, name, json_object());
	json_put(json_object_get(answers, name), other, json_incref(is_same));
}

static json_t *read_answers(const struct api *a)
{
	struct plan *p = &a->o->form->plan;
	json_t *answers = json_object(), *item;
	size_t i;

	json_array_foreach(json_object_get(json_object_get(a->draft, "slate"), "same_person"), i,
	                   item) {
		const json_t *names = json_object_get(item, "names");
		json_t *both = json_pack("{sO* sO*}", "a", json_array_get(names, 0), "b",
		                         json_array_get(names, 1));
		const char *first = api_text_line(p, both, "a"), *second = api_text_line(p, both, "b");

		if (first != NULL && second != NULL) {
			put_answer(answers, first, second, json_object_get(item, "is_same"));
			put_answer(answers, second, first, json_object_get(item, "is_same"));
		}
		json_decref(both);
	}
	return answers;
}

static void add_contest(struct matching *m, uint8_t contest, const json_t *q,
                        const struct nominations *n)
{
	const struct plan_contest *c = &m->plan->contest[contest];

	m->first[contest] = m->end;
	for (uint16_t i = 0; i < c->options; i++, m->end++) {
		const json_t *typed = json_array_get(json_object_get(q, "options"), i);
		const json_t *entry = nominations_entry(n, api_number(typed, "nomination"));
		const bool is_candidate = api_is(q, "kind", "people") && i + 1U != c->rules.reopen;

		*m->end = (struct candidacy){
			is_candidate ? c->option[i].name.in[0] : NULL, contest, m->end, 1ULL << contest,
			is_candidate && api_number(entry, "post") != 0 ? json_text(entry, "person") : ""
		};
	}
}

/* --- joining ---------------------------------------------------------------------------------- */

static bool can_join(const struct candidacy *x, const struct candidacy *y)
{
	return (x->contests & y->contests) == 0 &&
	       (x->member[0] == '\0' || y->member[0] == '\0' || strcmp(x->member, y->member) == 0);
}

static bool are_apart(const struct matching *m, const struct candidacy *x,
                      const struct candidacy *y)
{
	for (size_t i = 0; i < m->apart_count; i++) {
		const struct candidacy *one = m->apart[i][0]->person, *other = m->apart[i][1]->person;

		if ((one == x && other == y) || (one == y && other == x))
			return true;
	}
	return false;
}

static void join(struct matching *m, struct candidacy *x, const struct candidacy *y)
{
	x->contests |= y->contests;
	x->member = x->member[0] != '\0' ? x->member : y->member;
	for (struct candidacy *c = m->all; c < m->end; c++)
		c->person = c->person == y ? x : c->person;
}

/* Such questions may be motions that were entered as posts. */
static bool have_same_names(const struct matching *m, uint8_t earlier, uint8_t later)
{
	const uint16_t options = m->plan->contest[earlier].options;

	return options > 1 && m->plan->contest[later].options == options &&
	       m->equal_names[earlier][later] >= options;
}

/* One answer covers every pair with these names, so only the first is listed, unless a later one
 * needs that answer. */
static void list_pair(struct matching *m, json_t *pair)
{
	const json_t *names = json_object_get(pair, "names");

	for (size_t i = 0; i < json_array_size(m->pairs); i++) {
		json_t *old = json_array_get(m->pairs, i);

		if (!json_equal(json_object_get(old, "names"), names))
			continue;
		if (json_object_get(pair, "needs_answer") != NULL &&
		    json_object_get(old, "needs_answer") == NULL)
			(void)json_array_set(m->pairs, i, pair);
		json_decref(pair);
		return;
	}
	if (json_array_size(m->pairs) == PAIRS_MAX && json_object_get(pair, "needs_answer") != NULL)
		(void)json_array_remove(m->pairs, PAIRS_MAX - 1);
	if (json_array_size(m->pairs) < PAIRS_MAX)
		(void)json_array_append(m->pairs, pair);
	json_decref(pair);
}

static void compare(struct matching *m, struct candidacy *x, struct candidacy *y,
                    enum form_match match)
{
	const json_t *answer = json_object_get(json_object_get(m->answers, x->name), y->name);
	const bool is_open = answer == NULL &&
	                     (match != FORM_NAMES_EQUAL || have_same_names(m, x->contest, y->contest));
	const bool is_same = answer != NULL ? json_is_true(answer) : !is_open;

	if (!can_join(x->person, y->person) || are_apart(m, x->person, y->person))
		return;
	list_pair(m,
	          json_pack("{s[oo] s[ii] sb so*}", "names", api_string(x->name), api_string(y->name),
	                    "questions", m->question_of[x->contest], m->question_of[y->contest],
	                    "is_same", is_same, "needs_answer", is_open ? json_true() : NULL));
	if (is_same) {
		join(m, x->person, y->person);
	} else if (m->apart_count < APART_MAX) {
		m->apart[m->apart_count][0] = x;
		m->apart[m->apart_count++][1] = y;
	}
}

/* --- the passes ------------------------------------------------------------------------------- */

static void join_members(struct matching *m)
{
	for (struct candidacy *y = m->all; y < m->end; y++)
		for (struct candidacy *x = m->all; y->member[0] != '\0' && x < y; x++)
			if (x->member[0] != '\0' && can_join(x->person, y->person))
				join(m, x->person, y->person);
}

static enum status count_equal(void *context, const struct form_namesakes *pair)
{
	struct matching *m = context;

	if (pair->match == FORM_NAMES_EQUAL)
		m->equal_names[pair->earlier_post - m->plan->contest][pair->post - m->plan->contest]++;
	return ST_OK;
}

static enum status compare_pair(struct matching *m, const struct form_namesakes *pair)
{
	const struct plan_contest *earlier = pair->earlier_post, *post = pair->post;

	compare(m, m->first[earlier - m->plan->contest] + (pair->earlier - earlier->option),
	        m->first[post - m->plan->contest] + (pair->option - post->option), pair->match);
	return ST_OK;
}

static enum status compare_equal(void *context, const struct form_namesakes *pair)
{
	return pair->match == FORM_NAMES_EQUAL ? compare_pair(context, pair) : ST_OK;
}

static enum status compare_similar(void *context, const struct form_namesakes *pair)
{
	return pair->match != FORM_NAMES_EQUAL ? compare_pair(context, pair) : ST_OK;
}

/* The organiser may also join names that are not alike, as after a marriage. */
static void join_answered(struct matching *m)
{
	for (struct candidacy *y = m->all; y < m->end; y++) {
		const json_t *said = y->name == NULL ? NULL : json_object_get(m->answers, y->name);

		for (struct candidacy *x = m->all; said != NULL && x < y; x++)
			if (x->name != NULL && json_is_true(json_object_get(said, x->name)))
				compare(m, x, y, FORM_NAMES_DIFFER);
	}
}

json_t *persons_find(const struct api *a, const struct nominations *n, const uint8_t *question_of)
{
	static struct matching m;
	struct plan *p = &a->o->form->plan;
	uint64_t posts = 0;

	memset(m.equal_names, 0, sizeof(m.equal_names));
	m.a = a;
	m.plan = p;
	m.question_of = question_of;
	m.answers = read_answers(a);
	m.pairs = json_array();
	m.end = m.all;
	m.apart_count = 0;
	for (uint8_t i = 0; i < p->contests; i++) {
		const json_t *q = json_array_get(candidates_questions(a), question_of[i]);

		posts |= (uint64_t)api_is(q, "kind", "people") << i;
		add_contest(&m, i, q, n);
	}
	join_members(&m);
	(void)!form_visit_namesakes(p, posts, count_equal, &m); /* none of these can fail */
	(void)!form_visit_namesakes(p, posts, compare_equal, &m);
	(void)!form_visit_namesakes(p, posts, compare_similar, &m);
	join_answered(&m);
	for (const struct candidacy *c = m.all; c < m.end; c++)
		if (c->person->member[0] != '\0' || c->person->contests != 1ULL << c->contest)
			p->contest[c->contest].option[c - m.first[c->contest]].person = (uint32_t)(c->person -
			                                                                           m.all) +
			                                                                1;
	json_decref(m.answers);
	return m.pairs;
}

/* --- asking ----------------------------------------------------------------------------------- */

void persons_ask(struct api *a, const json_t *pairs)
{
	struct fault fault;
	const json_t *pair;
	size_t i;

	json_array_foreach(pairs, i, pair) {
		const char *first = json_string_value(json_array_get(json_object_get(pair, "names"), 0));
		const char *second = json_string_value(json_array_get(json_object_get(pair, "names"), 1));

		if (json_object_get(pair, "needs_answer") == NULL || first == NULL || second == NULL)
			continue;
		(void)fault_set(&fault, ST_FORMAT, "say whether \"%s\" and \"%s\" are one person", first,
		                second);
		if (form_match_names(first, second) == FORM_NAMES_EQUAL)
			fault_next(&fault, "Two questions have the same answers. If those are not people, "
			                   "change the kind of question.");
		api_add_problem(a, "missing", FORMAT("/slate/same_person/%zu", i), true, &fault);
	}
}
