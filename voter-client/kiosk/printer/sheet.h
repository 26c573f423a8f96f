/*
 * sheet.h: a document to print, in the request format of voter-printer(1).
 *
 * Invariant: control characters in a text are replaced, so a text cannot inject a request.
 */
#ifndef KALPIS_PRINTER_SHEET_H
#define KALPIS_PRINTER_SHEET_H

#include <stdbool.h>
#include <stddef.h>

enum { SHEET_BYTES = 12288 };

struct sheet {
	size_t len;
	bool is_full;                /* an item did not fit: the sheet must not be printed */
	char text[SHEET_BYTES];
};

/* Appends an item. kind is "title", "head", "label", "text", "small", "number", "code", "box" or
 * "line"; or "language", which sets the language of the items that follow. */
__attribute__((format(printf, 3, 4)))
void sheet_add(struct sheet *s, const char *kind, const char *format, ...);

#endif
