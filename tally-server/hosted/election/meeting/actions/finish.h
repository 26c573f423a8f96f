/*
 * finish.h: ends a meeting.
 */
#ifndef KALPIS_HOST_MEETING_ACTIONS_FINISH_H
#define KALPIS_HOST_MEETING_ACTIONS_FINISH_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Writes the minutes and the folder that members take home. Then, if the chair confirms it or the
 * meeting is a rehearsal, ends the meeting and sets *is_over. */
MUST_USE enum status meeting_finish(struct meeting *h, bool *is_over, struct fault *fault);

#endif
