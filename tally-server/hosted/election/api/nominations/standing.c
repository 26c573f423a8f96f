/*
 * standing.c: checks and records members' actions. An entry is always found through the link's
 * holder, never through a number in the request, except to support it.
 */
#include "tally-server/hosted/election/api/nominations/standing.h"

#include "common/define/names.h"
#include "common/text/clean.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/api/api_pictures.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/api/nominations/visit.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { STATEMENT_BYTES = 16000, STATEMENT_LINES = 200, BYTES_PER_WORD = 40, NAME_BYTES = 200 };
enum { ANSWERS_MAX = 300, REQUEST_DELAY_S = 30, REQUEST_SPREAD_S = 270, NEWS_S = 12 * 3600 };
/* Each confirmation of a candidate's own changes waits twice as long as the one before. */
enum { CONFIRM_S = 60, CONFIRM_DOUBLINGS = 10 };
enum { DECODER_SECONDS = 2 };   /* the page sends 512 by 512 pixels */

static enum status refuse_closed(struct fault *fault)
{
	(void)fault_set(fault, ST_PHASE, "nominations have closed");
	fault_next(fault, "If something must still change, write to the organiser.");
	return ST_PHASE;
}

static enum status refuse_missing(const struct visit *v, const char *field, struct fault *fault)
{
	(void)fault_set(fault, ST_FORMAT, "this is no longer possible");
	fault_next(fault, "Reload the page to see what has changed.");
	return api_blame(v->a, field, ST_FORMAT);
}

static enum status check_post(const struct visit *v, uint32_t post, struct fault *fault)
{
	if (!nominations_are_open(&v->n))
		return refuse_closed(fault);
	return v->member != NULL && nominations_post(&v->n, post) != NULL &&
	       candidates_question_of_post(v->a, post) != NULL ? ST_OK :
	       refuse_missing(v, "/post", fault);
}

/* Finds the link holder's nomination, if it stands and can be changed. */
static enum status find_own(json_t **entry, const struct visit *v, uint64_t post,
                            struct fault *fault)
{
	if (!nominations_stands(*entry = nominations_entry_of(&v->n, v->person, post)))
		return refuse_missing(v, "/post", fault);
	return visit_may_edit(v, *entry) ? ST_OK : refuse_closed(fault);
}

static void note_change(const struct visit *v, json_t *entry, const char *state)
{
	const uint64_t sent = nominations_notified(entry, "saved");

	json_put(entry, "state", json_string(state));
	json_put(entry, "version", api_integer(json_uint(entry, "version") + 1));
	(void)json_object_del(entry, "reason");
	nominations_notify(&v->n, entry, "saved", (uint64_t)CONFIRM_S <<
	                   (sent < CONFIRM_DOUBLINGS ? sent : CONFIRM_DOUBLINGS));
	nominations_notify(&v->n, v->n.record, "news", NEWS_S);
}

/* --- standing --------------------------------------------------------------------------------- */

static enum status check_statement(const struct visit *v, const char *text, struct fault *fault)
{
	const size_t len = strlen(text), limit = nominations_word_limit(&v->n);
	size_t at = 0, lines = 1, words;
	const bool has_flaw = text_long_flaw(text, len, &at) != TEXT_FINE;

	for (size_t i = 0; i < (has_flaw ? at : len); i++)
		lines += text[i] == '\n';
	if (has_flaw)
		return fault_set(fault, ST_FORMAT, "line %zu has a character that a ballot cannot show",
		                 lines);
	if ((words = clean_count_words(text)) > limit)
		return fault_set(fault, ST_LIMIT, words_count(v->a->language,
		                 "your statement has %zu word too many",
		                 "your statement has %zu words too many", words - limit), words - limit);
	if (len <= STATEMENT_BYTES && len <= BYTES_PER_WORD * limit && lines <= STATEMENT_LINES)
		return ST_OK;
	(void)fault_set(fault, ST_LIMIT, "your statement is too long for the ballot");
	fault_next(fault, "Shorten it, and remove any empty lines.");
	return ST_LIMIT;
}

static enum status check_name(const char *name, struct fault *fault)
{
	return !names_is_blank(name) && text_check(name, strlen(name), NAME_BYTES) == ST_OK ? ST_OK :
	       fault_set(fault, ST_FORMAT, "type your name as it should appear on the ballot");
}

static enum status find_or_add(json_t **entry, struct visit *v, uint32_t post, struct fault *fault)
{
	enum status st;

	if ((*entry = nominations_entry_of(&v->n, v->person, post)) != NULL)
		return visit_may_edit(v, *entry) ? ST_OK : refuse_closed(fault);
	if ((st = check_post(v, post, fault)) != ST_OK ||
	    (st = nominations_add(&v->n, entry, fault)) != ST_OK)
		return st;
	return json_object_update_new(*entry, json_pack(
		"{ss ss so so so ss ss ss}", "person", v->person, "address", v->member->address,
		"member", api_string(v->name), "name", api_string(v->name), "post", api_integer(post),
		"title", json_text(nominations_post(&v->n, post), "title"), "statement", "",
		"picture", "")) == 0 ? ST_OK : api_no_memory(fault);
}

/* The name comes from the member list. Only a member who has none there can type one. */
static enum status stand(struct visit *v, uint32_t post, struct fault *fault)
{
	const bool needs_name = v->member != NULL && v->member->name[0] == '\0';
	char *typed = api_text_plain(json_text(v->a->body, "statement"));
	char *typed_name = api_text_plain(json_text(v->a->body, "name"));
	const char *statement = format_trim(typed, " \n"), *name = format_trim(typed_name, " \n");
	json_t *entry;
	enum status st = find_or_add(&entry, v, post, fault);

	if (st == ST_OK && needs_name)
		st = api_blame(v->a, "/name", check_name(name, fault));
	if (st == ST_OK)
		st = api_blame(v->a, "/statement", check_statement(v, statement, fault));
	if (st == ST_OK && (!nominations_stands(entry) || !api_is(entry, "statement", statement) ||
	                    (needs_name && !api_is(entry, "name", name)))) {
		json_put(entry, "statement", json_string(statement));
		if (needs_name)
			json_put(entry, "name", json_string(name));
		note_change(v, entry, "waiting");
	}
	if (st == ST_OK)
		json_put(entry, "is_public",
		         json_boolean(json_is_true(json_object_get(v->a->body, "is_public"))));
	free(typed);
	free(typed_name);
	return st;
}

static enum status withdraw(struct visit *v, uint32_t post, struct fault *fault)
{
	json_t *entry;
	const enum status st = find_own(&entry, v, post, fault);

	if (st != ST_OK)
		return st;
	note_change(v, entry, "withdrawn");
	if (candidates_option(v->a, entry) == NULL)
		return ST_OK;
	json_put(v->a->response.head, "changes_draft", json_true());
	return candidates_save(v->a, &v->n, fault);
}

/* A picture without bytes removes the photograph. */
static enum status set_photograph(struct visit *v, uint64_t post, const struct picture *p,
                                  struct fault *fault)
{
	const struct dir *work = &v->a->o->dir.work;
	char old[FORMAT_BYTES];
	json_t *entry;
	enum status st = find_own(&entry, v, post, fault);

	if (st != ST_OK || api_is(entry, "picture", p->hash))
		return st;
	(void)candidates_photograph_file(old, entry);
	json_put(entry, "picture", json_string(p->hash));
	note_change(v, entry, "waiting");
	if (p->len > 0)
		st = dir_write(work, fault, candidates_photograph_file(FORMAT_BUFFER, entry), p->bytes,
		               p->len, FILE_PRIVATE);
	if (st == ST_OK && (st = nominations_save(&v->n, fault)) == ST_OK)
		(void)dir_remove(work, old);
	return st;
}

static enum status remove_photograph(struct visit *v, uint32_t post, struct fault *fault)
{
	return set_photograph(v, post, &(struct picture){ .len = 0 }, fault);
}

/* --- other members ---------------------------------------------------------------------------- */

static enum status add_request(struct visit *v, uint32_t post, uint32_t entry, struct fault *fault)
{
	char address[MAIL_ADDRESS_BYTES];
	const enum status st = check_post(v, post, fault);
	const json_t *old;
	size_t i;

	if (st != ST_OK)
		return st;
	if (!mail_address(address, json_text(v->a->body, "address"))) {
		(void)fault_set(fault, ST_FORMAT, "This is not an email address.");
		fault_next(fault, "Check it for typing mistakes.");
		return api_blame(v->a, "/address", ST_FORMAT);
	}
	json_array_foreach(v->n.requests, i, old)
		if (api_is(old, "from", v->person) && strcasecmp(json_text(old, "to"), address) == 0 &&
		    api_number(old, "post") == post && api_number(old, "entry") == entry)
			return ST_OK;
	if (visit_requests_left(v) == 0 || json_array_size(v->n.requests) >= NOMINATIONS_REQUESTS_MAX) {
		(void)fault_set(fault, ST_QUOTA, "you cannot name any more members here");
		fault_next(fault, "Speak to them yourself. They can use their own link.");
		return ST_QUOTA;
	}
	return json_array_append_new(v->n.requests, json_pack(
		"{ss ss so so so}", "from", v->person, "to", address, "post", api_integer(post),
		"entry", api_integer(entry),
		"due", api_integer(clock_unix_s() + REQUEST_DELAY_S + rng_below(REQUEST_SPREAD_S)))) == 0 ?
	       ST_OK : api_no_memory(fault);
}

static enum status propose(struct visit *v, uint32_t post, struct fault *fault)
{
	return add_request(v, post, 0, fault);
}

static enum status ask_for_support(struct visit *v, uint32_t post, struct fault *fault)
{
	json_t *entry;
	const enum status st = find_own(&entry, v, post, fault);

	if (st == ST_OK && api_number(v->n.call, "supporters") == 0)
		return refuse_missing(v, "/action", fault);
	return st == ST_OK ? add_request(v, post, api_number(entry, "id"), fault) : st;
}

static enum status decline(struct visit *v, uint32_t post, struct fault *fault)
{
	const enum status st = check_post(v, post, fault);
	const json_t *request;
	size_t i;

	json_array_foreach(v->n.requests, i, request)
		if (st == ST_OK && api_number(request, "post") == post &&
		    api_number(request, "entry") == 0 && nominations_is_asked(&v->n, request, v->person))
			nominations_decline(&v->n, request, v->person);
	return st;
}

static enum status answer(struct visit *v, uint32_t post, struct fault *fault)
{
	const json_t *entry = nominations_entry(&v->n, api_number(v->a->body, "nomination"));
	json_t *answers = json_object_get(entry, "supporters");
	const json_t *old = json_object_get(answers, v->person);
	const bool supports = api_is(v->a->body, "action", "support");

	(void)post;
	if (!nominations_are_open(&v->n))
		return refuse_closed(fault);
	if (!visit_may_support(v, entry))
		return refuse_missing(v, "/nomination", fault);
	if (!supports && json_is_true(old) && json_object_get(entry, "ballot") != NULL) {
		(void)fault_set(fault, ST_PHASE, "the organiser has already accepted this nomination");
		fault_next(fault, "If something must still change, write to the organiser.");
		return ST_PHASE;
	}
	if (old == NULL && json_object_size(answers) >= ANSWERS_MAX)
		return fault_set(fault, ST_QUOTA, "this nomination cannot take any more supporters");
	json_put(answers, v->person, json_boolean(supports));
	return ST_OK;
}

/* --- requests --------------------------------------------------------------------------------- */

enum status standing_act(struct api *a, struct fault *fault)
{
	static const struct {
		const char *name;
		enum status (*act)(struct visit *v, uint32_t post, struct fault *fault);
	} ACTIONS[] = {
		{ "stand", stand }, { "withdraw", withdraw }, { "remove-photograph", remove_photograph },
		{ "propose", propose }, { "decline", decline }, { "ask", ask_for_support },
		{ "support", answer }, { "refuse-support", answer },
	};
	struct visit v;
	enum status st = visit_open(&v, a, fault);

	for (size_t i = 0; st == ST_OK && i < sizeof(ACTIONS) / sizeof(ACTIONS[0]); i++)
		if (api_is(a->body, "action", ACTIONS[i].name))
			st = ACTIONS[i].act(&v, api_number(a->body, "post"), fault);
	if (st == ST_OK && (st = nominations_save(&v.n, fault)) == ST_OK)
		st = visit_reply(&v, fault);
	nominations_close(&v.n);
	return st;
}

/* --- a photograph's three steps (api_request.h) ----------------------------------------------- */

static enum status open_own(struct visit *v, size_t *post, struct api *a, struct fault *fault)
{
	json_t *entry;
	enum status st = visit_open(v, a, fault);

	json_put(a->response.head, "facts", json_object());   /* the supervisor needs none */
	if (st == ST_OK)
		st = api_query_number(post, a, "post", fault);
	return st == ST_OK ? find_own(&entry, v, *post, fault) : st;
}

enum status standing_allow_photograph(struct api *a, struct fault *fault)
{
	struct visit v;
	size_t post = 0;
	const enum status st = open_own(&v, &post, a, fault);

	nominations_close(&v.n);
	return st == ST_OK ? api_reply(a, API_OK, json_object(), fault) : st;
}

/* The decoder's process inherits this one's memory, and its output goes back to the member. So this
 * step reads neither the member list nor the links' secret. */
enum status standing_encode_photograph(struct api *a, struct fault *fault)
{
	struct picture p;
	const enum status st = picture_encode(&p, PICTURE_PHOTOGRAPH, a->request.body, a->request.len,
	                                      DECODER_SECONDS, fault);

	json_put(a->response.head, "facts", json_object());
	return st == ST_OK ? api_pictures_reply(a, &p, fault) : st;
}

enum status standing_store_photograph(struct api *a, struct fault *fault)
{
	struct picture p = { .len = a->request.len };
	struct visit v;
	size_t post = 0;
	enum status st;

	if (p.len == 0 || p.len > PICTURE_PHOTOGRAPH_BYTES)
		return fault_set(fault, ST_INTERNAL, "the photographs cannot be read");
	memcpy(p.bytes, a->request.body, p.len);
	picture_hash(p.hash, p.bytes, p.len);
	if ((st = open_own(&v, &post, a, fault)) == ST_OK &&
	    (st = set_photograph(&v, post, &p, fault)) == ST_OK)
		st = visit_reply(&v, fault);
	nominations_close(&v.n);
	return st;
}
