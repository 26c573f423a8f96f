/*
 * terminal_agenda.h: the commands `new`, `agenda`, `change`, `amend` and `drop`.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_AGENDA_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_AGENDA_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/hosted/election/meeting/terminal/terminal_commands.h"

/* The command `new`.  Sets *votes_now, unless it is NULL, if the chair wants to vote at once. */
MUST_USE enum status meeting_ask_new_question(struct meeting *h, bool *votes_now,
                                              struct fault *fault);
/* The command `agenda`.  typed: a file name, as it was typed or dragged into the window. */
MUST_USE enum status meeting_load_agenda(struct meeting *h, const char *typed, struct fault *fault);
/* The command `amend`, with the motion's number as it was typed. */
MUST_USE enum status meeting_ask_amendment(struct meeting *h, const char *typed,
                                           struct fault *fault);
/* The commands `change` and `drop`, with the question's number as it was typed. */
MUST_USE enum status meeting_ask_change(struct meeting *h, enum meeting_command command,
                                        const char *number, struct fault *fault);
/* Asks about the doubts that have arisen since the waiting question q was entered, such as a
 * candidate who has won another post. */
MUST_USE enum status meeting_ask_doubts(struct meeting *h, struct meeting_question *q,
                                        struct fault *fault);

#endif
