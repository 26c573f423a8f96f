/*
 * routes.c: dispatches an API request to its handler, and answers /health and /server.
 */
#include "tally-server/hosted/supervisor/api/routes.h"

#include "common/base/clock.h"
#include "common/base/log.h"
#include "common/base/subprocess.h"
#include "common/count/count.h"
#include "common/define/manifest.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/confinement.h"
#include "tally-server/hosted/election/route_table.h"
#include "tally-server/hosted/supervisor/api/elections.h"
#include "tally-server/hosted/supervisor/api/instance.h"
#include "tally-server/hosted/supervisor/api/login.h"
#include "tally-server/hosted/supervisor/api/nominating.h"
#include "tally-server/hosted/supervisor/copies/copy_check.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/monitor.h"
#include "tally-server/hosted/supervisor/partners/offers.h"
#include "tally-server/hosted/supervisor/partners/pairing.h"
#include "tally-server/hosted/supervisor/partners/partners.h"
#include "tally-server/hosted/supervisor/signin/providers.h"
#include "tally-server/hosted/supervisor/signin/relay.h"

#include <string.h>

enum { READ_MS = 30000, REQUESTS_EACH_MAX = 24, HEALTHY_FREE_MB = 200 };

static json_t *in_all_languages(const char *text)
{
	json_t *all = json_object();
	const char *language;

	for (size_t i = 0; (language = words_language(i)) != NULL; i++)
		(void)json_object_set_new(all, language, json_string(words_in(language, text)));
	return all;
}

static json_t *describe_methods(void)
{
	json_t *all = json_array();

	for (const struct count_rule *const *r = COUNT_RULES; *r != NULL; r++)
		(void)json_array_append_new(all, json_pack(
			"{ss sb so so}", "name", (*r)->name, "is_pairwise", (*r)->encoding == ENCODING_PAIRS,
			"title", in_all_languages((*r)->title), "summary", in_all_languages((*r)->summary)));
	return all;
}

static unsigned int describe_server(struct call *c)
{
	const struct settings *s = &c->settings;

	return envelope_reply(
		&c->response, HTTP_OK,
		json_pack("{ss sb ss ss ss ss sb ss* so* so so s{sI sI sI si si si sI} so}", "address",
	              c->caller, "may_create", settings_lists(s, c->caller), "operator",
	              s->operator_name, "contact", s->contact, "domain", s->domain, "from", s->from,
	              "is_rehearsal", s->is_local, "backup",
	              !destination_is_missing(s) ? NULL :
	              s->waives_backup_host      ? "waived" :
	                                           "missing",
	              "assigns_names", s->has_names ? json_true() : NULL, "partners",
	              partners_describe(s), "providers", providers_offered(s, c->caller), "limits",
	              "elections", (json_int_t)s->elections_each_max, "running",
	              (json_int_t)s->running_each_max, "members", (json_int_t)s->members_max,
	              "organisers", ELECTIONS_ORGANISERS_MAX, "upload_bytes", ENVELOPE_UPLOAD_BYTES,
	              "json_bytes", ENVELOPE_JSON_BYTES, "name_bytes", (json_int_t)s->name_max,
	              "methods", describe_methods()));
}

/* Reaching this handler shows that the HTTP front end, supervisor, settings and database work. */
static unsigned int check_health(struct call *c)
{
	struct problems list = monitor_summary(&c->settings.home);
	const char *only = json_text(json_object_get(c->request.head, "query"), "only");
	const enum problem_trait failing = strcmp(only, "voting") == 0 ? PROBLEM_STOPS_VOTING :
	                                                                 PROBLEM_IS_FAILURE;
	json_t *codes;

	if (monitor_free_mb(&c->settings.home) >= HEALTHY_FREE_MB)
		list.of[PROBLEM_DISK].since = 0;   /* an early warning: everything still works */
	if (strcmp(only, "console") == 0 || problems_since(&list, failing) == 0)
		return envelope_reply(&c->response, HTTP_OK,
		                      json_pack("{ss si}", "health", "ok", "format",
		                                MANIFEST_FORMAT_NEWEST));
	codes = json_array();
	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (list.of[k].since != 0 && problem_has(k, failing))
			(void)json_array_append_new(codes, json_string(problem_name(k)));
	return envelope_reply(&c->response, HTTP_UNAVAILABLE,
	                      json_pack("{ss so si}", "health", "election-failing", "problems", codes,
	                                "format", MANIFEST_FORMAT_NEWEST));
}

#define ROW(...) { __VA_ARGS__ },
static const struct route {
	const char *method, *path;
	call_handler *handler;
	bool is_public;
} ROUTES[] = { SERVER_ROUTES(ROW) };

/* The lock is taken before the check, so a copy that stops either refuses this request or waits for
 * its response (stale_await). */
static bool is_stopped(struct call *c)
{
	c->request_lock = records_lock_request(&c->settings.home);
	return copy_check_state(&c->settings.home) == COPY_CHECK_STOPPED;
}

static unsigned int follow(struct call *c, const struct route *route)
{
	const struct dir *home = &c->settings.home;
	unsigned int status;
	enum status st;

	if (route->handler != check_health && route->handler != instance_describe && is_stopped(c))
		return call_refuse(c, HTTP_UNAVAILABLE, "interrupted",
		                   WORDS("Voting is interrupted, because the server is being moved or must "
		                         "be restored."),
		                   WORDS("If this lasts, tell the server's operator."), NULL);
	if (route->handler == relay_answer)   /* it must be able to confine a worker */
		return relay_answer(c);
	if (route->handler == nominating_answer)   /* its token is a member's */
		return nominating_answer(c);
	if (route->handler == instance_describe)   /* it must be able to confine its readers */
		c->json = copy_check_answer(&c->settings, json_object_get(c->request.head, "query"));
	if (route->is_public) {
		st = confinement_enter(&(struct confinement){
			ARGV(dir_path(home, FOLDERS_PRIVATE).text, dir_path(home, FOLDERS_MAIL).text),
			ARGV(dir_path(home, FOLDERS_PARTNERS).text, dir_path(home, FOLDERS_RUNNING).text),
			.has_tcp = true });
		return st == ST_OK ? route->handler(c) : call_fail(c, "confining-failed", st);
	}
	if ((status = login_check(c)) != 0)
		return status;
	/* Limit each organiser's concurrent requests, so that processes remain for other users. */
	return records_lock_slot(home, c->caller, REQUESTS_EACH_MAX) < 0 ? call_refuse_busy(c) :
	                                                                   route->handler(c);
}

static unsigned int dispatch(struct call *c)
{
	const char *path = envelope_text(&c->request, "path");
	char allowed[64] = "";

	for (size_t i = 0; i < sizeof(ROUTES) / sizeof(ROUTES[0]); i++) {
		const struct route *route = &ROUTES[i];
		const size_t len = strlen(route->path), used = strlen(allowed);

		if (!route_table_is_match(route->path, path))
			continue;
		c->path = path + len;
		if (strcmp(envelope_text(&c->request, "method"), route->method) == 0)
			return follow(c, route);
		(void)snprintf(allowed + used, sizeof(allowed) - used, "%s%s", used > 0 ? ", " : "",
		               route->method);
	}
	if (allowed[0] == '\0')
		return call_refuse_missing(c);
	(void)call_refuse(c, HTTP_WRONG_METHOD, "method", WORDS("The request is malformed."),
	                  NULL, NULL);
	(void)json_object_set_new(c->response.head, "allow", json_string(allowed));
	return HTTP_WRONG_METHOD;
}

int routes_answer(int socket, const struct dir *home, const struct dir *run)
{
	static struct call c;
	const enum status opened = call_open(&c, home, run, NULL);
	unsigned int status = HTTP_BAD_REQUEST;
	bool is_change = false;

	c.socket = socket;
	if (envelope_read(&c.request, socket, ENVELOPE_UPLOAD_BYTES, clock_mono_ms() + READ_MS) ==
	    ST_OK) {
		if (words_has(envelope_text(&c.request, "language")))
			c.language = envelope_text(&c.request, "language");
		status = opened == ST_OK ? dispatch(&c) : call_fail(&c, "settings-or-store-failed", opened);
		if (opened == ST_OK && c.store.st != ST_OK)
			status = call_fail(&c, "store-failed", c.store.st);
		call_send(&c);
		is_change = c.election.id != 0 && strcmp(envelope_text(&c.request, "method"), "GET") != 0;
	}
	/* The path and the query could contain personal data, so neither is logged. */
	if (is_change)
		LOG_EVENT(LOG_LEVEL_INFO, "change", LOG_NUMBER("election", c.election.id),
		          LOG_NUMBER("revision", c.election.revision), LOG_NUMBER("status", status));
	call_close(&c);
	return (int)(status / 100) + (is_change ? ROUTES_CHANGED : 0);
}
