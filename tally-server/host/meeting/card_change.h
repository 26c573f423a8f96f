/*
 * card_change.h: replaces a card on the roll of an open vote.
 */
#ifndef KALPIS_HOST_MEETING_CARD_CHANGE_H
#define KALPIS_HOST_MEETING_CARD_CHANGE_H

#include "tally-server/host/meeting/meeting.h"

/* Replaces the code `old` with `code` on the open vote's roll.  ST_DUPLICATE: the old card has
 * voted. */
MUST_USE enum status here_swap(const struct here *h, const char *old, const char *code,
                               struct fault *fault);

#endif
