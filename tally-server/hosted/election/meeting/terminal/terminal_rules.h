/*
 * terminal_rules.h: the terminal dialogue that opens when the chair selects "More rules" for a
 * question.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_RULES_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_RULES_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Asks the chair to add one rule to q or to remove all its rules. For a motion, it asks only for a
 * description and a link. */
MUST_USE enum status meeting_ask_rules(struct meeting_question *q);
/* Asks whether members choose names or rank them. */
MUST_USE enum status meeting_ask_order(struct meeting_question *q);

#endif
