/*
 * quorum.h: quorums and majorities of members or of shares, as a number or a fraction.
 *
 * Figures refer to the roll of the selected or open vote, so excluded members count nowhere. Shares
 * are in units of the member list's last decimal place.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_QUORUM_H
#define KALPIS_HOST_MEETING_LOGIC_QUORUM_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/officer/form/rule_reader.h"

/* Parses a sum of shares, such as "0" or "645.5". */
MUST_USE enum status meeting_parse_sum(uint64_t *out, const struct meeting *h, const char *text,
                                       struct fault *fault);
/* Sets q's quorum from a text such as "20", "2/3" or "more than 50% of shares present". */
MUST_USE enum status meeting_parse_quorum(struct meeting_question *q, const char *text,
                                          struct fault *fault);
bool meeting_has_quorum_rule(const struct meeting_question *q);
/* Refuses a quorum that does not fit the question or the member list. */
MUST_USE enum status meeting_check_quorum(const struct meeting *h, const struct meeting_question *q,
                                          struct fault *fault);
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
/* Does q's majority or quorum refer to those present? */
bool meeting_depends_on_attendance(const struct meeting_question *q);
/* Returns true, and says why, if too few are present for q's quorum even if they all vote. q need
 * not be selected. */
bool meeting_quorum_warning(char out[static MEETING_TEXT], const struct meeting *h,
                            const struct meeting_question *q);
/* Refuses if q depends on the shares present, which are unknown while cards are counted as
 * uncollected. */
MUST_USE enum status meeting_check_shares_known(const struct meeting_question *q,
                                                unsigned int uncollected, struct fault *fault);

/* Tells the chair of the rule's remark, if it has one. */
void meeting_say_remark(const struct written_rule *rule);
/* Reads a majority, which may also be a plain number of votes, and tells the chair of a remark. */
MUST_USE enum status meeting_read_majority(struct written_rule *out, const char *text,
                                           struct fault *fault);
/* Sets q's majority and base, as far as the rule states them.  Call it once q has its names. */
MUST_USE enum status meeting_set_majority(struct meeting_question *q,
                                          const struct written_rule *rule, struct fault *fault);
/* Both together, for a text such as "30", "3/5" or "more than 60% of all members". */
MUST_USE enum status meeting_parse_majority(struct meeting_question *q, const char *text,
                                            struct fault *fault);
/* q's majority, base and minimum of votes, as a manifest states them. */
struct outcome_rule meeting_majority_rule(const struct meeting_question *q);

#endif
