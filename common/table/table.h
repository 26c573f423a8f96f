/*
 * table.h: an in-memory spreadsheet table: rows of cells, each with a text and a type.
 *
 * Invariant: a cell's text is one line of UTF-8 in normal form C, without leading or trailing
 * spaces.  A number is a plain decimal with a point, a date is "2027-05-03", a time is "18:00", and
 * both together are "2027-05-03T18:00".  In a CSV file, all cells are text.  The spreadsheet may
 * display a number differently, as "M-0012" or "50.00 €"; table_shown returns that form.
 */
#ifndef KALPIS_TABLE_TABLE_H
#define KALPIS_TABLE_TABLE_H

#include "common/table/limit.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	TABLE_NAME_BYTES = 256,
	TABLE_PLACE_BYTES = 64   /* buffer size for a cell reference */
};

enum cell_kind {
	CELL_EMPTY,
	CELL_TEXT,
	CELL_NUMBER,
	CELL_DAY,      /* a date */
	CELL_TIME,
	CELL_FLAW      /* an error value, or a formula without a stored value; the text says which */
};

/* How much of a cell's visible text is struck through.  One bit means that some of it is, the other
 * that some of it is not. */
enum cell_strike { STRIKE_ALL = 1, STRIKE_NONE = 2, STRIKE_PART = STRIKE_ALL | STRIKE_NONE };

struct table_cell {
	uint32_t at;             /* offset of the cell's text in table.text */
	uint8_t kind;            /* enum cell_kind */
	bool has_shown;          /* the displayed form follows the text's NUL */
	bool is_struck;          /* entirely struck through */
	bool is_partly_struck;
};

struct table_row {
	uint32_t number;         /* the row number in the spreadsheet, from 1 */
	uint32_t first;          /* index of the row's first cell */
	uint16_t count;
	uint16_t fields;         /* in a CSV file, with the empty ones at the end; otherwise 0 */
	bool is_hidden;          /* hidden by a filter or by hand */
	bool is_struck;          /* at least one cell is entirely struck through */
	uint8_t sheet;           /* in a joined table, the index of the row's source sheet */
};

/* A range of merged cells.  Its content is in the first cell. */
struct table_merge {
	uint32_t row, last_row;          /* row numbers, from 1 */
	uint16_t column;                 /* the first, from 0 */
};

struct table {
	char name[TABLE_NAME_BYTES];     /* the sheet's name; "" for a CSV file */
	struct table_row *row;           /* the non-empty rows, in order */
	size_t rows;
	struct table_cell *cell;
	size_t cells;
	char *text;                      /* all cell texts; offset 0 is "", for empty cells */
	size_t text_len;
	struct table_merge *merge;       /* sorted by column, then row, after table_end */
	size_t merges;
	size_t row_cap, cell_cap, text_cap, merge_cap;
	struct table_usage *usage;       /* shared with the other sheets; NULL to count nothing */
	bool is_hidden;                  /* the whole sheet is hidden */
	const struct table *joined;      /* after table_join, the book's sheets; otherwise NULL */
	size_t own_rows;                 /* after table_join, the rows that were here before */
};

/* To build a table, start from a zeroed one.  Begin each row, then put its cells from left to
 * right; empty cells may be skipped.  Both functions can fail with ST_LIMIT or ST_NO_MEMORY. */
MUST_USE enum status table_begin_row(struct table *t, uint32_t number, bool is_hidden);
MUST_USE enum status table_put(struct table *t, unsigned int column, enum cell_kind kind,
                               const char *text, size_t len);
/* Sets the displayed form of the last cell put.  Does nothing if that cell is not in this
 * column. */
MUST_USE enum status table_put_shown(struct table *t, unsigned int column, const char *shown,
                                     size_t len);
/* Sets the strikethrough of the last cell put, if it is in this column. */
void table_strike(struct table *t, unsigned int column, enum cell_strike strike);
/* Appends a copy of the last row, with another row number. */
MUST_USE enum status table_repeat_row(struct table *t, uint32_t number);
MUST_USE enum status table_merge(struct table *t, const struct table_merge *merge);
/* Finishes the table.  Call this after the last row. */
void table_end(struct table *t);
/*
 * Appends the rows of `from`, starting at index `first`, to t.  Both must be elements of the array
 * `sheets`.  column[i] is the column of `from` that goes into t's column i.
 */
MUST_USE enum status table_join(struct table *t, const struct table *from, size_t first,
                                const uint16_t column[static TABLE_COLUMNS_MAX],
                                const struct table *sheets);
/* Replaces a cell, which may be empty, with a plain text cell.  Can fail with ST_LIMIT. */
MUST_USE enum status table_replace(struct table *t, size_t row, unsigned int column,
                                   const char *text);
/* Changes the text of a non-empty cell, and keeps its type.  A blank text leaves the cell
 * unchanged. */
MUST_USE enum status table_rewrite(struct table *t, size_t row, unsigned int column,
                                   const char *text);
void table_free(struct table *t);

/* row is an index, not a row number.  For an empty cell these return "" and CELL_EMPTY. */
const char *table_text(const struct table *t, size_t row, unsigned int column);
enum cell_kind table_kind(const struct table *t, size_t row, unsigned int column);
/* Returns the cell as displayed: a formatted number, or a text with '\n' between its lines. */
const char *table_shown(const struct table *t, size_t row, unsigned int column);
bool table_is_struck(const struct table *t, size_t row, unsigned int column);
bool table_is_partly_struck(const struct table *t, size_t row, unsigned int column);
/* Counts a row's non-empty cells. */
unsigned int table_filled(const struct table *t, size_t row);
/* Like table_text, but an empty cell that is merged with cells above it gives the top cell's
 * text. */
const char *table_text_merged(const struct table *t, size_t row, unsigned int column);

/* Writes a column's letters: "C" for index 2. */
void table_letter(char out[static TABLE_PLACE_BYTES], unsigned int column);
/* Writes a cell reference such as "C12", or "South!C12" in a joined table. */
void table_place(char out[static TABLE_PLACE_BYTES], const struct table *t, size_t row,
                 unsigned int column);
/* Writes a row reference such as "12", or "South!12" in a joined table. */
void table_row_place(char out[static TABLE_PLACE_BYTES], const struct table *t, size_t row);

#endif
