/*
 * pace.h: which keys count, so that a key that is held does one thing.
 *
 * A terminal tells when a key is pressed, never when it is let go.  A held key is a stream of
 * presses: the second comes 250 to 1000 ms after the first, the others soon after each other.  So
 * where the same key chooses again soon, it waits a moment: if the stream goes on, nobody pressed
 * it.
 *
 * Invariant: on a new screen nothing is selected until the voter has moved the focus or paused for
 * PACE_REST_MS; a held key selects once, or turns one page; a code is accepted at any speed.
 */
#ifndef KALPIS_FULL_PACE_H
#define KALPIS_FULL_PACE_H

#include "voter-client/kiosk/full/press.h"

enum {
	PACE_REST_MS = 750,      /* of all keys, after every new screen */
	PACE_AGAIN_MS = 300,     /* between two points, or two letters that are drawn */
	PACE_MOVED_MS = 250,     /* after the focus moved by itself: the finger was on its way before */
	PACE_SOON_MS = 200,      /* no keyboard repeats a key so soon for the first time */
	PACE_TURN_MS = 70,       /* a finger that turns pages is not so fast, time after time */
	PACE_DELAY_MS = 1500,    /* no keyboard waits longer before it repeats a key */
	PACE_HELD_MS = 120       /* no keyboard repeats a key more slowly after that */
};

enum pace_verdict {
	PACE_NO,
	PACE_YES,
	PACE_LATER               /* pace_due says when */
};

struct pace {
	enum session_at at;         /* what is shown */
	enum session_over over;
	uint16_t place;
	bool from_review;
	bool in_order;
	bool is_new;                /* no pause and no focus key since it appeared */
	bool was_select;            /* the last key was one that chooses */
	struct press turn;          /* the last key, if it turns pages; else PRESS_OTHER */
	uint64_t turn_ms;           /* when it came */
	bool is_stream;             /* it may be held: it came again after a keyboard's delay */
	bool is_waiting;            /* it waits whether it is held */
	struct press waiting;
	uint64_t since_ms;          /* the last key, or the last change */
	uint64_t quiet_ms;          /* last seen: no key waits to be read */
	bool was_quiet;             /* so it was since the last key that turns pages */
};

void pace_init(struct pace *p);
/* The session is shown: is it another screen than before? */
bool pace_show(struct pace *p, const struct session *s, uint64_t now_ms);
/* Another page of a long text or list is another screen, too. */
void pace_turn(struct pace *p, uint64_t now_ms);
/* No key waited to be read.  Keys rest only while somebody looks: on a machine that hangs, those of
 * a held key lie there and are read late. */
void pace_quiet(struct pace *p, uint64_t now_ms);
/* A key came.  Does it count? */
enum pace_verdict pace_takes(struct pace *p, const struct press *key,
                             const struct press_hand *hand, const struct session *s,
                             uint64_t now_ms);
/* A key that waited was not held, and counts now. */
bool pace_due(struct pace *p, struct press *key, uint64_t now_ms);

#endif
