/*
 * partners.h: what the service of an online election does in addition if it shares the election
 * with other servers, as their home or as a partner (docs/spec/partners.md).
 *
 * Invariant: nothing from another server changes the election before it has been verified against
 * this server's own offer, manifest or chain.
 */
#ifndef KALPIS_HOST_ONLINE_JOINT_PARTNERS_H
#define KALPIS_HOST_ONLINE_JOINT_PARTNERS_H

#include "common/audit/stated.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/partners/partner_list.h"
#include "tally-server/hosted/election/partners/peer.h"
#include "tally-server/hosted/election/partners/wanted.h"

/* The service's state in memory.  It is rebuilt from the files at the start of each round. */
struct partners {
	struct dir fetched;                          /* WANTED_FOLDER: the other servers' documents */
	struct peer_state peer[OFFER_SERVERS_MAX];   /* this server's own entry stays empty */
	struct partner_name node_host;               /* where partners reach our node */
	char address_filter[PARTNER_LIST_EXCEPTIONS_BYTES + PARTNER_LIST_HOST_BYTES + 1];
	uint64_t up_since, last_round;      /* start and end of the uptime so far, in Unix minutes */
	struct {
		uint64_t next, pause;           /* minutes; the pause doubles with each bad archive */
	} archive[OFFER_SERVERS_MAX];
	uint64_t advanced_ms;               /* when the election last advanced here */
};

/* --- partners.c: the election's beginning and end --------------------------------------------- */

/* Runs before the conductor: makes or renews the offer, prepares a restored server, and reads the
 * other servers' documents into o->partners.  The conductor must not run if it fails. */
online_step partners_prepare;
void partners_free(struct online *o);
/* Notes that voting has opened, gives up an election that will not be held, and takes the result
 * from another server if this node cannot get it. */
online_step step_partners;
/* Marks a partner's election as over. If home is lost, mails the operator the result's link. */
MUST_USE enum status partners_finish(const struct online *o, const char *link, struct fault *fault);

/* False after a restore, and once the keys of an abandoned election have been erased. */
bool partners_has_key(const struct online *o);
bool partners_is_silent(const struct online *o, unsigned int server);   /* its /peer is stale */
/* True on a partner that has not heard from home since a gap in its own service. */
bool partners_is_home_outdated(const struct online *o);
bool partners_has_withdrawal(const struct online *o);   /* has another server given up? */
/* True while another server may need this node to catch up, or to record a lot or a decline. */
bool partners_need_node(const struct online *o);
/* Can a decline, or a run-off after a missed majority, still be recorded on this chain? */
bool partners_await_decision(const struct election *e);
/* For a partner: the minute until which a run-off postpones the deletion of its keys, or 0. */
uint64_t partners_held_until(const struct online *o);
/* True if this server wants that server's archive (partners.md 4.5). */
bool partners_want_archive(const struct online *o, unsigned int server);

/* --- exchange.c: what the servers give each other --------------------------------------------- */

/* Stores the other servers' public keys and signatures, and home's manifest. */
online_step exchange_take;
/* On a partner: adds what home last said about unsent codes and the contests' wording. */
void exchange_add_stated(struct stated *s, const struct online *o);
/* Writes this server's /peer, and what the fetcher is to get. */
online_step step_exchange;
/* True if the other servers are expected to act within seconds. */
bool exchange_is_urgent(const struct online *o);
/* The same before voting opens, when each step of one server prompts the next of another. */
bool exchange_is_hurried(const struct online *o);
/* Returns the name of a server's gateway's public-key file in the work folder. */
struct layout_name exchange_gateway_keys(const struct online *o, unsigned int server);

/* --- agreement.c: proposals and their approvals (partners.md 4.3) ----------------------------- */

/* Makes the right proposal the pending one, and stores the other servers' approvals of it. */
online_step agreement_follow;
/* Runs before the conductor: drops a request that may have lapsed, unless it is approved. */
void agreement_drop_outdated(struct online *o);
/* Adds `request`, `lapses`, `approved`, `approvals`, `late` and `refused` to this server's
 * /peer. */
MUST_USE enum status agreement_put(struct json_t *doc, const struct online *o,
                                   struct fault *fault);
/* True for the proposals that only home makes. */
bool agreement_is_request(enum tx_type type);

/* Call it before the conductor's step, so that trustees never lack a manifest's pictures. */
online_step step_pictures;

#endif
