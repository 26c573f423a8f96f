/*
 * wanted.h: what the service wants the fetcher to get from the other servers, and where the
 * fetcher puts it (docs/spec/partners.md §2).
 *
 * The fetcher reads WANTED_FILE and OFFER_FILE in the public folder before each round, and writes
 * only to WANTED_FOLDER.  It replaces a file atomically, and only if the contents have changed,
 * because a change of the folder wakes the service.
 */
#ifndef KALPIS_HOST_PARTNERS_WANTED_H
#define KALPIS_HOST_PARTNERS_WANTED_H

#include "tally-server/hosted/election/partners/offer.h"

#define WANTED_ACCEPTED "accepted"   /* WANTED_ANSWER's text if the partner accepts the offer */

enum wanted_kind {
	WANTED_PEER, WANTED_MANIFEST, WANTED_ARCHIVE, WANTED_ANSWER, WANTED_BRAND, WANTED_PHOTOGRAPHS,
	WANTED_KINDS
};

extern const struct wanted_source {
	const char *name;
	const char *path;   /* after the server's origin; NULL: the answer to POST /offers */
	size_t bytes_max;
} WANTED_SOURCES[WANTED_KINDS];

struct wanted {
	unsigned int interval_s;   /* between the fetcher's rounds */
	bool is_hurried;           /* the servers are setting up the election, and await each other */
	bool is_wanted[OFFER_SERVERS_MAX][WANTED_KINDS];
};

/* If there is no file, nothing is wanted.  interval_s is always from 1 to 60. */
void wanted_read(struct wanted *out, const struct dir *public);
MUST_USE enum status wanted_write(const struct wanted *w, const struct dir *public,
                                  struct fault *fault);
/* Returns the file's name in WANTED_FOLDER.  `server` is the index in the offer. */
struct layout_name wanted_name(unsigned int server, enum wanted_kind kind);

#endif
