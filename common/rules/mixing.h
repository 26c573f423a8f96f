/*
 * mixing.h: mix steps, judged against a snapshot of the state (docs/spec/ranked.md 6).  Used by
 * check.c and by the trustees' programs.
 *
 * A "layer" is one mix step.  A "turn" is one attempt by t trustees, its "members", to mix all
 * lists.
 *
 * Invariant: a step's validity depends only on the snapshot's ballots, earlier steps and keys.
 */
#ifndef KALPIS_RULES_MIXING_H
#define KALPIS_RULES_MIXING_H

#include "common/ledger/transaction.h"
#include "common/rules/params.h"
#include "crypto/mix/mix.h"

/* The first t of these signers, as a set. */
trustee_set mixing_members(const struct manifest *m, const uint8_t *trustee, unsigned int count);
/* The first t trustees of a set. */
trustee_set mixing_first(const struct manifest *m, trustee_set set);
/* Decodes `mixers` in this election's format.  out->members is filled in every format. */
MUST_USE enum status mixing_decode(struct tx_mixers *out, const struct manifest *m,
                                   const struct tx *tx);
/* Are these exactly t trustees, none of them excluded? */
bool mixing_are_members(const struct election_params *p, trustee_set members);
/* Chooses the members of the next turn: those in `sure`, then if possible trustees who have never
 * stalled a turn, and the trustee `stalling` only if nobody else is left. */
trustee_set mixing_choose(const struct election_params *p, trustee_set sure, unsigned int stalling);
/* The same, assuming that the trustee whose step is due has stalled. */
trustee_set mixing_suggest(const struct election_params *p);
/* The number of the trustee whose step is next; 0 if mixing is complete or not needed. */
unsigned int mixing_next(const struct election_params *p);
/* Has every list of the tally been mixed t times?  True if there is nothing to mix. */
bool mixing_is_done(const struct election_params *p);
/* The list's index in the tally, or the number of lists if there is no such list. */
size_t mixing_find(const struct election_params *p, uint16_t contest, uint16_t list);
/* The statement that the next step on a list must prove.  `list` indexes the tally's lists.  *out
 * borrows from p. */
void mixing_statement(struct mix_statement *out, const struct election_params *p, size_t list);
/* Verifies the next step on that list.  Returns the status of mix_verify_var, or ST_NO_MEMORY. */
MUST_USE enum status mixing_check(const struct election_params *p, size_t list,
                                  const uint8_t *layer, size_t len);

#endif
