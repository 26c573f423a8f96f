/*
 * locate.h: finds the election that the user named, and its fingerprint.
 */
#ifndef KALPIS_WATCH_LOCATE_H
#define KALPIS_WATCH_LOCATE_H

#include "common/http/url.h"
#include "voter-client/observer/follow/copy.h"

enum { LOCATE_NODES_BYTES = LIMIT_TRUSTEES * (ADDRESS_TEXT_MAX + 5) };

/* It starts zeroed, and must not move. */
struct location {
	struct copy_source source;
	char origin[URL_ORIGIN_BYTES];     /* "": follow the nodes */
	char nodes[LOCATE_NODES_BYTES];    /* from a public page: lines like "2=host:port", or "" */
	char evidence[LIMIT_PATH_BYTES];   /* a node's folder of evidence, or "" */
	char file[LIMIT_PATH_BYTES];
	uint8_t fingerprint[ELECTION_ID_BYTES];

	/* Where a meeting's other votes are: beside `named`, unless that is "". */
	char named[LIMIT_PATH_BYTES];
	unsigned int named_number;   /* of the vote in that file, or 0 */
	char page[URL_ORIGIN_BYTES]; /* unless "": they must be fetched from there first */
};

/*
 * `name` is an address, an archive, a manifest, a node's data folder or a USB drive; NULL means the
 * drive that is plugged in. Without `fingerprint`, the election's own is used. Files are written to
 * `folder`.
 */
MUST_USE enum status locate_election(struct location *out, const char *name,
                                     const char *fingerprint, const char *folder,
                                     struct fault *fault);

#endif
