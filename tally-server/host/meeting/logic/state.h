/*
 * state.h: saves, finds and deletes a meeting's state, and locates its folders.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_STATE_H
#define KALPIS_HOST_MEETING_LOGIC_STATE_H

#include "tally-server/host/meeting/logic/meeting.h"

/* The state's file in the meeting's folder. */
#define HERE_STATE "evening"

/* Like strsep with one separator: terminates and returns the next field, and advances *at.  NULL
 * after the last field. */
char *here_piece(char **at, char mark);
/* Writes the state as text. */
void here_write(const struct here *h, FILE *f);
/* Returns the state as a string, which the caller frees, or NULL if memory runs out. */
char *here_text(const struct here *h);
/* Stores the state in the meeting's folder, and calls here_tell_members to update what members'
 * phones see. */
MUST_USE enum status here_save(const struct here *h, struct fault *fault);
/* Parses `count` numbers, each at most most[i], and advances *text.  False: one is missing or
 * too large. */
bool here_read_numbers(unsigned int *out, const unsigned int *most, unsigned int count,
                       const char **text);
/* Resets the fields of h that here_write stores, in memory only. */
void here_forget(struct here *h);
/* Parses what here_write wrote, and modifies the text.  False: it is malformed or inconsistent. */
MUST_USE bool here_read(struct here *h, char *text);
/* Loads the meeting in h->evening.  ST_NOT_FOUND: there is none, or it has ended, in which case an
 * interrupted deletion is completed.  ST_FORMAT: it is unreadable, and was left unchanged. */
MUST_USE enum status here_load(struct here *h);
/* Loads the newest unfinished meeting in `home`.  False: there is none. */
bool here_find(struct here *h, const char *home);
/* Fills in the folders of a round or, if round is 0, of the meeting itself. */
void here_locate(struct election_dir *out, const struct here *h, unsigned int round);
/* Deletes the copies of voting codes in a round's folder. */
void here_forget_codes(const struct dir *work);
/* Deletes the state, the sealed keys, the codes and the cards' file.  If this is interrupted,
 * here_find completes it. */
void here_end(const struct here *h);
/* Locks the meeting's folder for this process. ST_AGAIN: another process holds the lock. */
MUST_USE enum status here_claim(struct here *h);

#endif
