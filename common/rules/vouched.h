/*
 * vouched.h: decodes blocks that a quorum has certified, for the state-transition function, without
 * verifying their proofs and signatures again.  A struct vouched holds a batch of decoded blocks.
 *
 * Invariant: a transaction that cannot be decoded is refused here, and the state-transition
 * function still applies all of its own rules.  The other checks of check.c are skipped.
 */
#ifndef KALPIS_RULES_VOUCHED_H
#define KALPIS_RULES_VOUCHED_H

#include "common/rules/chain.h"

struct vouched;

MUST_USE enum status vouched_new(struct vouched **out);
void vouched_free(struct vouched *v);

/*
 * Appends the transactions of one block to the batch.  An empty batch has room for any block within
 * LIMIT_BLOCK_ITEMS.  `body` must stay valid until vouched_reset.  ST_AGAIN: the block does not fit
 * beside the earlier ones, and nothing was added.
 */
MUST_USE enum status vouched_add(struct vouched *v, const struct manifest *m, uint32_t n_items,
                                 const uint8_t *body, size_t body_len);
/* Decodes the ballots' curve points that are still queued.  Call it after the last vouched_add. */
MUST_USE enum status vouched_end(struct vouched *v, const struct manifest *m);
/* Takes the next n_items transactions, for chain_accept_checked.  p is the snapshot of the state to
 * which they will be applied. */
struct chain_checked vouched_next(struct vouched *v, const struct election_params *p,
                                  uint32_t n_items);
void vouched_reset(struct vouched *v);

#endif
