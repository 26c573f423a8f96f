/*
 * format.c: formats short strings in a buffer that the caller supplies.
 */
#include "tally-server/hosted/election/base/format.h"

#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

const char *format_into(char out[static FORMAT_BYTES], const char *format, ...)
{
	va_list args;

	va_start(args, format);
	(void)vsnprintf(out, FORMAT_BYTES, format, args);
	va_end(args);
	return out;
}

void format_random_hex(char *out, size_t len)
{
	uint8_t bytes[FORMAT_BYTES];

	assert(len <= sizeof(bytes));
	rng_bytes(bytes, len);
	hex_encode(out, bytes, len);
	mem_wipe(bytes, len);
}

char *format_trim(char *text, const char *spaces)
{
	for (size_t len = strlen(text); len > 0 && strchr(spaces, text[len - 1]) != NULL;)
		text[--len] = '\0';
	return text + strspn(text, spaces);
}
