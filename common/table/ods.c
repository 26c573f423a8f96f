/*
 * ods.c: reads the sheets of an OpenDocument spreadsheet (OpenDocument 1.3 part 3, clause 9).
 *
 * The format stores identical rows and cells once, with a repeat count.  Empty ones are skipped,
 * however many there are; the others are expanded.
 */
#include "common/table/book_impl.h"
#include "common/table/value.h"
#include "common/table/xml.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REPEAT_MAX = 1 << 21 };

/* --- styles that hide a sheet or strike text through (16.2) ----------------------------------- */

enum { ODS_STYLE_BYTES = 64, PARENTS_MAX = 16 };

struct ods_style {
	char name[ODS_STYLE_BYTES];
	char parent[ODS_STYLE_BYTES];
	uint8_t strike; /* STRIKE_ALL, STRIKE_NONE, or 0 if unspecified */
	bool is_hidden;
};

/* A list of styles, empty when zeroed.  It is too large for the stack. */
struct ods_styles {
	struct ods_style style[TABLE_STYLES_MAX];
	size_t len;
	bool is_open; /* the last style's properties are still being read */
};

static void copy_name(char out[static ODS_STYLE_BYTES], const char *name)
{
	(void)snprintf(out, ODS_STYLE_BYTES, "%.*s", ODS_STYLE_BYTES - 1, name == NULL ? "" : name);
}

/* Handles the start of an XML element outside the sheets. */
static enum status ods_styles_read(struct ods_styles *s, struct table_usage *usage,
                                   const char *name, xml_attributes attributes)
{
	const char *line;

	if (xml_is(name, "style")) {
		if (s->len == TABLE_STYLES_MAX)
			return table_limit_exceeded(usage, TABLE_LIMIT_STYLES);
		copy_name(s->style[s->len].name, xml_find(attributes, "name"));
		copy_name(s->style[s->len++].parent, xml_find(attributes, "parent-style-name"));
		s->is_open = true;
	} else if (strstr(name, "-style") != NULL) { /* a number, list or default style */
		s->is_open = false;
	} else if (s->is_open && xml_is(name, "table-properties")) {
		s->style[s->len - 1].is_hidden = !xml_boolean(attributes, "display", true);
	} else if (s->is_open && xml_is(name, "text-properties") &&
	           (line = xml_find(attributes, "text-line-through-style")) != NULL) {
		s->style[s->len - 1].strike = strcmp(line, "none") == 0 ? STRIKE_NONE : STRIKE_ALL;
	}
	return ST_OK;
}

/* Compares styles or names.  Both work, because the name is a style's first member. */
static int compare(const void *a, const void *b)
{
	return strncmp(a, b, ODS_STYLE_BYTES - 1);
}

static struct ods_style *find(const struct ods_styles *s, const char *name)
{
	return name == NULL || name[0] == '\0' ?
	           NULL :
	           bsearch(name, s->style, s->len, sizeof(s->style[0]), compare);
}

/* Call this once, after the last style and before the first lookup. */
static void ods_styles_end(struct ods_styles *s)
{
	qsort(s->style, s->len, sizeof(s->style[0]), compare);
	for (size_t i = 0; i < s->len; i++) {
		const struct ods_style *from = &s->style[i];

		for (int k = 0; k < PARENTS_MAX && from != NULL && from->strike == 0; k++)
			from = find(s, from->parent);
		s->style[i].strike = from == NULL ? 0 : from->strike;
	}
}

/* Returns the named style's `strike` value, which may be inherited.  name may be NULL. */
static uint8_t ods_styles_strike(const struct ods_styles *s, const char *name)
{
	const struct ods_style *style = find(s, name);

	return style == NULL ? 0 : style->strike;
}

static bool ods_styles_hides(const struct ods_styles *s, const char *name)
{
	const struct ods_style *style = find(s, name);

	return style != NULL && style->is_hidden;
}

/* --- sheets and rows -------------------------------------------------------------------------- */

struct reading {
	struct book *book;
	struct table *t;             /* NULL outside a sheet */
	struct cell_text text;
	uint32_t row;                /* number of the current row, from 1 */
	uint32_t row_repeat;
	bool is_hidden;
	unsigned int column;         /* index of the current column, from 0 */
	unsigned int repeat;
	enum cell_kind kind;
	char value[VALUE_BYTES];     /* the value of a non-text cell */
	unsigned int paragraphs;
	unsigned int ignored;        /* nesting depth in ignored elements, such as comments */
	unsigned int paragraph;      /* non-zero inside a paragraph */
	unsigned int inner;          /* nesting depth of tables inside the sheet */
	bool in_cell;
	unsigned int spans;          /* nesting depth of text spans */
	uint8_t strike[TABLE_DEPTH_MAX + 1];   /* strikethrough of the cell and each open span */
	unsigned int seen;           /* enum cell_strike for the cell's visible text so far */
	unsigned int columns;        /* number of columns declared so far */
	uint8_t column_strike[TABLE_COLUMNS_MAX];   /* default for cells without their own style */
	uint8_t row_strike;          /* the row's default, which overrides the column's */
	struct ods_styles styles;
	bool in_named;               /* in <office:styles> */
};

static uint8_t strike_of(const struct reading *r, xml_attributes attributes, const char *name)
{
	return ods_styles_strike(&r->styles, xml_find(attributes, name));
}

static void describe_columns(struct reading *r, xml_attributes attributes)
{
	const uint8_t strike = strike_of(r, attributes, "default-cell-style-name");

	for (uint32_t n = xml_number(attributes, "number-columns-repeated", 1, TABLE_COLUMNS_MAX);
	     n > 0 && r->columns < TABLE_COLUMNS_MAX; n--)
		r->column_strike[r->columns++] = strike;
}

static uint8_t cell_strike(const struct reading *r, xml_attributes attributes)
{
	uint8_t strike = r->row_strike;

	if (xml_find(attributes, "style-name") != NULL)
		strike = strike_of(r, attributes, "style-name");
	else if (strike == 0 && r->column < r->columns)
		strike = r->column_strike[r->column];
	return strike == 0 ? STRIKE_NONE : strike;
}

static enum status begin_sheet(struct reading *r, xml_attributes attributes)
{
	const char *name = xml_find(attributes, "name");

	if (r->book->sheets == BOOK_SHEETS_MAX)
		return table_limit_exceeded(&r->book->usage, TABLE_LIMIT_SHEETS);
	if (r->book->sheets == 0)
		ods_styles_end(&r->styles);
	r->t = &r->book->sheet[r->book->sheets++];
	(void)snprintf(r->t->name, sizeof(r->t->name), "%s", name == NULL ? "" : name);
	r->t->is_hidden = ods_styles_hides(&r->styles, xml_find(attributes, "style-name"));
	r->columns = 0;
	r->row = 1;
	return ST_OK;
}

static enum status begin_row(struct reading *r, xml_attributes attributes)
{
	const char *shown = xml_find(attributes, "visibility");

	r->row_repeat = xml_number(attributes, "number-rows-repeated", 1, REPEAT_MAX);
	r->row_repeat += r->row_repeat == 0;
	r->is_hidden = shown != NULL && strcmp(shown, "visible") != 0;
	r->column = 0;
	r->row_strike = strike_of(r, attributes, "default-cell-style-name");
	if (r->row > 2 * TABLE_ROWS_MAX)
		return table_limit_exceeded(&r->book->usage, TABLE_LIMIT_ROWS);
	return table_begin_row(r->t, r->row, r->is_hidden);
}

/* --- cells ----------------------------------------------------------------------------------- */

static void take_value(struct reading *r, xml_attributes attributes)
{
	const char *type = xml_find(attributes, "value-type"), *value = xml_find(attributes, "value");
	const char *day = xml_find(attributes, "date-value"), *time = xml_find(attributes,
	                                                                       "time-value");

	r->kind = CELL_TEXT;
	r->value[0] = '\0';
	if (type == NULL || strcmp(type, "string") == 0)
		return;
	if (day != NULL && value_day(r->value, day) == ST_OK)
		r->kind = CELL_DAY;
	else if (time != NULL && value_time(r->value, time) == ST_OK)
		r->kind = CELL_TIME;
	else if (value != NULL && value_number(r->value, &r->kind, value,
	                                       (struct value_display){ .zeros = 0 }, false) != ST_OK)
		r->kind = CELL_FLAW;
}

static enum status begin_cell(struct reading *r, xml_attributes attributes)
{
	uint32_t rows = xml_number(attributes, "number-rows-spanned", 1, REPEAT_MAX);
	uint32_t columns = xml_number(attributes, "number-columns-spanned", 1, UINT16_MAX / 2);

	r->repeat = xml_number(attributes, "number-columns-repeated", 1, REPEAT_MAX);
	r->repeat += r->repeat == 0;
	r->paragraphs = r->paragraph = 0;
	r->text.len = r->seen = r->spans = 0;
	r->in_cell = true;
	r->strike[0] = cell_strike(r, attributes);
	take_value(r, attributes);
	if (r->column >= TABLE_COLUMNS_MAX || (rows <= 1 && columns <= 1) || rows == 0 || columns == 0)
		return ST_OK;
	return table_merge(r->t, &(struct table_merge){ .row = r->row,
	                                                .last_row = r->row + rows - 1,
	                                                .column = (uint16_t)r->column });
}

/* Is this an integer displayed with leading zeros, such as the member number "0012"?  The zeros are
 * then kept. */
static bool is_shown_with_zeros(const struct reading *r)
{
	size_t len = r->text.len, value = strlen(r->value);

	return r->kind == CELL_NUMBER && len > value && r->text.text[0] == '0' &&
	       strspn(r->value, "0123456789") == value &&
	       strspn(cell_text_text((struct cell_text *)&r->text), "0123456789") == len &&
	       memcmp(r->text.text + len - value, r->value, value) == 0;
}

static enum status end_cell(struct reading *r)
{
	bool is_value = r->kind != CELL_TEXT && r->kind != CELL_FLAW && !is_shown_with_zeros(r);
	const char *text = is_value ? r->value : r->text.text;
	size_t len = is_value ? strlen(r->value) : r->text.len;
	unsigned int count = len == 0 ? 0 : r->repeat;
	unsigned int strike = r->seen != 0 ? r->seen : r->strike[0];
	enum cell_kind kind = r->kind;
	enum status st = ST_OK;

	if (kind == CELL_TEXT && len > 4 && (text[0] == '#' || strncmp(text, "Err:", 4) == 0) &&
	    strchr("!?/A:", text[len - 1]) != NULL)
		kind = CELL_FLAW;   /* an error value such as #REF!, #N/A or #NAME? */
	if (count > TABLE_COLUMNS_MAX)
		return table_limit_exceeded(&r->book->usage, TABLE_LIMIT_COLUMNS);
	for (unsigned int i = 0; st == ST_OK && i < count; i++) {
		st = table_put(r->t, r->column + i, kind, text, len);
		if (st == ST_OK && is_value)
			st = table_put_shown(r->t, r->column + i, r->text.text, r->text.len);
		table_strike(r->t, r->column + i, (enum cell_strike)strike);
	}
	r->column = r->column + r->repeat < REPEAT_MAX ? r->column + r->repeat : REPEAT_MAX;
	r->in_cell = false;
	return st;
}

/* Finishes a row, and repeats it as often as the file says, unless it is empty. */
static enum status end_row(struct reading *r)
{
	uint32_t more = r->t->row[r->t->rows - 1].count == 0 ? 0 : r->row_repeat;
	enum status st = ST_OK;

	for (uint32_t i = 1; st == ST_OK && i < more; i++)
		st = table_repeat_row(r->t, r->row + i);
	r->row = r->row + r->row_repeat < 4 * REPEAT_MAX ? r->row + r->row_repeat : 4 * REPEAT_MAX;
	return st;
}

/* --- the document ---------------------------------------------------------------------------- */

static enum status begin_text(struct reading *r, const char *name, xml_attributes attributes)
{
	enum status st = ST_OK;

	if (xml_is(name, "p")) {
		r->paragraph++;
		return r->paragraphs++ == 0 ? ST_OK : cell_text_add(&r->text, "\n", 1);
	}
	if (xml_is(name, "span")) {
		const uint8_t own = strike_of(r, attributes, "style-name");

		r->strike[r->spans + 1] = own != 0 ? own : r->strike[r->spans];
		r->spans++;
	}
	if (xml_is(name, "tab") || xml_is(name, "line-break"))
		return cell_text_add(&r->text, " ", 1);
	for (uint32_t i = xml_is(name, "s") ? xml_number(attributes, "c", 1, 256) : 0;
	     i > 0 && st == ST_OK; i--)
		st = cell_text_add(&r->text, " ", 1);
	return st;
}

/* Should this element be ignored?  True for a comment, or a text box or picture anchored to a
 * cell. */
static bool is_ignored(const struct reading *r, const char *name)
{
	return xml_is(name, "annotation") ||
	       (r->in_cell && r->paragraph == 0 && !xml_is(name, "p"));
}

static enum status begin(void *ctx, const char *name, xml_attributes attributes)
{
	struct reading *r = ctx;

	if (r->ignored > 0 || is_ignored(r, name)) {
		r->ignored++;
		return ST_OK;
	}
	if (xml_is(name, "table")) {
		r->inner += r->t != NULL;
		return r->t == NULL ? begin_sheet(r, attributes) : ST_OK;
	}
	if (r->t == NULL && r->book->sheets == 0)
		return ods_styles_read(&r->styles, &r->book->usage, name, attributes);
	if (r->t == NULL || r->inner > 0)
		return ST_OK;
	if (r->in_cell)
		return begin_text(r, name, attributes);
	if (xml_is(name, "table-column"))
		describe_columns(r, attributes);
	if (xml_is(name, "table-row"))
		return begin_row(r, attributes);
	if (!xml_is(name, "table-cell") && !xml_is(name, "covered-table-cell"))
		return ST_OK;
	return r->t->rows == 0 ? ST_FORMAT : begin_cell(r, attributes);
}

static enum status end(void *ctx, const char *name)
{
	struct reading *r = ctx;

	if (r->ignored > 0) {
		r->ignored--;
		return ST_OK;
	}
	if (r->t == NULL)
		return ST_OK;
	if (xml_is(name, "table")) {
		if (r->inner > 0) {
			r->inner--;
			return ST_OK;
		}
		table_end(r->t);
		r->t = NULL;
		return ST_OK;
	}
	if (r->inner > 0)
		return ST_OK;
	if (r->in_cell && xml_is(name, "p"))
		r->paragraph--;
	if (xml_is(name, "span"))
		r->spans -= r->spans > 0;
	if (r->in_cell && (xml_is(name, "table-cell") || xml_is(name, "covered-table-cell")))
		return end_cell(r);
	return !r->in_cell && xml_is(name, "table-row") && r->t->rows > 0 ? end_row(r) : ST_OK;
}

static enum status text(void *ctx, const char *bytes, size_t len)
{
	struct reading *r = ctx;

	if (!r->in_cell || r->paragraph == 0 || r->ignored > 0 || r->inner > 0)
		return ST_OK;
	if (cell_text_is_visible(bytes, len))
		r->seen |= r->strike[r->spans];
	return cell_text_add(&r->text, bytes, len);
}

/* Reads the named styles in styles.xml, from which other styles can inherit. */
static enum status named_style(void *ctx, const char *name, xml_attributes attributes)
{
	struct reading *r = ctx;

	r->in_named = r->in_named || xml_is(name, "styles");
	return r->in_named ? ods_styles_read(&r->styles, &r->book->usage, name, attributes) : ST_OK;
}

static enum status named_style_end(void *ctx, const char *name)
{
	struct reading *r = ctx;

	r->in_named = r->in_named && !xml_is(name, "styles");
	return ST_OK;
}

enum status ods_read(struct book *out, struct zipped *z)
{
	struct reading *r = calloc(1, sizeof(*r));
	const struct xml_reader reader = { begin, end, text, r };
	const struct xml_reader styles = { named_style, named_style_end, NULL, r };
	enum status st = ST_NO_MEMORY;

	if (r == NULL)
		return st;
	r->book = out;
	if ((r->text.text = malloc(TABLE_CELL_BYTES + 1)) != NULL)
		st = zip_has(z, "styles.xml") ? book_walk(z, "styles.xml", &styles) : ST_OK;
	if (st == ST_OK)
		st = book_walk(z, "content.xml", &reader);
	free(r->text.text);
	free(r);
	return st;
}
