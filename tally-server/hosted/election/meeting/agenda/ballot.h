/*
 * ballot.h: turns a meeting's questions into a plan, from which any election's definition is made.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_BALLOT_H
#define KALPIS_HOST_MEETING_AGENDA_BALLOT_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Returns the definition for the open questions, or for `only` unless that is NULL. `only` need not
 * be on the agenda. The caller frees the text. NULL: out of memory. */
char *meeting_definition(const struct meeting *h, const struct meeting_question *only);

#endif
