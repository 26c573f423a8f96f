/*
 * amendments.h: an amendment is a motion of its own, which rewords another motion if it is carried.
 *
 * Invariant: a motion is not voted on while one of its amendments is undecided.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_AMENDMENTS_H
#define KALPIS_HOST_MEETING_AGENDA_AMENDMENTS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Accepts a motion that awaits its vote, elects nobody, and is not itself an amendment. */
MUST_USE enum status meeting_check_amendable(const struct meeting_question *motion,
                                             struct fault *fault);
/* wording and body are the motion's whole new headline and text. */
MUST_USE enum status meeting_add_amendment(struct meeting *h, const struct meeting_question *motion,
                                           const char *wording, const char *body,
                                           struct fault *fault);
/* Is q a waiting amendment that would undo a later change of its motion? */
bool meeting_is_outdated(const struct meeting *h, const struct meeting_question *q);
/* Refuses while an amendment to q is undecided. Also refuses an amendment that is outdated, or
 * selected together with an earlier one to the same motion. */
MUST_USE enum status meeting_check_wording_final(const struct meeting *h,
                                                 const struct meeting_question *q,
                                                 struct fault *fault);
/* Records a change of q->text for the minutes, if it differs from `before`, the earlier text.
 * Adapts q's waiting amendments to its present headline and body. */
void meeting_record_rewording(struct meeting *h, const struct meeting_question *q,
                              const char *before);
/* Fills in q->old_wording, as far as possible, if an earlier release stored q. */
void meeting_recover_old_wording(const struct meeting *h, struct meeting_question *q);
/* If q is an amendment whose motion still awaits its vote, updates the motion's text to match q's
 * outcome. Call it whenever an outcome has been recorded or corrected. */
void meeting_apply_amendment(struct meeting *h, const struct meeting_question *q);
/* Is q, which must be decided, an amendment whose motion has since been opened, decided, dropped or
 * reworded? */
bool meeting_is_overtaken(const struct meeting *h, const struct meeting_question *q);

#endif
