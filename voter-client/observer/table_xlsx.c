/*
 * table_xlsx.c: writes the result table as an Excel workbook.
 */
#include "voter-client/observer/table.h"

#include "common/table/xlsx_write.h"

struct book {
	struct sheet sheet;      /* must be first: callbacks cast it to struct book */
	struct xlsx_writer w;
};

static void write_text(struct sheet *s, const char *text)
{
	xlsx_write_text(&((struct book *)s)->w, text);
}

static void write_number(struct sheet *s, uint64_t value, unsigned int decimals)
{
	xlsx_write_number(&((struct book *)s)->w, value, decimals);
}

static void end_row(struct sheet *s)
{
	xlsx_write_row_end(&((struct book *)s)->w);
}

enum status table_xlsx(uint8_t **out, size_t *len, const struct result *r, uint16_t language)
{
	struct book book = {
		.sheet = { .text = write_text, .number = write_number, .end_row = end_row },
	};
	enum status st, made;

	xlsx_write_begin(&book.w);
	xlsx_write_sheet(&book.w, "Result");
	made = table_write(&book.sheet, r, language);
	st = xlsx_write_end(&book.w, out, len);
	return made == ST_OK ? st : made;
}
