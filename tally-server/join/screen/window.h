/*
 * window.h: the process that owns the terminal while `kalpis new` or `kalpis join` has a full
 * screen.  It draws what the session and the roles' programs send (common/prompt/frame.h), and
 * replies with what the user types.  It knows no election and opens no file.
 *
 * Invariant: however the other processes end, the terminal is left as it was found.
 */
#ifndef KALPIS_JOIN_SCREEN_WINDOW_H
#define KALPIS_JOIN_SCREEN_WINDOW_H

/* Forks, and returns in the child.  The parent becomes the window, and ends as the child does.
 * Does nothing if the terminal cannot place its cursor.  No thread may be running. */
void window_open(void);

#endif
