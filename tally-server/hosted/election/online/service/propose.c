/*
 * propose.c: decides which transaction the online service proposes for the trustees' approval, and
 * drops proposals that have expired or become invalid.
 */
#include "tally-server/hosted/election/online/service/propose.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/conductor/uploads.h"
#include "tally-server/hosted/election/online/joint/partners.h"

#include <stdlib.h>
#include <string.h>

enum { MIXER_TIMEOUT_MIN = 2 * DAY_MIN };

enum status propose_tell_lapse(const struct online *o, const char *command, const char *id,
                               struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "Your request \"%s\" was not carried "
	               "out, because too few trustees approved it in time. If it is still possible, "
	               "you can make it again."), command);
	if (online_has_partners(o))
		(void)snprintf(text + strlen(text), sizeof(text) - strlen(text), "\n\n%s",
		               words_in(o->language, "Approvals cannot be taken back. If a server approved "
		                        "while it was out of reach, the request may still take effect."));
	return outbox_tell_organiser(o, FORMAT("lapsed-%s", id), text, fault);
}

static enum status tell_lapse(const struct online *o, const char *step, struct fault *fault)
{
	const unsigned long long proposed = dir_number(&o->dir.work, LAYOUT_PROPOSED);

	return propose_tell_lapse(o, step, FORMAT("%llu", proposed), fault);
}

static enum status tell_replaced(const struct online *o, const char *lost, const char *kept,
                                 struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "Your request \"%s\" was dropped, "
	               "because another request, \"%s\", took its place. If you still need it, make it "
	               "again once that one is decided."), lost, kept);
	return outbox_tell_organiser(o, FORMAT("replaced-%s-%llu", lost,
	                                       (unsigned long long)clock_unix_min()), text, fault);
}

static uint64_t chain_closes(const struct online *o)
{
	struct election_day day;

	election_day(o->conductor.chain.election, &day);
	return day.closes;
}

/* STATE_REQUEST holds the organiser's request, and on a second line the new time or the reason.
 * When the members get more time, the tellers' time moves by as much. */
static enum status propose_request(struct online *o, struct fault *fault)
{
	char request[ONLINE_TEXT], *value = request, typing_ends[CLOCK_TEXT_BYTES];
	struct proposal_request r = { .type = TX_EXTEND };
	const char *earlier;
	enum status st;

	if (!dir_get(&o->dir.work, request, sizeof(request), STATE_REQUEST) ||
	    strchr(request, '\n') == NULL)
		return ST_OK;
	if (strcmp(strsep(&value, "\n"), "cancel") == 0)
		r = (struct proposal_request){ .type = TX_CANCEL, .text = value };
	else
		r.details.closes = value;
	if (r.type == TX_EXTEND && strcmp(request, "extend-typing") != 0 &&
	    manifest_has_paper(o->conductor.chain.manifest)) {
		clock_format(typing_ends, 60 * (dir_number(&o->dir.work, STATE_EXTEND_UNTIL) +
		                                chain_closes(o) - online_closes(o)), 1);
		r.details = (struct draft_request){ .closes = typing_ends, .members_close = value };
	}
	earlier = proposal_pending(&o->conductor);
	st = proposal_request(&o->conductor, &r, fault);
	if (st == ST_OK && earlier != NULL &&
	    strcmp(earlier, tx_type_name(r.type == TX_CANCEL ? TX_EXTEND : TX_CANCEL)) == 0)
		st = tell_replaced(o, earlier, request, fault);
	else if (st == ST_TIME && online_phase(o) == ONLINE_OPEN)   /* a longer one was approved */
		st = tell_replaced(o, request, tx_type_name(TX_EXTEND), fault);
	else if (st != ST_OK && online_phase(o) != ONLINE_OPEN &&
	         (st = dir_mark(&o->dir.work, fault, LAYOUT_PROPOSED)) == ST_OK)
		st = tell_lapse(o, request, fault);
	if (st == ST_OK)
		(void)dir_remove(&o->dir.work, STATE_REQUEST);
	return st;
}

/* Returns the gateway's list of late ballots as a proposal, or NULL if none is to be proposed. The
 * caller frees it. A gateway that could not reach the nodes in time uploads this list for the
 * trustees to approve (protocol.md 7.10). The trustees may refuse it, so the service alternates
 * weekly between proposing the list and proposing the transaction `end`. */
static uint8_t *read_late_list(size_t *len, const struct online *o)
{
	struct election *e = o->conductor.chain.election;
	uint8_t *bytes = NULL;
	struct proposal p;

	if (online_phase(o) == ONLINE_CLOSED && schedule_is_late_lists_turn(election_time(e)))
		bytes = uploads_read(len, &o->dir,
		                     FORMAT("closing-%u.proposal", ONLINE_GATEWAY));
	if (bytes != NULL && proposal_decode(&p, bytes, *len) == ST_OK &&
	    p.tx[0] == TX_KIOSK_CLOSING && act_judge(e, &p) == ST_OK)
		return bytes;
	free(bytes);
	return NULL;
}

/* The transaction to propose now, or TX_GENESIS if there is none. */
static enum tx_type due_proposal(const struct online *o)
{
	const struct election *e = o->conductor.chain.election;
	const uint64_t now = clock_unix_min();
	struct due due;

	due_of(&due, e);
	/* A gateway whose close-of-poll report or ballots are missing gets another hour. */
	if (due.act == DUE_END && !due.is_automatic && now >= due.not_before &&
	    (!election_is_owing(e, ONLINE_GATEWAY) || now >= election_time(e) + HOUR_MIN))
		return TX_END;
	return due.act == DUE_MIX && now >= election_time(e) + MIXER_TIMEOUT_MIN ? TX_MIXERS :
	                                                                           TX_GENESIS;
}

static enum status drop_if_stale(const struct online *o, bool has_late_list, struct fault *fault)
{
	const uint64_t until = dir_number(&o->dir.work, STATE_EXTEND_UNTIL);
	struct proposal p;
	uint8_t *bytes;
	const bool is_read = proposal_read(&o->conductor, &p, &bytes);
	const enum tx_type type = is_read ? (enum tx_type)p.tx[0] : TX_GENESIS;
	const bool is_request = type == TX_EXTEND || type == TX_CANCEL;
	bool is_good = is_read && act_judge(o->conductor.chain.election, &p) == ST_OK;
	enum status st = ST_OK;

	free(bytes);
	if (is_request || type == TX_MIXERS)
		is_good = is_good && clock_unix_min() <
		                         dir_number(&o->dir.work, LAYOUT_PROPOSED) + PROPOSE_REQUEST_MIN;
	else if (!proposal_is_approved(&o->conductor))
		is_good = is_good && has_late_list == (type == TX_KIOSK_CLOSING);
	if (!is_good && is_request && online_phase(o) != ONLINE_CANCELLED &&
	    !(proposal_is_approved(&o->conductor) && online_phase(o) == ONLINE_OPEN) &&
	    !(type == TX_EXTEND && (online_closes(o) == until || chain_closes(o) == until)))
		st = tell_lapse(o, tx_type_name(type), fault);
	if (!is_good && st == ST_OK)
		proposal_drop(&o->conductor);
	return st;
}

/* Only home has requests that can lapse.  All servers derive the other proposals alike. */
static enum status propose_with_partners(struct online *o, struct fault *fault)
{
	struct proposal p;
	uint8_t *bytes;
	const bool has_request = proposal_read(&o->conductor, &p, &bytes) && o->own == 0 &&
	                         agreement_is_request((enum tx_type)p.tx[0]);
	const enum status st = has_request ? drop_if_stale(o, false, fault) : ST_OK;

	free(bytes);
	return st == ST_OK ? agreement_follow(o, fault) : st;
}

enum status step_propose(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const bool is_over = online_phase(o) >= ONLINE_FINAL;
	struct proposal_request due = { .type = TX_GENESIS };
	uint8_t *late_list;
	size_t len = 0;
	enum status st;

	if (o->conductor.chain.election == NULL)
		return ST_OK;
	if (!is_over && (st = propose_request(o, fault)) != ST_OK)
		return st;
	if (online_has_partners(o))
		return o->partners == NULL ? ST_OK : propose_with_partners(o, fault);
	late_list = read_late_list(&len, o);
	st = dir_has(work, LAYOUT_PROPOSAL) ? drop_if_stale(o, late_list != NULL, fault) : ST_OK;
	if (st == ST_OK && !is_over && !dir_has(work, LAYOUT_PROPOSAL)) {
		if (late_list != NULL)
			st = proposal_adopt(&o->conductor, late_list, len, fault);
		else if ((due.type = due_proposal(o)) != TX_GENESIS)
			st = proposal_request(&o->conductor, &due, fault);
	}
	free(late_list);
	return st;
}
