/*
 * pager.h: shows a long text one screen at a time, above the question that follows it.
 *
 * The space bar turns the page, and the question can be answered on any page, so a dialogue has the
 * same questions at every terminal size.
 *
 * Invariant: all of the text is printed before the answer is used.
 */
#ifndef KALPIS_PROMPT_PAGER_H
#define KALPIS_PROMPT_PAGER_H

#include <stdbool.h>

/* Holds back standard output until the next talk_ask, which must follow.  Does nothing if the
 * terminal's height is unknown, or if output is already held back. */
void pager_begin(void);
/* The same, but the question appears only below the last page.  So the text needs no pauses of its
 * own, and the answer can be a consent to all of it. */
void pager_begin_whole(void);
bool pager_is_whole(void);
/* Prints what is left of such a text, if no question has followed it. */
void pager_finish(void);

/* Collects standard output for the caller, until pager_take.  Returns false if it cannot. */
bool pager_capture(void);
/* Returns the collected text, which the caller frees, or NULL if memory ran out. */
char *pager_take(void);

/* The rest is for talk.c.  Prints the next screen, and returns true if more text remains. */
bool pager_show(void);
/* Waits for input.  Returns true for the space bar, and leaves anything else unread. */
bool pager_turns(void);
/* Prints any remaining text. */
void pager_end(void);

#endif
