/*
 * rehearsal.h: a meeting of made-up members, who vote automatically.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_REHEARSAL_H
#define KALPIS_HOST_MEETING_LOGIC_REHEARSAL_H

#include "tally-server/host/meeting/logic/meeting.h"

/* Fills the meeting with made-up members, trustees and questions. */
void here_invent(struct here *h);
/* Casts a ballot for each made-up member. */
MUST_USE enum status here_vote_by_itself(struct here *h, struct fault *fault);

#endif
