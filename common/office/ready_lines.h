/*
 * ready_lines.h: builds the lines of a checklist (ready.h). These functions set r->st if they run
 * out of memory.
 */
#ifndef KALPIS_OFFICE_READY_LINES_H
#define KALPIS_OFFICE_READY_LINES_H

#include "common/office/ready.h"
#include "common/words/words.h"

#include <stdarg.h>

/* Append a line, unless an earlier call has failed. */
__attribute__((format(printf, 3, 0)))
void ready_lines_add(struct ready *r, enum ready_colour colour, const char *format, va_list args);
/* Formats a text into a new string *out, for ready_free to release. *out is NULL on failure. */
__attribute__((format(printf, 2, 0)))
void ready_lines_write(struct ready *r, const char *format, va_list args, char **out);

__attribute__((format(printf, 3, 4))) static inline void say(struct ready *r,
                                                             enum ready_colour colour,
                                                             const char *format, ...)
{
	va_list args;

	va_start(args, format);
	ready_lines_add(r, colour, format, args);
	va_end(args);
}

/* Adds a plain-language version, without ids, to the line that was added last. */
__attribute__((format(printf, 2, 3))) static inline void in_words(struct ready *r,
                                                                  const char *format, ...)
{
	va_list args;

	if (r->st != ST_OK)
		return;
	va_start(args, format);
	ready_lines_write(r, words_in(words_locale(), format), args, &r->lines[r->count - 1].plain);
	va_end(args);
}

/* Adds another such version, for an election that has no USB drive to pass on. */
__attribute__((format(printf, 2, 3))) static inline void without_drive(struct ready *r,
                                                                       const char *format, ...)
{
	va_list args;

	if (r->st != ST_OK)
		return;
	va_start(args, format);
	ready_lines_write(r, words_in(words_locale(), format), args,
	                  &r->lines[r->count - 1].without_drive);
	va_end(args);
}

#endif
