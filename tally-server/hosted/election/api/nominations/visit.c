/*
 * visit.c: finds the holder of a link, and describes the nominations as that person may see them.
 */
#include "tally-server/hosted/election/api/nominations/visit.h"

#include "tally-server/hosted/election/pictures/picture_store.h"

enum { REQUESTS_EACH = 10, REQUESTS_PER_SUPPORTER = 3 };

enum status visit_open(struct visit *out, struct api *a, struct fault *fault)
{
	const json_t *entry;
	enum status st;
	size_t i;

	*out = (struct visit){ .a = a, .person = api_query(a, "person") };
	if (nominations_exist(&a->o->dir) &&
	    ((st = nominations_open(&out->n, &a->o->dir, fault)) != ST_OK ||
	     (st = nominations_read_members(&out->n, fault)) != ST_OK))
		return st;
	if ((out->member = nominations_member(&out->n, out->person)) != NULL)
		out->name = members_name(out->member);
	json_array_foreach(out->n.entries, i, entry)
		if (api_is(entry, "person", out->person) && nominations_keeps_link(&out->n, entry))
			out->name = json_text(entry, "member");
	if (out->name != NULL)
		return ST_OK;
	if (out->n.record == NULL || out->n.members.count > 0)
		return fault_set(fault, ST_NOT_FOUND, "there is no such nomination");
	(void)fault_set(fault, ST_AGAIN, "the organiser is updating the list of members");
	fault_next(fault, "Try again later. If this lasts, reply to the email that contains "
	           "your link.");
	return ST_AGAIN;
}

bool visit_may_edit(const struct visit *v, const json_t *entry)
{
	return v->a->record == NULL && nominations_may_edit(&v->n, entry) &&
	       (api_number(entry, "post") != 0 || json_object_get(entry, "ballot") != NULL);
}

static bool is_asked_for(const struct visit *v, const json_t *entry)
{
	const uint32_t id = api_number(entry, "id");
	const json_t *request;
	size_t i;

	json_array_foreach(v->n.requests, i, request)
		if (api_number(request, "entry") == id && nominations_is_asked(&v->n, request, v->person))
			return true;
	return false;
}

static const json_t *answer_to(const struct visit *v, const json_t *entry)
{
	return json_object_get(json_object_get(entry, "supporters"), v->person);
}

bool visit_may_support(const struct visit *v, const json_t *entry)
{
	return v->member != NULL && nominations_stands(entry) && api_number(entry, "post") != 0 &&
	       !api_is(entry, "person", v->person) && api_number(v->n.call, "supporters") > 0 &&
	       nominations_member(&v->n, json_text(entry, "person")) != NULL &&
	       (json_is_true(json_object_get(entry, "is_public")) || answer_to(v, entry) != NULL ||
	        is_asked_for(v, entry));
}

static json_t *own_requests(const struct visit *v)
{
	json_t *all = json_array(), *request;
	size_t i;

	json_array_foreach(v->n.requests, i, request)
		if (api_is(request, "from", v->person))
			json_append(all, json_pack("{ss so sb}", "address", json_text(request, "to"),
			                           "post", api_integer(api_number(request, "post")),
			                           "is_proposal", api_number(request, "entry") == 0));
	return all;
}

size_t visit_requests_left(const struct visit *v)
{
	const size_t max = REQUESTS_EACH +
	                   (size_t)REQUESTS_PER_SUPPORTER * api_number(v->n.call, "supporters");
	json_t *own = own_requests(v);
	const size_t used = json_array_size(own);

	json_decref(own);
	return used < max ? max - used : 0;
}

static json_t *proposers_for(const struct visit *v, uint32_t post)
{
	json_t *names = json_array(), *request;
	size_t i;

	json_array_foreach(v->n.requests, i, request)
		if (api_number(request, "post") == post && api_number(request, "entry") == 0 &&
		    nominations_is_asked(&v->n, request, v->person))
			json_append(names, api_string(members_name(
				nominations_member(&v->n, json_text(request, "from")))));
	return names;
}

static json_t *describe_posts(const struct visit *v)
{
	json_t *posts = json_array(), *item;
	size_t i;

	json_array_foreach(json_object_get(v->n.call, "posts"), i, item) {
		const uint32_t post = api_number(item, "post");
		const json_t *q = candidates_question_of_post(v->a, post);
		const uint32_t seats = api_number(q, "seats");

		if (q != NULL && v->member != NULL)
			json_append(posts, json_pack("{so ss ss so so}", "post", api_integer(post),
			                             "title", json_text(item, "title"),
			                             "description", json_text(q, "description"),
			                             "seats", api_integer(seats > 0 ? seats : 1),
			                             "proposers", proposers_for(v, post)));
	}
	return posts;
}

/* Another candidate's number of supporters would show whom this member's proposal has reached. */
static void put_entry(json_t *page, const struct visit *v, const json_t *entry)
{
	const json_t *answer = answer_to(v, entry);

	if (api_is(entry, "person", v->person)) {
		json_t *own = overview_candidacy(v->a, &v->n, entry);

		json_put(own, "may_edit", json_boolean(visit_may_edit(v, entry)));
		json_append(json_object_get(page, "own"), own);
		overview_put_pictures(json_object_get(page, "pictures"), v->a, entry);
	} else if (visit_may_support(v, entry)) {
		json_append(json_object_get(page, "others"), json_pack(
			"{so ss ss ss}", "id", api_integer(api_number(entry, "id")),
			"name", json_text(entry, "member"), "title", json_text(entry, "title"),
			"support", json_is_true(answer) ? "given" : is_asked_for(v, entry) ? "asked" : "none"));
	}
}

enum status visit_reply(const struct visit *v, struct fault *fault)
{
	const json_t *draft = v->a->draft, *entry;
	json_t *page = json_pack(
		"{sO so sb so* so so so ss ss s[] s[] s{}}",
		"election", json_object_get(v->n.record, "sender"), "name", api_string(v->name),
		"needs_name", v->member != NULL && v->member->name[0] == '\0',
		"call", overview_call(v->a, &v->n), "words", api_integer(nominations_word_limit(&v->n)),
		"posts", describe_posts(v), "requests", own_requests(v), "logo", json_text(draft, "logo"),
		"colour", json_text(draft, "colour"), "own", "others", "pictures");
	struct picture logo;
	size_t i;

	json_array_foreach(v->n.entries, i, entry)
		put_entry(page, v, entry);
	if (picture_store_get(&logo, &v->a->o->dir.work, json_text(draft, "logo")))
		overview_put_picture(json_object_get(page, "pictures"), &logo);
	json_put(v->a->response.head, "facts", json_object());   /* the supervisor needs none */
	return api_reply(v->a, API_OK, page, fault);
}

enum status visit_get(struct api *a, struct fault *fault)
{
	struct visit v;
	enum status st = visit_open(&v, a, fault);

	if (st == ST_OK)
		st = visit_reply(&v, fault);
	nominations_close(&v.n);
	return st;
}
