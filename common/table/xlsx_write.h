/*
 * xlsx_write.h: writes an XLSX workbook (Office Open XML) for Excel, LibreOffice and others.
 *
 * Text is always stored as a string, even if it looks like a formula.  The output is deterministic.
 */
#ifndef KALPIS_TABLE_XLSX_WRITE_H
#define KALPIS_TABLE_XLSX_WRITE_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

enum { XLSX_SHEETS_MAX = 8, XLSX_WIDTHS_MAX = 16 };

struct xlsx_sheet {
	const char *name;        /* borrowed; up to 31 characters, without []:*?/\ */
	char *text;              /* the sheet's XML so far */
	size_t len;
	FILE *out;               /* a memory stream that writes to `text` */
	uint32_t row;            /* position of the next cell; row and column count from 1 */
	uint32_t column;
	unsigned int width[XLSX_WIDTHS_MAX];   /* each column's widest cell; the caller may increase
	                                        * it */
};

struct xlsx_writer {
	struct xlsx_sheet sheet[XLSX_SHEETS_MAX];
	size_t len;
	bool failed;             /* out of memory; xlsx_write_end reports it */
};

void xlsx_write_begin(struct xlsx_writer *w);
/* Starts a new sheet, which receives the following cells.  Its first row is frozen. */
void xlsx_write_sheet(struct xlsx_writer *w, const char *name);
/* Writes a text cell, or an empty one for "".  Drops characters that XML cannot hold, and soft
 * hyphens, which some spreadsheets always display. */
void xlsx_write_text(struct xlsx_writer *w, const char *text);
enum xlsx_style {
	XLSX_PLAIN,
	XLSX_HEADING,    /* bold; xlsx_write_text uses it for the first row */
	XLSX_REMARK      /* grey; does not widen its column */
};
void xlsx_write_styled(struct xlsx_writer *w, enum xlsx_style style, const char *text);
/* Writes a numeric cell with the value `value` / 10^decimals. */
void xlsx_write_number(struct xlsx_writer *w, uint64_t value, unsigned int decimals);
/* Prints `value` / 10^decimals to any stream, for example as "12.50". */
void xlsx_write_decimal(FILE *out, uint64_t value, unsigned int decimals);
void xlsx_write_row_end(struct xlsx_writer *w);
/* Builds the file, and frees w's buffers even on failure (ST_NO_MEMORY).  The caller frees *out. */
MUST_USE enum status xlsx_write_end(struct xlsx_writer *w, uint8_t **out, size_t *out_len);

#endif
