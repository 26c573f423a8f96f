/*
 * round.h: one round: the election that decides the questions that were opened together.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_ROUND_H
#define KALPIS_HOST_MEETING_ROUND_ROUND_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Stops the previous round's nodes, and sets up the conductor for the round in h->dir. */
void meeting_attach_conductor(struct meeting *h);
/* Generates the officials' and nodes' keys, the manifest and the genesis block in h->dir, for a
 * placeholder election that never opens. */
MUST_USE enum status meeting_define_round(struct meeting *h, struct fault *fault);
/* Starts a new round with the selected questions, and returns when its polls are open. */
MUST_USE enum status meeting_open_round(struct meeting *h, struct fault *fault);
/* Closes the polls and fixes the list of ballots. by[i] is true if trustee i agreed to the count.
 * With trustees on phones, the conductor's chain then holds every ballot. */
MUST_USE enum status meeting_prepare_count(struct meeting *h,
                                           const bool by[static MEETING_TRUSTEES],
                                           struct fault *fault);
/* Decrypts the tally. Call it after meeting_prepare_count. */
MUST_USE enum status meeting_count_round(const struct meeting *h, struct fault *fault);
/* Has the trustees unlock their keys if too few are unlocked for a decision on this round, which
 * happens after a restart. ST_AGAIN: too few trustees gave their words. */
MUST_USE enum status meeting_unlock_for_decision(struct meeting *h, unsigned int round,
                                                 struct fault *fault);
void meeting_say_decision_unpublished(void);
/* Records a decision about one option on the chain of round h->round, after its count. kind is
 * "lot", "declined" or "annulled"; name is the option's index, from 0. The name MEETING_OPTIONS
 * stands for the whole question. */
MUST_USE enum status meeting_publish_decision(const struct meeting *h, const char *kind,
                                              const struct meeting_question *q, unsigned int name,
                                              const char *text, struct fault *fault);
/* Cancels the round without a count, and puts its questions back on the agenda. by[i] is true if
 * trustee i agreed. If trustees on phones do not agree, the chair may abandon the round instead. */
MUST_USE enum status meeting_cancel_round(struct meeting *h, const bool by[static MEETING_TRUSTEES],
                                          struct fault *fault);

#endif
