/*
 * nominating.c: checks a member's link and its rate limits, and passes the request to kalpis-host.
 *
 * Invariant: without a valid link, a request starts no program, takes no lock and writes nothing.
 * The body is never parsed here.
 */
#include "tally-server/supervisor/api/nominating.h"

#include "common/base/clock.h"
#include "common/text/number.h"
#include "tally-server/host/accounts/nomination_link.h"
#include "tally-server/supervisor/api/login.h"
#include "tally-server/supervisor/api/tokens.h"
#include "tally-server/supervisor/delegate.h"
#include "tally-server/supervisor/folders.h"
#include "tally-server/supervisor/takedown.h"

#include <string.h>

enum { LOCK_MS = 20000, AT_ONCE_EACH = 2, AT_ONCE_PER_CREATOR = 16 };

static const struct kind {
	const char *method;
	const char *path;   /* for kalpis-host */
	uint64_t max;       /* for each link in 15 minutes */
} KINDS[] = { { "GET", "", 100 }, { "POST", "/action", 80 }, { "PUT", "/photograph", 10 } };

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

/* Takes the locks until the process ends. Returns 0, or the HTTP status of an error response. */
static unsigned int admit(struct call *c, const struct kind *kind, const char *person)
{
	const struct dir *home = &c->settings.home;
	const bool is_change = kind != KINDS;
	enum takedown state;

	if (records_lock_slot(home, person, AT_ONCE_EACH) < 0 ||
	    records_lock_slot(home, FORMAT("members of %s", c->election.creator),
	                      AT_ONCE_PER_CREATOR) < 0)
		return call_refuse_busy(c);
	if (!tokens_allow(&c->store, kind->method, person, kind->max))
		return call_refuse(c, HTTP_TOO_MANY, "too-many",
		                   WORDS("Your link has been used very often in a short time."),
		                   WORDS("Try again in 15 minutes."), NULL);
	if (is_change && records_lock(home, c->election.id, LOCK_MS) < 0)
		return call_refuse_busy(c);
	if ((state = takedown_state(&c->store, c->election.id)) != TAKEDOWN_NONE)
		return call_refuse(c, HTTP_CONFLICT, "stopped", takedown_sentence(state), NULL, NULL);
	if (is_change && !settings_has_room(&c->settings, c->request.len))
		return call_refuse(c, HTTP_FORBIDDEN, "server-full", WORDS("The server is short of disk "
		                   "space, and keeps the rest for elections that are running."),
		                   WORDS("Please tell the organiser."), NULL);
	return 0;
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
	status = delegate_ask(c, &c->election,
	                      (struct delegate_request){ "MEMBER", kind->path, query, &c->request });
	json_decref(query);
	if (json_is_true(json_object_get(c->response.head, "changes_draft")))
		store_run(&c->store, "UPDATE elections SET revision = revision + 1, changed = ?, "
		          "changed_by = '', language = '' WHERE id = ?", "nn", clock_unix_s(),
		          c->election.id);
	return status == HTTP_NOT_FOUND ? refuse_link(c) : status;
}
