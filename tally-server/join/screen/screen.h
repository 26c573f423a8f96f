/*
 * screen.h: shows the officials' view (view.h) and reads commands, on a full screen or in line
 * mode.  Line mode never moves the cursor, so it suits screen readers.
 */
#ifndef KALPIS_JOIN_SCREEN_SCREEN_H
#define KALPIS_JOIN_SCREEN_SCREEN_H

#include "tally-server/join/screen/view.h"

/* All zeros is line mode. */
struct screen {
	bool is_full;
	bool is_drawn;           /* the full screen has not been lent since */
	char typed[TALK_LINE];   /* the full screen's unfinished command */
	int first_line;          /* how far it has been scrolled */
	char *printed;           /* line mode: the view, if nothing has followed it */
	char turnout[VIEW_TEXT]; /* the same, which is kept apart from it */
};

enum screen_input { SCREEN_NOTHING, SCREEN_COMMAND, SCREEN_CLOSED };

/* Uses line mode if is_plain, or if the terminal cannot place its cursor. */
void screen_open(struct screen *s, bool is_plain);
void screen_close(struct screen *s);

/* `messages` are the answer to the last command, or the end of the last dialogue.  Line mode prints
 * and frees them. */
void screen_show(struct screen *s, const struct officials_view *v, struct notices *messages);
/* Reads what has been typed.  In line mode, call it only if standard input is readable. */
enum screen_input screen_read(struct screen *s, char line[static TALK_LINE]);
/* Leaves the terminal to a dialogue, until the next screen_show.  After the full screen it is
 * blank, so that the end of an earlier dialogue cannot be taken for part of this one. */
void screen_lend(struct screen *s);
/* Shows progress until busy_end.  In between, the caller must not use the screen. */
void screen_begin_wait(const struct screen *s);

/* --- the full screen (screen_full.c) --------------------------------------------------------- */

void screen_draw(struct screen *s, const struct officials_view *v, const struct notices *messages);
void screen_draw_busy(unsigned int seconds);

#endif
