/*
 * remix.h: proposals on the USB drive to start a new turn of mixing (ranked.md 6.5, 6.8).
 *
 * From format 4 on each proposal names its members, so several can wait at once, and each counts
 * only the approvals of the trustees it names.  In format 3 there is one proposal, and the approval
 * of the trustee who stalled is never used, because it would make that trustee a member again.
 */
#ifndef KALPIS_DESK_REMIX_H
#define KALPIS_DESK_REMIX_H

#include "common/desk/desk.h"

/* The next proposal from file *at on that awaits this trustee; *out borrows from the drive. */
bool remix_next_for(struct proposal *out, const struct desk *d, unsigned int trustee, size_t *at);
/* Does any proposal await this trustee? */
bool remix_awaits(const struct desk *d, unsigned int trustee);
/* How many more approvals this proposal needs. */
unsigned int remix_lacks(const struct desk *d, const struct proposal *p);
/* Does a proposal have all its approvals? */
bool remix_is_ready(const struct desk *d);
/* The transaction of such a proposal.  ST_THRESHOLD: there is none. */
MUST_USE enum status remix_combine(const struct desk *d, uint8_t *tx, size_t cap, size_t *len);
/* Members to offer for a new turn: this trustee, and if possible nobody who has stalled. */
trustee_set remix_suggest(const struct desk *d, unsigned int trustee);

#endif
