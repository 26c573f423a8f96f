/*
 * remarks.c: recognises totals and comments in a voter register, and quotes rows for messages.
 */
#include "tally-server/officer/register/remarks.h"

#include "common/table/headings.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"

#include <stdio.h>
#include <string.h>

static bool is_letter_or_digit(char c)
{
	return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

/* True if the word is only the start of a longer token, as in "sum1" or "suma.garcia". */
static bool goes_on(const char *text, const char *word)
{
	const char *end = strcasestr(text, word);

	if (end == NULL)
		return false;
	end += strlen(word);
	if (*end != '\0' && strchr(".@_-+/", *end) != NULL)
		end++;
	return is_letter_or_digit(*end);
}

bool remarks_is_total(const char *text)
{
	char folded[FOLD_BYTES], word[FOLD_BYTES];

	fold_words(folded, text);
	for (const char *at = HEADINGS[HEADINGS_TOTAL] + 1; *at != '\0'; at += strlen(word) + 1) {
		const int len = snprintf(word, sizeof(word), "%.*s", (int)strcspn(at, "|"), at);

		if (strncmp(folded, word, (size_t)len) == 0 && (folded[len] == '\0' || folded[len] == ' '))
			return !goes_on(text, word);
	}
	return false;
}

bool remarks_is_comment(const char *text)
{
	if (strncmp(text, "```", 3) == 0) /* the fence around a text that was copied from a chat */
		return true;
	if (text[0] != '#')
		return false;
	text += 1 + strspn(text + 1, " ");
	return strchr(text, ' ') != NULL || strpbrk(text, "0123456789") == NULL;
}

void remarks_text(char out[static REMARKS_BYTES], const struct table *t, size_t row)
{
	size_t len = 0;
	bool fits = true;

	out[0] = '\0';
	for (unsigned int i = 0; i < t->row[row].count && len < REMARKS_BYTES - 1; i++) {
		const char *text = table_text(t, row, i);

		if (text[0] != '\0')
			fits = bounded_printf(out + len, REMARKS_BYTES - len, len > 0 ? ", %s" : "%s", text);
		len = strlen(out);
	}
	if (fits)
		return;
	while (len > 0 && ((unsigned char)out[len - 1] & 0xc0) == 0x80)   /* do not cut a UTF-8
	                                                                   * character */
		len--;
	out[len > 0 ? len - 1 : 0] = '\0';
}
