/*
 * format.h: formats a number as a spreadsheet displays it, given a number format code such as
 * "M-"0000, 0.00 "€" or 0% (ECMA-376 part 1, 18.8.31).
 *
 * Invariant: works on decimal digits, without floating point.  Unsupported formats, including dates
 * and fractions, are declined rather than approximated.
 */
#ifndef KALPIS_TABLE_FORMAT_H
#define KALPIS_TABLE_FORMAT_H

#include <stdbool.h>

enum { FORMAT_CODE_BYTES = 128, FORMAT_SHOWN_BYTES = 256 };

/* Formats `plain`, a decimal as produced by value_number.  Returns false if the format is "General"
 * or unsupported; the caller then shows `plain` itself. */
bool format_show(char out[static FORMAT_SHOWN_BYTES], const char *plain, const char *code);

#endif
