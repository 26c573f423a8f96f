/*
 * quorum.h: quorums of members or of shares, as a number or a fraction.
 *
 * Figures refer to the roll of the selected or open vote, so excluded members count nowhere. Shares
 * are in units of the member list's last decimal place.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_QUORUM_H
#define KALPIS_HOST_MEETING_LOGIC_QUORUM_H

#include "tally-server/host/meeting/logic/meeting.h"

/* Parses a sum of shares, such as "0" or "645.5". If it is invalid, tells the chair. */
bool meeting_parse_sum(uint64_t *out, const struct meeting *h, const char *text);
/* Sets q's quorum from a text such as "20", "2/3" or "more than 50% of shares present". If it is
 * invalid, tells the chair. */
bool meeting_parse_quorum(struct meeting_question *q, const char *text);
bool meeting_has_quorum_rule(const struct meeting_question *q);
/* Does the quorum fit the question and the member list? If not, the chair has been told why. */
bool meeting_check_quorum(const struct meeting *h, const struct meeting_question *q);
/* The quorum in words, such as "at least 50% of all shares are present"; "" if there is none. */
const char *meeting_quorum_text(char out[static FORMAT_BYTES], const struct meeting_question *q);
/* Formats a number of members or shares, whichever q's quorum counts. */
const char *meeting_quorum_figure(char out[static FORMAT_BYTES], const struct meeting *h,
                                  const struct meeting_question *q, uint64_t n);
/* How many members or shares the quorum requires; 0 if there is none. */
uint64_t meeting_quorum_needed(const struct meeting *h, const struct meeting_question *q);
/* How many count towards it, if these ballots with these shares are cast. */
uint64_t meeting_quorum_reached(const struct meeting *h, const struct meeting_question *q,
                                uint64_t ballots, uint64_t shares);
/* How many ballots it requires; 0 if it counts something else. */
unsigned int meeting_quorum_ballots(const struct meeting *h, const struct meeting_question *q);
/* False if q depends on the shares present, which are unknown while cards are counted as
 * uncollected. The chair has then been told so. */
bool meeting_knows_shares(const struct meeting_question *q, unsigned int uncollected);

#endif
