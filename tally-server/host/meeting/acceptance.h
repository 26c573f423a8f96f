/*
 * acceptance.h: those who are elected accept or decline, and a declined seat is filled again.
 */
#ifndef KALPIS_HOST_MEETING_ACCEPTANCE_H
#define KALPIS_HOST_MEETING_ACCEPTANCE_H

#include "tally-server/host/meeting/meeting.h"

/* Those who hold a seat through this question.  In a set of names, bit i stands for name i. */
uint32_t here_holders(const struct here_question *q);
/* The same, or those who stand in it if it is a waiting run-off. */
uint32_t here_may_decline(const struct here_question *q);
void here_join_names(char out[static HERE_SAID], const struct here_question *q, uint32_t names);
/* Records that a holder declines, and asks the chair how the seat is to be filled.  If q is a
 * waiting run-off, removes the candidate from it. */
MUST_USE enum status here_decline(struct here *h, struct here_question *q, unsigned int who,
                                  struct fault *fault);
/* Asks which of these names declines, then calls here_decline. */
MUST_USE enum status here_ask_who_declines(struct here *h, struct here_question *q, uint32_t names,
                                           struct fault *fault);
/* Records that these holders accept. */
MUST_USE enum status here_accept(struct here *h, const struct here_question *q, uint32_t names,
                                 struct fault *fault);
/* Asks whether those who were seated from event number `since` on accept, unless they have
 * answered. */
MUST_USE enum status here_ask_acceptance(struct here *h, unsigned int since, struct fault *fault);

#endif
