/*
 * encoding.c: detects a text file's encoding from its byte order mark or, without one, from its
 * contents.
 */
#include "common/table/encoding.h"

#include "common/text/plain.h"
#include "common/text/unicode.h"

#include <errno.h>
#include <iconv.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* GNU libiconv's header can hide the C library's, as in a conda prefix, and renames these. */
#ifdef _LIBICONV_VERSION
#undef iconv_open
#undef iconv
#undef iconv_close
iconv_t iconv_open(const char *to, const char *from);
size_t iconv(iconv_t c, char **in, size_t *in_left, char **out, size_t *out_left);
int iconv_close(iconv_t c);
#endif

static const char USUAL[] = "WINDOWS-1252";

/* Does the data start with a UTF-8 or UTF-16 byte order mark? */
static bool has_bom(const uint8_t *p, size_t len)
{
	return (len >= 3 && memcmp(p, "\xef\xbb\xbf", 3) == 0) ||
	       (len >= 2 && ((p[0] == 0xff && p[1] == 0xfe) || (p[0] == 0xfe && p[1] == 0xff)));
}

/* Detects UTF-16 without a byte order mark: in a European table, every second byte is mostly zero.
 * Returns the encoding's name, or NULL. */
static const char *bare_utf16(const uint8_t *p, size_t len)
{
	size_t even = 0, odd = 0, look = len < 4096 ? len & ~(size_t)1 : 4096;

	for (size_t i = 0; i < look; i += 2) {
		even += p[i] == 0;
		odd += p[i + 1] == 0;
	}
	if (len % 2 != 0 || look == 0 || (even > 0) == (odd > 0) || 8 * (even + odd) < look)
		return NULL;
	return odd > 0 ? "UTF-16LE" : "UTF-16BE";
}

/* Does this invalid text contain any valid multi-byte sequence?  That rarely happens by accident,
 * so it is damaged UTF-8 rather than Windows-1252. */
static bool is_broken_utf8(const char *text, size_t len)
{
	uint32_t code;
	size_t step;

	for (size_t at = 0; at < len; at += step) {
		step = unicode_next(&code, text + at, len - at);
		if (step > 1)
			return true;
		if (step == 0)
			step = 1;
	}
	return false;
}

/* Are there three non-ASCII bytes in a row?  That is rare in Western languages, and suggests
 * another script and code page. */
static bool is_other_script(const uint8_t *p, size_t len)
{
	unsigned int row = 0;

	for (size_t i = 0; i < len && row < 3; i++)
		row = p[i] < 0x80 ? 0 : row + 1;
	return row == 3;
}

static enum status convert(char **out, size_t *out_len, const void *bytes, size_t len,
                           const char *from)
{
	size_t cap = 4 * len + 4, left = cap, in_left = len;
	char *in = (char *)(uintptr_t)bytes, *to;   /* iconv does not modify its input */
	iconv_t c = iconv_open("UTF-8", from);
	enum status st = ST_NO_MEMORY;

	if (c == (iconv_t)-1)
		return errno == EINVAL ? ST_NOT_FOUND : ST_NO_MEMORY;
	if ((*out = to = malloc(cap)) != NULL)
		st = iconv(c, &in, &in_left, &to, &left) == (size_t)-1 || in_left > 0 ? ST_FORMAT : ST_OK;
	(void)iconv_close(c);
	*out_len = cap - left;
	if (st != ST_OK) {
		free(*out);
		*out = NULL;
	}
	return st;
}

/* Copies the text around the first non-ASCII letter, within its cell, to found->sample. */
static void take_sample(struct encoding *found, const char *text, size_t len)
{
	size_t at = 0, from, end;

	while (at < len && (unsigned char)text[at] < 0x80)
		at++;
	for (from = at; from > 0 && at - from < 24 && strchr("\t\r\n;,\"|", text[from - 1]) == NULL; )
		from--;
	for (end = at; end < len && end - from < sizeof(found->sample) - 5 &&
	     strchr("\t\r\n;,\"|", text[end]) == NULL; )
		end++;
	while (end < len && ((unsigned char)text[end] & 0xc0) == 0x80)
		end++;
	memcpy(found->sample, text + from, end - from);
	found->sample[end - from] = '\0';
}

void encoding_prepare(const char *wanted)
{
	const char *const names[] = { USUAL, "UTF-16LE", "UTF-16BE", wanted };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		(void)iconv_open("UTF-8", names[i]);   /* encoding_read reports a missing one */
}

enum status encoding_read(char **out, size_t *out_len, struct encoding *found, const void *bytes,
                          size_t len, const char *wanted)
{
	const char *from = wanted;
	char *text;
	size_t text_len;
	enum status st;

	*out = NULL;
	*out_len = 0;
	*found = (struct encoding){ .is_guess = false };
	if (from == NULL || has_bom(bytes, len)) {
		st = plain_copy(out, out_len, bytes, len, PLAIN_COMPOSED);
		if (st != ST_FORMAT || has_bom(bytes, len))
			return st;
		from = bare_utf16(bytes, len);
	}
	if (from == NULL) {
		if (memchr(bytes, 0, len) != NULL || is_broken_utf8(bytes, len) ||
		    is_other_script(bytes, len))
			return ST_FORMAT;
		found->is_guess = true;
		from = USUAL;
	}
	if ((st = convert(&text, &text_len, bytes, len, from)) != ST_OK)
		return st;
	st = plain_copy(out, out_len, text, text_len, PLAIN_COMPOSED);
	free(text);
	if (st == ST_OK && found->is_guess)
		take_sample(found, *out, *out_len);
	return st;
}
