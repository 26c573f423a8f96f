/*
 * rehearsal.h: a meeting of made-up members, who vote automatically.
 */
#ifndef KALPIS_HOST_MEETING_REHEARSAL_H
#define KALPIS_HOST_MEETING_REHEARSAL_H

#include "tally-server/host/meeting/meeting.h"

/* Made-up people, who need no questions, and vote by themselves. */
void here_invent(struct here *h);
MUST_USE enum status here_vote_by_itself(struct here *h, struct fault *fault);

#endif
