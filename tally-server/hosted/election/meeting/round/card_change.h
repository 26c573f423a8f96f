/*
 * card_change.h: looks up and replaces cards on the roll of an open vote.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_CARD_CHANGE_H
#define KALPIS_HOST_MEETING_ROUND_CARD_CHANGE_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Sets is_missing for each card whose code is on the open vote's roll and has not been used to
 * vote. */
MUST_USE enum status meeting_find_missing(bool is_missing[static MEETING_MEMBERS],
                                          const struct meeting *h, struct fault *fault);
/* Replaces the code `old` with `code` on the open vote's roll.  ST_DUPLICATE: the old card has
 * voted.  ST_ROLL: it is not on the roll.  ST_PHASE: the vote is closed. */
MUST_USE enum status meeting_swap_card(const struct meeting *h, const char *old, const char *code,
                                       struct fault *fault);

#endif
