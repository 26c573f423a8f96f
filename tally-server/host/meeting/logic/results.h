/*
 * results.h: announces and records the outcome of each question.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_RESULTS_H
#define KALPIS_HOST_MEETING_LOGIC_RESULTS_H

#include "tally-server/host/meeting/logic/meeting.h"

/* Announces and records the outcome of a show of hands whose figures have been validated. */
MUST_USE enum status here_tell_hands(struct here *h, struct here_question *q,
                                     const struct here_figures *f, struct fault *fault);
/* Verifies the round's archive, then announces and records the outcome of each of its questions. */
MUST_USE enum status here_tell(struct here *h, struct fault *fault);

#endif
