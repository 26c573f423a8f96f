/*
 * letters.c: converts each text of the manifest to visual order, and looks its characters up in the
 * font.
 */
#include "voter-client/kiosk/full/letters.h"

#include "common/text/unicode.h"
#include "common/view/bidi_line.h"
#include "voter-client/kiosk/full/font.h"

#include <string.h>

/* Whether the font has every character of the text; if not, *code is the missing one. The text is
 * checked as it is drawn, because joined Arabic letters have code points of their own. */
static bool shows(void *ctx, const char *text, uint32_t *code)
{
	char line[4 * BIDI_CODES];
	size_t len = bidi_line(line, text, strlen(text));
	const char *at = len == 0 ? text : line;

	(void)ctx;
	len = len == 0 ? strlen(text) : len;
	for (size_t i = 0, step; i < len; i += step) {
		step = unicode_next(code, at + i, len - i);
		if (step == 0)
			return true;
		if (!font_has(*code))
			return false;
	}
	return true;
}

bool letters_check(struct legible_gap *gap, const struct manifest *m)
{
	return legible_check(gap, m, shows, NULL);
}
