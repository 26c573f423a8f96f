/*
 * opened.h: the choices that an audited ballot revealed (protocol.md 7.9), in a form that its voter
 * can compare with what they chose.
 */
#ifndef KALPIS_AUDIT_OPENED_H
#define KALPIS_AUDIT_OPENED_H

#include "common/ballot/ballot.h"

struct opened {
	uint16_t style;
	uint32_t selections[];   /* one for each ciphertext of the style */
};

/* Copies the selections.  The caller frees the result, which is NULL without memory. */
struct opened *opened_new(const struct manifest *m, const struct ballot_test *t);

enum { OPENED_LAST = 0 };   /* the place of an option that is preferred to no other */

struct opened_contest {
	uint16_t contest;
	bool is_blank;
	bool is_invalid;         /* the numbers encode no ranking */
	uint16_t count;
	struct opened_choice {
		uint16_t option;
		uint32_t value;      /* its place in a ranking, its points, or 1 */
	} choice[LIMIT_OPTIONS]; /* by place, or else in the manifest's order */
};

/* Decodes the contest at this index of the ballot's style.  The ballot must have been verified. */
void opened_contest(struct opened_contest *out, const struct manifest *m,
                    const struct opened *ballot, uint16_t index);

#endif
