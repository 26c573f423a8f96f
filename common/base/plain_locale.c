/*
 * plain_locale.c: replaces symbols by ASCII in the C locale.
 */
#include "common/base/plain_locale.h"

#include "common/text/text.h"
#include "common/text/unicode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static bool is_c_locale(void)
{
	const char *name = getenv("LC_ALL");

	return name != NULL && (strcmp(name, "C") == 0 || strcmp(name, "POSIX") == 0);
}

bool plain_locale_replaces(uint32_t code)
{
	const bool is_punctuation = code == 0xd7 || (code >= 0x2010 && code <= 0x2022);
	const bool is_drawing = (code >= 0x2190 && code <= 0x2193) || (code >= 0x2500 && code < 0x2600);

	return (is_punctuation || is_drawing) && is_c_locale();
}

static ssize_t write_plain(void *terminal, const char *text, size_t len)
{
	for (size_t at = 0, step; at < len; at += step) {
		uint32_t code = 0;

		step = unicode_next(&code, text + at, len - at);
		if (step > 0 && plain_locale_replaces(code)) {
			(void)putc(text_ascii(text + at, step), terminal);
		} else {
			(void)putc(text[at], terminal);
			step = 1;
		}
	}
	return fflush(terminal) == 0 && ferror(terminal) == 0 ? (ssize_t)len : 0;
}

void plain_locale_filter_stdout(void)
{
	static FILE *filter;

	if (filter != NULL || !is_c_locale() || isatty(STDOUT_FILENO) != 1)
		return;
	filter = fopencookie(stdout, "w", (cookie_io_functions_t){ .write = write_plain });
	if (filter != NULL && setvbuf(filter, NULL, _IOLBF, BUFSIZ) == 0)
		stdout = filter;
}
