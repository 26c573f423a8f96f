/*
 * check.h: proofs and signatures of transactions against a snapshot (protocol.md §7).
 *
 * election_check is a function of (snapshot, transaction) alone, so worker threads may run it,
 * results may be remembered, and every party comes to the same verdict.  What depends on the
 * moving state (repeats, quotas, who has voted) is election_apply's.
 *
 * Invariant: a verdict is written only when every proof and signature held.
 */
#ifndef KALPIS_RULES_CHECK_H
#define KALPIS_RULES_CHECK_H

#include "common/rules/election.h"

/* May this type of transaction stand in a block of this phase?  The format of m decides. */
bool check_is_of_phase(const struct manifest *m, enum tx_type type, enum election_phase phase);

/* One transaction.  On ST_OK *verdict is for election_apply; else it is zero. */
MUST_USE enum status election_check(const struct election_params *p, const struct tx *tx,
                                    struct verdict *verdict);

/* A checker of many: memory for batches, one for each thread. */
struct checker;
MUST_USE enum status checker_new(struct checker **out);
void checker_free(struct checker *c);

/*
 * Check len transactions; results[i] and, where ST_OK, verdicts[i] are as election_check would
 * give.  Ballots are checked as batches.
 */
void checker_run(struct checker *c, const struct election_params *p, const struct tx *txs,
                 size_t len, enum status *results, struct verdict *verdicts);
/* The same.  read[i]: of a ballot that held, for election_apply_read; the caller's to free;
 * NULL where they are not at hand. */
void checker_run_reading(struct checker *c, const struct election_params *p, const struct tx *txs,
                         size_t len, enum status *results, struct verdict *verdicts,
                         struct choices **read);
/* The same, for a caller that has already decoded ballots.  decoded[i] is what ballot_decode gave
 * for txs[i], or NULL; it is ignored for other types. */
void checker_run_decoded(struct checker *c, const struct election_params *p, const struct tx *txs,
                         const struct ballot *const *decoded, size_t len, enum status *results,
                         struct verdict *verdicts, struct choices **read);

/* What a share says, of the sums that p has (p->sums is not NULL).  ST_FORMAT: not of the exact
 * length; ST_ELEMENT, ST_SCALAR, ST_PROOF. */
MUST_USE enum status check_share_message(const struct election_params *p, unsigned int trustee,
                                         const uint8_t *message, size_t len);

/* What a confirm carries for Belenios, from PHASE_CONFIRM on: nothing, where the manifest asks for
 * none.  ST_FORMAT, ST_SCALAR, ST_PROOF, ST_SIGNATURE. */
MUST_USE enum status check_key_proof(const struct election_params *p, unsigned int trustee,
                                     const uint8_t *bytes, size_t len);

/* The message that officials sign for this type in this snapshot. */
struct signable check_message(const struct election_params *p, enum tx_type type,
                             const uint8_t *body, size_t body_len);

#endif
