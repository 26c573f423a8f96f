/*
 * acceptance.h: records whether elected candidates accept or decline, and refills a declined seat.
 * A set of names is a bit mask, in which bit i stands for option i of the question.
 */
#ifndef KALPIS_HOST_MEETING_ACTIONS_ACCEPTANCE_H
#define KALPIS_HOST_MEETING_ACTIONS_ACCEPTANCE_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Returns the set of candidates who can decline: the seat holders or, if q is a run-off that awaits
 * its vote, its candidates. The set is empty if q's options are not people (q->has_things). */
uint32_t meeting_may_decline(const struct meeting_question *q);
/* Records that a seat holder declines, and asks the chair how to fill the seat. If q is a run-off
 * that awaits its vote, removes the candidate from it instead. */
MUST_USE enum status meeting_decline(struct meeting *h, struct meeting_question *q,
                                     unsigned int who, struct fault *fault);
/* Asks which of these names declines, then calls meeting_decline. */
MUST_USE enum status meeting_ask_who_declines(struct meeting *h, struct meeting_question *q,
                                              uint32_t names, struct fault *fault);
/* Records that these holders accept. */
MUST_USE enum status meeting_accept(struct meeting *h, const struct meeting_question *q,
                                    uint32_t names, struct fault *fault);
/* Asks the chair about each question in which somebody got a seat at or after event index `since`:
 * do its seat holders accept? Candidates who have already answered are skipped. */
MUST_USE enum status meeting_ask_acceptance(struct meeting *h, unsigned int since,
                                            struct fault *fault);

#endif
