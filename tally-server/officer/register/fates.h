/*
 * fates.h: the classification ("fate") of each row in a list of voters.
 *
 * Invariant: every row has exactly one fate, and a list is accepted only if no row is
 * FATE_UNDECIDED or FATE_ERROR.
 */
#ifndef KALPIS_OFFICER_FATES_H
#define KALPIS_OFFICER_FATES_H

#include <stdbool.h>
#include <stddef.h>

enum fate {
	FATE_VOTER,
	FATE_HEADING,
	FATE_EMPTY,
	FATE_TITLE,       /* left out: it is above the heading */
	FATE_COMMENT,     /* left out: it begins with "#" */
	FATE_TOTALS,      /* left out: it sums up other rows */
	FATE_NO_PERSON,   /* left out: it is empty in every column that is used */
	FATE_EXCLUDED,    /* left out by the organiser */
	FATE_UNDECIDED,   /* the organiser must say whether it is a voter */
	FATE_ERROR,
	FATE_COUNT
};

/* Is the row a heading, empty, or left out without a decision of the organiser? */
bool fates_is_skipped(enum fate fate);

struct voters;

/* How many rows have each fate, up to the last row that is not empty. */
void fates_count(size_t count[static FATE_COUNT], const struct voters *v);
/* Adds notes that name the rows that were left out, each with its reason, and the totals. */
void fates_note(struct voters *v);

#endif
