/*
 * lone.h: a single node without network, signer or consensus. It has a mempool, a log of inclusion
 * promises, a store and the rules. The test decides when blocks are proposed and finalised.
 */
#ifndef KALPIS_TESTS_LONE_H
#define KALPIS_TESTS_LONE_H

#include "tally-server/node/node.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

extern const uint8_t LONE_OWNER[WAL_OWNER_BYTES];   /* the owner id of its log */

const char *lone_log_path(void);
/* Creates a node that has the first `blocks` blocks of t. e is the state after them. */
struct node *lone_with(struct town *t, struct election *e, size_t blocks);
struct node *lone_new(struct town *t);   /* with all of t's blocks */
void lone_free(struct node *n);
/* Adds a transaction to the mempool, as if it had passed the admission checks. Frees t. */
struct pool_entry *lone_put(struct node *n, struct town_tx t);
/* Proposes a block on top of the last final one, and returns its number of transactions. */
uint32_t lone_propose(struct node *n, uint8_t id[static 32]);
void lone_finalize(struct node *n, const uint8_t id[static 32]);
/* Runs all pending verification jobs. */
void lone_check_all(struct node *n);

#endif
