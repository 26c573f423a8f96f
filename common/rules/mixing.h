/*
 * mixing.h: decides which trustees mix the ranked ballots, and verifies their mix steps against a
 * snapshot of the election's state (docs/spec/ranked.md 6).
 *
 * Ballots are mixed in lists.  A "layer" is one trustee's mix step.  A "turn" is one attempt by t
 * trustees, its "members", to mix all lists; t is the decryption threshold.
 *
 * Invariant: whether a mix step is valid depends only on the step and the snapshot.
 */
#ifndef KALPIS_RULES_MIXING_H
#define KALPIS_RULES_MIXING_H

#include "common/ledger/transaction.h"
#include "common/rules/params.h"
#include "crypto/mix/mix.h"

/* Returns the set of the first t trustee numbers in `trustee`, or of all if there are fewer. */
trustee_set mixing_members(const struct manifest *m, const uint8_t *trustee, unsigned int count);
/* Returns the t lowest-numbered trustees of a set, or the whole set if it has fewer. */
trustee_set mixing_first(const struct manifest *m, trustee_set set);
/* Decodes a `mixers` transaction, which starts a new turn.  In formats in which it does not name
 * the members, out->members is set to its first t signers. */
MUST_USE enum status mixing_decode(struct tx_mixers *out, const struct manifest *m,
                                   const struct tx *tx);
/* Are these exactly t trustees, none of them excluded? */
bool mixing_are_members(const struct election_params *p, trustee_set members);
/* Chooses the members of the next turn.  It starts with those in `sure`, and fills up to t with
 * trustees who are not excluded: first those who have never stalled a turn, then the others, and
 * last the trustee numbered `stalling`.  The result has fewer than t members if too few are
 * left. */
trustee_set mixing_choose(const struct election_params *p, trustee_set sure, unsigned int stalling);
/* Calls mixing_choose with no sure members, assuming that the trustee whose mix step is due has
 * stalled. */
trustee_set mixing_suggest(const struct election_params *p);
/* The number of the trustee whose mix step is next; 0 if mixing_is_done. */
unsigned int mixing_next(const struct election_params *p);
/* Has every list of ballots been mixed t times in the current turn?  Also true if there is no tally
 * yet, or if the tally has no lists to mix. */
bool mixing_is_done(const struct election_params *p);
/* Finds list number `list` of a contest among the tally's lists, and returns its index; the number
 * of lists if there is no such list.  The snapshot must have a tally. */
size_t mixing_find(const struct election_params *p, uint16_t contest, uint16_t list);
/* Builds the statement that the next mix step on a list must prove.  `list` indexes the tally's
 * lists, and mixing_is_done must be false.  *out borrows from p. */
void mixing_statement(struct mix_statement *out, const struct election_params *p, size_t list);
/* Verifies that `layer` proves the statement of mixing_statement for this list.  Returns the status
 * of mix_verify_var, or ST_NO_MEMORY. */
MUST_USE enum status mixing_check(const struct election_params *p, size_t list,
                                  const uint8_t *layer, size_t len);

#endif
