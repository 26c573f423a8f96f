/*
 * offer.h: what a home server asks of its partners (docs/spec/partners.md §1).
 *
 * Invariant: in a decoded offer every origin is SCHEME://NAME.HOST with one scheme and different
 * hosts, and no text has a control character.  Whether the hosts are listed is not checked here.
 */
#ifndef KALPIS_HOST_PARTNERS_OFFER_H
#define KALPIS_HOST_PARTNERS_OFFER_H

#include "common/define/manifest.h"
#include "tally-server/hosted/election/base/layout.h"

enum { OFFER_SERVERS_MAX = MANIFEST_GATEWAYS_MAX, OFFER_BYTES_MAX = 8192, OFFER_ID_BYTES = 16 };
enum { OFFER_ORIGIN = MANIFEST_ORIGIN_BYTES + 1, OFFER_DIGEST = 65 };

struct offer_server {
	char origin[OFFER_ORIGIN];
	char name[OFFER_ORIGIN];   /* the election's name on that server */
	char host[OFFER_ORIGIN];   /* as operators list it; with the port, if the origin has one */
};

struct offer {
	char id[2 * OFFER_ID_BYTES + 1];
	char title[LIMIT_TEXT_BYTES + 1];
	char language[16];
	char zone[64];
	uint32_t opens, closes;        /* minutes since 1970; opens is 0 if voting opens at once */
	uint32_t members;              /* their number */
	struct offer_server servers[OFFER_SERVERS_MAX];   /* home first */
	unsigned int count;                               /* of servers */
	char digest[OFFER_DIGEST];     /* set by offer_decode */
};

MUST_USE enum status offer_decode(struct offer *out, const uint8_t *bytes, size_t len,
                                  struct fault *fault);
/* Reads OFFER_FILE in a folder.  If it is missing or invalid, returns false and sets count to 0. */
bool offer_read(struct offer *out, const struct dir *folder);
/* Returns the index of the server with this host, or offer->count if there is none. */
unsigned int offer_find(const struct offer *offer, const char *host);

/* For home: gives the offer a new id, and fills in the servers.  `partners` has one to three hosts,
 * separated by spaces. */
MUST_USE enum status offer_name_servers(struct offer *offer, const char *home_origin,
                                        const char *partners, struct fault *fault);
MUST_USE enum status offer_write(const struct offer *offer, const struct dir *folder,
                                 struct fault *fault);

/* For a partner's supervisor: stores the offer's bytes in a new election's folder.  From then on
 * hosted_need asks for the service, which is started as for any hosted election. */
MUST_USE enum status offer_accept(const struct dir *home, const uint8_t *bytes, size_t len,
                                  struct fault *fault);
/* For a partner's supervisor: tells the service that the operator withdraws.  ST_PHASE: voting has
 * opened, and closed less than 30 days ago if at all. */
MUST_USE enum status offer_withdraw(const struct dir *home, struct fault *fault);

#endif
