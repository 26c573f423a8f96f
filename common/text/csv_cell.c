/*
 * csv_cell.c: quotes the text cells of CSV files.
 */
#include "common/text/csv_cell.h"

#include <string.h>

void csv_cell_put(FILE *out, const char *text, const char *after)
{
	(void)fputc('"', out);
	if (text[0] != '\0' && strchr("=+-@", text[0]) != NULL)
		(void)fputc('\'', out);   /* or a spreadsheet would treat it as a formula */
	for (; *text != '\0'; text++)
		(void)fprintf(out, *text == '"' ? "\"\"" : "%c", *text);
	(void)fprintf(out, "\"%s", after);
}
