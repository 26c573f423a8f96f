/*
 * csv_cell.h: writes text to a CSV file so that a spreadsheet shows it as text.
 */
#ifndef KALPIS_TEXT_CSV_CELL_H
#define KALPIS_TEXT_CSV_CELL_H

#include <stdio.h>

/* Writes the quoted text, and then `after`. The caller checks the stream for errors. */
void csv_cell_put(FILE *out, const char *text, const char *after);

#endif
