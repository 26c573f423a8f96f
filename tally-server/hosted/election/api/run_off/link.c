/*
 * link.c: stores a run-off's link, and compares the draft and the result with it (link.h).
 */
#include "tally-server/hosted/election/api/run_off/link.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"

#include <stdlib.h>
#include <string.h>

/* Returns the first item whose key has this text, or NULL. */
static json_t *find(const json_t *list, const char *key, const char *text)
{
	for (size_t i = 0; i < json_array_size(list); i++)
		if (api_is(json_array_get(list, i), key, text))
			return json_array_get(list, i);
	return NULL;
}

json_t *run_off_link_new(const struct api *a)
{
	json_t *status = facts_load_status(&a->o->dir);
	json_t *link = json_pack("{ss so ss s[]}", "title", json_text(a->record, "title"), "url",
	                         json_sprintf("%s/result/", a->o->answer[ANSWER_ADDRESS]),
	                         "fingerprint", json_text(status, "fingerprint"), "posts");

	json_decref(status);
	return link;
}

void run_off_link_add(json_t *link, size_t question, const json_t *counted, json_t *usual)
{
	json_t *options, *option;
	size_t i;

	if (api_is(counted, "id", ""))
		return;
	options = json_array();
	json_array_foreach (json_object_get(counted, "options"), i, option)
		if (!api_is(option, "id", ""))
			json_append(options, json_pack("{so ss ss}", "option", api_integer(i), "id",
			                               json_text(option, "id"), "name",
			                               json_text(option, "name")));
	json_append(json_object_get(link, "posts"),
	            json_pack("{so ss ss sO so}", "question", api_integer(question), "id",
	                      json_text(counted, "id"), "text", json_text(counted, "text"), "usual",
	                      usual, "options", options));
}

enum status run_off_link_save(struct api *a, json_t *link, struct fault *fault)
{
	json_put(link, "members", api_integer(dir_number(&a->o->dir.work, STATE_LISTED)));
	return json_save(&a->o->dir.home, API_RUN_OFF, link, fault);
}

void run_off_link_name(struct plan *p, const struct api *a)
{
	json_t *link = json_read(&a->o->dir.home, API_RUN_OFF);

	for (struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		const json_t *post = c->title.in[0] == NULL ?
		                         NULL :
		                         find(json_object_get(link, "posts"), "text", c->title.in[0]);

		if (post == NULL)
			continue;
		(void)snprintf(c->id, sizeof(c->id), "%s", json_text(post, "id"));
		for (struct plan_option *o = c->option; o < c->option + c->options; o++)
			if (o->name.in[0] != NULL)
				(void)snprintf(o->id, sizeof(o->id), "%s",
				               json_text(find(json_object_get(post, "options"), "name",
				                              o->name.in[0]), "id"));
	}
	json_decref(link);
}

/* --- the definition -------------------------------------------------------------------------- */

static json_t *add_change(json_t *changes, const struct api *a, const char *kind,
                          const json_t *post, const json_t *option)
{
	return json_append(changes, json_pack("{ss ss sO* sO*}", "change", kind, "by",
	                                      json_text(a->draft, "contact"), "post",
	                                      json_object_get(post, "id"), "option",
	                                      json_object_get(option, "id")));
}

static bool has_same_majority(const json_t *a, const json_t *b)
{
	const bool is_most = api_is(a, "majority", "") || api_is(a, "majority", "most");

	if (!api_is(a, "majority_text", json_text(b, "majority_text")) ||
	    api_number(a, "min_votes") != api_number(b, "min_votes"))
		return false;
	return is_most ? api_is(b, "majority", "") || api_is(b, "majority", "most") :
	                 api_is(a, "majority", json_text(b, "majority")) &&
	                     api_is(a, "majority_of", json_text(b, "majority_of"));
}

static void compare_post(json_t *changes, struct api *a, const json_t *post, size_t index)
{
	const json_t *q = json_array_get(json_object_get(a->draft, "questions"), index);
	const json_t *usual = json_object_get(post, "usual"), *option;
	struct fault fault;
	size_t i;

	json_array_foreach (json_object_get(post, "options"), i, option) {
		const char *name = json_text(option, "name");
		const bool stands = find(json_object_get(q, "options"), "name", name) != NULL;

		if (stands == (find(json_object_get(usual, "options"), "name", name) != NULL))
			continue;
		if (stands)
			(void)add_change(changes, a, "added", post, option); /* it is complete */
		else
			json_put(add_change(changes, a, "dropped", post, option), "name",
			         json_pack("{ss}", a->o->language, name));
	}
	if (!has_same_majority(q, usual))
		(void)add_change(changes, a, "majority", post, NULL); /* it is complete */
	json_array_foreach (json_object_get(q, "options"), i, option) {
		if (json_is_true(json_object_get(option, "is_reopen")) ||
		    find(json_object_get(post, "options"), "name", json_text(option, "name")) != NULL)
			continue;
		(void)fault_set(&fault, ST_FORMAT, "“%s” cannot take the open seat of the first vote",
		                json_text(option, "name"));
		fault_next(&fault, "Use the name of one of its unelected candidates. For new candidates, "
		                   "hold a new election.");
		api_add_problem(a, "invalid", FORMAT("/questions/%zu/options/%zu/name", index, i), true,
		                &fault);
	}
	if (api_number(q, "seats") > api_number(usual, "seats"))
		api_add_blocker(a, "invalid", FORMAT("/questions/%zu/seats", index),
		                FAULT_TEXT("the first vote did not leave so many seats open"));
}

/* Returns the ids of the link's posts that the definition has, in its order. */
static json_t *compare_posts(json_t *changes, struct api *a, const json_t *link, const json_t *root)
{
	const json_t *questions = json_object_get(a->draft, "questions"), *contest, *post;
	json_t *ids = json_array();
	size_t i;

	for (const char *const *key = ARGV("contests", "uncontested"); *key != NULL; key++)
		json_array_foreach (json_object_get(root, *key), i, contest) {
			post = find(json_object_get(link, "posts"), "id", json_text(contest, "id"));
			for (size_t k = 0; post != NULL && k < json_array_size(questions); k++)
				if (api_is(json_array_get(questions, k), "text", json_text(post, "text"))) {
					json_append(ids, json_string(json_text(post, "id")));
					compare_post(changes, a, post, k);
					break;
				}
		}
	return ids;
}

static void compare_members(json_t *changes, const struct api *a, uint64_t before)
{
	const uint64_t now = dir_number(&a->o->dir.work, STATE_LISTED);
	json_t *change = now == before || before == 0 ? NULL :
	                                                add_change(changes, a, "members", NULL, NULL);

	json_put(change, "added", api_integer(now > before ? now - before : 0));
	json_put(change, "removed", api_integer(now < before ? before - now : 0));
}

static enum status define(char **definition, struct api *a, const json_t *link, struct fault *fault)
{
	json_t *root = json_loads(*definition, 0, NULL), *changes = json_array();
	json_t *ids = compare_posts(changes, a, link, root);
	struct fault problem;

	compare_members(changes, a, json_uint(link, "members"));
	if (json_array_size(ids) == 0) {
		(void)fault_set(&problem, ST_FORMAT, "this run-off no longer has the question “%s”",
		                json_text(json_array_get(json_object_get(link, "posts"), 0), "text"));
		fault_next(&problem, "Put it back, or its winner cannot take the open seat.");
		api_add_problem(a, "invalid", "/questions", true, &problem);
	} else {
		json_put(root, "run_off",
		         json_pack("{ss sO}", "election", json_text(link, "fingerprint"), "posts", ids));
		json_put(root, "run_off_changes",
		         json_array_size(changes) > 0 ? json_incref(changes) : NULL);
	}
	free(*definition);
	*definition = json_dumps(root, JSON_INDENT(2));
	json_decref(ids);
	json_decref(changes);
	json_decref(root);
	return *definition != NULL ? ST_OK : api_no_memory(fault);
}

enum status run_off_link_define(char **definition, struct api *a, struct fault *fault)
{
	json_t *link = json_read(&a->o->dir.home, API_RUN_OFF);
	const enum status st =
		json_array_size(json_object_get(link, "posts")) > 0 ? define(definition, a, link, fault) :
															  ST_OK;

	json_decref(link);
	return st;
}

/* --- the result ------------------------------------------------------------------------------ */

/* An unopposed post is only in the result's `posts`, and only people are named there. */
static json_t *winners_of(const json_t *post, const json_t *result)
{
	const char *text = json_text(post, "text");
	const json_t *counted = find(json_object_get(result, "questions"), "text", text);
	const json_t *seats = find(json_object_get(result, "posts"), "text", text), *option;
	json_t *winners = json_array();
	size_t i;

	json_array_foreach (json_object_get(post, "options"), i, option) {
		const char *name = json_text(option, "name");

		if (api_is(find(json_object_get(counted, "options"), "name", name), "outcome", "elected") ||
		    find(json_object_get(seats, "winners"), "name", name) != NULL)
			json_append(winners, json_incref(json_object_get(option, "option")));
	}
	return winners;
}

json_t *run_off_link_describe(const struct api *a, const json_t *result)
{
	const bool is_announced = result != NULL && json_uint(result, "held_until") == 0;
	json_t *link = json_read(&a->o->dir.home, API_RUN_OFF), *post;
	json_t *questions = json_put(link, "questions", json_array());
	size_t i;

	json_array_foreach(json_object_get(link, "posts"), i, post) {
		const char *text = json_text(post, "text");
		const json_t *seats = find(json_object_get(result, "posts"), "text", text);

		if (find(json_object_get(a->draft, "questions"), "text", text) != NULL)
			json_append(questions,
			            json_pack("{sO so* sO*}", "question", json_object_get(post, "question"),
			                      "winners", is_announced ? winners_of(post, result) : NULL,
			                      "doubt", is_announced ? json_object_get(seats, "doubt") : NULL));
	}
	(void)json_object_del(link, "posts");
	(void)json_object_del(link, "members");
	return link;
}
