/*
 * table_csv.c: writes the result table as CSV (RFC 4180) in UTF-8.
 *
 * Text is quoted and numbers are not. The file starts with a byte order mark, without which Excel
 * assumes a legacy encoding.
 *
 * Invariant: a text that begins with =, +, - or @ gets a leading apostrophe, so that spreadsheets
 * do not evaluate it as a formula.
 */
#include "voter-client/observer/table.h"

#include "common/table/xlsx_write.h"
#include "common/text/csv_cell.h"

#include <stdio.h>
#include <stdlib.h>

struct csv {
	struct sheet sheet;      /* must be first: callbacks cast it to struct csv */
	FILE *f;
	const char *before;      /* separator before the next cell */
};

static void next_cell(struct csv *csv)
{
	(void)fputs(csv->before, csv->f);
	csv->before = ",";
}

static void write_text(struct sheet *s, const char *text)
{
	struct csv *csv = (struct csv *)s;

	next_cell(csv);
	if (text[0] != '\0')
		csv_cell_put(csv->f, text, "");
}

static void write_number(struct sheet *s, uint64_t value, unsigned int decimals)
{
	struct csv *csv = (struct csv *)s;

	next_cell(csv);
	xlsx_write_decimal(csv->f, value, decimals);
}

static void end_row(struct sheet *s)
{
	struct csv *csv = (struct csv *)s;

	(void)fputs("\r\n", csv->f);
	csv->before = "";
}

enum status table_csv(uint8_t **out, size_t *len, const struct result *r, uint16_t language)
{
	struct csv csv = {
		.sheet = { .text = write_text, .number = write_number, .end_row = end_row }, .before = "",
	};
	char *bytes = NULL;
	enum status st;
	bool failed;

	*out = NULL;
	if ((csv.f = open_memstream(&bytes, len)) == NULL)
		return ST_NO_MEMORY;
	(void)fputs("\xef\xbb\xbf", csv.f);
	st = table_write(&csv.sheet, r, language);
	failed = ferror(csv.f) != 0;
	if (fclose(csv.f) != 0 || failed)
		st = ST_NO_MEMORY;
	if (st == ST_OK)
		*out = (uint8_t *)bytes;
	else
		free(bytes);
	return st;
}
