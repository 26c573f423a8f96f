/*
 * checks.h: the kiosk's readiness report, which a poll worker reads or prints before the first
 * voter comes.
 *
 * Invariant: nothing is reported as good unless it was checked.
 */
#ifndef KALPIS_STAFF_CHECKS_H
#define KALPIS_STAFF_CHECKS_H

#include "common/office/ready.h"
#include "voter-client/kiosk/booth/booth.h"

enum check_id {
	CHECK_PAPER,
	CHECK_CLOCK,
	CHECK_LINE,             /* the connection to the nodes */
	CHECK_REGISTRATION,
	CHECK_LOCK,             /* how long locking a ballot takes */
	CHECK_DISK,
	CHECK_SCREEN,
	CHECK_KEYS,             /* every key of the keypad was tried */
	CHECK_SOUND,
	CHECK_COUNT
};

enum { CHECK_TEXT = 96 };

struct check {
	enum ready_colour colour;
	char text[CHECK_TEXT];          /* in the configured language */
};

struct checks {
	struct check check[CHECK_COUNT];
	unsigned int good, red;   /* how many checks are READY_GOOD and READY_RED */
	struct booth_health health;
	uint32_t sync_ms; /* of the disk, or 0 if it could not be measured */
};

struct checks_config {
	struct booth *booth;
	const char *language;
	const char *folder;              /* this folder's disk is checked for free space */
	const struct face *face;         /* for the checks of keypad and sound */
	uint16_t columns, rows;          /* of the screen */
	const char *lacks;               /* a character of a name that cannot be displayed; or NULL */
};

const char *checks_name(const char *language, enum check_id id);
/* Runs all checks, including the slow ones: locking a ballot, and timing the disk. */
void checks_make(struct checks *out, const struct checks_config *c);
/* Repeats all checks except the slow ones. */
void checks_renew(struct checks *out, const struct checks_config *c);

#endif
