/*
 * press.h: keys and fingers, as a full screen feels them, and what they mean.
 *
 * The keys are those of voting controllers (arrows, Enter; 1 moves and 2 chooses for people with
 * two switches; R, L, P, M, comma, dot, minus and equals), so that one can be plugged in.  While a
 * code is typed letters are letters; but whoever came there with two switches goes on with them, on
 * the drawn keys.
 *
 * Invariant: what a key means depends on the session, on what is drawn, on the hand and on the key
 * alone; no key clears, locks, casts or stops anything but the focused button.
 */
#ifndef KALPIS_FULL_PRESS_H
#define KALPIS_FULL_PRESS_H

#include "voter-client/kiosk/full/draw.h"

enum press_kind {
	PRESS_UP,
	PRESS_DOWN,
	PRESS_LEFT,
	PRESS_RIGHT,
	PRESS_ENTER,
	PRESS_CHAR,        /* printable ASCII, the blank too; or a byte of another letter */
	PRESS_ERASE,
	PRESS_PAGE_UP,
	PRESS_PAGE_DOWN,
	PRESS_ESC,
	PRESS_HELP,        /* F1 */
	PRESS_TOUCH,       /* a finger or a mouse's button goes down on row, column of the grid */
	PRESS_RELEASE,     /* and up */
	PRESS_RESIZE,      /* the screen has another size */
	PRESS_OTHER,       /* some key that means nothing */
	PRESS_COUNT
};

struct press {
	enum press_kind kind;
	char c;            /* PRESS_CHAR */
	uint16_t row;      /* PRESS_TOUCH, PRESS_RELEASE */
	uint16_t column;
};

/* At a keyboard, people also try "1" or "2" once or twice, to choose a name by its number. */
enum { PRESS_SWITCHES_SURE = 3 };

/* What is remembered of the person from one key to the next. */
struct press_hand {
	char
		help_key; /* the last key, if it opened the help on the start screen: it may begin a code */
	bool has_switches;          /* the last keys were "1" and "2" */
	uint8_t switch_presses;     /* how many of them in a row, up to PRESS_SWITCHES_SURE */
	bool is_scanner;            /* letters come faster than from any finger */
	bool is_down;
	struct draw_target under;   /* where the finger came down */
};

enum press_wish {
	PRESS_NOTHING,
	PRESS_EVENT,       /* *event is for the session */
	PRESS_READ         /* *reading is the page to show next; *event says that somebody is there */
};

/* Does this key choose (so that a held key must not choose twice)? */
bool press_is_select(const struct press *p, const struct press_hand *hand,
                     const struct session *s);
/* Does it lead to another page, contest, language or screen (so that a held key must not lead on
 * and on)? */
bool press_is_turn(const struct press *p, const struct session *s);
/* Is it a letter of a code, or the Enter behind it?  Scanners type faster than any finger. */
bool press_is_of_code(const struct press *p, const struct press_hand *hand,
                      const struct session *s);
/* at: what draw_screen said last. */
enum press_wish press_meaning(struct press_hand *hand, struct session_event *event,
                              uint16_t *reading, const struct press *p, const struct session *s,
                              const struct draw_place *at);
/* The next thing in the order of the keys, as an event of this kind: EV_FOCUS or EV_SCAN. */
enum press_wish press_next(struct session_event *event, enum session_event_kind kind, bool forward,
                           const struct draw_place *at);

#endif
