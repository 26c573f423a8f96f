/*
 * terminal_members.h: the dialogue about the member list.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_MEMBERS_H
#define KALPIS_HOST_MEETING_TERMINAL_MEMBERS_H

#include "tally-server/host/meeting/meeting.h"

/* Of a new member, as the others have them; 1 where nobody has any.  ST_DENIED: somebody gave
 * up. */
enum status here_ask_shares(const struct here *h, const char *name, uint32_t *shares);
void here_list_members(const struct here *h);
/* The list of members, shown and confirmed. */
MUST_USE enum status here_ask_members(struct here *h, struct fault *fault);

#endif
