/*
 * staff.h: the staff screen, an overlay for poll workers (session.h: struct session_staff). It asks
 * for a PIN or a card, and then shows the readiness report and the available actions.
 *
 * A poll worker can void an abandoned locked ballot here, but only its voter can cast it.
 *
 * Invariant: the PIN is needed each time the screen is opened, and the screen never shows a voter's
 * choice or code.
 */
#ifndef KALPIS_STAFF_STAFF_H
#define KALPIS_STAFF_STAFF_H

#include "voter-client/kiosk/staff/checks.h"
#include "voter-client/kiosk/staff/pin.h"

struct staff;

/* All pointers are borrowed. */
struct staff_config {
	struct pin *pin;
	struct events *events;
	const struct keyfile *key;        /* the kiosk's, to sign its close-of-poll report */
	const char *folder;               /* this folder's disk is checked for free space */
	const char *receipts;             /* the folder for the closing list */
	const struct face *face;          /* for the checks of keypad and sound */
	void (*size)(uint16_t *columns, uint16_t *rows);   /* of the screen */
	const char *lacks;                /* a character of a name that cannot be displayed; or NULL */
	bool offers_exit;                 /* a poll worker can end the program */
};

MUST_USE enum status staff_new(struct staff **out, const struct staff_config *c);
void staff_free(struct staff *d);
/* The callbacks for session_config.staff.  They are valid until staff_free. */
const struct session_staff *staff_callbacks(const struct staff *d);
/* Attaches the booth.  The staff screen must not be opened before this. */
void staff_serve(struct staff *d, struct booth *b);
/* Advances closing, printing and other requested actions.  Call it after booth_tick. */
void staff_tick(struct staff *d, uint64_t now_ms);
/* Has a poll worker asked to end the program? */
bool staff_wants_exit(const struct staff *d);

#endif
