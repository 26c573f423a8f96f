/*
 * screen.h: shows the officials' view (view.h) and reads commands, through the window (window.h) or
 * in line mode.  Line mode never moves the cursor and prints only what has changed, so it suits
 * screen readers.
 */
#ifndef KALPIS_JOIN_SCREEN_SCREEN_H
#define KALPIS_JOIN_SCREEN_SCREEN_H

#include "tally-server/join/screen/view.h"

/* All zeros is line mode. */
struct screen {
	bool is_full;
	bool is_typing;    /* the full screen has an unfinished command */
	const char *title; /* of the next dialogue, or NULL */
	/* Line mode: */
	struct notices said; /* the view, as the user knows it */
	struct phrase wait;  /* who is awaited, and since when */
	uint64_t wait_since_ms;
	bool has_prompt; /* nothing has followed it */
	bool wants_all;
};

enum screen_input { SCREEN_NOTHING, SCREEN_COMMAND, SCREEN_CLOSED };

void screen_open(struct screen *s);
/* `has_messages`: the caller will print the end of the last dialogue again. */
void screen_close(struct screen *s, bool has_messages);

/* `messages` are the answer to the last command, or the end of the last dialogue.  Line mode prints
 * and frees them. */
void screen_show(struct screen *s, const struct officials_view *v, struct notices *messages);
/* Call it only if standard input is readable. */
enum screen_input screen_read(struct screen *s, char line[static TALK_LINE]);
/* Has a signal asked the full screen to close? */
bool screen_must_close(void);
/* Does the fault only say that Escape has ended a dialogue? */
bool screen_was_left(const struct fault *fault);
/* Leaves the panel, or the terminal, to a dialogue until the next screen_show. */
void screen_lend(struct screen *s);
/* Shows progress until busy_end.  In between, the caller must not use the screen. */
void screen_begin_wait(const struct screen *s);

/* --- the full screen (screen_send.c) --------------------------------------------------------- */

/* Brings the frame up to date, without disturbing a dialogue. */
void screen_send(const struct officials_view *v, const struct notices *messages);
void screen_send_commands(const struct officials_view *v);

#endif
