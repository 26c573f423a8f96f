/*
 * voting.h: a secret ballot from the chair's side: selecting, opening, turnout and closing.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_VOTING_H
#define KALPIS_HOST_MEETING_ROUND_VOTING_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

enum meeting_vote_end { MEETING_COUNT, MEETING_CANCEL };
/* The questions of a vote, and the members who are barred from it. */
struct meeting_selection {
	bool question[MEETING_QUESTIONS];
	bool excluded[MEETING_MEMBERS];
};
/* The phase of the current round's chain. ROUND_ENDED: the list of ballots is final. */
enum meeting_stage {
	ROUND_OPEN, ROUND_CLOSED, ROUND_ENDED, ROUND_COUNTED, ROUND_CANCELLED, ROUND_UNKNOWN
};

/* Resets the next vote's roll: no member is excluded, and only absent members' cards are
 * blocked. */
void meeting_reset_roll(struct meeting *h);
/* Marks the selected questions for the next vote, and excludes the members that s or those
 * questions name. A correction gets the roll of its vote. Refuses a vote that cannot be held. */
MUST_USE enum status meeting_select(struct meeting *h, const struct meeting_selection *s,
                                    bool is_by_hand, struct fault *fault);
/* Must the chair be asked about attendance? True if a selected question's majority is based on
 * those present, or if it has a quorum and no attendance has been entered yet. */
bool meeting_needs_attendance(const struct meeting *h);
/* Refuses a vote on q if it depends on an attendance that the chair has not stated. */
MUST_USE enum status meeting_check_attendance(const struct meeting *h,
                                              const struct meeting_question *q,
                                              struct fault *fault);
/* Opens a secret ballot on the selected questions. Trustees' keys that are kept on this computer
 * must be unlocked. ST_AGAIN: the ballot did not open, and the meeting continues. */
MUST_USE enum status meeting_begin_vote(struct meeting *h, struct fault *fault);
/* How many ballots the open vote has; if the node is silent, the last known number. */
unsigned long meeting_ballot_count(const struct meeting *h);
/* Writes a text such as "12 of 20 have voted.", and whether the highest quorum is reached. */
void meeting_describe_turnout(char out[static MEETING_TEXT], const struct meeting *h,
                              unsigned long count);
/* Shows the turnout and the open questions on the projector. */
void meeting_project_turnout(const struct meeting *h, unsigned long count);
/* Writes the present turnout to `out`, and shows it on the projector if it has changed. Call it
 * about once a second. */
void meeting_follow_turnout(char out[static MEETING_TEXT], const struct meeting *h);
/* Refuses more ballots than cards in use. Meetings of release 0.1.0 are not checked. */
MUST_USE enum status meeting_check_turnout(const struct meeting *h, unsigned long count,
                                           struct fault *fault);
/* May the vote be closed now? ST_AGAIN: it must stay open, or the chair chose to keep it open. */
MUST_USE enum status meeting_may_close(struct meeting *h, struct fault *fault);
/* May the chair cancel the vote without asking the trustees? True if nobody has voted, enough
 * trustees' keys are unlocked on this computer, and neither further laptops nor trustees' phones
 * are in use. Sets by[i] if trustee i's key is unlocked. */
bool meeting_may_cancel_alone(bool by[static MEETING_TRUSTEES], const struct meeting *h);
enum meeting_stage meeting_stage(const struct meeting *h);
/* Is the open vote known to accept no more ballots? */
bool meeting_is_closed(const struct meeting *h);
bool meeting_may_cancel(const struct meeting *h, enum meeting_stage stage);
/* Asks whether to count a vote that was interrupted between its close and its count. Cancelling is
 * offered too, if meeting_may_cancel allows it. */
MUST_USE enum status meeting_ask_count(enum meeting_vote_end *ending, const struct meeting *h,
                                       enum meeting_stage stage, struct fault *fault);
/* Counts the vote and announces its results, or cancels it.  by: the trustees who agreed. */
MUST_USE enum status meeting_end_vote(struct meeting *h, enum meeting_vote_end ending,
                                      const bool by[static MEETING_TRUSTEES], struct fault *fault);

#endif
