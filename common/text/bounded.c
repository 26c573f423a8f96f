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

void bounded_vsentence(char *out, size_t size, const char *format, va_list args)
{
	const size_t format_len = strlen(format);
	size_t len;

	bounded_append(out, size, " ", "%s", "");
	len = strlen(out);
	(void)vsnprintf(out + len, size - len, format, args);
	len = strlen(out);
	if (format_len > 1 && format[format_len - 1] == '.' && format[format_len - 2] != '.' &&
	    len > 1 && strcmp(out + len - 2, "..") == 0)
		out[len - 1] = '\0';
}

void bounded_sentence(char *out, size_t size, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	bounded_vsentence(out, size, format, args);
	va_end(args);
}
