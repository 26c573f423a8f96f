/*
 * proposal.h: proposals as files, and their combination with approvals into a transaction.
 */
#ifndef KALPIS_OFFICER_OPERATIONS_PROPOSAL_H
#define KALPIS_OFFICER_OPERATIONS_PROPOSAL_H

#include "common/base/fault.h"
#include "common/office/act.h"

MUST_USE enum status proposal_save(const struct proposal *p, const char *out, struct fault *fault);
/* Reads a proposal file.  p points into *bytes, which the caller frees even on failure. */
MUST_USE enum status proposal_load(struct proposal *p, uint8_t **bytes, const char *path,
                                   struct fault *fault);

/* Drafts a proposal whose content is determined by the chain, such as opening the polls. tx must
 * have LIMIT_TX_BYTES bytes, and p->tx points to it. */
MUST_USE enum status proposal_for_step(struct proposal *p, uint8_t *tx, const struct election *e,
                                       enum tx_type type, struct fault *fault);
/* Sets the fault for a step that is not possible now.  Returns st. */
enum status proposal_refuse_step(const struct election *e, enum tx_type type, enum status st,
                                 struct fault *fault);
/* Replaces the trustees who are to mix the ranked ballots, in a `mixers` proposal that
 * proposal_for_step drafted. */
MUST_USE enum status proposal_name_mixers(struct proposal *p, uint8_t *tx, const struct election *e,
                                          trustee_set members, struct fault *fault);

struct approvals {
	struct approval at[LIMIT_TRUSTEES];
	const char *const *path;   /* borrowed: each approval's file */
	size_t count;
};
/* Reads `count` approval files, at most LIMIT_TRUSTEES. */
MUST_USE enum status approvals_read(struct approvals *out, const char *const *paths, size_t count,
                                    struct fault *fault);
/* Verifies all signatures, and writes the transaction to `out`.  `called` is the proposal's name in
 * messages.  ST_THRESHOLD: approvals are missing. */
MUST_USE enum status proposal_finish(const struct election *e, const struct proposal *p,
                                     const char *called, const struct approvals *a,
                                     const char *out, struct fault *fault);

#endif
