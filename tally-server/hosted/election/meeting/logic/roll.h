/*
 * roll.h: the attendance that counts for one vote.
 *
 * A member counts as present if they are here when the vote closes, or have voted in it. A result
 * keeps that attendance, whoever arrives or leaves before it is corrected.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_ROLL_H
#define KALPIS_HOST_MEETING_LOGIC_ROLL_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Who could vote on a decided question. */
struct meeting_roll {
	struct meeting_attendance attendance;
	bool is_excluded[MEETING_MEMBERS]; /* includes those who became members later */
	bool is_absent[MEETING_MEMBERS];
};

/* Reads the roll of q's vote from the record. q must be decided. */
void meeting_recall_roll(struct meeting_roll *out, const struct meeting *h,
                         const struct meeting_question *q);
/* Makes that roll the current one, until meeting_reset_roll. Members who are excluded now stay
 * excluded. */
void meeting_restore_roll(struct meeting *h, const struct meeting_question *q);
/* Did anybody arrive or leave during the open vote? */
bool meeting_has_attendance_changed(const struct meeting *h);
/* Writes the sentence that says which attendance counts after such a change. */
void meeting_describe_attendance(char out[static MEETING_TEXT], unsigned int present);

#endif
