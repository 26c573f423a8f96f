/*
 * ready.h: the checklist that the officer and the trustees read before `open`, `close` and `end`.
 * It says what is in order, what they should know, and what would lose votes or the result.
 *
 * Invariant: apart from the language and the time zone of its texts, the checklist of ready_make
 * depends only on the chain.
 */
#ifndef KALPIS_OFFICE_READY_H
#define KALPIS_OFFICE_READY_H

#include "common/rules/election.h"

enum ready_colour {
	READY_GOOD,
	READY_NOTE,      /* worth knowing */
	READY_RED        /* going on may lose votes or the result */
};

struct ready_line {
	enum ready_colour colour;
	char *text;                 /* owned; for the command line, with ids */
	char *plain;                /* owned; in everyday words, or NULL if there is no such version */
	char *without_drive;        /* owned; unless NULL, it replaces `plain` under `kalpis join` */
	unsigned int kiosk;         /* the kiosk that the line is about, or LIMIT_KIOSKS */
	unsigned int not_closed;    /* the same, but only if that kiosk has not closed */
	bool is_about_privacy;      /* a note that no trustee may miss */
	bool is_for_drive;          /* under `kalpis join`, it is false or only repeats the rules */
};

struct ready {
	struct ready_line *lines;   /* owned */
	size_t count;
	size_t cap;
	size_t red;                 /* the number of READY_RED lines */
	enum status st;             /* the first failure; later lines are not added */
};

/* True for the steps that have a checklist: open, close and end. */
bool ready_has(enum tx_type step);
/* Builds the checklist for `step`. Call ready_free afterwards, even after a failure. */
MUST_USE enum status ready_make(struct ready *r, const struct election *e, enum tx_type step);
/* Builds only the checklist's lines about the roll, for a roll that is not on the chain yet. */
MUST_USE enum status ready_make_roll(struct ready *r, const struct roll *roll);
/* Prints each line after "ok", "note" or "RED", and then "not-closed=NUMBER" for each kiosk that
 * has not closed. */
void ready_print(const struct ready *r);
void ready_free(struct ready *r);
/* Finds the smallest and the largest weight on the roll. */
void ready_weight_range(uint32_t *least, uint32_t *most, const struct roll *roll);

#endif
