/*
 * doubts.h: the doubts (ballot_doubts.h) about a meeting's question.  While one is open, the
 * meeting cannot start, and the question cannot be put to a vote.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_DOUBTS_H
#define KALPIS_HOST_MEETING_AGENDA_DOUBTS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/officer/form/ballot_doubts.h"

/* Like ballot_doubts_next.  Doubts about candidates who hold another post come last. */
bool meeting_next_doubt(struct ballot_doubt *d, const struct meeting *h,
                        const struct meeting_question *q);
/* Records that the title or name with this text is meant as written.  Returns false if q has
 * none. */
bool meeting_confirm_text(struct meeting_question *q, const char *text);
/* Records that this candidate may win q, although they hold another post. */
void meeting_allow_winner(struct meeting_question *q, const char *name);
/* Refuses a question with an open doubt. */
MUST_USE enum status meeting_check_doubts(const struct meeting *h, const struct meeting_question *q,
                                          struct fault *fault);
/* For a question that does not say how it is counted: refuses it if the members have shares. */
MUST_USE enum status meeting_check_unsaid_count(const struct meeting *h,
                                                const struct meeting_question *q,
                                                struct fault *fault);

#endif
