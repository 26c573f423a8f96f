/*
 * limit.h: the resource limits for reading a spreadsheet file, and a record of which one was
 * exceeded.
 *
 * Unless noted, they apply to the whole file, not to each sheet.  Together they bound the memory
 * and time used, in proportion to the file's size.
 */
#ifndef KALPIS_TABLE_LIMIT_H
#define KALPIS_TABLE_LIMIT_H

#include "common/base/fault.h"

#include <stddef.h>
#include <stdint.h>

enum {
	TABLE_ROWS_MAX = 1100000,       /* per sheet; spreadsheet programs allow 1048576 */
	TABLE_COLUMNS_MAX = 256,        /* per sheet, up to the last non-empty one */
	TABLE_CELLS_MAX = 1 << 26,
	TABLE_CELL_BYTES = 1 << 16,     /* per cell; Excel allows 32767 characters */
	TABLE_TEXT_BYTES = 1 << 29,     /* total text of all cells */
	TABLE_MERGES_MAX = 1 << 20,
	TABLE_SHEETS_MAX = 64,
	TABLE_STYLES_MAX = 1 << 16,     /* of fonts, and of cell styles */
	TABLE_FORMATS_MAX = 4096,       /* number formats */
	TABLE_DEPTH_MAX = 128,          /* nesting of XML elements */
	TABLE_MARKUP_BYTES = 4 << 20,   /* the XML parser's memory: one tag plus all distinct names */
	/* The unpacked file, and the tables built from it, may each be TABLE_GROWTH_MAX times the
	 * file's size, or TABLE_GROWTH_FLOOR bytes if that is more.  Repetitive OpenDocument files
	 * reach about 150 times. */
	TABLE_GROWTH_MAX = 250,
	TABLE_GROWTH_FLOOR = 64 << 20
};

/* Enough for the XML of a workbook with TABLE_CELLS_MAX cells. */
#define TABLE_UNPACKED_BYTES (3ULL << 30)

enum table_limit {
	TABLE_LIMIT_CELL_TEXT,          /* the default, if no other limit was recorded */
	TABLE_LIMIT_ROWS,
	TABLE_LIMIT_COLUMNS,
	TABLE_LIMIT_CELLS,
	TABLE_LIMIT_TEXT,
	TABLE_LIMIT_MERGES,
	TABLE_LIMIT_SHEETS,
	TABLE_LIMIT_STYLES,
	TABLE_LIMIT_FORMATS,
	TABLE_LIMIT_DEPTH,
	TABLE_LIMIT_MARKUP,
	TABLE_LIMIT_GROWTH,
	TABLE_LIMIT_UNPACKED
};

/* The resources used so far by all sheets of one file. */
struct table_usage {
	uint64_t room;                  /* bytes that may still be stored */
	size_t cells, text, merges;
	enum table_limit exceeded;      /* the limit that caused ST_LIMIT */
};

/* Returns how many bytes a file of this size may expand to. */
uint64_t table_limit_growth(size_t file_len);
/* Records the exceeded limit in u, which may be NULL, and returns ST_LIMIT. */
enum status table_limit_exceeded(struct table_usage *u, enum table_limit limit);
/* Sets an error message that names the file and the limit, and returns ST_LIMIT. */
enum status table_limit_refuse(struct fault *fault, const char *path, enum table_limit limit);

#endif
