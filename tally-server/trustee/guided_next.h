/*
 * guided_next.h: a trustee's part in a further vote under `kalpis join`: signing the organiser's
 * draft, and approving it as the successor (hall.md 5.6).
 *
 * Invariant: for one vote, this key signs drafts with rising numbers, approves only the last as the
 * successor, and then signs no other.  It never stands behind both a run-off and a decision that
 * the run-off did not take into account.
 */
#ifndef KALPIS_TRUSTEE_GUIDED_NEXT_H
#define KALPIS_TRUSTEE_GUIDED_NEXT_H

#include "common/desk/keyring.h"
#include "common/prompt/notices.h"

/* Shows the draft, asks for the secret words, and signs it.  If all have signed, approves it.
 * ST_NOT_FOUND, without a fault: no draft awaits this trustee. */
MUST_USE enum status guided_next_ask(struct keyring *s, struct fault *fault);
/* With the open key, approves the draft that it has signed, once all have. */
MUST_USE enum status guided_next_approve(struct keyring *s, struct fault *fault);

/* Before a further vote opens: adds each district's members and weight beside the last vote's, with
 * a warning where they differ. */
void guided_next_add_rolls(struct notices *to, const struct workspace *d);

/* Call the first before a trustee is asked about a request, and the second before approving it. */
MUST_USE enum status guided_next_check_request(const struct keyring *s, const struct proposal *p,
                                               struct fault *fault);
MUST_USE enum status guided_next_note_request(const struct keyring *s, const struct proposal *p,
                                              struct fault *fault);

#endif
