/*
 * terminal_cards.h: the commands about members and their cards.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_CARDS_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_CARDS_H

#include "tally-server/host/meeting/logic/meeting.h"
#include "tally-server/host/meeting/terminal/terminal_commands.h"

/* Parses the number of a card, or a member's name.  False: the chair has been told why not. */
bool here_read_card(unsigned int *card, const struct here *h, const char *typed);
/* Like here_read_card, but parses a list, such as "7 10-12" or "Ann Bo, Cem". */
bool here_read_cards(bool is_named[static HERE_MEMBERS], const struct here *h, const char *typed);
/* Runs one of the commands in CARD_COMMANDS; `rest` is the text after the command's name. */
MUST_USE enum status here_card_command(struct here *h, enum here_command command, const char *rest,
                                       struct fault *fault);
/* Runs the menu that the command `cards` opens with --plain. */
MUST_USE enum status here_change_cards(struct here *h, struct fault *fault);

#endif
