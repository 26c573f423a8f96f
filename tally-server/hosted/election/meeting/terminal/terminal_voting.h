/*
 * terminal_voting.h: the commands `vote` and `hand`, and the prompt during an open vote.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_VOTING_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_VOTING_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Continues the open round from whatever stage it is in, until it is counted or cancelled. */
MUST_USE enum status meeting_continue_vote(struct meeting *h, struct fault *fault);
/* Runs the command `vote`, from selecting questions to the result. `on` is its argument, such as "4
 * 5 without 7", "all" or "". */
MUST_USE enum status meeting_hold_vote(struct meeting *h, const char *on, struct fault *fault);
/* The command `hand`: asks for the figures of a show of hands, or for corrected ones. */
MUST_USE enum status meeting_count_hands(struct meeting *h, const char *on, struct fault *fault);

#endif
