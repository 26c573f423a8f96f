/*
 * overview.c: describes the call, each nomination with what it lacks, and the proposals.
 */
#include "tally-server/hosted/election/api/nominations/overview.h"

#include "common/text/clean.h"
#include "common/text/number.h"
#include "common/words/words.h"
#include "crypto/base64.h"
#include "tally-server/hosted/election/online/nominations/call_bounces.h"
#include "tally-server/hosted/election/online/nominations/nomination_mail.h"
#include "tally-server/hosted/election/pictures/picture_store.h"
#include "tally-server/officer/screening/namesakes.h"

#include <ctype.h>
#include <string.h>

static const char FIELD[] = "/nominations";

json_t *overview_call(const struct api *a, const struct nominations *n)
{
	json_t *call = json_object_size(n->call) == 0 ? NULL : json_copy(n->call);

	json_put(call, "closes", api_integer(nominations_deadline(n)));
	json_put(call, "is_open", json_boolean(a->record == NULL && nominations_are_open(n)));
	return call;
}

static json_t *open_lacks(const struct api *a, const struct nominations *n, const json_t *entry)
{
	const bool is_member = api_number(entry, "post") != 0;
	json_t *supporters = nominations_supporters(n, entry), *lacks = json_array();

	if (candidates_question(a, entry) == NULL)
		json_append(lacks, json_string("post"));
	if (is_member && nominations_member(n, json_text(entry, "person")) == NULL)
		json_append(lacks, json_string("membership"));
	if (is_member && json_object_size(supporters) < api_number(n->call, "supporters"))
		json_append(lacks, json_string("supporters"));
	if (clean_count_words(json_text(entry, "statement")) > nominations_word_limit(n))
		json_append(lacks, json_string("length"));
	json_decref(supporters);
	return lacks;
}

static const char *in_lower_case(char out[static FORMAT_BYTES], const char *text)
{
	(void)format_into(out, "%s", text);
	for (char *c = out; *c != '\0'; c++)
		*c = (char)tolower((unsigned char)*c);
	return out;
}

/* Only a member who has no name on the list can type one. */
static bool has_anothers_name(const struct nominations *n, const json_t *entry)
{
	const char *address = json_text(entry, "address");

	if (!api_is(entry, "member", address))
		return false;
	for (enum search_form form = 0; form < SEARCH_FORMS; form++) {
		const uint64_t hash = namesakes_hash(json_text(entry, "name"), form);

		for (size_t i = 0; hash != 0 && i < n->members.count; i++) {
			const struct member *m = &n->members.at[i];

			if (m->name[0] != '\0' && strcmp(m->address, address) != 0 &&
			    namesakes_hash(m->name, form) == hash)
				return true;
		}
	}
	return false;
}

/* The candidate sees only open_lacks, or they could try out who is on the list. */
json_t *overview_lacks(const struct api *a, const struct nominations *n, const json_t *entry)
{
	json_t *lacks = open_lacks(a, n, entry);

	if (has_anothers_name(n, entry))
		json_append(lacks, json_string("name"));
	return lacks;
}

json_t *overview_candidacy(const struct api *a, const struct nominations *n, const json_t *entry)
{
	static const char *const KEYS[] = { "id", "post", "title", "name", "statement", "picture",
	                                    "version", "state", "reason", "is_public", "ballot", NULL };
	json_t *supporters = nominations_supporters(n, entry), *names = json_array(), *name, *out;
	const char *person;

	json_object_foreach(supporters, person, name)
		json_append(names, json_incref(name));
	json_decref(supporters);
	out = json_pack("{so so}", "supporters", names, "lacks", open_lacks(a, n, entry));
	for (const char *const *key = KEYS; *key != NULL; key++)
		(void)json_object_set(out, *key, json_object_get(entry, *key));   /* skips a missing one */
	return out;
}

/* --- requests --------------------------------------------------------------------------------- */

/* Returns, for each address that was proposed, the members who have it. */
static json_t *index_proposed(const struct nominations *n)
{
	json_t *index = json_object(), *value;
	const char *person;
	size_t i;

	json_array_foreach(n->requests, i, value)
		json_put(index, in_lower_case(FORMAT_BUFFER, json_text(value, "to")), json_array());
	json_object_foreach(n->people, person, value)
		json_append(json_object_get(index, in_lower_case(FORMAT_BUFFER,
		                                                 nominations_member(n, person)->address)),
		            json_string(person));
	return index;
}

/* Returns NULL if one of these members has consented. */
static json_t *proposal_of(const struct nominations *n, const json_t *request, const json_t *people)
{
	const struct member *from = nominations_member(n, json_text(request, "from"));
	const char *state = json_array_size(people) == 0 ? "unknown" : "declined", *name = "";
	const uint32_t post = api_number(request, "post");
	const json_t *item;
	size_t i;

	json_array_foreach(people, i, item) {
		const char *person = json_string_value(item);

		if (nominations_entry_of(n, person, post) != NULL)
			return NULL;
		state = nominations_is_asked(n, request, person) ? "asked" : state;
		name = i == 0 ? nominations_member(n, person)->name : "";
	}
	return from == NULL ? NULL :
	       json_pack("{so ss so so ss}", "post", api_integer(post), "address",
	                 json_text(request, "to"), "name", api_string(name), "by",
	                 api_string(members_name(from)), "state", state);
}

static json_t *describe_bounces(const struct api *a, const struct nominations *n)
{
	json_t *all = json_array(), *index;
	struct call_bounce mark;
	const char *person;

	json_object_foreach(n->people, person, index)
		if (call_bounces_get(&mark, n, person))
			json_append(all, json_pack(
				"{ss ss sb}", "address", nominations_member(n, person)->address,
				"reason", bounce_reason((char[FAULT_TEXT_BYTES]){ 0 }, &mark.bounce, a->language),
				"is_retried", mark.retry_at != 0));
	return all;
}

static json_t *describe_all(const struct api *a, const struct nominations *n)
{
	json_t *entries = json_array(), *proposals = json_array(), *index = index_proposed(n), *item;
	const struct outbox_count queued = outbox_count_in(n->dir);
	size_t i;

	json_array_foreach(n->entries, i, item) {
		json_t *candidacy = overview_candidacy(a, n, item);

		json_put(candidacy, "lacks", overview_lacks(a, n, item));
		json_put(candidacy, "address", json_string(json_text(item, "address")));
		json_put(candidacy, "is_own_name",
		         json_boolean(api_is(item, "member", json_text(item, "address"))));
		json_append(entries, candidacy);
	}
	json_array_foreach(n->requests, i, item)
		if (api_number(item, "entry") == 0)
			json_append(proposals, proposal_of(n, item, json_object_get(
				index, in_lower_case(FORMAT_BUFFER, json_text(item, "to")))));
	json_decref(index);
	return json_pack("{so* so so s{so sb so so so so}}", "call", overview_call(a, n),
	                 "nominations", entries, "proposals", proposals, "mail",
	                 "bounced", describe_bounces(a, n),
	                 "is_paused", bounce_inbox_is_paused(&n->dir->work),
	                 "uninvited", api_integer(nomination_mail_uninvited(n)),
	                 "without_address", api_integer(nominations_without_address(n)),
	                 "waiting", api_integer(queued.fresh), "refused", api_integer(queued.refused));
}

enum status overview_get(struct api *a, struct fault *fault)
{
	struct nominations n;
	enum status st;

	if (!nominations_exist(&a->o->dir))
		return api_reply(a, API_OK, json_pack("{s[] s[]}", "nominations", "proposals"), fault);
	if ((st = nominations_open(&n, &a->o->dir, fault)) == ST_OK &&
	    (st = nominations_read_members(&n, fault)) == ST_OK) {
		(void)candidates_compare(a, &n);   /* add_problems reports a difference */
		st = api_reply(a, API_OK, describe_all(a, &n), fault);
	}
	nominations_close(&n);
	return st;
}

void overview_put_picture(json_t *pictures, const struct picture *p)
{
	char text[BASE64_CHARS(sizeof(p->bytes))];

	base64_encode(text, p->bytes, p->len);
	json_put(pictures, p->hash, json_string(text));
}

void overview_put_pictures(json_t *pictures, const struct api *a, const json_t *entry)
{
	const char *accepted = json_text(json_object_get(entry, "ballot"), "picture");
	struct picture p;

	if (candidates_photograph(&p, a, entry))
		overview_put_picture(pictures, &p);
	if (picture_store_get(&p, &a->o->dir.work, accepted))
		overview_put_picture(pictures, &p);
}

enum status overview_get_pictures(struct api *a, struct fault *fault)
{
	const char *digits = envelope_text(&a->request, "path") + strlen("/nominations/");
	struct nominations n = { 0 };
	enum status st = nominations_exist(&a->o->dir) ? nominations_open(&n, &a->o->dir, fault) :
	                                                 ST_OK;
	uint64_t id = 0;

	if (st == ST_OK && (number_decode(&id, digits, strlen(digits), NOMINATIONS_MAX) != ST_OK ||
	                    nominations_entry(&n, id) == NULL))
		st = fault_set(fault, ST_NOT_FOUND, "there is no such nomination");
	if (st == ST_OK) {
		json_t *pictures = json_object();

		overview_put_pictures(pictures, a, nominations_entry(&n, id));
		st = api_reply(a, API_OK, pictures, fault);
	}
	nominations_close(&n);
	return st;
}

/* --- the draft's problems --------------------------------------------------------------------- */

static void add_problems(struct api *a, struct nominations *n)
{
	unsigned int waiting = 0;
	const json_t *entry;
	struct fault fault;
	size_t i;

	(void)fault_set(&fault, ST_FORMAT, "the ballot does not match the nominations");
	fault_next(&fault, "This can happen after a restore. Check the candidates and the members.");
	if (candidates_compare(a, n))
		api_add_problem(a, "restored", FIELD, false, &fault);
	json_array_foreach(n->entries, i, entry)
		waiting += nominations_is(entry, "waiting");
	(void)fault_set(&fault, ST_FORMAT, words_count(a->language,
	                "%u nomination is waiting for your decision.",
	                "%u nominations are waiting for your decision.", waiting), waiting);
	if (waiting > 0)
		api_add_problem(a, "undecided", FIELD, true, &fault);
	(void)fault_set(&fault, ST_FORMAT, "nominations are still open");
	fault_next(&fault, "You can start the election when they have closed.");
	if (nominations_are_open(n))
		api_add_problem(a, "nominating", FIELD, true, &fault);
	(void)fault_set(&fault, ST_FORMAT, "the nominations were restored from a backup");
	fault_next(&fault, "Later changes may be missing. Members were asked to check.");
	if (facts_is(&n->dir->work, FACT_NOMINATION_RESTORED))
		api_add_problem(a, "restored", FIELD, false, &fault);
}

void overview_describe(struct api *a, json_t *election)
{
	struct nominations n;
	struct fault fault;

	if (!nominations_exist(&a->o->dir))
		return;
	if (nominations_open(&n, &a->o->dir, &fault) == ST_OK)
		add_problems(a, &n);
	else
		api_add_problem(a, "invalid", FIELD, true, &fault);
	json_put(election, "nominations", api_integer(json_array_size(n.entries)));
	nominations_close(&n);
}
