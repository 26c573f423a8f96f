/*
 * terminal_members.h: the dialogue about the member list.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_MEMBERS_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_MEMBERS_H

#include "tally-server/host/meeting/logic/meeting.h"

/* Asks for a new member's shares, or gives 1 if the list has none.  ST_DENIED: no answer. */
enum status here_ask_shares(const struct here *h, const char *name, uint32_t *shares);
void here_list_members(const struct here *h);
/* Asks for the member list unless the meeting has one, and has the chair confirm the list. Does
 * nothing in a rehearsal. */
MUST_USE enum status here_ask_members(struct here *h, struct fault *fault);

#endif
