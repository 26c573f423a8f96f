/*
 * bounded.c: tests/testlib/truncation.c lets the first two functions truncate, by their names.
 */
#include "common/text/bounded.h"

#include <stdio.h>
#include <string.h>

bool bounded_vprintf(char *out, size_t size, const char *format, va_list args)
{
	return (size_t)vsnprintf(out, size, format, args) < size;
}

bool bounded_printf(char *out, size_t size, const char *format, ...)
{
	va_list args;
	bool fits;

	va_start(args, format);
	fits = bounded_vprintf(out, size, format, args);
	va_end(args);
	return fits;
}

void bounded_append(char *out, size_t size, const char *separator, const char *format, ...)
{
	size_t len = strlen(out);
	va_list args;

	(void)snprintf(out + len, size - len, "%s", len > 0 ? separator : "");
	len += strlen(out + len);
	va_start(args, format);
	(void)vsnprintf(out + len, size - len, format, args);
	va_end(args);
}
