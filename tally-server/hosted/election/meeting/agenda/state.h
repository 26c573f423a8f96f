/*
 * state.h: saves, publishes, finds and deletes a meeting's state, and locates its folders.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_STATE_H
#define KALPIS_HOST_MEETING_AGENDA_STATE_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

void meeting_write_state(const struct meeting *h, FILE *f);
/* Returns the state as a string, which the caller frees, or NULL if memory runs out. */
char *meeting_state_text(const struct meeting *h);
/* Stores the state in the meeting's folder, and calls meeting_tell_members to update what members'
 * phones see. */
MUST_USE enum status meeting_save(const struct meeting *h, struct fault *fault);
/* Resets the fields of h that meeting_write_state stores, in memory only. */
void meeting_reset_state(struct meeting *h);
/* Parses what meeting_write_state wrote, and modifies the text.  False: it is malformed or
 * inconsistent. */
MUST_USE bool meeting_parse_state(struct meeting *h, char *text);
/* Loads the meeting in h->folder.  ST_NOT_FOUND: there is none, or it has ended, in which case an
 * interrupted deletion is completed.  ST_FORMAT: it is unreadable, and was left unchanged. */
MUST_USE enum status meeting_load(struct meeting *h);
/* Loads the newest unfinished meeting in `home`.  False: there is none. */
bool meeting_find(struct meeting *h, const char *home);
/* Fills in the folders of a round or, if round is 0, of the meeting itself. */
void meeting_locate(struct election_dir *out, const struct meeting *h, unsigned int round);
/* Deletes the copies of voting codes in a round's folder. */
void meeting_forget_codes(const struct dir *work);
/* Deletes the state, the sealed keys, the codes and the cards' file.  If this is interrupted,
 * meeting_find completes it. */
void meeting_delete_state(const struct meeting *h);
/* Locks the meeting's folder for this process. ST_AGAIN: another process holds the lock. */
MUST_USE enum status meeting_lock(struct meeting *h);

/* A subfolder of the meeting's folder. The gateway serves the file `meeting` from it. */
#define PHONES_FOLDER "phones"

/* Publishes whether a round is open, which rounds were cancelled, and the latest outcomes. Phones
 * offer a ballot only while this state says that a round is open, so call this function whenever
 * the meeting is saved. */
MUST_USE enum status meeting_tell_members(const struct meeting *h, struct fault *fault);
/* Publishes that the meeting has ended, and waits long enough for phones to poll that state. */
void meeting_dismiss_members(const struct meeting *h);

#endif
