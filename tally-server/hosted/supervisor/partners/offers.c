/*
 * offers.c: fetches and checks an offer, records it as an election, and tells the operator. A
 * response has only a code, which the election's home server explains to its organiser.
 */
#include "tally-server/hosted/supervisor/partners/offers.h"

#include "common/base/clock.h"
#include "common/base/log.h"
#include "common/desk/talk.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/partners/wanted.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/notice.h"
#include "tally-server/hosted/supervisor/partners/fetcher.h"
#include "tally-server/hosted/supervisor/partners/partners.h"

#include <string.h>

/* The first two constants are rate limits, per TOKENS_LINK_S seconds. */
enum { FETCHES_PER_CLIENT = 600, ACCEPTED_PER_HOME = 20, FETCHES_AT_ONCE = 8 };
enum { FETCH_MS = 10000, LOCK_MS = 10000 };

static unsigned int reply(struct call *c, unsigned int status, const char *code)
{
	return envelope_reply(&c->response, status, json_pack("{ss}", "code", code));
}

/* Returns the code with which this server refuses the offer that `origin` served, or NULL. */
static const char *find_objection(const struct settings *s, const struct partner_list *list,
                                  const struct offer *offer, const char *origin)
{
	const unsigned int own = offer_find(offer, list->self);

	if (strcmp(offer->servers[0].origin, origin) != 0 || own == offer->count ||
	    !names_is_valid(offer->servers[own].name, s->name_max) || offer->closes <= clock_unix_min())
		return "invalid";
	for (unsigned int i = 0; i < offer->count; i++) {
		if (!partner_list_is_origin(offer->servers[i].host, offer->servers[i].origin))
			return "invalid";
		if (i != own && !partner_list_has(list, offer->servers[i].host))
			return "unlisted-server";
	}
	if (s->has_names)   /* its certificate lacks the offered name */
		return "server-full";
	return offer->members > s->members_max ? "too-large" : NULL;
}

/* Records the offer as c->election, and returns NULL, or else the code of a refusal. A repeated
 * offer is accepted again, and then *is_new stays false. */
static const char *record(struct call *c, bool *is_new, const struct offer *offer, const char *text)
{
	const char *home = offer->servers[0].host;
	const char *name = offer->servers[offer_find(offer, c->settings.host)].name;
	uint64_t id;
	enum status st;

	store_run(&c->store, "INSERT OR IGNORE INTO elections (kind, creator, name, changed, summary) "
	          "VALUES (?, ?, ?, ?, ?)", "tttnt", RECORDS_PARTNER.name, home, name, clock_unix_s(),
	          text);
	id = store_number(&c->store, "SELECT id FROM elections WHERE creator = ? AND name = ? AND "
	                  "summary = ?", "ttt", home, name, text);
	if (id == 0)
		return "taken";
	if (records_lock(&c->settings.home, id, LOCK_MS) < 0 ||
	    !records_load(&c->store, &c->election, id))
		return "busy";
	if (c->election.is_started)
		return NULL;
	st = settings_has_room(&c->settings, 0) ?
	     records_lease(&c->store, &c->election, &c->settings) : ST_AGAIN;
	if (st != ST_OK || !tokens_allow(&c->store, "accepted", home, ACCEPTED_PER_HOME)) {
		store_run(&c->store, "DELETE FROM elections WHERE id = ?", "n", id);
		return st == ST_AGAIN ? "server-full" : "quota";
	}
	store_run(&c->store, "UPDATE elections SET is_started = 1, is_stale = 1 WHERE id = ?", "n", id);
	*is_new = true;
	return NULL;
}

static void tell_operator(struct call *c, const struct offer *offer)
{
	char text[2 * DIR_TEXT], closes[CLOCK_TEXT_BYTES], servers[DIR_TEXT];
	size_t len = 0;
	enum status st;

	for (unsigned int i = 0; i < offer->count; i++)
		len += (size_t)snprintf(servers + len, sizeof(servers) - len, "%s\n",
		                        offer->servers[i].origin);
	clock_format_here(closes, offer->closes);
	(void)snprintf(text, sizeof(text), talk_word("Your server has accepted an election from %s, "
	               "and will hold a part of its key. You need not do anything.\n\nTitle: \"%s\"\n"
	               "Members: %u\nVoting closes: %s\n\nThese servers take part:\n%s\nUntil voting "
	               "opens, which may be within a minute, you can withdraw:\nsudo kalpis server "
	               "partner withdraw %s"), offer->servers[0].host, offer->title,
	               (unsigned int)offer->members, closes, servers, c->election.name);
	container_adapt(text, sizeof(text));
	st = notice_send_to(&c->settings, c->settings.contact,
	                    talk_word("Your server is a partner in an election"), text, NULL);
	if (st != ST_OK)
		(void)call_fail(c, "offer-mail-failed", st);
}

static unsigned int consider(struct call *c, const struct partner_list *list, const char *origin,
                             const struct https_request *r)
{
	struct offer offer;
	bool is_new = false;
	const char *code = offer_decode(&offer, (const uint8_t *)r->response, r->len, NULL) != ST_OK ?
	                   "invalid" : find_objection(&c->settings, list, &offer, origin);

	if (code == NULL)
		code = record(c, &is_new, &offer, r->response);
	if (code != NULL) {
		LOG_EVENT(LOG_LEVEL_WARN, "offer-refused", LOG_TEXT("code", code));
		return reply(c, strcmp(code, "busy") == 0 ? HTTP_TOO_MANY : HTTP_FORBIDDEN, code);
	}
	(void)reply(c, HTTP_OK, WANTED_ACCEPTED);
	if (is_new && c->store.st == ST_OK) {
		call_send(c);
		tell_operator(c, &offer);
	}
	return HTTP_OK;
}

unsigned int offers_receive(struct call *c)
{
	struct https_request r = { .max_bytes = OFFER_BYTES_MAX, .timeout_ms = FETCH_MS };
	struct partner_list list;
	struct partner_name origin;
	const char *home, *name;
	unsigned int status = call_parse(c, "{ss ss}", "home", &home, "name", &name);

	if (status != 0)
		return status;
	partners_load(&list, &c->settings);
	if (!partner_list_has(&list, home))
		return reply(c, HTTP_FORBIDDEN, "not-listed");
	origin = partner_list_origin(home, name);
	if (!partner_list_is_origin(home, origin.text))
		return reply(c, HTTP_INVALID, "invalid");
	if (!tokens_allow(&c->store, "offer", envelope_text(&c->request, "client"),
	                  FETCHES_PER_CLIENT) ||
	    records_lock_slot(&c->settings.home, home, FETCHES_AT_ONCE) < 0)
		return reply(c, HTTP_TOO_MANY, "busy");
	r.url = FORMAT("%s/offer", origin.text);
	status = fetcher_ask(&c->settings, &r, NULL) == ST_OK && r.status == HTTP_OK ?
	         consider(c, &list, origin.text, &r) :
	         r.st == ST_LIMIT ? reply(c, HTTP_FORBIDDEN, "invalid") :
	                            reply(c, HTTP_UNAVAILABLE, "unreachable");
	https_release(&r);
	return status;
}

enum status offers_unpack(struct call *c, struct fault *fault)
{
	const struct dir folder = folders_of(&c->settings.home, FOLDERS_ELECTIONS, c->election.id);
	json_t *rows;
	const char *text;
	enum status st;

	if (c->election.revision > 1)
		return ST_OK;
	rows = store_rows(&c->store, "SELECT summary FROM elections WHERE id = ?", "n", c->election.id);
	text = json_text(json_array_get(rows, 0), "summary");
	if ((st = folders_make_election(&c->settings.home, c->election.id, fault)) == ST_OK)
		st = offer_accept(&folder, (const uint8_t *)text, strlen(text), fault);
	if (st == ST_OK)
		store_run(&c->store, "UPDATE elections SET revision = 2 WHERE id = ?", "n", c->election.id);
	json_decref(rows);
	return st;
}
