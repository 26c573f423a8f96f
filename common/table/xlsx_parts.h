/*
 * xlsx_parts.h: reads the workbook-wide data of an Excel file: shared strings, cell styles and the
 * locations of the sheets (ECMA-376 part 1, clause 18).
 */
#ifndef KALPIS_TABLE_XLSX_PARTS_H
#define KALPIS_TABLE_XLSX_PARTS_H

#include "common/table/book_impl.h"
#include "common/table/format.h"
#include "common/table/value.h"
#include "common/table/xml.h"

enum {
	XLSX_DISPLAYS_MAX = TABLE_STYLES_MAX,
	XLSX_FORMATS_MAX = TABLE_FORMATS_MAX,
	XLSX_FONTS_MAX = TABLE_STYLES_MAX,
	XLSX_NAME_BYTES = 256
};

struct xlsx_sheet {
	char name[TABLE_NAME_BYTES];
	char id[XLSX_NAME_BYTES];            /* the sheet's relationship id */
	char path[XLSX_NAME_BYTES];          /* its zip member; "" if none was found */
	bool is_hidden;
};

/*
 * Tracks strikethrough across the runs of a rich text (18.4.4).  A run with properties has its own
 * font, which replaces the cell's.  Any other text inherits the cell's font.
 */
enum { XLSX_RUN_INHERITS = 4, XLSX_RUN_BITS = 3 };
struct xlsx_runs {
	unsigned int now;                    /* this run: STRIKE_ALL, STRIKE_NONE or
	                                      * XLSX_RUN_INHERITS */
	unsigned int seen;                   /* bitwise OR of `now` over all visible text */
};

/* The shared string table, which cells refer to by index. */
struct xlsx_strings {
	char *text;
	size_t len, text_cap;
	uint32_t *at;                        /* count + 1 entries, each (offset in text) <<
	                                      * XLSX_RUN_BITS | xlsx_runs.seen */
	size_t count, cap;
};

struct xlsx_format {
	uint32_t id;
	struct value_display display;
	char code[FORMAT_CODE_BYTES];
};

struct xlsx {
	struct xlsx_sheet sheet[BOOK_SHEETS_MAX];
	size_t sheets;
	struct table_usage *usage;
	bool is_1904;                        /* dates count from 1904, not 1900 */
	char workbook[XLSX_NAME_BYTES];      /* zip member that lists the sheets */
	char strings[XLSX_NAME_BYTES];       /* zip member of the shared strings; "" if none */
	char styles[XLSX_NAME_BYTES];        /* zip member of the cell styles */
	struct xlsx_strings shared;
	struct xlsx_format format[XLSX_FORMATS_MAX];
	size_t formats;
	struct value_display display[XLSX_DISPLAYS_MAX];   /* indexed by cell style */
	size_t xfs_len;                                    /* the number of cell styles (<xf>) */
	bool in_cell_xfs;                    /* the parser is inside <cellXfs> */
	bool in_fonts;                       /* the parser is inside <fonts> */
	bool is_struck[XLSX_FONTS_MAX];      /* which fonts have strikethrough */
	size_t fonts;
};

/* Reads everything except the sheets' cells.  *x must be zeroed.  Call xlsx_parts_free even after a
 * failure. */
MUST_USE enum status xlsx_parts_read(struct xlsx *x, struct zipped *z);
void xlsx_parts_free(struct xlsx *x);

/* The following functions are in xlsx_strings.c. */
/* Handles the start of an XML element.  <si> and <c> start a new text. */
void xlsx_runs_begin(struct xlsx_runs *r, const char *name, xml_attributes attributes);
void xlsx_runs_text(struct xlsx_runs *r, const char *text, size_t len);
enum cell_strike xlsx_runs_strike(unsigned int seen, bool is_cell_struck);
MUST_USE enum status xlsx_strings_read(struct xlsx_strings *s, struct zipped *z, const char *name);
/* Looks up a shared string by its index, given as decimal text.  ST_FORMAT if the index is
 * invalid. */
MUST_USE enum status xlsx_strings_at(const struct xlsx_strings *s, const char **text, size_t *len,
                                     unsigned int *runs, const char *number);

#endif
