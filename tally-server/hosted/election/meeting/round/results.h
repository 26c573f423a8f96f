/*
 * results.h: announces and records the outcome of each question.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_RESULTS_H
#define KALPIS_HOST_MEETING_ROUND_RESULTS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Announces and records the outcome of a show of hands whose figures have been validated. */
MUST_USE enum status meeting_announce_hands(struct meeting *h, struct meeting_question *q,
                                            const struct meeting_figures *heads,
                                            const struct meeting_figures *shares,
                                            struct fault *fault);
/* Verifies the round's archive, then announces and records the outcome of each of its questions. */
MUST_USE enum status meeting_announce_round(struct meeting *h, struct fault *fault);

#endif
