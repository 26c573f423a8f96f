/*
 * api_text.c: normalises the white space and the invisible characters that word processors paste.
 */
#include "tally-server/host/api/api_text.h"

#include "common/define/names.h"
#include "common/text/text.h"
#include "common/text/unicode.h"
#include "tally-server/host/api/api.h"

#include <stdlib.h>
#include <string.h>

enum { TAB_SPACES = 4, NFC_GROWTH = 3, SYMBOL_BYTES = 3, QUOTED_BYTES = 40 };

static const struct replacement {
	const char *from, *to;
} REPLACEMENTS[] = {
	{ "\r\n", "\n" }, { "\r", "\n" }, { "\v", "\n" }, { "\f", "\n" }, { "\u2028", "\n" },
	{ "\u2029", "\n\n" }, { "\t", "    " },
	{ "\uf0b7\t", "• " },   /* a bullet of Microsoft Word */
	{ "\u00ad", "" }, { "\u200b", "" }, { "\u2060", "" }, { "\ufeff", "" },   /* line-break hints */
	{ NULL, NULL }
};

/* Word takes its bullets from symbol fonts, which use U+F000 to U+F0FF. Within a line, such a
 * character may be a sign such as "less than", so it is left to be refused. */
static bool is_bullet(const char *at, const char *start)
{
	const unsigned char *bytes = (const unsigned char *)at;

	if (bytes[0] != 0xef || (bytes[1] & 0xfc) != 0x80 || bytes[2] == 0 ||
	    (bytes[3] != '\t' && bytes[3] != ' '))
		return false;
	while (at > start && (at[-1] == ' ' || at[-1] == '\t'))
		at--;
	return at == start || at[-1] == '\n' || at[-1] == '\r';
}

char *api_text_plain(const char *typed)
{
	char *plain = malloc(TAB_SPACES * strlen(typed) + 1), *end = plain;
	const char *start = typed;

	if (plain == NULL)
		abort();   /* returning NULL would leave the text off the ballot */
	while (*typed != '\0') {
		const struct replacement *r = REPLACEMENTS;

		while (r->from != NULL &&
		       (r->from[0] != *typed || strncmp(typed, r->from, strlen(r->from)) != 0))
			r++;
		if (is_bullet(typed, start)) {
			end = mempcpy(end, "• ", strlen("• "));
			typed += SYMBOL_BYTES + 1;
		} else if (r->from == NULL) {
			*end++ = *typed++;
		} else {
			memcpy(end, r->to, strlen(r->to) + 1);
			end += strlen(r->to);
			typed += strlen(r->from);
		}
	}
	*end = '\0';
	return plain;
}

/* Returns the string at this JSON pointer, or "". */
static const char *text_at(const json_t *value, const char *pointer)
{
	for (size_t len; *pointer++ == '/'; pointer += len) {
		len = strcspn(pointer, "/");
		value = json_is_array(value) ? json_array_get(value, strtoul(pointer, NULL, 10)) :
		                               json_object_getn(value, pointer, len);
	}
	return json_is_string(value) ? json_string_value(value) : "";
}

void api_text_locate_flaw(json_t *problem, const json_t *draft)
{
	char *text = api_text_plain(text_at(draft, json_text(problem, "field"))), *rest = text, *line;
	struct fault fault = { 0 };

	for (unsigned int number = 1; (line = strsep(&rest, "\n")) != NULL; number++) {
		const enum text_flaw flaw = text_flaw(line, strlen(line), NULL);

		if (flaw == TEXT_FINE || flaw == TEXT_NOT_NFC)
			continue;
		line[text_fit(line, strlen(line), QUOTED_BYTES)] = '\0';
		fault_next(&fault, "Type line %u again instead of pasting it. It begins with \"%s\".",
		           number, line);
		json_put(problem, "next", api_string(fault.next));
		break;
	}
	free(text);
}

static char *normalise(struct plan *p, const char *typed)
{
	char *plain = api_text_plain(typed), *end = plain + strlen(plain), *text;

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
