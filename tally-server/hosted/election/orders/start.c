/*
 * start.c: the orders that test a draft, start the election, and replace a partner.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/backup/gaps.h"

#include <string.h>

enum { OPENING_MIN = 5 };

static const char ASKING_PARTNERS[] = WORDS("The partners are being asked. Voting can open once "
                                            "they are ready.");

enum status order_test(struct order_call *c, struct fault *fault)
{
	return order_confirm(c, api_draft_test(c->api, fault), WORDS("You will get an email with a "
	                     "test ballot in a minute. It is not counted."));
}

enum status order_start(struct order_call *c, struct fault *fault)
{
	const enum status st = api_draft_start(c->api, fault);
	struct gaps g;

	gaps_read(&g, &c->o->dir.work);
	json_put(c->receipt, "due", api_time(60ULL * answer_time(c->o, ANSWER_OPENS)));
	(void)order_confirm(
		c, st,
		online_has_partners(c->o) ?
			ASKING_PARTNERS :
		online_has_people(c->o) ?
			WORDS("The trustees are being invited. Voting can open once they are ready.") :
			WORDS("The election has started. Members get their email when voting opens."));
	return !gaps_extent(&g, PRESENCE_DRAFT).is_open ?
	           st :
	           order_confirm(
				   c, st,
				   WORDS("Its result will say that votes from an earlier start may "
	                     "be missing. If there was no such start, tell the server's operator."));
}

/* Once home has approved `open`, the partners may submit it at any moment from the opening time. */
static bool is_opening(const struct online *o)
{
	const uint64_t now = clock_unix_min(), opens = answer_time(o, ANSWER_OPENS);

	return dir_has(&o->dir.work, layout_name(TRUSTEE_APPROVAL, 0).text) &&
	       now + OPENING_MIN >= opens &&
	       (now < opens + OPENING_MIN ||
	        now < dir_number(&o->dir.work, LAYOUT_PROPOSED) + OPENING_MIN);
}

static enum status replace_partner(struct online *o, const char *old, const char *with,
                                   struct fault *fault)
{
	char hosts[TALK_LINE] = "", host[OFFER_ORIGIN];
	bool is_found = false;
	enum status st;

	if (is_opening(o))
		return fault_set(fault, ST_PHASE, "voting is about to open; if it does not, try again in "
		                 "ten minutes");
	for (unsigned int i = 1; online_has_partners(o) && i < online_trustees(o); i++) {
		const size_t len = strlen(hosts);

		online_server_host(host, o, i);
		is_found = is_found || strcmp(host, old) == 0;
		(void)snprintf(hosts + len, sizeof(hosts) - len, "%s%.*s", i == 1 ? "" : " ", OFFER_ORIGIN,
		               strcmp(host, old) == 0 ? with : host);
	}
	if (!is_found || with[0] == '\0' || strchr(with, ' ') != NULL)
		return fault_set(fault, ST_NOT_FOUND, "name one of the election's partners, and the server "
		                 "that replaces it");
	if ((st = answer_try(o, ANSWER_PARTNERS, hosts, fault)) != ST_OK ||
	    (st = dir_mark(&o->dir.work, fault, OFFER_RENEW)) != ST_OK)
		return st;
	return answer_save(o, ANSWER_PARTNERS, fault);
}

enum status order_replace_partner_check(struct order_call *c, struct fault *fault)
{
	return api_blame(c->api, "/with",
	                 api_partners_check_replacement(c->api, json_text(c->keys, "with"), fault));
}

/* The new host may be the old one. All servers then make new keys (partners.md 5.1). */
enum status order_replace_partner(struct order_call *c, struct fault *fault)
{
	const char *old = json_text(c->keys, "partner"), *with = json_text(c->keys, "with");
	enum status st = replace_partner(c->o, old, with, fault);

	if (st != ST_OK)
		return api_blame(c->api, "/with", st);
	if (api_draft_replace_partner(c->api, old, with, fault) != ST_OK)
		return ST_INTERNAL;   /* not a refusal, because the partner has been replaced */
	return order_confirm(c, st, ASKING_PARTNERS);
}
