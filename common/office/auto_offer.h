/*
 * auto_offer.h: what a server knows about an election with partners from outside the manifest and
 * the chain: the offer, its operator's list, and each server's /peer.  The service writes it to a
 * file, and `tally-trustee auto --offer FILE` compares the election with it
 * (docs/spec/auto-trustee.md §6).
 */
#ifndef KALPIS_OFFICE_AUTO_OFFER_H
#define KALPIS_OFFICE_AUTO_OFFER_H

#include "common/base/fault.h"
#include "common/define/manifest.h"

enum { AUTO_SERVERS_MAX = MANIFEST_GATEWAYS_MAX };

struct auto_server {
	char host[ADDRESS_HOST_MAX + 1];          /* the server's name, as operators list it */
	char origin[MANIFEST_ORIGIN_BYTES + 1];   /* its election origin, where /peer was fetched */
	bool is_listed;                           /* this server, or one that its operator listed */
	uint8_t card[CARD_BYTES_MAX];             /* from its /peer: the trustee's card file */
	size_t card_len;
	uint8_t gateway_key[CARD_KEY_BYTES];      /* from its /peer: the gateway's Ed25519 key */
	uint8_t gateway_curve_key[CARD_KEY_BYTES];
	bool has_ballots;                         /* its gateway may have undelivered ballots */
};

struct auto_offer {
	struct auto_server servers[AUTO_SERVERS_MAX];   /* in the manifest's order, home first */
	unsigned int count;
	unsigned int self;                        /* this server's index; fill it from its own files */
	uint32_t members;                         /* as offered; the roll may have fewer */
	uint32_t opens, closes;                   /* as offered; minutes since 1970; opens may be 0 */
	char title[LIMIT_TEXT_BYTES + 1];         /* as offered, and mailed to the operator */
};

/* Writes the file, replacing an earlier one. */
MUST_USE enum status auto_offer_save(const struct auto_offer *offer, const char *path,
                                     struct fault *fault);
MUST_USE enum status auto_offer_load(struct auto_offer *out, const char *path, struct fault *fault);

#endif
