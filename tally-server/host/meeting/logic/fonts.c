/*
 * fonts.c: detects and replaces characters that no installed font has, so that they cannot prevent
 * a document from being printed.
 */
#include "tally-server/host/meeting/logic/fonts.h"

#include "common/paper/pdf.h"
#include "common/text/text.h"
#include "tally-server/host/meeting/logic/chair.h"

#include <stdlib.h>
#include <string.h>

enum { BEYOND_LATIN = 0xc9 };   /* the first byte of U+0240 */

static void measure(struct pdf *p, void *text)
{
	(void)pdf_measure(p, pdf_wide(p), &PDF_TEXT, text);
}

static bool has_font(const char *text, size_t len)
{
	const struct pdf_about about = { .kind = PDF_SVG, .title = "", .language = "en" };
	struct fault ignored;
	uint8_t *bytes = NULL;
	size_t at = 0, size;
	char *copy;
	enum status st;

	while (at < len && (unsigned char)text[at] < BEYOND_LATIN)
		at++;
	if (at == len || (copy = strndup(text, len)) == NULL)
		return true;
	st = pdf_make(&bytes, &size, &about, measure, copy, &ignored);
	free(bytes);
	free(copy);
	return st != ST_NOT_FOUND;
}

void meeting_make_printable(char *text)
{
	size_t left = strlen(text), len;
	char *to = text;

	if (has_font(text, left))
		return;
	for (; left > 0; text += len, left -= len) {
		len = text_next(text, left);
		if (has_font(text, len))
			to = (char *)memmove(to, text, len) + len;
		else
			*to++ = '?';
	}
	*to = '\0';
}

bool meeting_has_font(const char *text)
{
	return has_font(text, strlen(text));
}

void meeting_check_font(const char *text)
{
	if (!meeting_has_font(text))
		chair_say(TALK_WAIT, "This computer has no font for part of \"%s\", so printed documents "
		          "will show a question mark there. Spell it differently, or install the font (for "
		          "example fonts-noto-cjk).", text);
}
