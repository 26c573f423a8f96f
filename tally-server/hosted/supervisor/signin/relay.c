/*
 * relay.c: finds the election and the provider of a sign-in, and starts a worker that is confined
 * to that election's sign-in folder.
 */
#include "tally-server/hosted/supervisor/signin/relay.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/accounts/code_store.h"
#include "tally-server/hosted/signin/worker.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/signin/providers.h"

#include <string.h>

enum { ELECTION_BYTES = 16 << 10 };

struct target {
	struct dir folder;
	json_t *provider;
	bool is_test;
};

static bool find_test(struct target *t, const struct call *c)
{
	const struct dir tests = dir_child(&c->settings.home, PROVIDERS_TESTS);
	const size_t len = strlen(PROVIDERS_TEST_PREFIX);

	if (strncmp(c->path, PROVIDERS_TEST_PREFIX, len) != 0 ||
	    !names_is_valid(c->path + len, SETTINGS_NAME_BYTES))
		return false;
	t->folder = dir_child(&tests, c->path);
	t->provider = json_read(&t->folder, PROVIDERS_CANDIDATE);
	t->is_test = clock_unix_s() < dir_number(&t->folder, PROVIDERS_TEST_EXPIRES);
	return t->is_test;
}

static bool find_election(struct target *t, struct call *c)
{
	const uint64_t id = store_number(&c->store, "SELECT id FROM elections WHERE name = ? AND "
	                                 "is_started", "t", c->path);
	const struct dir home = folders_of(&c->settings.home, FOLDERS_ELECTIONS, id);
	char origin[SETTINGS_ORIGIN_BYTES], name[PROVIDERS_NAME_MAX + 2];

	if (id == 0)
		return false;
	settings_origin(origin, &c->settings, c->path);
	json_put_text(c->response.head, "origin", origin);
	t->folder = dir_child(&home, LAYOUT_WORK "/" CODE_STORE_FOLDER);
	if (!dir_get(&t->folder, name, sizeof(name), CODE_STORE_PROVIDER))
		return false;
	t->provider = providers_load(&c->settings, name);
	return true;
}

/* Unless the operator's parameters say otherwise, the first assurance level is requested. */
static json_t *describe(const json_t *p)
{
	const char *acr = json_text(p, "acr");
	json_t *query = json_object();

	(void)json_object_update(query, json_object_get(p, "query"));
	json_put_text(query, "response_type", "code");
	json_put_text(query, "client_id", json_text(p, "client-id"));
	json_put_text(query, "redirect_uri", json_text(p, "redirect"));
	if (acr[0] != '\0' && json_object_get(query, "acr_values") == NULL)
		(void)json_object_set_new(query, "acr_values", json_stringn(acr, strcspn(acr, " ")));
	return json_pack("{ss ss ss ss so}", "name", json_text(p, "name"), "label",
	                 json_text(p, "label"), "endpoint",
	                 json_text(p, "authorization_endpoint"), "pkce",
	                 json_text(p, "pkce"), "query", query);
}

static enum status run_worker(struct call *c, const struct target *t)
{
	const struct path own = dir_path(&t->folder, CODE_STORE_WORKER);
	struct envelope request = {
		.head = json_pack("{sO so ss sb}", "provider", t->provider, "rule",
		                  providers_describe(t->provider), "folder", t->folder.path, "is_test",
		                  t->is_test),
		.body = c->request.body, .len = c->request.len
	}, answer = { 0 };
	const enum status st = child_ask(&answer, &request, (struct child){
		.argv = ARGV("kalpis-signin", "worker"), .write = ARGV(own.text),
		.read = ARGV(t->folder.path), .has_tcp = true
	}, clock_mono_ms() + WORKER_TOTAL_MS);

	json_decref(request.head);
	json_decref(answer.head);
	c->response.body = answer.body;
	c->response.len = answer.len;
	return st;
}

unsigned int relay_answer(struct call *c)
{
	struct target t = { .provider = NULL };
	char election[ELECTION_BYTES];
	unsigned int status = envelope_reply(&c->response, HTTP_OK, NULL);
	const char *name;
	enum status st;

	if (!find_test(&t, c) && !find_election(&t, c)) {
		json_decref(t.provider);
		return status;
	}
	(void)dir_get(&t.folder, election, sizeof(election), CODE_STORE_ELECTION);
	json_put_text(c->response.head, "election", election);
	if (t.provider == NULL)
		return status;
	name = json_text(t.provider, "name");
	json_put_text(t.provider, "redirect", providers_redirect(&c->settings, name).text);
	(void)json_object_set_new(c->response.head, "provider", describe(t.provider));
	if (strcmp(envelope_text(&c->request, "method"), "POST") == 0 &&
	    strcmp(envelope_text(&c->request, "provider"), name) == 0 &&
	    (st = run_worker(c, &t)) != ST_OK)
		status = call_fail(c, "sign-in-worker-failed", st);
	json_decref(t.provider);
	return status;
}
