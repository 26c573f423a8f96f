/*
 * terminal_members.h: the dialogue about the member list.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_MEMBERS_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_MEMBERS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Asks for a new member's shares, or gives 1 if the list has none.  ST_DENIED: no answer. */
enum status meeting_ask_shares(const struct meeting *h, const char *name, uint32_t *shares);
void meeting_list_members(const struct meeting *h);
/* Asks for the member list unless the meeting has one, and has the chair confirm the list. Does
 * nothing in a rehearsal. */
MUST_USE enum status meeting_ask_members(struct meeting *h, struct fault *fault);

#endif
