/*
 * cards_read.c: parses the text of voting cards, one or several per file (cards.h).
 */
#include "tally-server/officer/cards/cards.h"

#include "common/text/number.h"
#include "crypto/mem.h"

#include <string.h>

/* Copy the rest of the line that starts with label. Returns false if it is missing or too long. */
static bool find_line(char *out, size_t size, const char *card, size_t len, const char *label)
{
	size_t label_len = strlen(label);

	for (const char *line = card, *end = card + len; line != NULL && line < end; ) {
		const char *next = memchr(line, '\n', (size_t)(end - line));
		size_t line_len = next == NULL ? (size_t)(end - line) : (size_t)(next - line);

		if (line_len > label_len && memcmp(line, label, label_len) == 0) {
			line += label_len;
			line_len -= label_len;
			line_len -= line[line_len - 1] == '\r';   /* an editor may have added a CR */
			if (line_len == 0 || line_len >= size)
				return false;
			memcpy(out, line, line_len);
			out[line_len] = '\0';
			return true;
		}
		line = next == NULL ? NULL : next + 1;
	}
	return false;
}

/* The code is on the card's only indented line. */
static enum status read_face(struct card_face *f, const char *card, size_t len)
{
	char number[16];
	uint64_t reserve;

	memset(f, 0, sizeof(*f));
	if (!find_line(f->code, sizeof(f->code), card, len, "    ") ||
	    !find_line(f->print, sizeof(f->print), card, len, "Fingerprint   "))
		return ST_FORMAT;
	if (find_line(number, sizeof(number), card, len, "Reserve card  ")) {
		if (number_decode(&reserve, number, strlen(number), UINT32_MAX) != ST_OK || reserve == 0)
			return ST_FORMAT;
		f->reserve = (unsigned int)reserve;
		return ST_OK;
	}
	(void)find_line(f->note, sizeof(f->note), card, len, "Envelope      ");
	return find_line(f->style, sizeof(f->style), card, len, "Ballot style  ") ? ST_OK : ST_FORMAT;
}

enum status cards_next(struct card_face *out, const char **at)
{
	const char *card = *at;
	size_t len = strcspn(card, "\f");
	enum status st;

	if (card[strspn(card, " \r\n")] == '\0')
		return ST_NOT_FOUND;
	if ((st = read_face(out, card, len)) != ST_OK) {
		mem_wipe(out, sizeof(*out));
		return st;
	}
	*at = card + len + (card[len] == '\f');
	return ST_OK;
}
