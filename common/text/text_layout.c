/*
 * text_layout.c: measures and wraps text for display (declared in text.h).  libunistring affects
 * only how a text is shown, never whether it is valid.
 *
 * Invariant: no function accesses text beyond len.
 */
#include "common/text/text.h"

#include "common/text/unicode.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>
#include <unicase.h>
#include <unictype.h>
#include <unigbrk.h>
#include <unilbrk.h>
#include <uninorm.h>
#include <uniwidth.h>

enum { LOOKAHEAD_BYTES = 1024 };   /* how far ahead text_wrap looks for a break */
enum { CONTEXT_BYTES = 64 };       /* a break depends on only a few characters after it */

size_t text_width(const char *text, size_t len)
{
	size_t width = 0, pos = 0;

	while (pos < len) {
		uint32_t c = 0;
		size_t step = unicode_next(&c, text + pos, len - pos);
		int columns = step > 0 ? uc_width(c, "UTF-8") : 1;

		width += columns > 0 ? (size_t)columns : 0;
		pos += step > 0 ? step : 1;
	}
	return width;
}

size_t text_next(const char *text, size_t len)
{
	uint32_t last = 0, c = 0;
	size_t pos, step;

	if (len == 0)
		return 0;
	step = unicode_next(&last, text, len);
	if (step == 0)
		return 1;
	for (pos = step; pos < len; pos += step) {
		step = unicode_next(&c, text + pos, len - pos);
		if (step == 0 || uc_is_grapheme_break(last, c))
			break;
		last = c;
	}
	return pos;
}

/* Returns the length of the longest prefix of whole grapheme clusters that fits in `columns`, but
 * at least one cluster. */
static size_t fit(const char *text, size_t len, size_t columns)
{
	size_t pos = text_next(text, len), width = text_width(text, pos);

	while (pos < len) {
		size_t step = text_next(text + pos, len - pos);

		width += text_width(text + pos, step);
		if (width > columns)
			break;
		pos += step;
	}
	return pos;
}

static size_t past_spaces(const char *text, size_t len, size_t end)
{
	while (end < len && text[end] == ' ')
		end++;
	return end;
}

static size_t before_spaces(const char *text, size_t end)
{
	while (end > 0 && text[end - 1] == ' ')
		end--;
	return end;
}

/* Versions of libunistring disagree about a break between a slash and a digit, and between a dot
 * and a letter.  Never breaking there gives the same screens, and keeps a website's name whole. */
static bool depends_on_version(const char *text, size_t at)
{
	return (text[at - 1] == '/' && text[at] >= '0' && text[at] <= '9') ||
	       (text[at - 1] == '.' && (text[at] | 0x20) >= 'a' && (text[at] | 0x20) <= 'z');
}

/* Returns the last position at or before `end` where Unicode allows a line break, or 0 if none. */
static size_t break_before(const char *text, size_t len, size_t end)
{
	char breaks[LOOKAHEAD_BYTES];
	size_t look = text_fit(text, len, end + CONTEXT_BYTES < sizeof(breaks) ? end + CONTEXT_BYTES :
	                                  sizeof(breaks));

	if (end >= look || !text_is_utf8(text, look))
		return 0;
	u8_possible_linebreaks((const uint8_t *)text, look, "UTF-8", breaks);
	while (end > 0 && breaks[end] != UC_BREAK_MANDATORY &&
	       (breaks[end] != UC_BREAK_POSSIBLE || depends_on_version(text, end)))
		end--;
	return end;
}

void text_wrap(const char *text, size_t len, size_t columns, size_t *take, size_t *skip)
{
	const char *newline = len > 0 ? memchr(text, '\n', len) : NULL;
	size_t line = newline != NULL ? (size_t)(newline - text) : len;
	size_t end = fit(text, line, columns), after = past_spaces(text, line, end), at;

	assert(columns >= 1);
	*take = end;
	if (after == line) {
		*skip = line - end + (newline != NULL);
		return;
	}
	at = break_before(text, line, after);
	if (at > 0)
		*take = before_spaces(text, at);
	*skip = at > 0 ? at - *take : 0;
}

uint32_t text_initial(const char *word, size_t len)
{
	ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];
	uint32_t c = 0;

	if (unicode_next(&c, word, len) == 0 || !uc_is_alpha(c))
		return 0;
	while (uc_canonical_decomposition(c, parts) > 0)
		c = parts[0];
	return uc_toupper(c);
}
