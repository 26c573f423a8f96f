/*
 * cmd_api.c: `kalpis-host api`: reads one request, finds its handler, and writes the response.
 */
#include "tally-server/hosted/election/host.h"

#include "common/base/broker.h"
#include "common/base/cli.h"
#include "common/words/words.h"
#include "crypto/group/arithmetic.h"
#include "tally-server/hosted/election/api/api_copy.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_files.h"
#include "tally-server/hosted/election/api/api_list.h"
#include "tally-server/hosted/election/api/api_pictures.h"
#include "tally-server/hosted/election/api/api_schema.h"
#include "tally-server/hosted/election/api/api_state.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/api/nominations/standing.h"
#include "tally-server/hosted/election/api/nominations/visit.h"
#include "tally-server/hosted/election/api/run_off/hold.h"
#include "tally-server/hosted/election/meeting/web/web_api.h"
#include "tally-server/hosted/election/meeting/web/web_folder.h"
#include "tally-server/hosted/election/orders/order.h"
#include "tally-server/hosted/election/route_table.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MALFORMED = 400, NOT_FOUND = 404, REFUSED = 422, FAILED = 500 };

#define ROW(method, path, supervisor, election, meeting, use, keys) { method, election, use, keys },
static const struct route {
	const char *method;
	api_handler *handle;
	enum route_use use;
	const struct api_key *keys;
} ROUTES[] = { ELECTION_ROUTES(ROW) }, UNKNOWN = { "", NULL, ROUTE_ALWAYS, NULL };

static enum status parse_body(struct api *a, const struct api_key *keys, struct fault *fault)
{
	a->body = json_loadb((const char *)a->request.body, a->request.len,
	                     JSON_REJECT_DUPLICATES | JSON_DECODE_ANY, NULL);
	if (keys != API_DRAFT_KEYS)   /* the console would take a changed draft for another's edit */
		json_clean(a->body);
	return a->body != NULL ? api_schema_check(a, a->body, keys, fault) :
	       fault_set(fault, ST_INCOMPLETE, "the request is not valid JSON");
}

/* Only a request that may change a draft holds its lock. */
static enum status renew_list(struct api *a, struct fault *fault)
{
	const char *method = envelope_text(&a->request, "method");

	return strcmp(method, "PUT") == 0 || strcmp(method, "POST") == 0 ? api_list_renew(a, fault) :
	                                                                   ST_OK;
}

/* Handles a request for a meeting. Its member list is handled like an election's; web_api_answer
 * handles all other requests. */
static enum status handle_meeting(struct api *a, const struct route *r, struct fault *fault)
{
	const struct dir *home;
	enum status st;

	a->is_meeting = true;
	if (online_open(&a->o, host_opt.home, host_opt.hosted, fault) != ST_OK)
		return ST_INTERNAL;
	home = &a->o->dir.home;
	a->draft = json_read(home, WEB_DRAFT);
	if (web_api_is_draft(home) && (st = renew_list(a, fault)) != ST_OK)
		return st;
	if (r->use != ROUTE_LIST) {
		if (r->handle == api_copy_create && (st = api_copy_create_list(a, fault)) != ST_OK)
			return st;
		web_api_answer(&a->response, &a->request, home, &a->o->hosted->folder);
		return r->handle == api_copy_export ? api_copy_export_list(a, fault) : ST_OK;
	}
	if (!web_api_is_draft(home))
		return fault_set(fault, ST_PHASE, "the cards have been made, so the list is fixed");
	if ((r->keys != NULL && (st = parse_body(a, r->keys, fault)) != ST_OK) ||
	    (st = r->handle(a, fault)) != ST_OK)
		return st;
	if (strcmp(r->method, "GET") != 0)
		web_api_add_facts(&a->response, &a->request, home);
	return ST_OK;
}

static enum status handle(struct api *a, struct fault *fault)
{
	const int index = route_table_find(envelope_text(&a->request, "method"),
	                                   envelope_text(&a->request, "path"));
	const struct route *r = index >= 0 ? &ROUTES[index] : &UNKNOWN;
	enum status st;

	if (r->handle != api_state_get)   /* the console's repeated request verifies no proof */
		arithmetic_start();
	if ((st = api_schema_check_query(a, fault)) != ST_OK)
		return st;
	if (strcmp(envelope_text(&a->request, "kind"), "meeting") == 0)
		return handle_meeting(a, r, fault);
	if (r->handle == NULL)
		return fault_set(fault, ST_NOT_FOUND, "the API has no such request");
	if (online_open(&a->o, host_opt.home, host_opt.hosted, fault) != ST_OK)
		return ST_INTERNAL;
	api_draft_load(a);
	api_files_expire_letters(a);
	if (r->use != ROUTE_ALWAYS && a->record != NULL)
		return fault_set(fault, ST_PHASE, "the election has already started");
	if (a->record == NULL && (st = renew_list(a, fault)) != ST_OK)
		return st;
	if ((r->keys != NULL && (st = parse_body(a, r->keys, fault)) != ST_OK) ||
	    (st = r->handle(a, fault)) != ST_OK)
		return st;
	if (strcmp(r->method, "GET") == 0 || r->handle == api_copy_export ||
	    json_object_get(a->response.head, "facts") != NULL)
		return ST_OK;
	return api_state_add_facts(a, fault) == ST_OK ? ST_OK : ST_INTERNAL;   /* too late to refuse */
}

/* Turns an error into an HTTP error response. The details of an internal error are only logged,
 * because they may name files. */
static void refuse(struct api *a, enum status st, struct fault *fault)
{
	static const struct {
		enum status st;
		unsigned int status;
		const char *code;
	} CODES[] = {
		{ ST_INCOMPLETE, MALFORMED, "malformed" }, { ST_NOT_FOUND, NOT_FOUND, "not-found" },
		{ ST_FORMAT, REFUSED, "invalid" }, { ST_USAGE, REFUSED, "invalid" },
		{ ST_LIMIT, REFUSED, "invalid" }, { ST_DUPLICATE, REFUSED, "duplicate" },
		{ ST_PHASE, 409, "phase" }, { ST_VOTED, 409, "voted" }, { ST_QUOTA, 403, "quota" },
		{ ST_ROLE, 403, "role" }, { ST_AGAIN, 503, "busy" }, { ST_OK, FAILED, "failed" }
	};
	json_t *words, *field = api_string(a->field);
	size_t i = 0;

	if (st == ST_NOT_FOUND && a->field[0] != '\0')
		st = ST_FORMAT;   /* the route exists, but the body names something that does not */
	while (CODES[i].st != ST_OK && CODES[i].st != st)
		i++;
	if (CODES[i].status == FAILED) {
		(void)fprintf(stderr, "kalpis-host: %s\n", fault->what);
		(void)fault_set(fault, st, "the server could not finish this request");
		fault_next(fault, "Try again. If this lasts, tell the server's operator.");
	}
	words = api_explain(fault);
	json_put(words, "field", json_incref(field));
	api_text_locate_flaw(words, a->body);
	(void)envelope_refuse(&a->response, CODES[i].status, CODES[i].code, json_text(words, "what"),
	                      json_text(words, "next"), json_string_value(field));
	json_decref(words);
	json_decref(field);
}

int run_api(void)
{
	struct api a = { .response.head = json_object(), .problems = json_array() };
	struct fault fault = { 0 };
	enum status st = envelope_read(&a.request, STDIN_FILENO, REQUEST_BODY_BYTES, 0);

	if (st == ST_OK) {
		const char *language = envelope_text(&a.request, "language");

		broker_attach();
		(void)setenv("LC_ALL", words_has(language) ? language : "en", 1);   /* errors use it */
		a.language = words_user_language();
		if ((st = handle(&a, &fault)) != ST_OK)
			refuse(&a, st, &fault);
		st = envelope_write(&a.response, STDOUT_FILENO, 0);
	}
	online_free(a.o);
	json_decref(a.body);
	json_decref(a.draft);
	json_decref(a.record);
	json_decref(a.problems);
	envelope_free(&a.request);
	envelope_free(&a.response);
	return st == ST_OK ? CLI_YES : CLI_OS;
}
