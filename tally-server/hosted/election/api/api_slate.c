/*
 * api_slate.c: one post each, unopposed posts and the declaration, for typed questions.
 */
#include "tally-server/hosted/election/api/api_slate.h"

#include "common/define/rule_words.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/nominations/candidates.h"
#include "tally-server/hosted/election/api/nominations/persons.h"
#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/form/form_slate.h"

#include <string.h>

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

	if (!api_is(question, "kind", "people"))
		return false;
	if (candidates_post(question) == 0)
		return json_is_true(json_object_get(question, "is_vacant"));
	if (rules_of(a) == NULL)
		return false;
	read_nominations(&n, a);
	was_called = nominations_post(&n, candidates_post(question)) != NULL;
	nominations_close(&n);
	return was_called;
}

/* --- one post each ---------------------------------------------------------------------------- */

static bool stands_elsewhere(const struct plan *p, const struct plan_contest *c, uint32_t person)
{
	for (const struct plan_contest *other = p->contest; other < p->contest + p->contests; other++)
		if (other != c && form_stands_in(other, person))
			return true;
	return false;
}

/* Only those who stand for several posts keep their `person`. */
static void forget_persons(struct plan *p, bool forgets_all)
{
	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; k < p->contest[i].options; k++) {
			struct plan_option *o = &p->contest[i].option[k];

			if (forgets_all || !stands_elsewhere(p, &p->contest[i], o->person))
				o->person = 0;
		}
}

static json_t *list_persons(const struct plan *p, const uint8_t *question_of)
{
	json_t *by_number = json_object(), *all = json_array();

	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; k < p->contest[i].options; k++) {
			const struct plan_option *o = &p->contest[i].option[k];
			const char *key = FORMAT("%u", o->person);

			if (o->person != 0 && json_object_get(by_number, key) == NULL)
				json_append(all, json_incref(json_put(by_number, key, json_pack(
					"{so s[]}", "name", api_string(o->name.in[0]), "questions"))));
			json_append(json_object_get(json_object_get(by_number, key), "questions"),
			            api_integer(question_of[i]));
		}
	json_decref(by_number);
	return all;
}

/* Takes those who are elected unopposed off a later ballot, and lists them. Returns
 * whether any were taken off. */
static bool leave_out_elected(json_t *listed, const struct api *a, uint16_t index,
                              const uint8_t *question_of)
{
	const json_t *q = json_array_get(candidates_questions(a), question_of[index]);
	struct plan *p = &a->o->form->plan;
	struct plan_contest *c = &p->contest[index];
	const uint16_t typed = c->options;

	for (uint16_t i = 0; i < typed && api_is(rules_of(a), "unopposed", "elected"); i++) {
		const uint16_t k = (uint16_t)(i - (typed - c->options));
		const struct plan_contest *won = form_elected_in(p, c, k);
		const char *name = json_text(json_array_get(json_object_get(q, "options"), i), "name");

		if (won != NULL && form_drop_elected(p, c, k))
			json_append(listed,
			            json_pack("{ss si si si}", "name", name, "question", question_of[index],
			                      "option", i, "elected_in", question_of[won - p->contest]));
	}
	return c->options < typed;
}

size_t api_slate_typed_option(const json_t *slate, size_t question, size_t option)
{
	const json_t *skipped;
	size_t i;

	json_array_foreach(json_object_get(slate, "left_out"), i, skipped)
		option += api_number(skipped, "question") == question &&
		          api_number(skipped, "option") <= option;
	return option;
}

/* --- unopposed posts -------------------------------------------------------------------------- */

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

/* An earlier post can make a later one unopposed, so they are settled in order. */
static void settle_posts(struct api_ballot *b, const struct api *a, const uint8_t *question_of)
{
	json_t *unopposed = json_put(b->slate, "unopposed", json_array());
	json_t *no_vote = json_put(b->slate, "no_vote", json_array());
	json_t *approval = json_put(b->slate, "approval", json_array());
	json_t *left_out = json_put(b->slate, "left_out", json_array());
	struct plan *p = &a->o->form->plan;

	for (uint16_t i = 0; i < p->contests; i++) {
		const json_t *q = json_array_get(candidates_questions(a), question_of[i]);
		struct plan_contest *c = &p->contest[i];
		const bool has_lost_some = leave_out_elected(left_out, a, i, question_of);
		const bool has_candidates = c->options > (c->rules.reopen > 0);

		if (!api_is(q, "kind", "people") || !form_is_unopposed(c) ||
		    (!has_candidates && !has_lost_some && !api_slate_is_vacant(a, q)))
			continue;
		form_settle_unopposed(p, c, api_is(rules_of(a), "unopposed", "vote"));
		if (has_candidates)
			json_append(unopposed, api_integer(question_of[i]));
		if (!c->is_uncontested && c->rules.reopen == 0)
			json_append(approval, api_integer(question_of[i]));
		if (!has_candidates || api_is(rules_of(a), "unopposed", "elected"))
			json_append(no_vote, api_integer(question_of[i]));
	}
}

void api_slate_apply(struct api_ballot *b, const struct api *a, const uint8_t *question_of)
{
	const json_t *rules = rules_of(a);
	struct plan *p = &a->o->form->plan;
	struct nominations n;
	uint64_t posts = 0;

	json_decref(b->slate);
	b->slate = json_object();
	p->counts_again = json_is_true(json_object_get(rules, "recount"));
	if (p->languages == 0)
		p->language[p->languages++] = a->o->language;
	read_nominations(&n, a);
	json_put(b->slate, "pairs", persons_find(a, &n, question_of));
	nominations_close(&n);
	for (uint16_t i = 0; i < p->contests; i++)
		posts |= (uint64_t)(p->contest[i].kind == PLAN_POST) << i;
	b->stands_twice = ballot_doubts_one_post(p, posts, &b->one_post) != NULL;
	forget_persons(p, false);
	json_put(b->slate, "twice", list_persons(p, question_of));
	forget_persons(p, !json_is_true(json_object_get(rules, "one_post")));
	settle_posts(b, a, question_of);
	forget_persons(p, false);
	if (json_array_size(json_object_get(b->slate, "no_vote")) ==
	        json_array_size(candidates_questions(a)) &&
	    p->contests > 0)
		json_put(b->slate, "declaration", declaration_of(a, p));
}

/* --- problems --------------------------------------------------------------------------------- */

static bool is_ballot_unfinished(const struct api *a)
{
	const json_t *problem;
	size_t i;

	json_array_foreach(a->problems, i, problem)
		if (json_is_true(json_object_get(problem, "blocks")) &&
		    (api_is(problem, "field", "/nominations") || api_is(problem, "field", "/title") ||
		     strncmp(json_text(problem, "field"), "/slate/", strlen("/slate/")) == 0))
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
	const json_t *one_post = json_object_get(rules_of(a), "one_post");

	if (one_post == NULL && b->stands_twice)
		api_add_problem(a, "missing", "/slate/one_post", true, &b->one_post);
	if (json_is_true(one_post))
		persons_ask(a, json_object_get(b->slate, "pairs"));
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
