/*
 * export.h: brings the new blocks of a trustee's own node to the service, as a tail
 * (archive_tail.h).  They are verified like those of any other host.
 *
 * Until the election is over, the tail has only the last block's certificate, so that its size
 * does not depend on the chain's.  The node keeps all certificates.
 */
#ifndef KALPIS_JOIN_SERVICE_EXPORT_H
#define KALPIS_JOIN_SERVICE_EXPORT_H

#include "common/ledger/store.h"
#include "tally-server/join/snapshot.h"

/* All zeros to begin with. */
struct node_export {
	struct store *store;    /* open while the node is busy */
	uint64_t held_since_ms; /* 0: no block waits for its cosignatures */
	bool has_all_certificates;
};

/* Writes the node's MEMBER_OWN_ARCHIVE.  s must have a chain.  ST_NOT_FOUND: the store at this path
 * has nothing new.  ST_AGAIN: it has, but cosignatures are still to come. */
MUST_USE enum status export_news(struct node_export *e, const struct snapshot *s,
                                 const char *store);
void export_close(struct node_export *e);

#endif
