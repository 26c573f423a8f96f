/*
 * terminal_voting.h: the commands `vote` and `hand`, and the prompt during an open vote.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_VOTING_H
#define KALPIS_HOST_MEETING_TERMINAL_VOTING_H

#include "tally-server/host/meeting/meeting.h"

/* One that runs, wherever it was interrupted. */
MUST_USE enum status here_go_on(struct here *h, struct fault *fault);
/* From the desk to its result.  on: "4 5 without 7"; "": on all questions that are ready. */
MUST_USE enum status here_hold_vote(struct here *h, const char *on, struct fault *fault);
/* Asks for the figures of a show of hands, or for corrected ones (here_hands.c). */
MUST_USE enum status here_count_hands(struct here *h, const char *on, struct fault *fault);

#endif
