/*
 * web_api.c: answers API requests about a meeting. It serves the meeting's published state (the
 * "view") and its files, and passes the chair's commands ("orders") to its service process.
 *
 * Reads come from files, so they never wait for the service. Only the list of members who have not
 * voted needs the chain, and is refused while the service is busy.
 */
#include "tally-server/hosted/election/meeting/web/web_api.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/http/unix_socket.h"
#include "common/text/number.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/api_json.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/documents/minutes.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/web/web_draft.h"
#include "tally-server/hosted/election/meeting/web/web_folder.h"
#include "tally-server/hosted/election/meeting/web/web_service.h"
#include "tally-server/hosted/election/route_table.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ORDER_S = 90 };   /* the default and the maximum of an order's timeout_s */

struct call {
	const struct envelope *request;
	struct envelope *response;
	const struct dir *home;
	const struct dir *hosted;   /* the settings folder; may be NULL in a draft */
	json_t *body;        /* NULL: the body is missing or is not JSON */
	json_t *settings;
	json_t *view;        /* NULL in a draft */
	struct meeting *h;   /* allocated, but not loaded from disk */
};

bool web_api_is_draft(const struct dir *home)
{
	return !dir_has(home, WEB_VIEW);
}

static void refuse(const struct call *c, unsigned int status, const char *code, const char *what)
{
	(void)envelope_refuse(c->response, status, code, what, NULL, NULL);
}

static void refuse_unknown(const struct call *c)
{
	refuse(c, 404, "not-found", talk_word("This meeting has no such page or file."));
}

static void refuse_invalid(const struct call *c)
{
	refuse(c, 422, "invalid", talk_word("This request does not fit the API's description."));
}

static void refuse_phase(const struct call *c)
{
	refuse(c, 409, "phase", talk_word("This has already been done, or is no longer possible."));
}

/* --- the view -------------------------------------------------------------------------------- */

static json_t *describe_draft(const struct call *c)
{
	struct web_draft d;
	struct fault ignored;
	json_t *view = web_draft_open(&d, c->h, c->settings, &ignored) != ST_OK ? NULL :
	               web_chair_describe(&d.chair);
	const json_t *agenda = json_object_get(json_object_get(view, "meeting"), "agenda");
	char text[CONSEQUENCE_TEXT];

	for (size_t i = 0; i < json_array_size(agenda); i++)
		json_put(json_array_get(agenda, i), "consequence",
		         json_string(meeting_consequence(text, c->h, &c->h->question[i])));
	(void)json_object_update_new(view, json_pack("{s:s, s:O, s:O*}", "phase", "draft", "problems",
	                                             d.problems, "problem",
	                                             json_array_get(d.problems, 0)));
	web_draft_close(&d);
	return view;
}

/* They outlast the member list, unless the organiser deletes them. */
static bool has_minutes(const struct dir *home, const json_t *view)
{
	return json_object_get(view, "is_deleted") == NULL ||
	       dir_has(home, WEB_DOCUMENTS "/" LAYOUT_MINUTES);
}

static json_t *list_downloads(const struct dir *home, const json_t *view)
{
	if (api_is(view, "phase", "ready") || api_is(view, "phase", "open"))
		return json_pack("[s, s, s]", "cards.pdf", MEETING_SIGN_IN, "minutes.pdf");
	return api_is(view, "phase", "final") && has_minutes(home, view) ?
	           json_pack("[s, s]", "minutes.pdf", LAYOUT_MINUTES) :
	           json_array();
}

static void add_server_problems(json_t *view, const struct call *c)
{
	const char *language = envelope_text(c->request, "language");
	const struct dir work = dir_child(c->home, LAYOUT_WORK);
	struct problems list = { 0 };
	json_t *all = json_array();

	problems_load(&list, c->hosted);
	problems_load(&list, &work);
	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (list.of[k].since != 0)
			json_append(all, api_problem(&list, k, language));
	(void)json_object_update_new(view, json_pack("{s:O*, s:o}", "problem", json_array_get(all, 0),
	                                             "problems", all));
}

/* Returns the API's Election object, or NULL if it cannot be read. Also adds "facts", the summary
 * that the supervisor stores, to the response's head. */
static json_t *describe(const struct call *c)
{
	json_t *view = web_api_is_draft(c->home) ? describe_draft(c) :
	               json_read(c->home, WEB_VIEW), *summary;
	const bool is_active = !api_is(view, "phase", "draft") && !api_is(view, "phase", "final");

	if (view == NULL)
		return NULL;
	(void)json_object_set(view, "title", json_object_get(c->settings, "title"));
	(void)json_object_set(view, "zone", json_object_get(c->settings, "zone"));
	if (is_active && c->hosted != NULL)
		add_server_problems(view, c);
	summary = json_copy(view);
	(void)json_object_del(summary, "meeting");
	(void)json_object_del(summary, "problems");
	json_put(c->response->head, "facts",
	         json_pack("{s:o, s:s}", "summary", summary, "service",
	                   is_active                                ? "always" :
	                   json_object_get(view, "deletes") != NULL ? "daily" :
	                                                              "never"));
	(void)json_object_update_missing_new(view, json_pack("{s:O, s:[], s:o}", "draft", c->settings,
	                                                     "problems", "downloads",
	                                                     list_downloads(c->home, view)));
	if (is_active)
		(void)json_object_set(json_object_get(view, "meeting"), "sees_bounces",
		                      json_object_get(c->request->head, "sees_bounces"));
	if (is_active && dir_has(c->home, WEB_ABANDON)) {
		json_put(json_object_get(view, "meeting"), "busy", json_string("abandon"));
		(void)json_object_del(json_object_get(view, "meeting"), "prompt");
	}
	if (is_active && dir_probe_lock(c->home, WEB_RUNNING) != ST_AGAIN)
		json_put(json_object_get(view, "meeting"), "is_down", json_true());
	return view;
}

static void get_meeting(struct call *c)
{
	json_t *election = describe(c);
	struct fault fault;

	if (election != NULL) {
		(void)envelope_reply(c->response, 200, election);
		return;
	}
	(void)fault_set(&fault, ST_IO, "the folder %s cannot be read", c->home->path);
	web_folder_fail(c->response, &fault);
}

/* --- the draft ------------------------------------------------------------------------------- */

/* Validates and stores the draft's settings. On failure, sets an error response and returns
 * false. */
static bool save_settings(struct call *c, json_t *given)
{
	json_t *settings = web_draft_settings(given, json_text(c->settings, "language"));
	struct fault fault;

	if (settings == NULL) {
		refuse_invalid(c);
		return false;
	}
	json_decref(c->settings);
	web_folder_set_language(c->settings = settings);
	if (dir_make(c->home, &fault, WEB_FOLDER, FILE_PRIVATE) == ST_OK &&
	    json_save(c->home, WEB_DRAFT, settings, &fault) == ST_OK)
		return true;
	web_folder_fail(c->response, &fault);
	return false;
}

static void put_draft(struct call *c)
{
	if (c->view != NULL)
		refuse_phase(c);
	else if (save_settings(c, c->body))
		get_meeting(c);
}

static void order_in_draft(struct call *c, json_t *order)
{
	struct web_draft d;
	struct fault fault;

	if (web_draft_open(&d, c->h, c->settings, &fault) == ST_OK)
		web_draft_order(&d, c->response, order);
	else
		web_folder_fail(c->response, &fault);
	web_draft_close(&d);
}

/* Exports the settings and the agenda for a copy of the meeting, without run-offs, amendments and
 * dropped questions. */
static void export(struct call *c)
{
	json_t *election = describe(c), *agenda = json_array(), *item;
	size_t i;

	json_array_foreach(json_object_get(json_object_get(election, "meeting"), "agenda"), i, item)
		if (json_integer_value(json_object_get(item, "follows")) == 0 &&
		    json_integer_value(json_object_get(item, "amends")) == 0 &&
		    !api_is(item, "state", "dropped"))
			(void)json_array_append(agenda, item);
	(void)envelope_reply(c->response, 200, json_pack("{s:O, s:o}", "settings", c->settings,
	                                                 "agenda", agenda));
	json_decref(election);
}

/* Creates a draft, possibly from an export. */
static void create(struct call *c)
{
	json_t *copied = json_object_get(c->body, "settings"), *item;
	struct web_draft d;
	struct fault fault;
	size_t i;

	if (!save_settings(c, copied != NULL ? copied : c->settings))
		return;
	json_array_foreach(json_object_get(c->body, "agenda"), i, item) {
		json_t *order = json_pack("{s:s, s:O}", "order", "add", "item", item);

		if (web_draft_open(&d, c->h, c->settings, &fault) == ST_OK) {
			c->h->members = 0;   /* keeps a rule that does not fit the list; the draft reports it */
			web_draft_order(&d, c->response, order);
		}
		web_draft_close(&d);
		json_decref(order);
	}
	get_meeting(c);
}

/* --- orders ---------------------------------------------------------------------------------- */

/* Sends an order to the service. While the service is busy, only `help` and answers to its prompt
 * are accepted. */
static void ask_service(struct call *c, json_t *order, uint64_t timeout_s)
{
	const json_t *meeting = json_object_get(c->view, "meeting");
	const bool is_busy = json_object_get(meeting, "busy") != NULL &&
	                     json_object_get(meeting, "prompt") == NULL &&
	                     !api_is(order, "order", "help");
	const uint64_t deadline_ms = clock_mono_ms() + 1000 * timeout_s;
	char token[WEB_TOKEN_TEXT] = "";
	const struct envelope request = { order, (uint8_t *)token, sizeof(token) - 1 };
	struct envelope reply = { 0 };
	int fd = -1;

	if (is_busy || api_is(c->view, "phase", "keys") ||
	    chdir(dir_path(c->home, WEB_FOLDER).text) != 0 ||
	    unix_socket_connect(&fd, WEB_SOCKET) != ST_OK ||
	    !dir_get(c->home, token, sizeof(token), WEB_TOKEN)) {
		refuse(c, 409, "busy", talk_word("The meeting is busy. Try again in a moment."));
	} else if (envelope_write(&request, fd, deadline_ms) != ST_OK ||
	           envelope_read(&reply, fd, ENVELOPE_JSON_BYTES, deadline_ms) != ST_OK) {
		refuse(c, 503, "interrupted", talk_word("The server was interrupted. Check whether this "
		                                        "was done, before you try again."));
	} else {
		envelope_free(c->response);
		*c->response = reply;
	}
	if (fd >= 0)
		(void)close(fd);
}

static void abandon(struct call *c)
{
	const json_t *meeting = json_object_get(c->view, "meeting");
	const json_t *vote = json_object_get(meeting, "vote");
	const json_t *round = json_object_get(c->body, "round");
	struct fault fault;

	if (json_unpack(c->body, "{s:s, s?i, s?b !}", "order", &(const char *){ NULL }, "round",
	                &(int){ 0 }, "confirmed", &(int){ 0 }) != 0)
		refuse_invalid(c);
	else if (!api_is(c->view, "phase", "open") || api_is(meeting, "busy", "finish") ||
	         (round != NULL && !json_equal(round, json_object_get(vote, "round"))))
		refuse_phase(c);
	else if (round != NULL && json_is_true(json_object_get(meeting, "is_result_shown")))
		refuse(c, 422, "refused",
		       talk_word("The result has been shown, so this vote cannot be abandoned."));
	else if (web_abandon_request(c->home, (unsigned int)json_integer_value(round), &fault) == ST_OK)
		(void)envelope_reply(c->response, 202, json_pack("{s:s}", "what", ""));
	else
		web_folder_fail(c->response, &fault);
}

static void give_order(struct call *c)
{
	const char *name = json_text(c->body, "order");
	const json_t *timeout = json_object_get(c->body, "timeout_s");
	const json_int_t timeout_s = timeout == NULL ? ORDER_S : json_integer_value(timeout);
	struct fault fault;

	(void)json_object_del(c->body, "timeout_s");
	if (name[0] == '\0' || strcmp(name, WEB_MISSING) == 0 || timeout_s < 1 || timeout_s > ORDER_S ||
	    c->request->len > ENVELOPE_HEAD_BYTES)
		refuse_invalid(c);
	else if (strcmp(name, "abandon") == 0)
		abandon(c);
	else if (c->view == NULL)
		order_in_draft(c, c->body);
	else if (!api_is(c->view, "phase", "final"))
		ask_service(c, c->body, (uint64_t)timeout_s);
	else if (strcmp(name, "delete") != 0 || !has_minutes(c->home, c->view))
		refuse_phase(c);
	else if (web_folder_delete(c->home, false, &fault) == ST_OK)
		(void)envelope_reply(c->response, 202, json_pack("{s:s}", "what", ""));
	else
		web_folder_fail(c->response, &fault);
	if (envelope_number(c->response, "status") == 202)
		json_decref(describe(c));
}

static void get_missing(struct call *c)
{
	json_t *order = json_pack("{s:s}", "order", WEB_MISSING);

	if (api_is(c->view, "phase", "open"))
		ask_service(c, order, ORDER_S);
	else
		refuse_phase(c);
	json_decref(order);
}

/* --- cards and files ------------------------------------------------------------------------- */

static void get_card(struct call *c)
{
	const char *number = strrchr(envelope_text(c->request, "path"), '/') + 1;
	char code[CREDENTIAL_CODE_TEXT], link[CARD_LINK_BYTES], named[CARD_LINK_BYTES];
	struct fault fault;
	uint64_t card;

	if (c->view == NULL || web_folder_load(c->h, &fault) != ST_OK || !c->h->has_cards ||
	    number_decode(&card, number, strlen(number), c->h->members) != ST_OK || card == 0) {
		refuse_unknown(c);
	} else if (meeting_read_card_code(code, c->h, (unsigned int)card - 1, &fault) != ST_OK) {
		web_folder_fail(c->response, &fault);
	} else {
		meeting_card_link(link, c->h, code);
		memcpy(named, link, sizeof(link));
		card_link_add_owner(named, c->h->member[card - 1].label);
		(void)envelope_reply(c->response, 200,
		                     json_pack("{s:s, s:s, s:o, s:s, s:o}", "code", code, "link", link,
		                               "qr", web_chair_qr(link), "named_link", named, "named_qr",
		                               web_chair_qr(named)));
	}
	mem_wipe(code, sizeof(code));
	mem_wipe(link, sizeof(link));
	mem_wipe(named, sizeof(named));
}

/* Until the meeting has ended, its minutes are a draft that is made for each request. */
static void get_file(struct call *c)
{
	const char *name = strrchr(envelope_text(c->request, "path"), '/') + 1;
	json_t *names = list_downloads(c->home, c->view), *listed;
	struct envelope *r = c->response;
	struct fault fault = { 0 };
	enum status st = ST_NOT_FOUND;
	size_t i;

	json_array_foreach(names, i, listed) {
		if (strcmp(json_string_value(listed), name) != 0)
			continue;
		(void)envelope_reply(r, 200, NULL);
		if (api_is(c->view, "phase", "final") || strcmp(name, "minutes.pdf") != 0)
			st = dir_read(c->home, FORMAT(WEB_DOCUMENTS "/%s", name), &r->body, &r->len,
			              ENVELOPE_BODY_BYTES);
		else if ((st = web_folder_load(c->h, &fault)) == ST_OK)
			st = meeting_minutes_pdf(&r->body, &r->len, c->h, clock_unix_min(), &fault);
	}
	json_decref(names);
	if (st == ST_OK)
		(void)json_object_update_new(r->head, json_pack(
			"{s:s, s:s}", "filename", name, "type",
			strstr(name, ".pdf") != NULL ? "application/pdf" : "text/plain; charset=utf-8"));
	else if (st == ST_NOT_FOUND)
		refuse_unknown(c);
	else
		web_folder_fail(r, &fault);
}

/* --- routes ---------------------------------------------------------------------------------- */

static void add_facts(struct call *c)
{
	json_decref(describe(c));
}

#define HANDLER(method, path, supervisor, election, meeting, ...) meeting,
static void (*const HANDLERS[])(struct call *c) = { ELECTION_ROUTES(HANDLER) };

static void route(struct call *c)
{
	const char *method = envelope_text(c->request, "method");
	const int index = route_table_find(method, envelope_text(c->request, "path"));

	if (index < 0 || HANDLERS[index] == NULL)
		refuse_unknown(c);
	else if (c->body == NULL && method[0] == 'P')
		refuse(c, 400, "malformed", talk_word("This request does not fit the API's description."));
	else
		HANDLERS[index](c);
}

static void run(struct envelope *response, const struct envelope *request, const struct dir *home,
                const struct dir *hosted, void (*handle)(struct call *c))
{
	json_t *none = json_object();
	struct call c = {
		.request = request, .response = response, .home = home, .h = web_folder_new(home),
		.hosted = hosted,
		.body = json_loadb((const char *)request->body, request->len, JSON_REJECT_DUPLICATES, NULL),
		.settings = json_read(home, WEB_DRAFT), .view = json_read(home, WEB_VIEW),
	};
	struct fault fault;

	if (json_object_get(c.body, "order") != NULL)
		json_clean(c.body);
	if (c.settings == NULL)
		c.settings = web_draft_settings(none, words_user_language());
	web_folder_set_language(c.settings);
	if (c.h != NULL && (c.view != NULL || web_api_is_draft(home))) {
		handle(&c);
	} else {
		(void)fault_set(&fault, ST_IO, "the folder %s cannot be read", home->path);
		web_folder_fail(response, &fault);
	}
	json_decref(none);
	json_decref(c.body);
	json_decref(c.settings);
	json_decref(c.view);
	free(c.h);
}

void web_api_answer(struct envelope *response, const struct envelope *request,
                    const struct dir *home, const struct dir *hosted)
{
	run(response, request, home, hosted, route);
}

void web_api_add_facts(struct envelope *response, const struct envelope *request,
                       const struct dir *home)
{
	run(response, request, home, NULL, add_facts);
}
