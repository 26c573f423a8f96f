/*
 * text.c: which texts are valid (formats-files.md 1.5); see text.h.
 *
 * Invariant: a decoder never looks past len.
 */
#include "common/text/text.h"

#include "common/text/unicode.h"

#include <stdint.h>
#include <string.h>

struct range {
	uint32_t first, last;
};

static bool is_in(uint32_t c, const struct range *range, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (c >= range[i].first && c <= range[i].last)
			return true;
	return false;
}

/* Embeddings, overrides and isolates (UAX #9); the plain marks LRM, RLM and ALM are allowed. */
static bool is_bidi(uint32_t c)
{
	static const struct range bidi[] = { { 0x202a, 0x202e }, { 0x2066, 0x2069 } };

	return is_in(c, bidi, sizeof(bidi) / sizeof(bidi[0]));
}

/* Controls, separators of lines, what is seen by nobody but splits words, annotations, tags.  The
 * joiners U+200C and U+200D are spelling in some languages. */
static bool is_invisible(uint32_t c)
{
	static const struct range hidden[] = {
		{ 0x0000, 0x001f }, { 0x007f, 0x009f }, { 0x00ad, 0x00ad }, { 0x034f, 0x034f },
		{ 0x115f, 0x1160 }, { 0x17b4, 0x17b5 }, { 0x200b, 0x200b }, { 0x2028, 0x2029 },
		{ 0x2060, 0x2065 }, { 0x206a, 0x206f }, { 0x3164, 0x3164 }, { 0xfeff, 0xfeff },
		{ 0xffa0, 0xffa0 }, { 0xfff0, 0xfffb }, { 0x1bca0, 0x1bca3 }, { 0x1d173, 0x1d17a },
		{ 0xe0000, 0xe0fff },
	};

	return is_in(c, hidden, sizeof(hidden) / sizeof(hidden[0]));
}

static enum text_flaw flaw_of(uint32_t c)
{
	if (is_invisible(c))
		return TEXT_CONTROL;
	if (is_bidi(c))
		return TEXT_BIDI;
	return unicode_is_character(c) ? TEXT_FINE : TEXT_UNASSIGNED;
}

static bool is_ascii(const char *text, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if ((uint8_t)text[i] >= 0x80)
			return false;
	return true;
}

static enum text_flaw find_flaw(const char *text, size_t len, size_t *at, bool is_long)
{
	size_t ignored, pos = 0;

	if (at == NULL)
		at = &ignored;
	while (pos < len) {
		uint32_t c = 0;
		size_t step = unicode_next(&c, text + pos, len - pos);
		enum text_flaw flaw = step == 0 ? TEXT_NOT_UTF8 :
		                      is_long && c == '\n' ? TEXT_FINE : flaw_of(c);

		*at = pos;
		if (flaw != TEXT_FINE)
			return flaw;
		pos += step;
	}
	*at = 0;
	return is_ascii(text, len) || unicode_is_nfc(text, len) ? TEXT_FINE : TEXT_NOT_NFC;
}

enum text_flaw text_flaw(const char *text, size_t len, size_t *at)
{
	return find_flaw(text, len, at, false);
}

/* formats-files.md 1.7. */
enum text_flaw text_long_flaw(const char *text, size_t len, size_t *at)
{
	return find_flaw(text, len, at, true);
}

const char *text_flaw_phrase(enum text_flaw flaw)
{
	switch (flaw) {
	case TEXT_FINE:
		return WORDS("is fine");
	case TEXT_NOT_UTF8:
		return WORDS("is not UTF-8");
	case TEXT_CONTROL:
		return WORDS("contains a control character or an invisible character");
	case TEXT_BIDI:
		return WORDS("contains a character that overrides the direction of writing");
	case TEXT_UNASSIGNED:
		return WORDS("contains an invalid Unicode character");
	case TEXT_NOT_NFC:
		return WORDS("is not in Unicode normal form C");
	case TEXT_FLAW_COUNT:
		break;
	}
	return WORDS("could not be checked");
}

void text_mask(char *text)
{
	size_t len = strlen(text), at = 0;

	for (;;) {
		enum text_flaw flaw = text_flaw(text, len, &at);

		if (flaw == TEXT_FINE || flaw == TEXT_NOT_NFC)
			return;
		text[at] = '?';
		text += at;
		len -= at;
	}
}

size_t text_fit(const char *text, size_t len, size_t room)
{
	if (len <= room)
		return len;
	while (room > 0 && ((unsigned char)text[room] & 0xc0) == 0x80)
		room--;
	return room;
}

enum status text_check(const char *text, size_t len, size_t max)
{
	if (len > max)
		return ST_LIMIT;
	return text_flaw(text, len, NULL) == TEXT_FINE ? ST_OK : ST_FORMAT;
}

bool text_is_utf8(const char *text, size_t len)
{
	uint32_t code;
	size_t step = 1;

	for (size_t pos = 0; pos < len && step > 0; pos += step)
		step = unicode_next(&code, text + pos, len - pos);
	return step > 0;
}
