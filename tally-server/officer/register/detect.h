/*
 * detect.h: detects which sheet, rows and columns of a file list the voters. Every program that
 * reads a register starts here.
 */
#ifndef KALPIS_OFFICER_DETECT_H
#define KALPIS_OFFICER_DETECT_H

#include "common/table/book.h"
#include "tally-server/officer/register/voters.h"

struct detect {
	struct book *book;
	struct table *t;             /* a sheet; or several that have the same headings, as one */
	struct columns columns;
	bool by_sheet;               /* each sheet is a district, and is called so */
	bool is_belenios;            /* ADDRESS,LOGIN,WEIGHT */
	const char *rival_sheet[2];  /* with ST_AGAIN: either may be the list; or NULL */
	bool needs[COLUMN_COUNT];    /* with ST_AGAIN: the columns to ask for */
};

/*
 * What was noticed goes to found.  for_post: addresses are wanted, and nobody's district or weight.
 * ST_NOT_FOUND: it is a text without a heading, which is a list of lines.  ST_STYLE: nobody knows
 * which column is which; ST_USAGE, ST_FORMAT.  ST_AGAIN, only with wish->may_ask: the organiser
 * must choose a sheet or columns.
 */
MUST_USE enum status detect_make(struct detect *out, struct book *b, const char *path,
                                 const struct voters_wish *wish, const struct districts *d,
                                 bool for_post, struct findings *found, struct fault *fault);

#endif
