/*
 * bidi.c: wraps right-to-left text in FIRST STRONG ISOLATE and POP DIRECTIONAL ISOLATE (UAX #9).
 *
 * A LEFT-TO-RIGHT MARK goes in front, because Pango takes the direction of a paragraph from its
 * first letter even if that letter is inside an isolate.
 */
#include "common/text/bidi.h"

#include "common/text/text.h"

#include <stdio.h>
#include <string.h>

/* The Unicode blocks for right-to-left scripts, as half-open ranges of UTF-8 strings.  strcmp works
 * on these because UTF-8 sorts in code point order. */
static const char *const RIGHT_TO_LEFT[][2] = {
	{ "\xd6\x90", "\xe0\xa4\x80" },                 /* U+0590 to U+08FF */
	{ "\xef\xac\x9d", "\xef\xb8\x80" },             /* U+FB1D to U+FDFF */
	{ "\xef\xb9\xb0", "\xef\xbc\x80" },             /* U+FE70 to U+FEFF */
	{ "\xf0\x90\xa0\x80", "\xf0\x91\x80\x80" },     /* U+10800 to U+10FFF */
	{ "\xf0\x9e\xa0\x80", "\xf0\x9f\x80\x80" },     /* U+1E800 to U+1EFFF */
};

/* These are bytes because compilers reject string literals with unpaired direction controls. */
static const unsigned char BEGIN[] = { 0xe2, 0x80, 0x8e, 0xe2, 0x81, 0xa8, 0 };
static const unsigned char END[] = { 0xe2, 0x81, 0xa9, 0 };

static bool has_right_to_left(const char *text)
{
	for (; *text != '\0'; text++)
		for (size_t i = 0; i < sizeof(RIGHT_TO_LEFT) / sizeof(RIGHT_TO_LEFT[0]); i++)
			if (strcmp(text, RIGHT_TO_LEFT[i][0]) >= 0 && strcmp(text, RIGHT_TO_LEFT[i][1]) < 0)
				return true;
	return false;
}

struct bidi_text bidi_isolate(const char *text)
{
	const bool is_needed = has_right_to_left(text);
	struct bidi_text out;

	(void)snprintf(out.text, sizeof(out.text), "%s%.*s%s", is_needed ? (const char *)BEGIN : "",
	               (int)text_fit(text, strlen(text), BIDI_TEXT_BYTES), text,
	               is_needed ? (const char *)END : "");
	return out;
}

/* Masks the text before `end`, and returns what follows the `kept` bytes there. */
static char *mask_until(char *text, char *end, size_t kept)
{
	const char first = *end;

	*end = '\0';
	text_mask(text);
	*end = first;
	return end + kept;
}

static bool begins_with(const char *text, const unsigned char *mark)
{
	return strncmp(text, (const char *)mark, strlen((const char *)mark)) == 0;
}

/* True if the isolate that begins here ends on the same line.  Isolates may be nested. */
static bool is_closed(const char *text)
{
	size_t depth = 0;

	for (; *text != '\0' && *text != '\n'; text++)
		if (begins_with(text, BEGIN))
			depth++;
		else if (begins_with(text, END) && --depth == 0)
			return true;
	return false;
}

void bidi_mask_lines(char *text)
{
	size_t depth = 0;

	for (char *at = text; *at != '\0'; at++) {
		if (*at == '\n') {
			text = mask_until(text, at, 1);
		} else if (begins_with(at, BEGIN) && is_closed(at)) {
			text = mask_until(text, at, sizeof(BEGIN) - 1);
			depth++;
		} else if (depth > 0 && begins_with(at, END)) {
			text = mask_until(text, at, sizeof(END) - 1);
			depth--;
		}
	}
	text_mask(text);
}
