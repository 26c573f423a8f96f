/*
 * restored.h: what a meeting on a server says about restores and gaps that may have lost something
 * (docs/spec/server-backup.md).
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_RESTORED_H
#define KALPIS_HOST_MEETING_AGENDA_RESTORED_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Calls meeting_follow_gaps, adds a note for each new entry of the restore log, and saves the
 * meeting. */
MUST_USE enum status meeting_record_restores(struct meeting *h, struct fault *fault);
/* Notes each open gap, and withdraws the notes of cleared ones. Returns true if the caller must
 * save the meeting. */
bool meeting_follow_gaps(struct meeting *h);
bool meeting_is_restore(const struct meeting_event *e);
/* Returns the last restore's note until the next vote begins, and otherwise NULL. */
const struct meeting_event *meeting_recent_restore(const struct meeting *h);
/* Was the meeting restored to a moment when this round could still get ballots, or is there an
 * open gap before its end? */
bool meeting_may_lack_ballots(const struct meeting *h, unsigned int round);
/* Was the open round interrupted so, and has its decryption not begun? */
bool meeting_offers_repeat(const struct meeting *h);
/* The sentence that accompanies the result of such a round. */
const char *meeting_loss_remark(void);
/* What the chair and the members should do after a recent restore. */
const char *meeting_restore_advice(const struct meeting *h, bool is_for_chair);

#endif
