/*
 * csv.h: reads CSV files, in the dialects that spreadsheets use in different countries.
 *
 * The delimiter is detected among semicolon, comma, tab and vertical bar, unless the first line
 * names one, as in "sep=;".  A quoted cell may contain delimiters, line breaks and doubled
 * quotation marks.
 */
#ifndef KALPIS_TABLE_CSV_H
#define KALPIS_TABLE_CSV_H

#include "common/table/table.h"

/*
 * Parses text, which must be NUL-terminated, into the empty table t.  Returns ST_FORMAT if a
 * quotation mark in row *bad_row is not closed.  Returns ST_CONFLICT if that row seems to be
 * several rows joined by two stray quotation marks.  Can also fail with ST_LIMIT or ST_NO_MEMORY.
 */
MUST_USE enum status csv_read(struct table *t, uint32_t *bad_row, const char *text, size_t len);

#endif
