/*
 * remix.h: handles proposals on the USB drive to restart the mixing of ranked ballots with a new
 * set of trustees, after one has stalled (ranked.md 6.5, 6.8).
 *
 * From format 4 on, each proposal names its members, so several can be pending at once, and each
 * counts only the approvals of the trustees it names.  In format 3 there is one proposal, and the
 * stalled trustee's approval is never used, because it would make that trustee a member again.
 */
#ifndef KALPIS_DESK_REMIX_H
#define KALPIS_DESK_REMIX_H

#include "common/desk/workspace.h"

/* Finds the next proposal, from file index *at on, that awaits this trustee's approval.  Finds none
 * once any proposal has all the approvals that it needs.  *out points into d. */
bool remix_next_for(struct proposal *out, const struct workspace *d, unsigned int trustee,
                    size_t *at);
/* Does any restart proposal await this trustee's approval?  False once one proposal has all the
 * approvals that it needs. */
bool remix_awaits(const struct workspace *d, unsigned int trustee);
/* Returns how many more approvals this proposal needs. */
unsigned int remix_approvals_needed(const struct workspace *d, const struct proposal *p);
/* Does a proposal have all its approvals? */
bool remix_is_ready(const struct workspace *d);
/* Builds the transaction for a fully approved proposal.  Returns ST_THRESHOLD if there is none. */
MUST_USE enum status remix_combine(const struct workspace *d, uint8_t *tx, size_t cap, size_t *len);
/* Suggests the trustees who mix after a restart: this trustee and, if possible, only others who
 * have not stalled. */
trustee_set remix_suggest(const struct workspace *d, unsigned int trustee);

#endif
