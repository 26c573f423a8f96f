/*
 * memo.h: a note that the officer or the registrar keeps on the USB drive.  It lists the proposals
 * that they have withdrawn, and says whether new voting cards are waiting to be printed.  A newer
 * memo replaces the older one.
 *
 * Without the memo, another laptop's copy would put withdrawn files back on the drive.
 */
#ifndef KALPIS_DESK_MEMO_H
#define KALPIS_DESK_MEMO_H

#include "common/desk/workspace.h"

/* Marks all withdrawn files for deletion.  Called when the drive is read. */
void memo_apply(struct workspace *d);
/* Withdraws the current user's pending proposals, and the trustees' approvals of them. */
MUST_USE enum status memo_withdraw(struct workspace *d, struct fault *fault);

/* Are new voting cards waiting to be printed?  If so, the registrar needs the drive once the
 * corrected roll is on the chain. */
bool memo_has_cards(const struct workspace *d);
MUST_USE enum status memo_set_cards(struct workspace *d, bool has_cards, struct fault *fault);

#endif
