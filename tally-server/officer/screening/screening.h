/*
 * screening.h: looks through the columns that the reader of a list does not use, for signs that
 * somebody has no vote. It changes no row: each sign needs the organiser's answer.
 */
#ifndef KALPIS_OFFICER_SCREENING_H
#define KALPIS_OFFICER_SCREENING_H

#include "tally-server/officer/register/voters.h"

/* What a column looks like, by its heading or its cells. */
enum screening_kind {
	SCREENING_NOTHING,
	SCREENING_EXPIRY,
	SCREENING_STATUS,
	SCREENING_SHARES     /* unequal percentages or fractions */
};

/* Receives one doubtful row. reason is the code for Doubt.reason in openapi.yaml. Rows with the
 * same message `what` belong together. A row may be reported more than once. */
typedef void screening_report(void *context, size_t row, uint32_t column, const char *reason,
                              const char *what);

enum screening_kind screening_kind(const struct voters *v, uint32_t column);
/* Returns the number of a column of shares, from 1; 0 if there is none, or weights are in use. */
uint32_t screening_find_shares(const struct voters *v);
/* True if an unused column seems to hold the names, or a part that they lack. */
bool screening_misses_names(const struct voters *v);
/* Reports rows that are commented out or hidden, or whose membership has ended or not begun. */
void screening_find(const struct voters *v, screening_report *report, void *context);

#endif
