/*
 * face.h: how a session meets a person: what every face of the kiosk can do.
 *
 * Invariant: a face turns acts of the person into events and shows screens; it decides nothing.
 */
#ifndef KALPIS_SCREEN_FACE_H
#define KALPIS_SCREEN_FACE_H

#include "voter-client/kiosk/screen/screen.h"

/* Keys that a machine for voters needs; a poll worker tries each in the morning. */
enum face_key {
	FACE_KEY_UP, FACE_KEY_DOWN, FACE_KEY_LEFT, FACE_KEY_RIGHT, FACE_KEY_ENTER, FACE_KEY_HELP,
	FACE_KEY_1, FACE_KEY_2, FACE_KEY_LANGUAGE,
	FACE_KEYS
};

/* What a voice lacks. */
struct face_sound {
	const char *mute;       /* a language of the election that no voice speaks; NULL: none */
	size_t unrecorded;      /* names that nobody recorded, where others were */
};

struct face {
	void *ctx;
	int fd;      /* readable when the person did something */
	struct session_abilities can;
	const uint32_t *keys;   /* bits of enum face_key that were pressed; NULL: it has no keys */
	const bool *has_switches;   /* the person has two of them, and no keys; NULL: never */
	struct face_sound sound;
	bool has_script; /* it reads the facts of `tell`, and expects them before the next screen */
	/* Show the session as it is now. */
	void (*show)(void *ctx, const struct session *s);
	/*
	 * The person's next act.  ST_OK: *event (what it borrows lives until the next call).
	 * ST_AGAIN: nothing yet.  ST_NOT_FOUND: no person will ever act again (end of input).
	 */
	enum status (*next)(void *ctx, const struct session *s, struct session_event *event);
	/* A fact for a script or a screen reader: "tracker", "7K3Q-...".  May do nothing. */
	void (*tell)(void *ctx, const char *key, const char *value);
	/* The voter is gone: nothing of them may stay to be seen. */
	void (*forget)(void *ctx);
	/* Give the terminal back as it was. */
	void (*end)(void *ctx);
};

/* Lines on standard input and output (plain.c).  facts: a descriptor for what scripts need; -1:
 * none.  ST_NO_MEMORY. */
MUST_USE enum status plain_open(struct face *out, int in, int to, int facts);
/* The face of a full screen is in face_full.h. */

#endif
