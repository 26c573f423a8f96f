/*
 * voters_line.c: splits a "STYLE WEIGHT NOTE" line into fields.
 *
 * The delimiter is the one that follows the first field. If it is white space, the note is the
 * whole rest of the line.
 */
#include "tally-server/officer/register/voters_line.h"

#include "common/base/limits.h"
#include "common/text/number.h"

#include <stdbool.h>
#include <string.h>

static const char BLANKS[] = " \t";

static char *trim(char *text)
{
	size_t len;

	text += strspn(text, BLANKS);
	len = strlen(text);
	while (len > 0 && strchr(BLANKS, text[len - 1]) != NULL)
		text[--len] = '\0';
	return text;
}

/*
 * Returns the first field of *text, unquoted in place as in CSV, where "" stands for one quotation
 * mark. Advances *text past the delimiter, or sets it to NULL at the end of the line.
 */
static char *cut_cell(char **text, const char *ends)
{
	char *at = *text + strspn(*text, BLANKS), *cell = at, *to = at;
	bool is_quoted = *at == '"';

	for (at += is_quoted; is_quoted && *at != '\0'; at++) {
		if (*at == '"' && *++at != '"')
			break;
		*to++ = *at;
	}
	if (is_quoted) {
		*to = '\0';
		to = at;
	}
	to += strcspn(to, ends);
	*text = *to == '\0' ? NULL : to + 1;
	if (!is_quoted)
		*to = '\0';
	return is_quoted ? cell : trim(cell);
}

/* Returns the delimiter after the first field: ';', ',', or otherwise ' '. */
static char delimiter_of(const char *line)
{
	const char *at = line + strspn(line, BLANKS);

	if (*at == '"') {
		const char *end = strchr(at + 1, '"');

		at = end == NULL ? "" : end + 1;
	} else {
		at += strcspn(at, " \t;,");
	}
	at += strspn(at, BLANKS);
	return *at == ';' || *at == ',' ? *at : ' ';
}

enum status voters_line_cut(struct voters_line *out, char *line)
{
	char delim = delimiter_of(line), ends[2] = { delim, '\0' };
	char *rest = line;

	*out = (struct voters_line){ "", "", "" };
	if (line[strspn(line, " \t;,")] == '\0')
		return ST_NOT_FOUND;
	out->style = cut_cell(&rest, delim == ' ' ? BLANKS : ends);
	if (rest != NULL)
		out->weight = cut_cell(&rest, delim == ' ' ? BLANKS : ends);
	if (rest != NULL)
		out->note = delim == ' ' ? trim(rest) : cut_cell(&rest, ends);
	return delim == ' ' || rest == NULL || rest[strspn(rest, " \t;,")] == '\0' ? ST_OK : ST_LIMIT;
}

enum status voters_line_number(uint32_t *digits, unsigned int *decimals, const char *text)
{
	char plain[16];
	size_t whole = strcspn(text, ".,"), len = strlen(text);
	bool has_mark = whole < len;
	uint64_t value;

	*decimals = has_mark ? (unsigned int)(len - whole - 1) : 0;
	if (len >= sizeof(plain) || whole == 0 || (has_mark && *decimals == 0))
		return ST_RANGE;
	memcpy(plain, text, whole);
	memcpy(plain + whole, text + whole + has_mark, len - whole - has_mark);
	plain[len - has_mark] = '\0';
	if (has_mark && plain[0] == '0' && whole == 1)   /* as in 0.5: drop the leading zeros */
		memmove(plain, plain + strspn(plain, "0"), strlen(plain) - strspn(plain, "0") + 1);
	if (number_decode(&value, plain, strlen(plain), LIMIT_WEIGHT) != ST_OK || value == 0)
		return ST_RANGE;
	*digits = (uint32_t)value;
	return ST_OK;
}
