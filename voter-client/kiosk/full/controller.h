/*
 * controller.h: the full-screen interface without a terminal: what to draw and how to react to each
 * key, on an injected clock.
 *
 * Invariant: the screen always shows the session's present state.  Without input, only countdowns
 * and the focus of single-switch scanning change.
 */
#ifndef KALPIS_FULL_CONTROLLER_H
#define KALPIS_FULL_CONTROLLER_H

#include "voter-client/kiosk/full/pace.h"

enum { CONTROLLER_RUN = 8 };   /* characters kept of a run; see run_len */

/* Must be in locked memory. */
struct controller {
	struct pace pace;
	struct press_hand fingers;   /* input state between keys */
	uint16_t columns, rows;      /* of the terminal */
	uint16_t reading;            /* current page of a text that precedes the choices */
	bool listens;                /* audio is on, so `reading` skips those pages */
	uint32_t seconds_left;       /* as last drawn */
	uint64_t scan_ms;            /* start of the single-switch scanning interval */
	struct menu_item focus;      /* as last drawn */
	bool has_pressed;            /* a key was pressed since the last drawing */
	uint64_t moved_ms;           /* when the focus last moved without a key */
	uint64_t pressed_ms;         /* when the key being handled arrived */
	uint8_t in_row;              /* passes left within the selected row; 0: scanning rows */
	uint64_t letter_ms;          /* when the last character arrived */
	bool holds;                  /* the run's last character is delayed: it may be a scan */
	uint64_t held_ms;            /* when that run began */
	uint8_t run_len;             /* a run is a quick series of characters */
	char run[CONTROLLER_RUN];
	uint8_t typed;               /* characters of the run that were replayed as a code */
	size_t typed_before;         /* length of the typed code when the run began */
	bool has_typed;              /* the last key was a character of a code */
	uint64_t enter_until_ms;     /* a code was accepted without Enter: one is ignored until then */
	bool has_next;               /* a key arrived while another one was deferred */
	struct press next;
	struct draw_place at;
	struct screen screen;
	struct grid grid;
};

/* The result of a key press, or of time passing. */
enum controller_result {
	CONTROLLER_NOTHING,
	CONTROLLER_EVENT,                  /* *event is for the session */
	CONTROLLER_DRAWN                   /* only the grid has changed */
};

void controller_init(struct controller *h);
void controller_resize(struct controller *h, const struct session *s, uint16_t columns,
                       uint16_t rows);
/* Draws the session. Returns true if unread key presses must be discarded, which is so when a new
 * screen has appeared and no barcode scan is in progress. */
bool controller_show(struct controller *h, const struct session *s, uint64_t now_ms);
/* Handles a key.  Before the next one, call controller_wait until it returns CONTROLLER_NOTHING. */
enum controller_result controller_press(struct controller *h, const struct session *s,
                                        const struct press *key,
                                        uint64_t now_ms, struct session_event *event);
/* Handles deferred keys and timers. */
enum controller_result controller_wait(struct controller *h, const struct session *s,
                                       uint64_t now_ms, struct session_event *event);
/* Wipes everything about the voter who has left. */
void controller_forget(struct controller *h);

#endif
