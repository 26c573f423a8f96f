/*
 * ready_lines.h: builds the lines of a checklist (ready.h). Both functions set r->st if they run
 * out of memory.
 */
#ifndef KALPIS_OFFICE_READY_LINES_H
#define KALPIS_OFFICE_READY_LINES_H

#include "common/office/ready.h"

#include <stdarg.h>

/* Append a line, unless an earlier call has failed. */
__attribute__((format(printf, 3, 0)))
void ready_lines_add(struct ready *r, enum ready_colour colour, const char *format, va_list args);
/* Formats a text into a new string *out, for ready_free to release. *out is NULL on failure. */
__attribute__((format(printf, 2, 0)))
void ready_lines_write(struct ready *r, const char *format, va_list args, char **out);

#endif
