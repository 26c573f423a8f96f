/*
 * state.h: saves, finds and deletes a meeting's state, and locates its folders.
 */
#ifndef KALPIS_HOST_MEETING_STATE_H
#define KALPIS_HOST_MEETING_STATE_H

#include "tally-server/host/meeting/meeting.h"

/* The next piece of a text that ends with this mark, which becomes a NUL; NULL behind the last.
 * *at moves on. */
char *here_piece(char **at, char mark);
/* The same as a text, and read again, which cuts it.  False: it is none, or cannot be right. */
void here_write(const struct here *h, FILE *f);
/* The caller frees it.  NULL: out of memory. */
char *here_text(const struct here *h);
/* The evening as it stands, into its folder. */
MUST_USE enum status here_save(const struct here *h, struct fault *fault);
/* "1 0 5 and more": *text moves behind them.  False: there are fewer, or one is too large. */
bool here_read_numbers(unsigned int *out, const unsigned int *most, unsigned int count,
                       const char **text);
/* As if nothing had been typed. */
void here_forget(struct here *h);
MUST_USE bool here_read(struct here *h, char *text);
/* One that is not over, below home.  The newest. */
bool here_find(struct here *h, const char *home);
/* The folders of a round; with 0, of the meeting itself. */
void here_locate(struct election_dir *out, const struct here *h, unsigned int round);
/* Copies of codes that programs have left in this folder go. */
void here_forget_codes(const struct dir *work);
/* Nothing of it is needed any more: codes and keys go.  What was interrupted in that goes on when
 * here_find finds it. */
void here_end(const struct here *h);
/* From now on the evening is this window's.  ST_AGAIN: another has it. */
MUST_USE enum status here_claim(struct here *h);

#endif
