/*
 * vouched.h: decodes blocks that a quorum has certified, for the state-transition function, without
 * verifying their proofs and signatures again.
 *
 * Invariant: a malformed transaction is refused here as a full check would refuse it, and the
 * state-transition function still applies all of its own rules.
 */
#ifndef KALPIS_RULES_VOUCHED_H
#define KALPIS_RULES_VOUCHED_H

#include "common/rules/chain.h"

struct vouched;

MUST_USE enum status vouched_new(struct vouched **out);
void vouched_free(struct vouched *v);

/*
 * Appends the transactions of one block.  An empty batch always has room for a whole block.  `body`
 * must stay valid until vouched_reset.  ST_AGAIN: the block does not fit, and nothing was added.
 */
MUST_USE enum status vouched_add(struct vouched *v, const struct manifest *m, uint32_t n_items,
                                 const uint8_t *body, size_t body_len);
/* Decodes the remaining points.  Call it after the last vouched_add. */
MUST_USE enum status vouched_end(struct vouched *v, const struct manifest *m);
/* Takes the next n_items transactions, for chain_accept_checked.  p is the snapshot of the state to
 * which they will be applied. */
struct chain_checked vouched_next(struct vouched *v, const struct election_params *p,
                                  uint32_t n_items);
void vouched_reset(struct vouched *v);

#endif
