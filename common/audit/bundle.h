/*
 * bundle.h: verifies an archive's ballots and roll chunks on a thread pool (struct bundle_pool).
 * Transactions are submitted in bundles, and each bundle is split into batches.  The caller's
 * thread also verifies batches while it waits.
 *
 * Invariant: batches are started in the order in which their bundles were submitted.
 */
#ifndef KALPIS_AUDIT_BUNDLE_H
#define KALPIS_AUDIT_BUNDLE_H

#include "common/base/limits.h"
#include "common/rules/check.h"

#include <stdbool.h>

enum {
	BUNDLE_ITEMS = 1024,                              /* a bundle is full at this many
	                                                   * transactions */
	BUNDLE_BALLOTS = BUNDLE_ITEMS + LIMIT_BLOCK_ITEMS    /* allows for the rest of the last block */
};

/* Transactions to verify against params: cast ballots, audited ballots or roll chunks.  The caller
 * owns the bytes that they point to. */
struct bundle {
	struct tx tx[BUNDLE_BALLOTS];
	enum status result[BUNDLE_BALLOTS];         /* ST_AGAIN if it was not verified */
	struct verdict verdict[BUNDLE_BALLOTS];
	struct choices *read[BUNDLE_BALLOTS];       /* decoded ballots (checker_run_reading) */
	size_t ballots;                             /* the number of transactions, of any type */
	const struct election_params *params;    /* borrowed until bundle_await or bundle_drop */
	/* Private to the thread pool. */
	size_t batch_len, taken, left;           /* transactions per batch, started, unfinished */
	struct bundle *after;                       /* next in the queue */
};

struct bundle_pool;

/* Can fail with ST_NO_MEMORY.  If some threads cannot be started, the others do their work. */
MUST_USE enum status bundle_pool_new(struct bundle_pool **out, size_t threads);
void bundle_pool_free(struct bundle_pool *c);

/* Starts to verify the transactions of s against s->params.  s must not be empty. */
void bundle_begin(struct bundle_pool *c, struct bundle *s);
/* Blocks until every batch of s has been processed. */
void bundle_await(struct bundle_pool *c, struct bundle *s);
/* Cancels the batches of s that have not started, and waits for those that are running. */
void bundle_drop(struct bundle_pool *c, struct bundle *s);

#endif
