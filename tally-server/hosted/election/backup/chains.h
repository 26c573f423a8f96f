/*
 * chains.h: finds and compares the copies of an election's chain (docs/spec/server-backup.md).
 *
 * Chains are compared by their transactions, because a repair of the nodes adds an empty block.
 */
#ifndef KALPIS_HOST_BACKUP_CHAINS_H
#define KALPIS_HOST_BACKUP_CHAINS_H

#include "common/ledger/block.h"
#include "common/ledger/transaction.h"
#include "tally-server/hosted/election/base/layout.h"

#define NODE_DATA "%s/data"   /* in a node's folder: its store and its logs */

/* A verified copy. All zeros: none has been found. */
struct chains_copy {
	struct path archive;
	uint8_t (*digests)[32];               /* owned: one for each transaction, in order */
	size_t count;
	uint64_t height, ballots;
	uint8_t end_block[BLOCK_ID_BYTES];    /* zeros before `end` */
	bool has_roll, has_end, is_cancelled;
	unsigned int nodes;                   /* how many the election has */
	unsigned int stores;                  /* how many of their stores could be read */
	uint64_t stores_height;               /* the greatest height among those */
};

/* Is the archive complete, with every block matching its hashes? No signature is checked. */
bool chains_is_intact(const char *archive);

/* Replaces *best if the archive verifies and is longer. A missing or damaged archive is ignored.
 * ST_FORK: it verifies, but neither chain continues the other. */
MUST_USE enum status chains_consider(struct chains_copy *best, const char *archive,
                                     struct fault *fault);
/* Does the same for the nodes' stores and the last export in `work`. The stores are exported to
 * `scratch`, which must exist for as long as *best is used. */
MUST_USE enum status chains_gather(struct chains_copy *best, const struct dir *work,
                                   const struct dir *scratch, struct fault *fault);
void chains_free(struct chains_copy *copy);

/* A ballot is named by the beginning of its tracker, in hexadecimal. "" stands for none. */
struct chains_ballots {
	char last[20 + 1];
	bool has_wanted;
};

/* Adds to *out from the nodes' stores, which may be in use. Returns false if none can be read. */
bool chains_find_ballots(struct chains_ballots *out, const struct dir *work, const char *wanted);

typedef enum status chains_visitor(void *ctx, const struct block_header *h, const struct tx *tx);
/* Visits the transactions of `from` that `kept` lacks, in order, until a visit fails. */
MUST_USE enum status chains_visit_missing(const struct chains_copy *from,
                                          const struct chains_copy *kept, chains_visitor *visit,
                                          void *ctx);

#endif
