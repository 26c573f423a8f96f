/*
 * bounded.h: formats a text that may be too long for its buffer.
 *
 * The tests fail when snprintf truncates. Where that is expected, use these functions instead, and
 * either handle the result or cast it to void to accept the shortened text.
 */
#ifndef KALPIS_TEXT_BOUNDED_H
#define KALPIS_TEXT_BOUNDED_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>

/* They write what snprintf and vsnprintf write, and return whether the whole text fitted. */
__attribute__((format(printf, 3, 4)))
bool bounded_printf(char *out, size_t size, const char *format, ...);
__attribute__((format(printf, 3, 0)))
bool bounded_vprintf(char *out, size_t size, const char *format, va_list args);
/* Adds to the text in `out`, after `separator` unless that text is empty. The result must fit. */
__attribute__((format(printf, 4, 5)))
void bounded_append(char *out, size_t size, const char *separator, const char *format, ...);
/* The same, after a space. A sentence that ends with a name such as "Acme Inc." gets no second
 * full stop. */
__attribute__((format(printf, 3, 4))) void bounded_sentence(char *out, size_t size,
                                                            const char *format, ...);
__attribute__((format(printf, 3, 0))) void bounded_vsentence(char *out, size_t size,
                                                             const char *format, va_list args);

#endif
