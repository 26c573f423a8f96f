/*
 * amendments.h: an amendment is a motion of its own, which rewords another motion if it is carried.
 *
 * Invariant: a motion is not voted on while one of its amendments is undecided.
 */
#ifndef KALPIS_HOST_MEETING_AMENDMENTS_H
#define KALPIS_HOST_MEETING_AMENDMENTS_H

#include "tally-server/host/meeting/meeting.h"

/* False: it is not a waiting motion, and the chair has been told. */
bool here_may_amend(const struct here_question *motion);
/* wording is the motion's whole new text.  ST_AGAIN: the chair has been told why it is refused. */
MUST_USE enum status here_add_amendment(struct here *h, const struct here_question *motion,
                                        const char *wording, struct fault *fault);
/* False: an amendment comes first, and the chair has been told. */
bool here_has_final_wording(const struct here *h, const struct here_question *q);
/* Call it when q->text may have changed.  `before` is its earlier text. */
void here_record_rewording(struct here *h, const struct here_question *q, const char *before);
/* Call it when the outcome of any question has been recorded or corrected. */
void here_apply_amendment(struct here *h, const struct here_question *q);
/* Is it a decided amendment whose motion has since been decided, dropped or reworded? */
bool here_is_overtaken(const struct here *h, const struct here_question *q);

#endif
