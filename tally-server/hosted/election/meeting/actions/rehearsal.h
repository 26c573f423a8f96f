/*
 * rehearsal.h: a meeting of made-up members, who vote automatically.
 */
#ifndef KALPIS_HOST_MEETING_ACTIONS_REHEARSAL_H
#define KALPIS_HOST_MEETING_ACTIONS_REHEARSAL_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Fills the meeting with made-up members, trustees and questions. */
void meeting_fill_rehearsal(struct meeting *h);
MUST_USE enum status meeting_cast_rehearsal_ballots(struct meeting *h, struct fault *fault);

#endif
