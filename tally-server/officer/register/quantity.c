/*
 * quantity.c: infers a column's decimal separator from all its cells, and then parses each cell
 * with it.
 */
#include "tally-server/officer/register/quantity.h"

#include "common/base/limits.h"
#include "common/table/value.h"
#include "common/text/bounded.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A number reduced to its digits, points and commas. */
struct shape {
	char text[QUANTITY_BYTES];
	size_t len;
	size_t points, commas;
	size_t last;             /* index of the last point or comma */
};

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

/* Returns the length of a space or apostrophe that separates thousands, as in "1 200" or "1'200",
 * or 0 if there is none. */
static size_t grouping(const char *at)
{
	size_t len = *at == ' ' || *at == '\'' ? 1 : strncmp(at, "\xe2\x80\x99", 3) == 0 ? 3 : 0;

	return len > 0 && is_digit(at[len]) && is_digit(at[len + 1]) && is_digit(at[len + 2]) &&
	       !is_digit(at[len + 3]) ? len : 0;
}

/* Reads one byte, or a full-width digit or punctuation mark from an East Asian keyboard. */
static char next_character(const char **text)
{
	const unsigned char *at = (const unsigned char *)*text;
	const bool is_wide = at[0] == 0xef && at[1] == 0xbc && at[2] > 0x80;

	*text += is_wide ? 3 : 1;
	return (char)(is_wide ? at[2] - 0x80 + ' ' : at[0]);
}

static enum status read_shape(struct shape *s, const char *text)
{
	*s = (struct shape){ .len = 0 };
	while (*text != '\0' && strcmp(text + strspn(text, " "), "%") != 0) {
		size_t skip = s->len > 0 ? grouping(text) : 0;
		char c;

		if (skip > 0) {
			text += skip;
			continue;
		}
		c = next_character(&text);
		if (s->len == sizeof(s->text) - 1 || (!is_digit(c) && c != '.' && c != ','))
			return ST_RANGE;
		if (!is_digit(c))
			s->last = s->len;
		s->points += c == '.';
		s->commas += c == ',';
		s->text[s->len++] = c;
	}
	return s->len > 0 && is_digit(s->text[0]) && is_digit(s->text[s->len - 1]) ? ST_OK : ST_RANGE;
}

/* Returns the decimal separator that this number implies: '.' or ',', '\0' if it has none, or '?'
 * if it is ambiguous, like "1,200". */
static char mark_of(const struct shape *s)
{
	size_t digits_after = s->len - s->last - 1;

	if (s->points + s->commas == 0 || s->points > 1 || s->commas > 1)
		return s->points == 1 ? '.' : s->commas == 1 ? ',' : '\0';
	if (s->points + s->commas == 2 || digits_after != 3 || s->last > 3 || s->text[0] == '0')
		return s->text[s->last];
	return '?';
}

void quantity_look(struct quantity_marks *marks, const char *text)
{
	struct shape s;
	char mark;

	if (read_shape(&s, text) != ST_OK)
		return;
	mark = mark_of(&s);
	marks->is_point = marks->is_point || mark == '.' || (mark == '\0' && s.commas > 1);
	marks->is_comma = marks->is_comma || mark == ',' || (mark == '\0' && s.points > 1);
}

/* True if the thousands separators, if any, divide the integer part into groups of three digits. */
static bool is_grouped(const struct shape *s, char decimal)
{
	size_t digits = 0;
	bool has_group = false;

	for (size_t i = 0; i < s->len && s->text[i] != decimal; i++) {
		if (is_digit(s->text[i])) {
			digits++;
			continue;
		}
		if (digits > 3 || (has_group && digits != 3))
			return false;
		has_group = true;
		digits = 0;
	}
	return !has_group || digits == 3;
}

bool quantity_is_scientific(const char *text)
{
	size_t len = strspn(text, "0123456789"), more;

	if (len != 1)
		return false;
	text += len + (text[len] == '.' || text[len] == ',');
	text += strspn(text, "0123456789");
	if ((*text != 'E' && *text != 'e') || (text[1] != '+' && text[1] != '-'))
		return false;
	more = strspn(text + 2, "0123456789");
	return more > 0 && text[2 + more] == '\0';
}

/* Converts scientific notation to a plain decimal. The mantissa has one integer digit, so a comma
 * is always a decimal separator. */
static enum status from_scientific(char out[static QUANTITY_BYTES], const char *text)
{
	char value[VALUE_BYTES], point[VALUE_BYTES];
	enum cell_kind kind;

	if (!bounded_printf(point, sizeof(point), "%s", text))
		return ST_RANGE;
	if (point[1] == ',')
		point[1] = '.';
	if (value_number(value, &kind, point, (struct value_display){ .zeros = 0 }, false) != ST_OK ||
	    strlen(value) >= QUANTITY_BYTES)
		return ST_RANGE;
	memcpy(out, value, strlen(value) + 1);
	return ST_OK;
}

/* Reads "170/1000" or "170/1.000". Returns the denominator, or 0 for any other text. */
static unsigned long read_fraction(unsigned long *numerator, const char *text)
{
	unsigned long denominator = 0;
	struct shape s;
	char *end;

	*numerator = strtoul(text, &end, 10);
	end += strspn(end, " ");
	if (!is_digit(text[0]) || *numerator > LIMIT_WEIGHT || *end != '/' ||
	    read_shape(&s, end + 1 + strspn(end + 1, " ")) != ST_OK || !is_grouped(&s, '\0'))
		return 0;
	for (size_t i = 0; i < s.len && denominator <= LIMIT_WEIGHT; i++)
		if (is_digit(s.text[i]))
			denominator = 10 * denominator + (unsigned long)(s.text[i] - '0');
	return denominator <= LIMIT_WEIGHT ? denominator : 0;
}

void quantity_look_at_unit(struct quantity_marks *marks, const char *text)
{
	unsigned long numerator;
	const uint64_t own = read_fraction(&numerator, text);
	const uint64_t common = marks->denominator == 0 ? 1 : marks->denominator;
	uint64_t divisor = common;

	marks->is_percent = marks->is_percent || strchr(text, '%') != NULL;
	for (uint64_t rest = own, next; rest != 0; divisor = rest, rest = next)
		next = divisor % rest;
	if (own != 0 && common / divisor * own <= LIMIT_WEIGHT)
		marks->denominator = (unsigned int)(common / divisor * own);
}

/* Beside "170/1000", a plain "85" could mean 85/1000, so only small whole numbers are accepted. */
static enum status from_fraction(char out[static QUANTITY_BYTES], const char *text, uint64_t common)
{
	unsigned long numerator, denominator = read_fraction(&numerator, text);

	if (is_digit(text[0]) && text[1] == '\0' && common < 100)
		denominator = 1;
	if (denominator == 0 || common % denominator != 0)
		return denominator == 0 ? ST_STYLE : ST_RANGE;
	(void)snprintf(out, QUANTITY_BYTES, "%llu",
	               (unsigned long long)numerator * (common / denominator));
	return ST_OK;
}

enum status quantity_plain(char out[static QUANTITY_BYTES], const char *text,
                           const struct quantity_marks *marks)
{
	bool is_known = marks->is_point != marks->is_comma;
	struct shape s;
	size_t to = 0;
	char mark;

	if (marks->is_percent != (strchr(text, '%') != NULL))
		return ST_STYLE;
	if (marks->denominator != 0)
		return from_fraction(out, text, marks->denominator);
	if (quantity_is_scientific(text))
		return from_scientific(out, text);
	if (read_shape(&s, text) != ST_OK)
		return ST_RANGE;
	mark = mark_of(&s);
	if (mark == '?' && !is_known)
		return ST_CONFLICT;
	if (mark == '?')
		mark = marks->is_point ? '.' : ',';
	else if (mark != '\0' && marks->is_point && marks->is_comma)
		return ST_CONFLICT;
	if (!is_grouped(&s, mark))
		return ST_RANGE;
	for (size_t i = 0; i < s.len; i++)
		if (is_digit(s.text[i]))
			out[to++] = s.text[i];
		else if (s.text[i] == mark)
			out[to++] = '.';
	out[to] = '\0';
	while (strchr(out, '.') != NULL && (out[to - 1] == '0' || out[to - 1] == '.')) {
		bool is_mark = out[--to] == '.';

		out[to] = '\0';
		if (is_mark)
			break;
	}
	return ST_OK;
}
