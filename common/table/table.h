/*
 * table.h: a table as a spreadsheet has it: rows of cells, each a text and what it stands for.
 *
 * Invariant: every text is UTF-8 in normal form C, on one line, without blanks at its ends.  What a
 * spreadsheet keeps as a number is a plain decimal with a point, a day is "2027-05-03", a time is
 * "18:00", both together "2027-05-03T18:00".  A text file does not say which cells are numbers.
 * What people see in such a cell may be another text, "M-0012" or "50.00 €": table_shown has it.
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
	TABLE_PLACE_BYTES = 64
};

enum cell_kind {
	CELL_EMPTY,
	CELL_TEXT,
	CELL_NUMBER,
	CELL_DAY,
	CELL_TIME,
	CELL_FLAW      /* an error of the spreadsheet, or a formula without its value: the text says */
};

/* How much of a cell's visible text is crossed out: the bits of what is and what is not. */
enum cell_strike { STRIKE_ALL = 1, STRIKE_NONE = 2, STRIKE_PART = STRIKE_ALL | STRIKE_NONE };

struct table_cell {
	uint32_t at;             /* of its text */
	uint8_t kind;
	bool has_shown;          /* behind its text stands what people see */
	bool is_struck;          /* crossed out, all of it */
	bool is_partly_struck;
};

struct table_row {
	uint32_t number;         /* as people see it, from 1 */
	uint32_t first;          /* its cells */
	uint16_t count;
	bool is_hidden;          /* by a filter, or by hand */
	bool is_struck;          /* a text or number in it is crossed out */
	uint8_t sheet;           /* of a table that was joined: which one it comes from */
};

/* Cells that were made one: what stands in them stands in the first. */
struct table_merge {
	uint32_t row, last_row;          /* numbers */
	uint16_t column, last_column;    /* from 0 */
};

struct table {
	char name[TABLE_NAME_BYTES];     /* of the sheet; "" in a text file */
	struct table_row *row;           /* only rows that hold something; ascending */
	size_t rows;
	struct table_cell *cell;
	size_t cells;
	char *text;                      /* its first byte is a NUL: that of cells without one */
	size_t text_len;
	struct table_merge *merge;       /* by column, then row, after table_end */
	size_t merges;
	size_t row_cap, cell_cap, text_cap, merge_cap;
	struct table_usage *usage;       /* shared with the other sheets; NULL: not counted */
	bool is_hidden;                  /* the sheet as a whole */
	const struct table *joined;      /* the sheets from which rows come; NULL: this one alone */
	size_t own_rows;                 /* the first of such a table's */
};

/* Zero is an empty table.  A row, then its cells from left to right; empty ones are left out.
 * ST_LIMIT, ST_NO_MEMORY. */
MUST_USE enum status table_begin_row(struct table *t, uint32_t number, bool is_hidden);
MUST_USE enum status table_put(struct table *t, unsigned int column, enum cell_kind kind,
                               const char *text, size_t len);
/* What people see in the cell that was put last, if there is one in this column. */
MUST_USE enum status table_put_shown(struct table *t, unsigned int column, const char *shown,
                                     size_t len);
/* How much of that cell is crossed out. */
void table_strike(struct table *t, unsigned int column, enum cell_strike strike);
/* The last row once more, with another number. */
MUST_USE enum status table_repeat_row(struct table *t, uint32_t number);
MUST_USE enum status table_merge(struct table *t, const struct table_merge *merge);
/* Nothing more comes. */
void table_end(struct table *t);
/*
 * Rows of another sheet behind those of this one, from row `first` on.  Both are sheets of one book
 * that begins at `sheets`.  column: where each of this table's columns is in the other.
 */
MUST_USE enum status table_join(struct table *t, const struct table *from, size_t first,
                                const uint16_t column[static TABLE_COLUMNS_MAX],
                                const struct table *sheets);
/* Puts plain text in place of whatever is in a cell, which may be empty.  ST_LIMIT. */
MUST_USE enum status table_replace(struct table *t, size_t row, unsigned int column,
                                   const char *text);
/* Another text for a cell that has one. */
MUST_USE enum status table_rewrite(struct table *t, size_t row, unsigned int column,
                                   const char *text);
void table_free(struct table *t);

/* row is an index; "" and CELL_EMPTY where nothing stands. */
const char *table_text(const struct table *t, size_t row, unsigned int column);
enum cell_kind table_kind(const struct table *t, size_t row, unsigned int column);
/* As people see it: a number in its format, a text with '\n' between its lines. */
const char *table_shown(const struct table *t, size_t row, unsigned int column);
bool table_is_struck(const struct table *t, size_t row, unsigned int column);
bool table_is_partly_struck(const struct table *t, size_t row, unsigned int column);
/* How many cells of a row hold something. */
unsigned int table_filled(const struct table *t, size_t row);
/* The text of a cell that was made one with those above it, if it is empty itself. */
const char *table_text_merged(const struct table *t, size_t row, unsigned int column);

/* "C" is the third. */
void table_letter(char out[static TABLE_PLACE_BYTES], unsigned int column);
/* "C12", as spreadsheets name it; of a table that was joined "South!C12". */
void table_place(char out[static TABLE_PLACE_BYTES], const struct table *t, size_t row,
                 unsigned int column);
/* The row alone: "12", "South!12". */
void table_row_place(char out[static TABLE_PLACE_BYTES], const struct table *t, size_t row);

#endif
