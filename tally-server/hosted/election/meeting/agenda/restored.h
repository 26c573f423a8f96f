/*
 * restored.h: what a meeting on a server says about restores that may have lost something
 * (docs/spec/server-backup.md).
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_RESTORED_H
#define KALPIS_HOST_MEETING_AGENDA_RESTORED_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Adds a note to the record for each new entry of the restore log, and for a gap during an open
 * vote, and saves the meeting. */
MUST_USE enum status meeting_record_restores(struct meeting *h, struct fault *fault);
/* For a service that is running: notes a gap that has ended since the open vote began. Returns true
 * if it has, and the caller then saves the meeting. */
bool meeting_note_new_gap(struct meeting *h);
bool meeting_is_restore(const struct meeting_event *e);
/* Returns the last restore's note until the next vote begins, and otherwise NULL. */
const struct meeting_event *meeting_recent_restore(const struct meeting *h);
/* Was the meeting restored to a moment when this round could still get ballots? */
bool meeting_may_lack_ballots(const struct meeting *h, unsigned int round);
/* Is such a round open, and has its decryption not begun? */
bool meeting_offers_repeat(const struct meeting *h);
/* The sentence that accompanies the result of such a round. */
const char *meeting_loss_remark(void);
/* What the chair and the members should do after a recent restore. */
const char *meeting_restore_advice(const struct meeting *h, bool is_for_chair);

#endif
