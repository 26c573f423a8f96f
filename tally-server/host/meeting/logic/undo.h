/*
 * undo.h: takes back the chair's last commands.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_UNDO_H
#define KALPIS_HOST_MEETING_LOGIC_UNDO_H

#include "tally-server/host/meeting/logic/meeting.h"

void here_forget_undo(void);
/* Returns the state before a command.  here_keep_for_undo or here_restore frees it. */
char *here_snapshot(struct here *h);
/* Call it after a command. Keeps the snapshot `before` if the state changed, or clears the undo
 * history if the change cannot be undone. */
void here_keep_for_undo(struct here *h, char *before);
/* Goes back to the snapshot, unless h->is_committed is set. */
MUST_USE enum status here_restore(struct here *h, char *before, struct fault *fault);
MUST_USE enum status here_undo(struct here *h, struct fault *fault);

#endif
