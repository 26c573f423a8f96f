/*
 * columns.c: finds the heading row of a voter register, and chooses a column for each purpose from
 * the headings and the cell contents.
 */
#include "tally-server/officer/register/columns.h"

#include "common/text/fold.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/name_columns.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { SAMPLE = 400 };     /* rows sampled to classify a column */

/* The meaning of each heading in a row, and the confidence in it (RANK_*). */
struct words {
	enum heading is[TABLE_COLUMNS_MAX];
	unsigned int rank[TABLE_COLUMNS_MAX];
	unsigned int count;
	bool is_selective;   /* as in columns_config */
};

const char *columns_word(enum column c)
{
	static const char *const NAMES[COLUMN_COUNT] = {
		FAULT_TEXT("district"), FAULT_TEXT("style"), FAULT_TEXT("weight"), FAULT_TEXT("number"),
		FAULT_TEXT("name"), FAULT_TEXT("email address")
	};

	return NAMES[c];
}

/* --- column contents ------------------------------------------------------------------------- */

static int compare_texts(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

void columns_sample(struct columns_values *out, const struct table *t, size_t first,
                    uint32_t column)
{
	const char *seen[SAMPLE];

	*out = (struct columns_values){ .rows = 0 };
	for (size_t i = first; i < t->rows && out->rows < SAMPLE; i++) {
		const char *text = table_text(t, i, column);

		out->rows++;
		if (text[0] == '\0')
			continue;
		seen[out->filled++] = text;
		out->digits += strpbrk(text, "0123456789") != NULL;
		out->numbers += text[strspn(text, "0123456789.,' ")] == '\0' ||
		                table_kind(t, i, column) == CELL_NUMBER;
	}
	if (out->filled > 0)
		qsort(seen, out->filled, sizeof(*seen), compare_texts);
	for (unsigned int i = 0; i < out->filled; i++)
		out->distinct += i == 0 || strcmp(seen[i - 1], seen[i]) != 0;
}

bool columns_is_used(const struct columns *c, uint32_t column)
{
	bool is_used = false;

	for (unsigned int i = 0; i < COLUMN_COUNT; i++)
		is_used = is_used || c->at[i] == column || (i < c->names && c->name[i] == column);
	return is_used;
}

unsigned int columns_width(const struct table *t)
{
	unsigned int width = 0;

	for (size_t row = 0; row < t->rows; row++)
		width = t->row[row].count > width ? t->row[row].count : width;
	return width;
}

/* True if the table has data rows and this column is empty in all of them, as is common in
 * exports. */
static bool is_unused(const struct table *t, size_t first, uint32_t column)
{
	for (size_t row = first; row < t->rows; row++)
		if (table_text(t, row, column)[0] != '\0')
			return false;
	return first < t->rows;
}

/* Returns the percentage of sampled non-empty cells that name a district or ballot style. */
static unsigned int district_match(const struct table *t, size_t first, uint32_t column,
                                   const struct districts *d)
{
	unsigned int filled = 0, known = 0;

	for (size_t i = first; i < t->rows && i < first + SAMPLE; i++) {
		const char *text = table_text(t, i, column);
		uint16_t style;

		filled += text[0] != '\0';
		known += text[0] != '\0' && districts_find(&style, d, text) != ST_NOT_FOUND;
	}
	return filled == 0 ? 0 : 100 * known / filled;
}

/* --- voter numbers --------------------------------------------------------------------------- */

/* True if column i holds house numbers: it is headed just "No." and follows a street column, its
 * values start with 1 to 9, and they do not simply count the rows. */
static bool is_house_number(const struct columns *c, const struct table *t, const struct words *w,
                            unsigned int i)
{
	bool counts = true;

	if (i == 0 || w->is[i - 1] != HEADING_STREET ||
	    !heading_is_bare(table_text(t, c->heading, i)))
		return false;
	for (size_t row = c->first; row < t->rows && row < c->first + SAMPLE; row++) {
		const char *text = table_text(t, row, i);

		if (text[0] != '\0' && (text[0] < '1' || text[0] > '9'))
			return false;
		counts = counts && strtoul(text, NULL, 10) == row - c->first + 1;
	}
	return !counts;
}

/* True if the column looks like voter numbers: at least half of the rows have a value, and most
 * values are distinct. Under a weak heading such as "Note", at least half of the values must also
 * contain a digit. */
static bool holds_numbers(const struct table *t, size_t first, unsigned int column,
                          unsigned int rank)
{
	struct columns_values v;

	columns_sample(&v, t, first, column);
	return 2 * v.filled >= v.rows && (2 * v.distinct > v.filled || v.filled < 2) &&
	       (rank > RANK_HINT || 2 * v.digits >= v.filled);
}

/* "User ID" above plain numbers is a member's number like any other. */
static bool is_login(const struct columns *c, const struct table *t, unsigned int column)
{
	struct columns_values v;

	columns_sample(&v, t, c->first, column);
	return heading_is_of_login(table_text(t, c->heading, column)) && 2 * v.numbers < v.filled;
}

/* Chooses the column of voter numbers: the highest-ranked heading whose values look like voter
 * numbers, or the leftmost of equals. A login comes after its equals. If no values fit, the heading
 * alone decides. */
static void choose_number(struct columns *out, const struct table *t, const struct words *w)
{
	uint32_t other = COLUMNS_NONE;

	for (unsigned int rank = RANK_OWN; rank > 0; rank--)
		for (unsigned int k = 0; k < 2 * w->count; k++) {
			const unsigned int i = k % w->count;

			if (w->is[i] != HEADING_NUMBER || w->rank[i] != rank ||
			    (is_login(out, t, i) != (k >= w->count)) || is_house_number(out, t, w, i) ||
			    is_unused(t, out->first, i))
				continue;
			if (holds_numbers(t, out->first, i, rank)) {
				out->at[COLUMN_NUMBER] = i;
				return;
			}
			other = other == COLUMNS_NONE ? i : other;
		}
	out->at[COLUMN_NUMBER] = other;
}

/* --- names ----------------------------------------------------------------------------------- */

/* Chooses the name columns by their headings. If there are none, takes the first unidentified
 * column that is mostly filled, has no digits and has mostly distinct values. */
static void choose_names(struct columns *out, const struct table *t, const struct words *w)
{
	name_columns_choose(out, t, w->is_selective);
	for (unsigned int i = 0; i < w->count && out->names == 0; i++) {
		struct columns_values v;

		if (w->is[i] != HEADING_UNKNOWN || emails_are_in(t, out->first, i) ||
		    (out->heading != SIZE_MAX && heading_is_status(table_text(t, out->heading, i))))
			continue;
		columns_sample(&v, t, out->first, i);
		if (v.filled > 2 && 4 * v.filled >= 3 * v.rows && v.digits == 0 &&
		    2 * v.distinct > v.filled)
			out->name[out->names++] = i;
	}
	out->at[COLUMN_NAME] = COLUMNS_NONE;
	for (unsigned int i = 0; i < out->names; i++)
		if (out->name[i] < out->at[COLUMN_NAME])
			out->at[COLUMN_NAME] = out->name[i];
}

/* --- districts ------------------------------------------------------------------------------- */

static bool is_same_column(const struct table *t, size_t first, uint32_t one, uint32_t other)
{
	for (size_t i = first; i < t->rows && i < first + SAMPLE; i++)
		if (!fold_is_same(table_text(t, i, one), table_text(t, i, other)))
			return false;
	return true;
}

/* Chooses the column whose values best match the election's districts, even if its heading is not
 * recognised. A second district column that matches equally well but has different values is
 * recorded in out->rival. */
static void choose_district(struct columns *out, const struct table *t, const struct words *w,
                            const struct districts *d)
{
	enum { WEAK_FIT = 50, STRONG_FIT = 80 };
	unsigned int best = out->at[COLUMN_DISTRICT] == COLUMNS_NONE ? 0 :
	                    district_match(t, out->first, out->at[COLUMN_DISTRICT], d);

	if (out->at[COLUMN_STYLE] != COLUMNS_NONE &&
	    district_match(t, out->first, out->at[COLUMN_STYLE], d) > 0)
		return;   /* the column of ballot styles is enough */
	for (unsigned int i = 0; i < w->count; i++) {
		bool has_heading = w->is[i] == HEADING_DISTRICT;
		unsigned int fit;

		if (i == out->at[COLUMN_DISTRICT] || w->is[i] == HEADING_NUMBER ||
		    w->is[i] == HEADING_WEIGHT || (!has_heading && best >= WEAK_FIT))
			continue;
		fit = district_match(t, out->first, i, d);
		if (fit > best && (has_heading || fit >= STRONG_FIT)) {
			out->at[COLUMN_DISTRICT] = i;
			out->rival = COLUMNS_NONE;
			best = fit;
		} else if (fit == best && fit > 0 && has_heading &&
		           !is_same_column(t, out->first, i, out->at[COLUMN_DISTRICT])) {
			out->rival = i;
		}
	}
	if (best > 0)
		out->at[COLUMN_STYLE] = COLUMNS_NONE;
}

/* --- weights --------------------------------------------------------------------------------- */

/* In Spanish, "cuota" is a share, but also the dues, which are paid or not. */
static bool holds_dues(const struct columns *c, const struct table *t, unsigned int column)
{
	struct columns_values v;

	columns_sample(&v, t, c->first, column);
	return v.filled > 0 && v.digits == 0 &&
	       fold_is_same(table_text(t, c->heading, column), "cuota");
}

static void choose_weight(struct columns *out, const struct table *t, const struct words *w)
{
	for (unsigned int i = w->count; i > 0; i--)
		if (w->is[i - 1] == HEADING_WEIGHT && w->rank[i - 1] == RANK_WORD &&
		    !holds_dues(out, t, i - 1))
			out->at[COLUMN_WEIGHT] = i - 1;   /* fallback if no candidate holds numbers */
	for (unsigned int rank = RANK_WORD; rank > 0; rank--)
		for (unsigned int i = 0; i < w->count; i++) {
			struct columns_values v;

			if (w->is[i] != HEADING_WEIGHT && (w->is[i] != HEADING_ENTITLED || rank > RANK_HINT))
				continue;
			columns_sample(&v, t, out->first, i);
			if ((w->rank[i] == rank || w->is[i] == HEADING_ENTITLED) && v.filled > 0 &&
			    2 * v.numbers >= v.filled) {
				out->at[COLUMN_WEIGHT] = i;
				return;
			}
		}
}

/* --- headings -------------------------------------------------------------------------------- */

/* True if the row `other` is a different record from `row`, rather than the same heading repeated
 * on another page. */
static bool is_other_record(const struct table *t, size_t row, size_t other)
{
	for (unsigned int i = 0; i < t->row[row].count; i++) {
		const char *text = table_text(t, other, i);

		if (text[0] != '\0' && strcmp(text, table_text(t, row, i)) != 0 &&
		    (i == 0 || strpbrk(text, "0123456789") == NULL))
			return true;
	}
	return false;
}

/* True if another record has the same text in this column. The text is then a value, such as the
 * role "member", and not a heading. */
static bool is_value(const struct table *t, size_t row, unsigned int column)
{
	for (size_t i = 0; i < t->rows && i < SAMPLE; i++)
		if (strcmp(table_text(t, i, column), table_text(t, row, column)) == 0 &&
		    is_other_record(t, row, i))
			return true;
	return false;
}

/* True if this cell is the heading of a column of email addresses. Text such as "Email list" may be
 * a title, so it counts only directly above an address. */
static bool heads_emails(const struct table *t, size_t row, unsigned int column)
{
	const enum heading_email is = heading_email(table_text(t, row, column));

	if (t->rows == 1)
		return is == HEADING_EMAIL_PLAIN;
	return is >= HEADING_EMAIL_SOME && row + 1 < t->rows &&
	       (is == HEADING_EMAIL_PLAIN ? emails_are_in(t, row + 1, column) :
	        strchr(table_text(t, row + 1, column), '@') != NULL);
}

static void read_words(struct words *w, const struct table *t, size_t row)
{
	*w = (struct words){ .count = t->row[row].count };
	for (unsigned int i = 0; i < w->count; i++)
		w->is[i] = heading_read(&w->rank[i], table_text(t, row, i));
}

static void make_selective(struct words *w, const struct table *t, size_t row)
{
	w->is_selective = true;
	for (unsigned int i = 0; i < w->count; i++)
		if (w->is[i] == HEADING_NUMBER && w->rank[i] == RANK_WORD &&
		    heading_is_of_group(table_text(t, row, i)))
			w->rank[i] = RANK_HINT;
}

/* True for a text such as "12 Elm Road, no. 4". */
static bool is_between_digits(const char *text)
{
	return isdigit((unsigned char)text[0]) && isdigit((unsigned char)text[strlen(text) - 1]);
}

/* True if the cell may as well be a voter's: the surname "Last", or the remark "(member)". */
static bool is_ambiguous(const char *text)
{
	return heading_is_short_name(text) || heading_is_bracketed(text) || is_between_digits(text);
}

/* Ambiguous cells count only in a row that is not below a record, and that has other evidence: a
 * plain heading of names, numbers or addresses, both "First" and "Last", two cells in square
 * brackets, or brackets throughout. */
static bool supports_ambiguous(const struct table *t, size_t row, const struct words *w)
{
	bool has_given = false, has_family = false, has_bare = false, has_plain = false;
	unsigned int squares = 0;

	if (row > 0 && table_filled(t, row - 1) > 1 && 2 * table_filled(t, row - 1) > w->count)
		return false;
	for (unsigned int i = 0; i < w->count; i++) {
		const char *text = table_text(t, row, i);

		if (text[0] == '\0')
			continue;
		if (text[strspn(text, "0123456789")] == '\0')
			return false;
		squares += text[0] == '[';
		has_bare |= !heading_is_bracketed(text);
		has_given |= heading_name(text) == HEADING_NAME_GIVEN;
		has_family |= heading_name(text) == HEADING_NAME_FAMILY;
		has_plain |= (w->is[i] == HEADING_NAME || w->is[i] == HEADING_NUMBER ||
		              heads_emails(t, row, i)) &&
		             !is_ambiguous(text) && !is_value(t, row, i);
	}
	return has_plain || (has_given && has_family) || squares > 1 ||
	       (!has_bare && (row == 0 || table_filled(t, row) > 1));
}

/* True for the surname or note "Id": it follows a number, or its row follows a record. */
static bool is_id_of_record(const struct table *t, size_t row, unsigned int column)
{
	bool is_in_record = row > 0 && table_filled(t, row - 1) >= table_filled(t, row);

	if (column == 0 || !fold_is_same(table_text(t, row, column), "id"))
		return false;
	for (unsigned int i = 0; i < column; i++)
		is_in_record = is_in_record || isdigit((unsigned char)table_text(t, row, i)[0]);
	return is_in_record;
}

/* Scores a row as a heading: returns how many kinds of columns it names, or 0 if it is not a
 * heading. */
static unsigned int score_heading(const struct table *t, size_t row)
{
	bool seen[COLUMN_COUNT] = { false }, has_real_heading = false;
	unsigned int found = 0;
	struct words w;

	read_words(&w, t, row);
	for (unsigned int i = 0; i < w.count; i++) {
		enum column is = (enum column)w.is[i];

		if (emails_is_address(table_text(t, row, i)))
			return 0;
		if ((is_ambiguous(table_text(t, row, i)) && !supports_ambiguous(t, row, &w)) ||
		    is_id_of_record(t, row, i))
			continue;
		if (w.is[i] > HEADING_NAME || (w.is[i] == HEADING_WEIGHT && w.rank[i] == RANK_HINT)) {
			if (!heads_emails(t, row, i))
				continue;
			is = COLUMN_EMAIL;
		}
		has_real_heading = has_real_heading || !is_value(t, row, i);
		found += !seen[is];
		seen[is] = true;
	}
	/* A single match may be a person's name, such as "Ward" in a list of names. */
	if (row > 0 && found == 1 && !seen[COLUMN_NAME] && !seen[COLUMN_NUMBER] &&
	    !seen[COLUMN_EMAIL] && (table_filled(t, row) == 1 || t->row[row - 1].count >= w.count))
		return 0;
	return has_real_heading ? found : 0;
}

static size_t guess_heading(const struct table *t)
{
	size_t heading = SIZE_MAX;
	unsigned int best = 0;

	for (size_t row = 0; row < t->rows && row < COLUMNS_SAMPLE_ROWS; row++) {
		const unsigned int found = score_heading(t, row);

		if (found > best) {
			best = found;
			heading = row;
		}
	}
	return heading;
}

static void find_first(struct columns *out, const struct table *t)
{
	out->first = out->heading == SIZE_MAX ? 0 : out->heading + 1;
	while (out->first > 0 && out->first < t->rows && heading_is_continuation(t, out->first))
		out->first++;
}

static void choose(struct columns *out, const struct table *t, const struct words *w,
                   const struct districts *d)
{
	for (unsigned int i = w->count; i > 0; i--)
		if (w->is[i - 1] == HEADING_DISTRICT || w->is[i - 1] == HEADING_STYLE)
			out->at[w->is[i - 1]] = i - 1;
	out->at[COLUMN_EMAIL] = emails_column(t, out);
	choose_names(out, t, w);
	choose_number(out, t, w);
	choose_weight(out, t, w);
	if (d != NULL && d->m->styles_len > 1)
		choose_district(out, t, w, d);
}

bool columns_find_by_emails(struct columns *out, const struct table *t)
{
	struct words w = { .count = columns_width(t) };
	bool has_emails = false;

	for (unsigned int i = 0; i < w.count; i++) {
		w.is[i] = HEADING_UNKNOWN;
		has_emails = has_emails || emails_are_in(t, 0, i);
	}
	out->at[COLUMN_EMAIL] = emails_column(t, out);
	if (has_emails && out->names == 0)
		choose_names(out, t, &w);
	return has_emails;
}

/* --- columns named by the user --------------------------------------------------------------- */

/* Converts a column letter such as "C" or "AB" to an index. Returns COLUMNS_NONE for other text. */
static uint32_t by_letter(const char *name)
{
	uint32_t at = 0;
	size_t len = strlen(name);

	if (len == 0 || len > 2)
		return COLUMNS_NONE;
	for (; *name != '\0'; name++) {
		char c = (char)(*name & ~0x20);

		if (c < 'A' || c > 'Z')
			return COLUMNS_NONE;
		at = 26 * at + (uint32_t)(c - 'A') + 1;
	}
	return at - 1;
}

static uint32_t by_heading(const struct table *t, size_t row, const char *name)
{
	for (unsigned int i = 0; i < t->row[row].count; i++)
		if (table_text(t, row, i)[0] != '\0' && fold_is_same(table_text(t, row, i), name))
			return i;
	return COLUMNS_NONE;
}

uint32_t columns_named(const struct table *t, size_t heading, const char *name)
{
	uint32_t at = heading == SIZE_MAX ? COLUMNS_NONE : by_heading(t, heading, name);

	if (at == COLUMNS_NONE)
		at = by_letter(name);
	return at < columns_width(t) ? at : COLUMNS_NONE;
}

/* Returns the first row that contains a heading named by the user, or SIZE_MAX. Column letters are
 * not searched for, because a voter's row may contain "B" or "F". */
static size_t find_named(const struct table *t, const struct columns_config *config)
{
	const unsigned int width = columns_width(t);

	for (size_t row = 0; row < t->rows && row < COLUMNS_SAMPLE_ROWS; row++)
		for (unsigned int c = 0; c < COLUMN_COUNT; c++)
			if (config->named[c] != NULL && by_letter(config->named[c]) >= width &&
			    strcasecmp(config->named[c], "none") != 0 &&
			    by_heading(t, row, config->named[c]) != COLUMNS_NONE)
				return row;
	return SIZE_MAX;
}

/* Parses a voter number that spans several columns, such as "Prefix+Number". Returns false if that
 * fails. */
static bool take_parts(struct columns *out, const struct table *t, const char *names)
{
	size_t len;

	for (out->parts = 0; *names != '\0' && out->parts < COLUMNS_PARTS; names += len) {
		char name[FOLD_BYTES];
		uint32_t at;

		len = strcspn(names, "+");
		(void)snprintf(name, sizeof(name), "%.*s", (int)len, names);
		len += names[len] != '\0';
		if ((at = columns_named(t, out->heading, name)) == COLUMNS_NONE)
			return false;
		out->part[out->parts++] = at;
	}
	/* The joined number will overwrite this column, so it must not be the district or style. */
	for (unsigned int i = out->parts; i > 0; i--) {
		uint32_t part = out->part[i - 1];

		if (part != out->at[COLUMN_DISTRICT] && part != out->at[COLUMN_STYLE])
			out->at[COLUMN_NUMBER] = part;
	}
	return *names == '\0' && out->at[COLUMN_NUMBER] != COLUMNS_NONE;
}

static enum status apply_config(struct columns *out, const struct table *t,
                                const struct columns_config *config, struct fault *fault)
{
	for (unsigned int c = 0; c < COLUMN_COUNT; c++) {
		const char *name = config->named[c];

		if (name == NULL)
			continue;
		out->at[c] = COLUMNS_NONE;
		out->rival = c == COLUMN_DISTRICT ? COLUMNS_NONE : out->rival;
		if (strcasecmp(name, "none") == 0 ||
		    (out->at[c] = columns_named(t, out->heading, name)) != COLUMNS_NONE ||
		    (c == COLUMN_NUMBER && take_parts(out, t, name)))
			continue;
		(void)fault_set(fault, ST_USAGE, "there is no column \"%s\"", name);
		fault_next(fault, "Give the column's heading or its letter.");
		return ST_USAGE;
	}
	if (config->named[COLUMN_NAME] != NULL) {
		out->name[0] = out->at[COLUMN_NAME];
		out->names = out->name[0] != COLUMNS_NONE;
	}
	return ST_OK;
}

static enum status take_heading(struct columns *out, const struct table *t, const char *number,
                                struct fault *fault)
{
	char text[TABLE_PLACE_BYTES];

	for (size_t row = 0; row < t->rows; row++) {
		(void)snprintf(text, sizeof(text), "%u", t->row[row].number);
		if (strcmp(text, number) == 0) {
			out->heading = row;
			return ST_OK;
		}
	}
	if (strcasecmp(number, "none") == 0)
		return ST_OK;
	(void)fault_set(fault, ST_USAGE, "row %s cannot be the heading", number);
	fault_next(fault, "Give the number of a row that is not empty, or the word none.");
	return ST_USAGE;
}

enum status columns_find(struct columns *out, const struct table *t,
                         const struct columns_config *config, const struct districts *d,
                         struct fault *fault)
{
	bool is_configured = false;
	struct words w;
	enum status st;

	*out = (struct columns){ .heading = SIZE_MAX, .rival = COLUMNS_NONE };
	for (unsigned int c = 0; c < COLUMN_COUNT; c++) {
		out->at[c] = COLUMNS_NONE;
		is_configured = is_configured || config->named[c] != NULL;
	}
	if (config->heading != NULL) {
		if ((st = take_heading(out, t, config->heading, fault)) != ST_OK)
			return st;
	} else if ((out->heading = find_named(t, config)) == SIZE_MAX) {
		out->heading = guess_heading(t);
	}
	find_first(out, t);
	if (out->heading != SIZE_MAX) {
		read_words(&w, t, out->heading);
		if (config->is_selective)
			make_selective(&w, t, out->heading);
		choose(out, t, &w, d);
	} else if (!is_configured) {
		return ST_NOT_FOUND;
	} else {
		(void)columns_find_by_emails(out, t);   /* failure is fine: the user may name the columns */
	}
	return apply_config(out, t, config, fault);
}

void columns_title(char out[static TABLE_PLACE_BYTES], const struct table *t,
                   const struct columns *c, uint32_t column)
{
	const char *text = c->heading == SIZE_MAX ? "" : table_text(t, c->heading, column);

	table_letter(out, column);
	if (text[0] != '\0')
		(void)snprintf(out, TABLE_PLACE_BYTES, "%.60s", text);
}
