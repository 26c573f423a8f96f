/*
 * sheet.c: builds a document for the printer. Each item is appended to the document's text as one
 * line: the item's style, a tab and its text.
 */
#include "voter-client/kiosk/printer/sheet.h"

#include <stdarg.h>
#include <stdio.h>

void sheet_add(struct sheet *s, const char *kind, const char *format, ...)
{
	size_t room = sizeof(s->text) - s->len;
	int head = snprintf(s->text + s->len, room, "%s\t", kind), len;
	char *text;
	va_list args;

	if (s->is_full || head < 0 || (size_t)head >= room) {
		s->is_full = true;
		return;
	}
	text = s->text + s->len + head;
	va_start(args, format);
	len = vsnprintf(text, room - (size_t)head, format, args);
	va_end(args);
	if (len < 0 || (size_t)(head + len) + 1 >= room) {
		s->is_full = true;
		return;
	}
	for (char *c = text; *c != '\0'; c++)
		if ((unsigned char)*c < ' ')
			*c = ' ';
	text[len] = '\n';
	s->len += (size_t)(head + len) + 1;
}
