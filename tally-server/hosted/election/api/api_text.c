/*
 * api_text.c: cleans the texts of a draft, and arranges their white space.
 */
#include "tally-server/hosted/election/api/api_text.h"

#include "common/define/names.h"
#include "common/text/clean.h"
#include "tally-server/hosted/election/api/api.h"

#include <stdlib.h>
#include <string.h>

enum { TAB_SPACES = 4 };

/* Word's second level of bullets is the letter o. */
char *api_text_plain(const char *typed)
{
	char *clean = clean_copy(typed);
	char *plain = clean == NULL ? NULL : malloc(TAB_SPACES * strlen(clean) + 1), *end = plain;
	bool starts_line = true;

	if (plain == NULL)
		abort();   /* returning NULL would leave the text off the ballot */
	for (const char *at = clean; *at != '\0'; at++) {
		if (starts_line && (strncmp(at, "o\t", 2) == 0 || strncmp(at, "•\t", strlen("•\t")) == 0)) {
			end = mempcpy(end, "• ", strlen("• "));
			at = strchr(at, '\t');
			starts_line = false;
			continue;
		}
		end = *at == '\t' ? mempcpy(end, "    ", TAB_SPACES) : mempcpy(end, at, 1);
		starts_line = *at == '\n' || (starts_line && (*at == ' ' || *at == '\t'));
	}
	*end = '\0';
	free(clean);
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

void api_text_locate_flaw(json_t *problem, const json_t *texts)
{
	char *text = api_text_plain(text_at(texts, json_text(problem, "field")));
	char quote[CLEAN_QUOTE_BYTES];
	const unsigned int line = clean_quote(quote, text);
	struct fault fault = { 0 };

	fault_next(&fault, "Delete or retype the character in line %u that is marked □ here: \"%s\"",
	           line, quote);
	if (line > 0)
		json_put(problem, "next", api_string(fault.next));
	free(text);
}

static char *normalise(struct plan *p, const char *typed)
{
	char *plain = api_text_plain(typed), *text;
	size_t len = strlen(plain);

	while (len > 0 && (plain[len - 1] == ' ' || plain[len - 1] == '\n'))
		len--;
	if ((text = arena_alloc(&p->arena, len + 1, 1)) == NULL)
		abort();
	memcpy(text, plain, len);
	text[len] = '\0';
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
