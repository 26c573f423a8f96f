/*
 * hands.h: votes by a show of hands.
 */
#ifndef KALPIS_HOST_MEETING_ACTIONS_HANDS_H
#define KALPIS_HOST_MEETING_ACTIONS_HANDS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

bool meeting_needs_ballot(const struct meeting_question *q);   /* is a show of hands ruled out? */
/* Refuses a question that needs a secret ballot. */
MUST_USE enum status meeting_check_hands_allowed(const struct meeting_question *q,
                                                 struct fault *fault);
/* Records or corrects a show of hands, if the figures are possible and the chair confirms them.
 * `shares` has the same figures in shares, and is ignored if q is counted only by heads. */
MUST_USE enum status meeting_enter_hands(struct meeting *h, struct meeting_question *q,
                                         const struct meeting_figures *heads,
                                         const struct meeting_figures *shares,
                                         struct fault *fault);

#endif
