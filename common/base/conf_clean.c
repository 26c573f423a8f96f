/*
 * conf_clean.c: trims and unquotes a value, and finds its trailing comment.
 */
#include "common/base/conf_clean.h"

#include <string.h>

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

/* The number of leading bytes that are spaces, tabs or no-break spaces (pasted from web pages). */
static size_t blanks_before(const char *text)
{
	size_t at = 0, step;

	do {
		step = is_blank(text[at]) ? 1 : strncmp(text + at, "\u00a0", 2) == 0 ? 2 : 0;
		at += step;
	} while (step > 0);
	return at;
}

static void trim(char *value)
{
	size_t start = blanks_before(value), len = strlen(value + start);

	memmove(value, value + start, len + 1);
	for (size_t step = 1; len > 0 && step > 0; len -= step)
		step = is_blank(value[len - 1]) ? 1 :
		       len >= 2 && memcmp(value + len - 2, "\u00a0", 2) == 0 ? 2 : 0;
	value[len] = '\0';
}

/* Is the text empty or a comment, apart from leading spaces? */
static bool is_empty_or_comment(const char *text)
{
	text += strspn(text, " \t");
	return *text == '\0' || *text == '#' || *text == ';';
}

/* Does the value begin with a typographic quotation mark, as word processors insert them? */
static bool has_typographic_quote(const char *value)
{
	static const char *const MARKS[] = {
		"\u201c", "\u201d", "\u201e", "\u2018", "\u2019", "\u201a", "\u00ab", "\u00bb",
	};

	for (size_t i = 0; i < sizeof(MARKS) / sizeof(MARKS[0]); i++)
		if (strncmp(value, MARKS[i], strlen(MARKS[i])) == 0)
			return true;
	return false;
}

static const char *unquote(char *value)
{
	char *end = strchr(value + 1, value[0]);

	if (end == NULL)
		return "begins with a quotation mark that is not closed";
	if (!is_empty_or_comment(end + 1))
		return "goes on behind its closing quotation mark";
	*end = '\0';
	memmove(value, value + 1, (size_t)(end - value));
	return NULL;
}

/* Returns the start of the value's trailing comment, or NULL if it has none. A "#" at the very
 * beginning of the value is part of the value. */
static char *find_comment(char *value)
{
	const char *first = value + blanks_before(value);

	for (char *p = value; *p != '\0'; p++)
		if (p > value && is_blank(p[-1]) && (*p == ';' || (*p == '#' && p != first)))
			return p;
	return NULL;
}

/* Could this apparent comment be part of the value, as in the path "data #old" or the free text
 * "Draft #2"? */
static bool is_ambiguous(const char *comment, enum conf_kind kind)
{
	if (comment[0] != '#' || comment[1] == '\0' || is_blank(comment[1]))
		return false;
	return kind == CONF_PATH ||
	       (kind == CONF_FREE_TEXT && comment[1] >= '0' && comment[1] <= '9');
}

const char *conf_clean(char *value, bool *may_be_cut, enum conf_kind kind)
{
	const char *first = value + blanks_before(value);
	char *comment = find_comment(value);

	*may_be_cut = false;
	if (*first == '"' || *first == '\'') {
		trim(value);
		return unquote(value);
	}
	if (has_typographic_quote(first))
		return "stands in quotation marks of a text program; use plain ones, or none";
	if (comment != NULL && is_ambiguous(comment, kind))
		return "contains a # that could begin a comment; put the value in quotation marks, or the "
		       "comment on a line of its own";
	if (comment != NULL) {
		*comment = '\0';
		*may_be_cut = kind == CONF_FREE_TEXT;
	}
	trim(value);
	return NULL;
}
