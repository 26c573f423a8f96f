/*
 * nominations.c: the organiser's orders about a draft's nominations.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/define/names.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/api/nominations/overview.h"
#include "tally-server/hosted/election/pictures/picture_store.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* DAYS_MAX ends before a draft that nobody changes is deleted. */
enum { ROUNDS_MAX = 6, LINKS_EACH_MAX = 5, DAYS_MAX = 120, USUAL_WORDS = 200 };
/* An edit sends the whole draft in one request, so nominations must leave room in that. */
enum { DRAFT_BYTES = ENVELOPE_JSON_BYTES - (32 << 10) };

typedef enum status nominations_job(struct api *a, struct nominations *n, struct fault *fault);

static enum status refuse(struct api *a, const char *field, const char *what, const char *next,
                          struct fault *fault)
{
	(void)fault_set(fault, ST_FORMAT, "%s", fault_word(what));
	if (next != NULL)
		fault_next(fault, "%s", fault_word(next));
	return api_blame(a, field, ST_FORMAT);
}

/* The draft is saved while it is typed, so mails use its settings as they were at an order. */
static enum status note_sender(struct api *a, struct nominations *n, struct fault *fault)
{
	const struct online *o = a->o;
	const json_t *problem;
	size_t i;

	if (names_is_blank(json_text(a->draft, "title")))
		return refuse(a, "/title", FAULT_TEXT("give the election a name"), NULL, fault);
	api_draft_answer(a);
	json_array_foreach(a->problems, i, problem)
		if (api_is(problem, "field", "/contact") || api_is(problem, "field", "/zone") ||
		    api_is(problem, "field", "/organisation"))
			return refuse(a, json_text(problem, "field"), json_text(problem, "what"), NULL, fault);
	json_put(n->record, "sender", json_pack(
		"{so ss ss ss ss}", "title", candidates_line(a->draft, "title"),
		"organisation", o->answer[ANSWER_ORGANISATION], "contact", o->answer[ANSWER_ORGANISER],
		"zone", o->answer[ANSWER_ZONE], "language", o->language));
	return ST_OK;
}

static enum status carry_out(struct order_call *c, nominations_job *job, struct fault *fault)
{
	struct nominations n;
	enum status st;

	if ((st = nominations_open(&n, &c->o->dir, fault)) == ST_OK &&
	    (st = nominations_read_members(&n, fault)) == ST_OK &&
	    (st = note_sender(c->api, &n, fault)) == ST_OK) {
		candidates_follow(c->api, &n);
		if ((st = job(c->api, &n, fault)) == ST_OK)
			st = candidates_save(c->api, &n, fault);
	}
	nominations_close(&n);
	return st;
}

/* --- the call --------------------------------------------------------------------------------- */

/* A post that was removed by mistake and written again gets its nominations back. */
static void recover_post(json_t *question, const struct api *a, const struct nominations *n)
{
	const json_t *old;
	size_t i;

	json_array_foreach(json_object_get(n->call, "posts"), i, old)
		if (nominations_post(n, candidates_post(question)) == NULL &&
		    names_are_alike(json_text(old, "title"), json_text(question, "text")) &&
		    candidates_question_of_post(a, api_number(old, "post")) == NULL)
			json_put(question, "post", api_integer(api_number(old, "post")));
}

static enum status list_posts(json_t *posts, struct api *a, const struct nominations *n,
                              struct fault *fault)
{
	json_t *questions = candidates_questions(a), *q;
	size_t i;

	json_array_foreach(questions, i, q) {
		if (candidates_post(q) == 0)
			continue;
		if (names_is_blank(json_text(q, "text")))
			return refuse(a, FORMAT("/questions/%zu/text", i), FAULT_TEXT("write the question"),
			              NULL, fault);
		if (candidates_question_of_post(a, candidates_post(q)) != q)
			return refuse(a, FORMAT("/questions/%zu/post", i),
			              FAULT_TEXT("each post needs a number of its own"), NULL, fault);
		recover_post(q, a, n);
		json_append(posts, json_pack("{so so}", "post", api_integer(candidates_post(q)), "title",
		                             candidates_line(q, "text")));
	}
	return json_array_size(posts) > 0 ? ST_OK :
	       refuse(a, "/questions", FAULT_TEXT("choose at least one post"), NULL, fault);
}

static enum status read_deadline(uint32_t *minutes, struct api *a, struct fault *fault)
{
	const enum status st = answer_moment(a->o, minutes, json_text(a->body, "closes"), fault);

	if (st != ST_OK)
		return api_blame(a, "/closes", st);
	if (*minutes > clock_unix_min() && *minutes <= clock_unix_min() + (uint64_t)DAYS_MAX * DAY_MIN)
		return ST_OK;
	return api_blame(a, "/closes", fault_set(fault, ST_FORMAT, "the deadline must be within the "
	                                         "next %d days", DAYS_MAX));
}

static enum status adopt_call(struct nominations *n, json_t *call, struct fault *fault)
{
	const uint64_t round = json_uint(n->record, "round");

	json_put(n->record, "list", json_string(n->list));
	if (json_equal(call, n->call) && nominations_are_open(n))
		return ST_OK;
	if (round >= ROUNDS_MAX)
		return fault_set(fault, ST_QUOTA, "a call can be emailed to the members at most %d times",
		                 ROUNDS_MAX);
	json_put(n->record, "round", api_integer(round + 1));
	(void)json_object_del(n->record, "ended");
	return json_object_update(n->call, call) == 0 ? ST_OK : api_no_memory(fault);
}

static enum status make_call(struct api *a, struct nominations *n, struct fault *fault)
{
	const uint32_t words = api_number(a->body, "words"), needed = api_number(a->body, "supporters");
	char *message = api_text_plain(json_text(a->body, "message"));
	json_t *call = json_pack("{so so ss s[]}",
	                         "words", api_integer(words > 0 ? words : USUAL_WORDS),
	                         "supporters", api_integer(needed), "message", message, "posts");
	enum status st = api_blame(a, "/message", answer_check_message(message, fault));
	uint32_t closes;

	if (st == ST_OK && json_object_size(n->people) == 0)
		st = refuse(a, "/members", FAULT_TEXT("there is no member to email yet"),
		            FAULT_TEXT("Add a list with email addresses, and answer any questions about "
		                       "it."), fault);
	if (st == ST_OK && needed >= json_object_size(n->people))
		st = refuse(a, "/supporters", FAULT_TEXT("too few members have an email address for so "
		            "many supporters"), NULL, fault);
	if (st == ST_OK && (st = list_posts(json_object_get(call, "posts"), a, n, fault)) == ST_OK &&
	    (st = api_ballot_check_call(a, fault)) == ST_OK &&
	    (st = read_deadline(&closes, a, fault)) == ST_OK) {
		json_put(call, "closes", api_integer(60ULL * closes));
		st = adopt_call(n, call, fault);
	}
	json_decref(call);
	free(message);
	return st;
}

enum status order_call_nominations(struct order_call *c, struct fault *fault)
{
	return order_confirm(c, carry_out(c, make_call, fault),
	                     WORDS("The call is being emailed to the members."));
}

static enum status check_open(const struct nominations *n, struct fault *fault)
{
	return nominations_are_open(n) ? ST_OK : fault_set(fault, ST_PHASE, "nominations have closed");
}

static enum status close_call(struct api *a, struct nominations *n, struct fault *fault)
{
	const enum status st = check_open(n, fault);

	(void)a;
	json_put(n->record, "ended", api_integer(clock_unix_s()));
	return st;
}

enum status order_close_nominations(struct order_call *c, struct fault *fault)
{
	return order_confirm(c, carry_out(c, close_call, fault),
	                     WORDS("Nominations have closed. The members are told by email."));
}

/* --- links ------------------------------------------------------------------------------------ */

static enum status send_link(const struct nominations *n, json_t *owner, const char *kind,
                             struct fault *fault)
{
	if (nominations_notified(owner, kind) >= LINKS_EACH_MAX)
		return fault_set(fault, ST_QUOTA, "one person can be sent at most %d such links",
		                 LINKS_EACH_MAX);
	nominations_notify(n, owner, kind, 0);
	return ST_OK;
}

static enum status read_address(char out[static MAIL_ADDRESS_BYTES], struct api *a,
                                struct fault *fault)
{
	return mail_address(out, json_text(a->body, "address")) ? ST_OK :
	       refuse(a, "/address", FAULT_TEXT("This is not an email address."),
	              FAULT_TEXT("Check it for typing mistakes."), fault);
}

static enum status resend_call(struct api *a, struct nominations *n, struct fault *fault)
{
	json_t *resent = json_object_get(n->record, "resent"), *index;
	char address[MAIL_ADDRESS_BYTES];
	enum status st = check_open(n, fault);
	const char *person;
	size_t found = 0;

	if (json_object_get(a->body, "address") == NULL) {
		json_put(n->record, "list", json_string(n->list));
		return st;
	}
	if (st != ST_OK || (st = read_address(address, a, fault)) != ST_OK)
		return st;
	json_object_foreach(n->people, person, index) {
		const struct member *m = nominations_member(n, person);

		if (st != ST_OK || strcasecmp(m->address, address) != 0)
			continue;
		if (json_object_get(resent, person) == NULL)
			json_put(resent, person, json_pack("{ss ss so s{}}", "person", person, "address",
			         m->address, "member", api_string(members_name(m)), "notices"));
		st = send_link(n, json_object_get(resent, person), "call", fault);
		found++;
	}
	return found > 0 ? st : refuse(a, "/address", FAULT_TEXT("no member has this address"),
	                               FAULT_TEXT("Correct the list of members first."), fault);
}

enum status order_resend_call(struct order_call *c, struct fault *fault)
{
	return order_confirm(c, carry_out(c, resend_call, fault), WORDS("The call is being emailed."));
}

/* The link depends on the address, so correcting that cancels the earlier link. */
static enum status request_statement(struct api *a, struct nominations *n, struct fault *fault)
{
	const json_t *q = json_array_get(candidates_questions(a), api_number(a->body, "question"));
	json_t *option = json_array_get(json_object_get(q, "options"), api_number(a->body, "option"));
	json_t *entry = nominations_entry(n, api_number(option, "nomination"));
	char address[MAIL_ADDRESS_BYTES], person[NOMINATION_PERSON_TEXT];
	enum status st = read_address(address, a, fault);

	if (!api_is(q, "kind", "people") || names_is_blank(json_text(option, "name")) ||
	    api_number(entry, "post") != 0)
		return refuse(a, "/option", FAULT_TEXT("choose a candidate whom you have typed in"), NULL,
		              fault);
	if (st != ST_OK || (entry == NULL && (st = nominations_add(n, &entry, fault)) != ST_OK))
		return st;
	json_put(option, "nomination", api_integer(api_number(entry, "id")));
	candidates_remember(a, entry);
	nomination_link_person(person, &n->secret, address, FORMAT("\n%u", api_number(entry, "id")));
	if (!api_is(entry, "person", person))
		(void)json_object_update_new(entry, json_pack(
			"{ss ss so so ss ss si ss so}", "person", person, "address", address,
			"member", candidates_line(option, "name"), "name", candidates_line(option, "name"),
			"statement", json_text(json_object_get(entry, "ballot"), "statement"),
			"picture", json_text(option, "picture"), "post", 0, "state", "accepted",
			"version", api_integer(json_uint(entry, "version") + 1)));
	json_put(entry, "typed", api_integer(clock_unix_s()));
	return send_link(n, entry, "statement", fault);
}

enum status order_request_statement(struct order_call *c, struct fault *fault)
{
	return order_confirm(c, carry_out(c, request_statement, fault),
	                     WORDS("The candidate is being emailed a link."));
}

/* --- decisions -------------------------------------------------------------------------------- */

/* A new candidate comes before an option that re-opens nominations. */
static enum status add_option(json_t **option, struct api *a, const json_t *entry,
                              struct fault *fault)
{
	json_t *q = candidates_question(a, entry), *options;
	size_t place;

	if (json_object_get(q, "options") == NULL)
		json_put(q, "options", json_array());
	options = json_object_get(q, "options");
	if ((place = json_array_size(options)) >= LIMIT_OPTIONS)
		return refuse(a, "/nomination", FAULT_TEXT("this question cannot have any more candidates"),
		              NULL, fault);
	place -= json_is_true(json_object_get(json_array_get(options, place - 1), "is_reopen"));
	*option = json_pack("{ss so}", "name", json_text(entry, "name"), "nomination",
	                    api_integer(api_number(entry, "id")));
	return json_array_insert_new(options, place, *option) == 0 ? ST_OK : api_no_memory(fault);
}

static enum status admit(struct api *a, const struct nominations *n, json_t *entry,
                         struct fault *fault)
{
	json_t *lacks = overview_lacks(a, n, entry), *option = candidates_option(a, entry);
	const bool is_complete = json_array_size(lacks) == 0;
	enum status st = ST_OK;
	struct picture p;

	json_decref(lacks);
	if (candidates_question(a, entry) == NULL)
		return refuse(a, "/decision", FAULT_TEXT("the ballot no longer has a place for this "
		              "nomination"), NULL, fault);
	if (!is_complete && !api_is(a->body, "decision", "waive"))
		return refuse(a, "/decision", FAULT_TEXT("this nomination does not meet the conditions of "
		              "the call"), FAULT_TEXT("Wait, refuse it, or accept it anyway."), fault);
	if (option == NULL && (st = add_option(&option, a, entry, fault)) != ST_OK)
		return st;
	if (api_is(entry, "member", json_text(entry, "address")))   /* the candidate typed the name */
		json_put(option, "name", json_string(json_text(entry, "name")));
	json_put(option, "statement", json_string(json_text(entry, "statement")));
	(void)json_object_del(option, "picture");
	if (json_dumpb(a->draft, NULL, 0, JSON_COMPACT) > DRAFT_BYTES)
		return refuse(a, "/decision", FAULT_TEXT("the ballot has no room for this statement"),
		              FAULT_TEXT("Shorten other texts on the ballot, or ask the candidate for a "
		                         "shorter statement."), fault);
	if (candidates_photograph(&p, a, entry)) {
		st = picture_store_put(&a->o->dir.work, p.bytes, p.len, fault);
		json_put(option, "picture", json_string(p.hash));
	}
	candidates_remember(a, entry);
	return st;
}

static enum status decide(struct api *a, struct nominations *n, struct fault *fault)
{
	json_t *entry = nominations_entry(n, api_number(a->body, "nomination"));
	const bool is_refusal = api_is(a->body, "decision", "refuse");
	const bool keeps_old = api_is(a->body, "decision", "keep");

	if (entry == NULL || (keeps_old && candidates_option(a, entry) == NULL))
		return refuse(a, "/nomination", FAULT_TEXT("there is no such nomination"), NULL, fault);
	if (api_number(entry, "version") != api_number(a->body, "version") ||
	    nominations_is(entry, "withdrawn")) {
		(void)fault_set(fault, ST_PHASE, "the candidate has changed or withdrawn this nomination");
		fault_next(fault, "Read it again before you decide.");
		return ST_PHASE;
	}
	if ((is_refusal || keeps_old) && names_is_blank(json_text(a->body, "reason")))
		return refuse(a, "/reason", FAULT_TEXT("give the candidate a reason"), NULL, fault);
	json_put(entry, "state", json_string(is_refusal ? "refused" : "accepted"));
	json_put(entry, "reason", is_refusal || keeps_old ? candidates_line(a->body, "reason") :
	                                                    json_string(""));
	nominations_notify(n, entry, "decided", 0);
	return is_refusal || keeps_old ? ST_OK : admit(a, n, entry, fault);
}

enum status order_decide_nomination(struct order_call *c, struct fault *fault)
{
	return order_confirm(c, carry_out(c, decide, fault),
	                     WORDS("The candidate is told by email, unless you have removed their "
	                           "address from the list."));
}
