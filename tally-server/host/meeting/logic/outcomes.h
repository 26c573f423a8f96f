/*
 * outcomes.h: the outcomes of a meeting as they stand now, for every list of results.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_OUTCOMES_H
#define KALPIS_HOST_MEETING_LOGIC_OUTCOMES_H

#include "tally-server/host/meeting/logic/meeting.h"

enum { HERE_HOLDERS = 2 * HERE_SAID };

/* Fills `out` with the decided questions in the order of their counts, and returns their number. */
unsigned int here_list_decided(const struct here_question *out[static HERE_QUESTIONS],
                               const struct here *h);
/* The outcome of a decided question in words. After a refusal or a further vote, it says who holds
 * the seats, and otherwise it is q->said. The text is valid until the next call. */
const char *here_outcome(const struct here *h, const struct here_question *q);
/* Lists who holds the seats of q's office, and also the names `joining` of q, but not `leaving`. */
void here_name_holders(char out[static HERE_HOLDERS], const struct here *h,
                       const struct here_question *q, uint32_t joining, uint32_t leaving);
/* Bit masks of q's names: those who declined a seat, and those who got one without a vote. */
uint32_t here_decliners(const struct here_question *q);
uint32_t here_successors(const struct here *h, const struct here_question *q);
/* Explains why verifiers do not list successors. */
const char *here_successor_remark(void);

#endif
