/*
 * busy.h: tells the user that work is going on, once it has taken more than two seconds.  Unlike
 * common/base/progress.h, it needs no calls from the code that does the work.
 *
 * Invariant: after busy_end, no thread of this module exists, so the caller may confine itself
 * or use the terminal.
 */
#ifndef KALPIS_PROMPT_BUSY_H
#define KALPIS_PROMPT_BUSY_H

/* Until busy_end, another thread calls `show` each second, from the second on. */
void busy_begin(void (*show)(unsigned int seconds));
/* Does nothing unless busy_begin was called. */
void busy_end(void);

enum { BUSY_TEXT = 160 };
void busy_text(char out[static BUSY_TEXT], unsigned int seconds);
/* A `show` for line mode.  It prints only every ten seconds, because a screen reader speaks it. */
void busy_print(unsigned int seconds);

#endif
