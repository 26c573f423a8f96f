/*
 * terminal_cards.h: the commands about members and their cards.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_CARDS_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_CARDS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/hosted/election/meeting/terminal/terminal_commands.h"

/* Parses the number of a card, or a member's name.  False: the chair has been told why not. */
bool meeting_read_card(unsigned int *card, const struct meeting *h, const char *typed);
/* Like meeting_read_card, but parses a list, such as "7 10-12" or "Ann Bo, Cem". */
bool meeting_read_cards(bool is_named[static MEETING_MEMBERS], const struct meeting *h,
                        const char *typed);
/* Runs one of the commands in CARD_COMMANDS; `rest` is the text after the command's name. */
MUST_USE enum status meeting_card_command(struct meeting *h, enum meeting_command command,
                                          const char *rest, struct fault *fault);

#endif
