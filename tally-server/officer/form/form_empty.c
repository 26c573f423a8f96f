/*
 * form_empty.c: writes an empty election form as an .xlsx workbook. Its contents are defined in
 * form_words.c.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/table/xlsx_write.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>

static void put_cell(struct xlsx_writer *w, const char *language, const char *cell)
{
	enum xlsx_style style = *cell == '*' ? XLSX_HEADING : *cell == '~' ? XLSX_REMARK : XLSX_PLAIN;

	cell += style != XLSX_PLAIN;
	if (*cell != '\0' && cell[strspn(cell, "0123456789")] == '\0')
		xlsx_write_number(w, strtoul(cell, NULL, 10), 0);
	else
		xlsx_write_styled(w, style, *cell == '\0' ? "" : strcmp(cell, FORM_LANGUAGE) == 0 ?
		                  words_name(language) : words_in(language, cell));
}

static void put_sheet(struct xlsx_writer *w, const struct form_sheet *s, const char *language)
{
	xlsx_write_sheet(w, words_in(language, s->name));
	for (unsigned int c = 0; c < FORM_COLUMNS; c++)
		w->sheet[w->len - 1].width[c] = s->width[c];
	for (size_t r = 0; r < s->rows; r++) {
		for (unsigned int c = 0; c < FORM_COLUMNS && s->row[r][c] != NULL; c++)
			put_cell(w, language, s->row[r][c]);
		xlsx_write_row_end(w);
	}
}

enum status form_empty(uint8_t **out, size_t *len, const char *language)
{
	struct xlsx_writer w;

	xlsx_write_begin(&w);
	for (unsigned int i = 0; i < FORM_SHEETS; i++)
		put_sheet(&w, &FORM_SHEET[i], language);
	return xlsx_write_end(&w, out, len);
}
