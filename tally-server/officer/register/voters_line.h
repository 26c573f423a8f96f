/*
 * voters_line.h: parses one "STYLE WEIGHT NOTE" line of a list of voters. Fields are separated by
 * spaces, tabs, semicolons or commas.
 */
#ifndef KALPIS_OFFICER_VOTERS_LINE_H
#define KALPIS_OFFICER_VOTERS_LINE_H

#include "crypto/status.h"

#include <stdint.h>

/* Pointers into the parsed line; "" for a missing field. */
struct voters_line {
	const char *style;
	const char *weight;
	const char *note;
};

/* Splits line in place. Returns ST_NOT_FOUND if it is empty, and ST_LIMIT if it has more than three
 * fields separated by commas or semicolons. With spaces, the note is the rest of the line. */
MUST_USE enum status voters_line_cut(struct voters_line *out, char *line);

/* Parses a weight such as "12", "1.5" or "1,5" into its digits (15 for "1.5") and its number of
 * decimal places. Returns ST_RANGE if it is malformed, zero or too large. */
MUST_USE enum status voters_line_number(uint32_t *digits, unsigned int *decimals,
                                        const char *text);

#endif
