/*
 * submission.h: the transactions that a server submits for the others.
 *
 * Submit the step only if there are no files to submit, because the transaction that ends the
 * current step would leave them out.
 */
#ifndef KALPIS_DESK_SUBMISSION_H
#define KALPIS_DESK_SUBMISSION_H

#include "common/desk/workspace.h"

/* `from` is the transaction's workflow file, or NULL for a step.  A failure ends the listing. */
typedef enum status submission_take(void *ctx, const void *tx, size_t len,
                                    const struct workflow_file *from);

/* Lists the officials' proposals that enough trustees have approved, and then the transactions that
 * wait for no other. */
MUST_USE enum status submission_list_files(const struct workspace *d, submission_take *take,
                                           void *ctx);
/* The step that enough trustees have approved, or TX_GENESIS.  d must have a chain. */
enum tx_type submission_step(const struct workspace *d);
/* Do the nodes accept this step before its time, and hold it until then (protocol.md 7.6)? */
bool submission_is_held(const struct workspace *d, enum tx_type step);
/* Combines the approvals of that step into its transaction. */
MUST_USE enum status submission_list_step(const struct workspace *d, submission_take *take,
                                          void *ctx);

#endif
