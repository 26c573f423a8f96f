/*
 * values.h: the different values in one column of a list, with their counts.  No list of words can
 * tell every status of a former member, so the organiser is shown the values and decides.
 */
#ifndef KALPIS_OFFICER_VALUES_H
#define KALPIS_OFFICER_VALUES_H

#include "tally-server/officer/register/voters.h"

enum { VALUES_MAX = 24 };

struct values {
	struct {
		const char *text;   /* borrowed from the table; "" for empty cells */
		size_t voters, others;   /* rows with this value that are voters, and that are not */
		size_t excluded;         /* those others that the organiser has left out */
	} of[VALUES_MAX];       /* in order of appearance */
	unsigned int count;
	size_t rest;            /* rows not counted because `of` was full */
};

/* Counts the column's values, ignoring case and accents. Skips headings, totals and other rows for
 * which fates_is_skipped is true. */
void values_count(struct values *out, const struct voters *v, uint32_t column);
/* Formats a value with its count, as in: "Expired" (3, left out: 2). Returns out. */
const char *values_text(char out[static FINDING_BYTES], const struct values *all,
                        unsigned int index);
/* Adds notes that list the values of each status column, and of up to three other columns that sort
 * people into a few groups. Columns that are already used for a purpose are skipped. */
void values_note(struct voters *v, const struct voters_config *config);

#endif
