/*
 * api_text.c: normalises the white space and the invisible characters that word processors paste.
 */
#include "tally-server/host/api/api_text.h"

#include "common/define/names.h"
#include "common/text/unicode.h"

#include <stdlib.h>
#include <string.h>

enum { TAB_SPACES = 4, NFC_GROWTH = 3 };

static const struct replacement {
	const char *from, *to;
} REPLACEMENTS[] = {
	{ "\r\n", "\n" }, { "\r", "\n" }, { "\v", "\n" }, { "\f", "\n" }, { "\u2028", "\n" },
	{ "\u2029", "\n\n" }, { "\t", "    " },
	{ "\uf0b7\t", "• " },   /* a bullet of Microsoft Word */
	{ "\u00ad", "" }, { "\u200b", "" }, { "\u2060", "" }, { "\ufeff", "" },   /* line-break hints */
	{ NULL, NULL }
};

static char *normalise(struct plan *p, const char *typed)
{
	char *plain = malloc(TAB_SPACES * strlen(typed) + 1), *end = plain, *text;

	if (plain == NULL)
		abort();   /* returning NULL would leave the text off the ballot */
	while (*typed != '\0') {
		const struct replacement *r = REPLACEMENTS;

		while (r->from != NULL &&
		       (r->from[0] != *typed || strncmp(typed, r->from, strlen(r->from)) != 0))
			r++;
		if (r->from == NULL) {
			*end++ = *typed++;
		} else {
			memcpy(end, r->to, strlen(r->to) + 1);
			end += strlen(r->to);
			typed += strlen(r->from);
		}
	}
	while (end > plain && (end[-1] == ' ' || end[-1] == '\n'))
		end--;
	if ((text = arena_alloc(&p->arena, NFC_GROWTH * (size_t)(end - plain) + 1, 1)) == NULL)
		abort();
	text[unicode_compose(text, plain, (size_t)(end - plain))] = '\0';
	free(plain);
	return text + strspn(text, "\n");
}

static const char *collapse(char *text)
{
	size_t kept = 0;

	for (const char *word = text; *(word += strspn(word, " \n")) != '\0';) {
		const size_t len = strcspn(word, " \n");

		if (kept > 0)
			text[kept++] = ' ';
		memmove(text + kept, word, len);
		kept += len;
		word += len;
	}
	text[kept] = '\0';
	return names_is_blank(text) ? NULL : text;
}

const char *api_text_line(struct plan *p, const json_t *object, const char *key)
{
	return collapse(normalise(p, json_text(object, key)));
}

const char *api_text_long(struct plan *p, const json_t *object, const char *key)
{
	char *text = normalise(p, json_text(object, key));

	return strchr(text + strspn(text, " \n"), '\n') == NULL ? collapse(text) : text;
}
