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
	struct table *t;             /* the chosen sheet, with any continuation sheets appended */
	struct columns columns;
	bool by_sheet;               /* each voter's district is the name of the sheet */
	bool is_belenios;            /* a Belenios voter list: ADDRESS,LOGIN,WEIGHT */
	const char *rival_sheet[2];  /* after ST_AGAIN: the sheets to choose from, or NULL */
	bool needs[COLUMN_COUNT];    /* after ST_AGAIN: the columns to ask for */
};

/*
 * Detects the layout of the workbook b, and adds notes to found. Set for_post if only postal
 * addresses are wanted; missing columns are then not checked.
 *
 * Returns ST_NOT_FOUND for a text file that should be read as "STYLE WEIGHT NOTE" lines, ST_STYLE
 * if the sheet or columns are ambiguous, ST_USAGE if a named one does not exist, and ST_FORMAT if
 * needed email addresses are missing. Returns ST_AGAIN, only with config->may_ask, if the user must
 * choose a sheet or columns.
 */
MUST_USE enum status detect_make(struct detect *out, struct book *b, const char *path,
                                 const struct voters_config *config, const struct districts *d,
                                 bool for_post, struct findings *found, struct fault *fault);

#endif
