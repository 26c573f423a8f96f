/*
 * pace.h: filters key presses, so that a held key acts only once.
 *
 * A terminal reports presses, but not releases.  A held key arrives as a stream of presses: the
 * second comes 250 to 1000 ms after the first, and the rest in quick succession.  When a key is
 * repeated soon, it is therefore deferred for a moment, and dropped if the stream continues.
 *
 * Invariant: on a new screen nothing is selected until the voter has moved the focus or paused for
 * PACE_REST_MS; a held key selects once, or turns one page; a code is accepted at any speed.
 */
#ifndef KALPIS_FULL_PACE_H
#define KALPIS_FULL_PACE_H

#include "voter-client/kiosk/full/press.h"

enum {
	PACE_REST_MS = 750,      /* pause before the first selection on a new screen */
	PACE_AGAIN_MS = 300,     /* pause between giving two points, or two on-screen letters */
	PACE_MOVED_MS = 250,     /* selections are ignored after the focus moves by itself */
	PACE_SOON_MS = 200,      /* auto-repeat never starts sooner than this */
	PACE_TURN_MS = 70,       /* a person cannot keep pressing faster than this */
	PACE_DELAY_MS = 1500,    /* auto-repeat never starts later than this */
	PACE_HELD_MS = 120       /* the longest interval of auto-repeat */
};

enum pace_verdict {
	PACE_NO,                 /* the key is ignored */
	PACE_YES,                /* it is accepted */
	PACE_LATER               /* deferred until pace_due returns it */
};

struct pace {
	enum session_at at; /* these identify the current screen */
	enum session_test test;
	enum session_paper paper;
	enum session_over over;     /* the overlay */
	uint16_t place;             /* the contest's index in the ballot style */
	bool from_review;
	bool in_order;              /* on the page that reviews a ranking */
	bool is_new;                /* no pause or focus key since the screen appeared */
	bool was_select;            /* the last key was a selection key */
	struct press turn;          /* the last key, if it turns pages; else PRESS_OTHER */
	uint64_t turn_ms;           /* when it arrived */
	bool is_stream;             /* it was repeated with auto-repeat's timing */
	bool is_waiting;            /* `waiting` is deferred, in case it is held */
	struct press waiting;
	uint64_t since_ms;          /* time of the last key or change of screen */
	uint64_t quiet_ms;          /* when the input queue was last seen empty */
	bool was_quiet;             /* it was seen empty since `turn` arrived */
};

void pace_init(struct pace *p);
/* Call it whenever the session is drawn.  Returns whether this is a new screen. */
bool pace_show(struct pace *p, const struct session *s, uint64_t now_ms);
/* Treats a new page of a long text or list as a new screen. */
void pace_new_page(struct pace *p, uint64_t now_ms);
/* Records that the input queue was empty.  Only such observations count as a pause, because a
 * stalled machine reads the queued repeats of a held key late. */
void pace_quiet(struct pace *p, uint64_t now_ms);
/* Decides whether a key is accepted, ignored or deferred. */
enum pace_verdict pace_filter(struct pace *p, const struct press *key,
                              const struct press_hand *hand, const struct session *s,
                              uint64_t now_ms);
/* Returns true, and the key, once a deferred key has turned out not to be held. */
bool pace_due(struct pace *p, struct press *key, uint64_t now_ms);

#endif
