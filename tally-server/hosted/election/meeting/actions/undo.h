/*
 * undo.h: takes back the chair's last commands.
 */
#ifndef KALPIS_HOST_MEETING_ACTIONS_UNDO_H
#define KALPIS_HOST_MEETING_ACTIONS_UNDO_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

void meeting_forget_undo(void);
/* Returns the state before a command.  meeting_keep_for_undo or meeting_restore frees it. */
char *meeting_snapshot(struct meeting *h);
/* Call it after a command. Keeps the snapshot `before` if the state changed, or clears the undo
 * history if the change cannot be undone. */
void meeting_keep_for_undo(struct meeting *h, char *before);
/* Goes back to the snapshot, unless h->is_committed is set. A show of hands that is taken back
 * leaves notes in the record, which outlast further calls. */
MUST_USE enum status meeting_restore(struct meeting *h, char *before, struct fault *fault);
MUST_USE enum status meeting_undo(struct meeting *h, struct fault *fault);

#endif
