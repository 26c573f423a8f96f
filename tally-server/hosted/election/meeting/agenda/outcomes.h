/*
 * outcomes.h: the outcomes of a meeting as they stand now, for every list of results.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_OUTCOMES_H
#define KALPIS_HOST_MEETING_AGENDA_OUTCOMES_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

enum { MEETING_HOLDERS = 2 * MEETING_OUTCOME_BYTES };   /* bytes for the seat holders' names */

/* Fills `out` with the decided questions in the order of their counts, and returns their number. */
unsigned int meeting_list_decided(const struct meeting_question *out[static MEETING_QUESTIONS],
                                  const struct meeting *h);
/* Has a refusal or a further vote changed who holds q's seats? */
bool meeting_is_superseded(const struct meeting *h, const struct meeting_question *q);
/* The declaration's note if q's outcome is in doubt, or else "". */
const char *meeting_doubt(const struct meeting *h, const struct meeting_question *q);
/* The outcome of a decided question in words, with any doubt. It is q->outcome until that is
 * superseded. The text is valid until the next call. */
const char *meeting_outcome(const struct meeting *h, const struct meeting_question *q);
/* Lists the seat holders of q's office, plus `joining`, minus `leaving` (masks of q's options). */
void meeting_name_holders(char out[static MEETING_HOLDERS], const struct meeting *h,
                          const struct meeting_question *q, uint32_t joining, uint32_t leaving);
/* Bit masks of q's names: those who declined a seat, and those who got one without a vote. */
uint32_t meeting_decliners(const struct meeting_question *q);
uint32_t meeting_successors(const struct meeting *h, const struct meeting_question *q);
/* Explains why verifiers do not list successors. */
const char *meeting_successor_remark(void);

#endif
