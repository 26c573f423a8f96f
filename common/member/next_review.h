/*
 * next_review.h: what a trustee reads before signing the draft of a further vote.  An organiser who
 * is also a trustee reads it before she sends the draft.
 */
#ifndef KALPIS_MEMBER_NEXT_REVIEW_H
#define KALPIS_MEMBER_NEXT_REVIEW_H

#include "common/desk/workspace.h"

/* Prints how the draft differs from d's vote, and its ballot.  It has passed next_draft_check. */
void next_review_print(const struct manifest *draft, const struct workspace *d);
/* Says what the signature covers besides the ballot. */
void next_review_announce(void);

#endif
