/*
 * terminal_cards.h: the commands about members and their cards.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_CARDS_H
#define KALPIS_HOST_MEETING_TERMINAL_CARDS_H

#include "tally-server/host/meeting/meeting.h"
#include "tally-server/host/meeting/terminal_commands.h"

/* Parses the number of a card, or a member's name.  False: the chair has been told why not. */
bool here_read_card(unsigned int *card, const struct here *h, const char *typed);
/* The same for a list, such as "7 10-12" or "Ann Bo, Cem". */
bool here_read_cards(bool is_named[static HERE_MEMBERS], const struct here *h, const char *typed);
/* One of CARD_COMMANDS. */
MUST_USE enum status here_card_command(struct here *h, enum here_command command, const char *rest,
                                       struct fault *fault);
/* The menu behind `cards` in --plain. */
MUST_USE enum status here_change_cards(struct here *h, struct fault *fault);

#endif
