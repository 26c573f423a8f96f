/*
 * redline.h: finds the words that a text marks as deleted or inserted, as in "[deleted: ten]".
 *
 * The console writes these marks in the organiser's language, and they are signed with the text.
 * voter-client/observer/page/src/redline.ts reads the same.
 */
#ifndef KALPIS_TEXT_REDLINE_H
#define KALPIS_TEXT_REDLINE_H

#include <stdbool.h>
#include <stddef.h>

struct redline {
	bool is_deleted;
	size_t words, end;   /* the offsets of the marked words, and of the closing bracket */
};

/* Does the text begin with a mark? It must end on its line, and may contain one level of brackets.
 * *out is valid only then. */
bool redline_at(struct redline *out, const char *text);

#endif
