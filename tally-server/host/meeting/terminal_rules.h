/*
 * terminal_rules.h: the terminal dialogue that opens when the chair selects "More rules" for a
 * question.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_RULES_H
#define KALPIS_HOST_MEETING_TERMINAL_RULES_H

#include "tally-server/host/meeting/meeting.h"

/* Asks for one more rule, or removes them all. */
MUST_USE enum status here_ask_rules(struct here_question *q);

#endif
