/*
 * fonts.c: detects and replaces characters that no installed font has, so that they cannot prevent
 * a document from being printed.
 */
#include "tally-server/hosted/election/meeting/logic/fonts.h"

#include "common/paper/pdf.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"

#include <string.h>

void meeting_make_printable(char *text)
{
	size_t left = strlen(text), len;
	char *to = text;

	if (pdf_has_fonts(text, left))
		return;
	for (; left > 0; text += len, left -= len) {
		len = text_next(text, left);
		if (pdf_has_fonts(text, len))
			to = (char *)memmove(to, text, len) + len;
		else
			*to++ = '?';
	}
	*to = '\0';
}

bool meeting_has_font(const char *text)
{
	return pdf_has_fonts(text, strlen(text));
}

void meeting_check_font(const char *text)
{
	if (!meeting_has_font(text))
		chair_say(TALK_WAIT, "This computer has no font for part of \"%s\", so printed documents "
		          "will show a question mark there. Spell it differently, or install the font (for "
		          "example fonts-noto-cjk).", text);
}
