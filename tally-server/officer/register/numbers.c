/*
 * numbers.c: normalises voter numbers and, if they are not unique, combines them with another
 * column.
 */
#include "tally-server/officer/register/numbers.h"

#include "common/base/alloc.h"
#include "tally-server/officer/register/heading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A pseudo-column whose value is the name of the row's sheet. */
#define OF_SHEET (COLUMNS_NONE - 1)

/* --- comparing numbers ----------------------------------------------------------------------- */

void numbers_fold(char out[static FOLD_BYTES], const char *number)
{
	size_t zeros;

	fold(out, number);
	for (char *at = out; *at != '\0'; at++)
		*at = *at == ' ' || *at == '_' ? '-' : *at;
	zeros = strspn(out, "0");
	if (zeros > 0 && out[zeros] != '\0' && out[strspn(out, "0123456789")] == '\0')
		memmove(out, out + zeros, strlen(out + zeros) + 1);
}

uint64_t numbers_hash(uint64_t before, const char *text)
{
	uint64_t hash = before ^ 0xcbf29ce484222325;   /* FNV-1a */

	for (; *text != '\0'; text++)
		hash = (hash ^ (unsigned char)*text) * 0x100000001b3;
	return hash * 0x100000001b3;   /* extra round, so that "a","bc" differs from "ab","c" */
}

int numbers_compare(const void *a, const void *b)
{
	uint64_t one = *(const uint64_t *)a, other = *(const uint64_t *)b;

	return (one > other) - (one < other);
}

int numbers_compare_keys(const void *a, const void *b)
{
	const struct numbers_key *x = a, *y = b;
	int order = numbers_compare(&x->hash, &y->hash);

	return order != 0 ? order : (x->at > y->at) - (x->at < y->at);
}

/* --- one column ------------------------------------------------------------------------------ */

/* True for an empty cell or a number such as "12.0", which is how some data tools export the
 * integers of a column that has missing values. */
static bool ends_in_zero(const char *text)
{
	size_t digits = strspn(text, "0123456789");

	return text[0] == '\0' || (digits > 0 && strcmp(text + digits, ".0") == 0);
}

void numbers_clean(const struct table *t, size_t first, uint32_t column)
{
	bool has_points = true;

	for (size_t i = first; i < t->rows; i++)
		has_points = has_points && ends_in_zero(table_text(t, i, column));
	for (size_t i = first; i < t->rows; i++) {
		const char *text = table_text(t, i, column);

		/* Spreadsheet users type '0012 to keep a number as text. Drop the apostrophe. */
		if (text[0] == '\'' && text[1] >= '0' && text[1] <= '9')
			t->cell[t->row[i].first + column].at++;
		else if (has_points && text[0] != '\0' && ends_in_zero(text))   /* checked again, as rows
		                                                                 * may share one string */
			t->text[text - t->text + (ptrdiff_t)strlen(text) - 2] = '\0';
	}
}

/* True if the displayed number contains letters or symbols, as in "M-0012", and is not a
 * percentage. Decimal and thousands separators do not count. */
static bool is_label(const char *shown)
{
	return shown[strspn(shown, "0123456789.,' ")] != '\0' && strchr(shown, '%') == NULL;
}

static enum status use_displayed(struct table *t, const struct columns *c)
{
	uint32_t column = c->at[COLUMN_NUMBER];
	enum status st = ST_OK;

	for (size_t i = c->first; st == ST_OK && i < t->rows; i++) {
		char shown[FOLD_BYTES];

		(void)snprintf(shown, sizeof(shown), "%s", table_shown(t, i, column));
		if (table_kind(t, i, column) == CELL_NUMBER && is_label(shown))
			st = table_rewrite(t, i, column, shown);
	}
	return st;
}

/* --- several columns ------------------------------------------------------------------------- */

static const char *part_of(const struct table *t, size_t row, uint32_t column)
{
	return column == OF_SHEET ? t->joined[t->row[row].sheet].name :
	       table_text_merged(t, row, column);
}

/* Statistics on duplicates among the values of one column or a combination of columns. */
struct counts {
	size_t all;
	size_t repeats;   /* rows that repeat an earlier value */
	size_t largest;   /* size of the largest set of equal values */
	size_t ones;      /* rows whose voter number is 1 */
};

static enum status count(struct counts *out, const struct table *t, const struct columns *c,
                         const uint32_t *part, unsigned int parts)
{
	uint64_t *seen = alloc_zero(t->rows + 1, sizeof(*seen));
	size_t run = 0;

	*out = (struct counts){ .all = 0 };
	if (seen == NULL)
		return ST_NO_MEMORY;
	for (size_t i = c->first; i < t->rows; i++) {
		const char *number = table_text(t, i, c->at[COLUMN_NUMBER]);

		if (strpbrk(number, "0123456789") == NULL)
			continue;   /* probably a subheading */
		out->ones += strcmp(number + strspn(number, "0"), "1") == 0;
		for (unsigned int k = 0; k < parts; k++)
			seen[out->all] = numbers_hash(seen[out->all], part_of(t, i, part[k]));
		out->all++;
	}
	qsort(seen, out->all, sizeof(*seen), numbers_compare);
	for (size_t i = 0; i < out->all; i++) {
		bool is_repeat = i > 0 && seen[i] == seen[i - 1];

		out->repeats += is_repeat;
		run = is_repeat ? run + 1 : 1;
		out->largest = run > out->largest ? run : out->largest;
	}
	free(seen);
	return ST_OK;
}

/* Sets *restarts if numbering restarts in each district named in this column: most districts have a
 * number 1, no number repeats within a district, and many repeat across districts. A few repeats
 * more likely mean that somebody is listed twice. */
static enum status find_restart(bool *restarts, const struct table *t, const struct columns *c,
                                const struct counts *numbers, uint32_t column)
{
	const uint32_t both[] = { column, c->at[COLUMN_NUMBER] };
	struct counts districts, together;
	enum status st = count(&districts, t, c, both, 1);

	*restarts = false;
	if (st != ST_OK || (st = count(&together, t, c, both, 2)) != ST_OK)
		return st;
	*restarts = together.repeats == 0 && numbers->ones > 1 &&
	            2 * numbers->ones > districts.all - districts.repeats &&
	            2 * numbers->repeats >= districts.all - districts.largest;
	return ST_OK;
}

/* If the voter numbers are not unique, looks for a prefix, suffix, district or sheet name that
 * makes them unique, and stores the columns in c->part. */
static enum status find_parts(const struct table *t, struct columns *c)
{
	const uint32_t number = c->at[COLUMN_NUMBER];
	unsigned int width = c->heading == SIZE_MAX ? 0 : t->row[c->heading].count, rank;
	struct counts alone, together;
	enum status st = count(&alone, t, c, &number, 1);

	if (st != ST_OK || alone.repeats == 0)
		return st;
	for (unsigned int i = 0; i < width && c->parts < COLUMNS_PARTS; i++)
		if (i == number || heading_read(&rank, table_text(t, c->heading, i)) == HEADING_PART)
			c->part[c->parts++] = i;
	if (c->parts > 1 && ((st = count(&together, t, c, c->part, c->parts)) != ST_OK ||
	                     together.repeats == 0))
		return st;
	c->parts = 0;
	for (unsigned int i = 0; i <= width; i++) {
		bool restarts, is_sheet = i == width;

		if (is_sheet ? t->joined == NULL :
		    heading_read(&rank, table_text(t, c->heading, i)) != HEADING_DISTRICT &&
		    i != c->at[COLUMN_DISTRICT])
			continue;
		if ((st = find_restart(&restarts, t, c, &alone, is_sheet ? OF_SHEET : i)) != ST_OK)
			return st;
		if (!restarts)
			continue;
		c->part[0] = is_sheet ? OF_SHEET : i;
		c->part[1] = number;
		c->parts = 2;
		break;
	}
	return ST_OK;
}

static enum status join_parts(struct table *t, const struct columns *c, struct findings *found)
{
	uint32_t number = c->at[COLUMN_NUMBER];
	char text[FOLD_BYTES] = "";
	enum status st = ST_OK;

	for (unsigned int k = 0; k < c->parts; k++)
		if (c->part[k] != OF_SHEET)
			numbers_clean(t, c->first, c->part[k]);
	for (size_t i = c->first; st == ST_OK && i < t->rows; i++) {
		size_t len = 0;

		if (table_text(t, i, number)[0] == '\0')
			continue;
		for (unsigned int k = 0; k < c->parts && len < sizeof(text); k++) {
			const char *part = part_of(t, i, c->part[k]);

			len += (size_t)snprintf(text + len, sizeof(text) - len, "%s%s",
			                        len > 0 && part[0] != '\0' ? " " : "", part);
		}
		st = table_rewrite(t, i, number, text);
	}
	if (st == ST_OK)
		findings_note(found, "no single column identifies each voter, so the cards show a "
		              "combination, such as \"%s\"", text);
	return st;
}

enum status numbers_make(struct table *t, struct columns *c, bool may_repeat,
                         struct findings *found)
{
	enum status st = ST_OK;

	if (c->at[COLUMN_NUMBER] == COLUMNS_NONE)
		return ST_OK;
	numbers_clean(t, c->first, c->at[COLUMN_NUMBER]);
	if ((st = use_displayed(t, c)) == ST_OK && c->parts == 0 && !may_repeat)
		st = find_parts(t, c);
	return st == ST_OK && c->parts > 1 ? join_parts(t, c, found) : st;
}
