/*
 * nominating.c: checks a member's link and its rate limits, and passes the request to kalpis-host.
 *
 * Invariant: without a valid link, a request starts no program, takes no lock and writes nothing.
 * The body is never parsed here. The whole server decodes one member's picture at a time, and has
 * AT_ONCE other members' requests in kalpis-host, so their memory does not grow with their number.
 */
#include "tally-server/hosted/supervisor/api/nominating.h"

#include "common/base/clock.h"
#include "common/text/number.h"
#include "tally-server/hosted/election/accounts/nomination_link.h"
#include "tally-server/hosted/supervisor/api/login.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/delegate.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/takedown.h"

#include <string.h>
#include <unistd.h>

enum { LOCK_MS = 20000, AT_ONCE = 3, AT_ONCE_EACH = 2, AT_ONCE_PER_CREATOR = 16 };
enum { ACTION_BYTES = 256 << 10 };

static unsigned int refuse_link(struct call *c)
{
	return call_refuse(c, HTTP_UNAUTHORISED, "unauthorised", WORDS("This link does not work."),
	                   WORDS("Open the whole link from your newest email about nominations, or ask "
	                         "the organiser for a new one."), NULL);
}

static bool is_authentic(struct call *c, char person[static NOMINATION_PERSON_TEXT])
{
	const char *token = login_token(c);
	const size_t len = strcspn(token, "-");
	struct dir work;
	uint64_t id;

	if (token[len] != '-' || number_decode(&id, token, len, INT64_MAX) != ST_OK)
		return false;
	work = folders_work(&c->settings.home, id);
	return nomination_link_check(person, &work, token + len + 1) &&
	       records_load(&c->store, &c->election, id);
}

/* Returns 0, or the HTTP status of an error response. */
static unsigned int check_not_stopped(struct call *c)
{
	const enum takedown state = takedown_state(&c->store, c->election.id);

	return state == TAKEDOWN_NONE ? 0 :
	       call_refuse(c, HTTP_CONFLICT, "stopped", takedown_sentence(state), NULL, NULL);
}

static unsigned int ask(struct call *c, const char *path, json_t *query,
                        const struct envelope *body)
{
	const int slot = strcmp(path, "/encode") == 0 ? call_queue(c, "members' pictures", 1) :
	                                                call_queue(c, "members' requests", AT_ONCE);
	unsigned int status;

	if (slot < 0)
		return HTTP_UNAVAILABLE;
	status = delegate_ask(c, &c->election,
	                      (struct delegate_request){ "MEMBER", path, query, body });
	(void)close(slot);
	return status;
}

/* Takes the draft's lock until the process ends. */
static unsigned int change(struct call *c, const char *path, json_t *query,
                           const struct envelope *body)
{
	unsigned int status;

	if (records_lock(&c->settings.home, c->election.id, LOCK_MS) < 0)
		return call_refuse_busy(c);
	if ((status = check_not_stopped(c)) != 0)
		return status;
	if (!settings_has_room(&c->settings, body->len))
		return call_refuse(c, HTTP_FORBIDDEN, "server-full", WORDS("The server is short of disk "
		                   "space, and keeps the rest for elections that are running."),
		                   WORDS("Please tell the organiser."), NULL);
	return ask(c, path, query, body);
}

static unsigned int show(struct call *c, json_t *query)
{
	return ask(c, "", query, NULL);
}

static unsigned int act(struct call *c, json_t *query)
{
	return c->request.len > ACTION_BYTES ? call_refuse_large(c) :
	                                       change(c, "/action", query, &c->request);
}

static unsigned int put_photograph(struct call *c, json_t *query)
{
	struct envelope encoded;
	unsigned int status;

	if ((status = ask(c, "/allow", query, NULL)) != HTTP_OK ||
	    (status = ask(c, "/encode", query, &c->request)) != HTTP_OK)
		return status;
	encoded = c->response;
	c->response = (struct envelope){ 0 };
	status = change(c, "/store", query, &encoded);
	envelope_free(&encoded);
	return status;
}

static const struct kind {
	const char *method;
	unsigned int (*answer)(struct call *c, json_t *query);
	uint64_t max;   /* for each link in 15 minutes */
} KINDS[] = { { "GET", show, 100 }, { "POST", act, 80 }, { "PUT", put_photograph, 10 } };

/* Takes the slots until the process ends. Returns 0, or the HTTP status of an error response. */
static unsigned int admit(struct call *c, const struct kind *kind, const char *person)
{
	const struct dir *home = &c->settings.home;

	if (records_lock_slot(home, person, AT_ONCE_EACH) < 0 ||
	    records_lock_slot(home, FORMAT("members of %s", c->election.creator),
	                      AT_ONCE_PER_CREATOR) < 0)
		return call_refuse_busy(c);
	if (!tokens_allow(&c->store, kind->method, person, kind->max))
		return call_refuse(c, HTTP_TOO_MANY, "too-many",
		                   WORDS("Your link has been used very often in a short time."),
		                   WORDS("Try again in 15 minutes."), NULL);
	return check_not_stopped(c);
}

unsigned int nominating_answer(struct call *c)
{
	const struct kind *kind = KINDS;
	char person[NOMINATION_PERSON_TEXT];
	unsigned int status;
	json_t *query;

	while (strcmp(kind->method, envelope_text(&c->request, "method")) != 0)
		kind++;
	if (!is_authentic(c, person))
		return refuse_link(c);
	if ((status = admit(c, kind, person)) != 0)
		return status;
	query = json_pack("{ss sO*}", "person", person, "post",
	                  json_object_get(json_object_get(c->request.head, "query"), "post"));
	status = kind->answer(c, query);
	json_decref(query);
	if (json_is_true(json_object_get(c->response.head, "changes_draft")))
		store_run(&c->store, "UPDATE elections SET revision = revision + 1, changed = ?, "
		          "changed_by = '', language = '' WHERE id = ?", "nn", clock_unix_s(),
		          c->election.id);
	return status == HTTP_NOT_FOUND ? refuse_link(c) : status;
}
