/*
 * plain.c: converts UTF-16 to UTF-8, removes a byte order mark, and optionally normalises to NFC.
 */
#include "common/text/plain.h"

#include "common/text/text.h"
#include "common/text/unicode.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

enum { GROWTH = 3 };   /* UTF-16 to UTF-8 grows text at most 1.5 times, NFC at most 3 times */

static uint32_t unit_at(const uint8_t *p, bool is_big)
{
	return is_big ? (uint32_t)p[0] << 8 | p[1] : (uint32_t)p[1] << 8 | p[0];
}

/* Converts UTF-16 to UTF-8.  An unpaired surrogate gives invalid UTF-8, which the caller
 * rejects. */
static size_t from_utf16(char *out, const uint8_t *p, size_t len, bool is_big)
{
	size_t at = 0;

	for (size_t i = 0; i + 1 < len; i += 2) {
		uint32_t code = unit_at(p + i, is_big);
		uint32_t next = i + 3 < len ? unit_at(p + i + 2, is_big) : 0;

		if (code >= 0xd800 && code < 0xdc00 && next >= 0xdc00 && next < 0xe000) {
			code = 0x10000 + ((code - 0xd800) << 10) + (next - 0xdc00);
			i += 2;
		}
		at += unicode_put(out + at, code);
	}
	return at;
}

/* Converts to UTF-8 without a byte order mark.  Returns false for UTF-16 of odd length. */
static bool decode(char *out, size_t *out_len, const uint8_t *p, size_t len)
{
	bool is_little = len >= 2 && p[0] == 0xff && p[1] == 0xfe;
	bool is_big = len >= 2 && p[0] == 0xfe && p[1] == 0xff;
	size_t mark = len >= 3 && memcmp(p, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;

	if (is_little || is_big) {
		*out_len = from_utf16(out, p + 2, len - 2, is_big);
		return len % 2 == 0;
	}
	*out_len = len - mark;
	if (len > mark)
		memcpy(out, p + mark, len - mark);
	return true;
}

static enum status compose(char **text, size_t *len)
{
	char *composed = malloc(GROWTH * *len + 1);

	if (composed == NULL)
		return ST_NO_MEMORY;
	*len = unicode_compose(composed, *text, *len);
	free(*text);
	*text = composed;
	return ST_OK;
}

enum status plain_copy(char **out, size_t *out_len, const void *bytes, size_t len,
                       enum plain_form form)
{
	char *text = malloc(GROWTH * len + 1);
	enum status st = text == NULL ? ST_NO_MEMORY : ST_OK;
	size_t n = 0;

	*out = NULL;
	*out_len = 0;
	if (st == ST_OK && (!decode(text, &n, bytes, len) || memchr(text, '\0', n) != NULL ||
	                    !text_is_utf8(text, n)))
		st = ST_FORMAT;
	if (st == ST_OK && form == PLAIN_COMPOSED && !unicode_is_nfc(text, n))
		st = compose(&text, &n);
	if (st != ST_OK) {
		free(text);
		return st;
	}
	text[n] = '\0';
	*out = text;
	*out_len = n;
	return ST_OK;
}

unsigned int plain_flaw_line(const void *bytes, size_t len)
{
	const char *text = bytes;
	unsigned int line = 1;
	uint32_t code;

	for (size_t at = 0, step; at < len; at += step) {
		step = unicode_next(&code, text + at, len - at);
		if (step == 0 || code == 0)
			break;
		line += code == '\n';
	}
	return line;
}
