/*
 * api_slate.c: one post each, unopposed posts and the declaration, for typed questions.
 */
#include "tally-server/host/api/api_slate.h"

#include "common/define/rule_words.h"
#include "common/words/words.h"
#include "tally-server/host/api/nominations/candidates.h"
#include "tally-server/officer/form/form_slate.h"

_Static_assert((int)NOMINATIONS_MAX < (int)FORM_KNOWN_PERSONS, "a nomination can number a person");

static const json_t *rules_of(const struct api *a)
{
	return json_object_get(a->draft, "slate");
}

/* Damaged nominations block the start (overview.c), so they count as none here. */
static void read_nominations(struct nominations *n, const struct api *a)
{
	struct fault ignored;

	*n = (struct nominations){ 0 };
	if (nominations_exist(&a->o->dir))
		(void)!nominations_open(n, &a->o->dir, &ignored);
}

bool api_slate_is_vacant(const struct api *a, const json_t *question)
{
	struct nominations n;
	bool was_called;

	if (rules_of(a) == NULL || !api_is(question, "kind", "people"))
		return false;
	if (candidates_post(question) == 0)
		return json_is_true(json_object_get(question, "is_vacant"));
	read_nominations(&n, a);
	was_called = nominations_post(&n, candidates_post(question)) != NULL;
	nominations_close(&n);
	return was_called;
}

/* Numbers each nominated member by their first nomination, whatever their name on the ballot. */
static void number_members(struct plan_contest *c, const json_t *q, const struct nominations *n)
{
	const json_t *option, *other;
	size_t i, k;

	json_array_foreach(json_object_get(q, "options"), i, option) {
		const json_t *entry = nominations_entry(n, api_number(option, "nomination"));

		json_array_foreach(n->entries, k, other)
			if (api_number(entry, "post") != 0 && c->option[i].person == 0 &&
			    api_is(other, "person", json_text(entry, "person")))
				c->option[i].person = (uint32_t)k + 1;
	}
}

/* Lists the people who stand twice. Unless they can hold only one post, the plan forgets them. */
static json_t *list_persons(struct plan *p, const uint8_t *question_of, bool is_one_post)
{
	json_t *by_number = json_object(), *all = json_array();

	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; k < p->contest[i].options; k++) {
			struct plan_option *o = &p->contest[i].option[k];
			const char *key = FORMAT("%u", o->person);

			if (o->person != 0 && json_object_get(by_number, key) == NULL)
				json_append(all, json_incref(json_put(by_number, key, json_pack(
					"{so s[]}", "name", api_string(o->name.in[0]), "questions"))));
			json_append(json_object_get(json_object_get(by_number, key), "questions"),
			            api_integer(question_of[i]));
			o->person = is_one_post ? o->person : 0;
		}
	json_decref(by_number);
	return all;
}

static json_t *declaration_of(const struct api *a, const struct plan *p)
{
	json_t *lines = json_pack("[o]", api_string(p->title.in[0]));
	char text[FORM_DECLARATION_BYTES];

	json_append(lines, json_string(words_in(a->o->language, "No post was contested, so no vote is "
	                                                        "held.")));
	for (uint16_t i = 0; i < p->contests; i++)
		json_append(lines, api_string(form_declare(text, p, &p->contest[i], a->o->language)));
	return lines;
}

void api_slate_apply(struct api_ballot *b, const struct api *a, const uint8_t *question_of)
{
	const json_t *rules = rules_of(a);
	struct plan *p = &a->o->form->plan;
	json_t *unopposed, *no_vote;
	struct nominations n;
	uint64_t posts = 0;

	if (rules == NULL)
		return;
	json_decref(b->slate);
	b->slate = json_object();
	unopposed = json_put(b->slate, "unopposed", json_array());
	no_vote = json_put(b->slate, "no_vote", json_array());
	p->counts_again = json_is_true(json_object_get(rules, "recount"));
	if (p->languages == 0)
		p->language[p->languages++] = a->o->language;
	read_nominations(&n, a);
	for (uint16_t i = 0; i < p->contests; i++) {
		const json_t *q = json_array_get(candidates_questions(a), question_of[i]);
		struct plan_contest *c = &p->contest[i];
		const bool has_candidates = c->options > (c->rules.reopen > 0);

		if (!api_is(q, "kind", "people"))
			continue;
		posts |= 1ULL << i;
		number_members(c, q, &n);
		if (!form_is_unopposed(c) || (!has_candidates && !api_slate_is_vacant(a, q)))
			continue;
		form_settle_unopposed(p, c, api_is(rules, "unopposed", "vote"));
		if (has_candidates)
			json_append(unopposed, api_integer(question_of[i]));
		if (!has_candidates || api_is(rules, "unopposed", "elected"))
			json_append(no_vote, api_integer(question_of[i]));
	}
	nominations_close(&n);
	form_find_persons(p, posts);
	json_put(b->slate, "twice", list_persons(p, question_of,
	                                         json_is_true(json_object_get(rules, "one_post"))));
	if (json_array_size(no_vote) == json_array_size(candidates_questions(a)) && p->contests > 0)
		json_put(b->slate, "declaration", declaration_of(a, p));
}

static bool is_ballot_unfinished(const struct api *a)
{
	const json_t *problem;
	size_t i;

	json_array_foreach(a->problems, i, problem)
		if (json_is_true(json_object_get(problem, "blocks")) &&
		    (api_is(problem, "field", "/nominations") || api_is(problem, "field", "/title") ||
		     api_is(problem, "field", "/slate/one_post")))
			return true;
	return false;
}

static json_t *describe_uncontested(const struct manifest *m)
{
	json_t *all = m->posts_len > m->contests_len ? json_array() : NULL;
	char note[RULE_WORDS_TEXT];

	for (uint16_t k = m->contests_len; k < m->posts_len; k++) {
		const struct manifest_contest *c = &m->contests[k];
		json_t *names = json_array();

		for (uint16_t i = 0; i < c->options_len; i++)
			json_append(names, json_string(c->options[i].name.in[0]));
		json_append(all, json_pack("{ss so ss}", "text", c->title.in[0], "options", names, "note",
		                           rule_uncontested(note, c, m->languages[0])));
	}
	return all;
}

void api_slate_describe(json_t *plan, struct api *a, const struct api_ballot *b)
{
	const json_t *twice = json_array_get(json_object_get(b->slate, "twice"), 0);
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "%s stands for more than one post",
	                json_text(twice, "name"));
	fault_next(&fault, "Say whether one person may hold several.");
	if (twice != NULL && json_object_get(rules_of(a), "one_post") == NULL)
		api_add_problem(a, "missing", "/slate/one_post", true, &fault);
	if (json_array_size(json_object_get(b->slate, "unopposed")) > 0 &&
	    api_is(rules_of(a), "unopposed", ""))
		api_add_blocker(a, "missing", "/slate/unopposed",
		                FAULT_TEXT("say whether unopposed candidates need a vote"));
	if (!b->is_whole || is_ballot_unfinished(a))
		(void)json_object_del(b->slate, "declaration");
	if (json_object_get(b->slate, "declaration") != NULL) {
		(void)json_array_clear(a->problems);   /* neither members nor a key are needed */
		api_add_blocker(a, "uncontested", "/slate",
		                FAULT_TEXT("no post is contested, so no election is needed"));
	}
	if (b->slate != NULL)
		json_put(plan, "slate", json_incref(b->slate));
	if (b->is_whole && b->manifest != NULL && !b->lacks_vote)
		json_put(plan, "uncontested", describe_uncontested(b->manifest));
}
