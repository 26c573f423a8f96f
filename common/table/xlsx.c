/*
 * xlsx.c: reads the sheets of an Excel workbook (ECMA-376 part 1, 18.3).
 */
#include "common/table/xlsx_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum cell_type { TYPE_NUMBER, TYPE_SHARED, TYPE_TEXT, TYPE_BOOLEAN, TYPE_ERROR, TYPE_DAY };

struct reading {
	const struct xlsx *x;
	struct table *t;
	struct cell_text text;
	uint32_t row;                /* number of the latest row, from 1 */
	unsigned int column;         /* the current cell's column, from 0 */
	unsigned int next_column;
	enum cell_type type;
	struct value_display display;
	struct xlsx_runs runs;
	bool has_formula;
	bool is_text;                /* inside <v> or <t> */
	unsigned int phonetic;       /* inside <rPh>, a pronunciation hint that is ignored */
};

/* Parses a cell reference such as "AB12" into a column (from 0) and a row number. */
static bool read_ref(unsigned int *column, uint32_t *row, const char *place)
{
	unsigned int c = 0;
	uint32_t r = 0;

	for (; *place >= 'A' && *place <= 'Z' && c < 100000; place++)
		c = 26 * c + (unsigned int)(*place - 'A') + 1;
	for (; *place >= '0' && *place <= '9' && r < 100000000; place++)
		r = 10 * r + (uint32_t)(*place - '0');
	*column = c - 1;
	*row = r;
	return c > 0 && r > 0;
}

static enum cell_type type_of(const char *name)
{
	static const struct {
		const char *name;
		enum cell_type type;
	} TYPES[] = {
		{ "s", TYPE_SHARED }, { "str", TYPE_TEXT }, { "inlineStr", TYPE_TEXT },
		{ "b", TYPE_BOOLEAN }, { "e", TYPE_ERROR }, { "d", TYPE_DAY },
	};

	for (size_t i = 0; name != NULL && i < sizeof(TYPES) / sizeof(TYPES[0]); i++)
		if (strcmp(TYPES[i].name, name) == 0)
			return TYPES[i].type;
	return TYPE_NUMBER;
}

static void begin_cell(struct reading *r, xml_attributes attributes)
{
	const char *place = xml_find(attributes, "r");
	uint32_t style = xml_number(attributes, "s", 0, XLSX_DISPLAYS_MAX), row;

	if (place == NULL || !read_ref(&r->column, &row, place))
		r->column = r->next_column;
	r->next_column = r->column + 1;
	r->type = type_of(xml_find(attributes, "t"));
	r->display = style < r->x->xfs_len ? r->x->display[style] : (struct value_display){ 0 };
	r->has_formula = false;
	r->text.len = 0;
}

static enum status begin_row(struct reading *r, xml_attributes attributes)
{
	uint32_t number = xml_number(attributes, "r", r->row + 1, UINT32_MAX);

	if (number <= r->row)
		return ST_FORMAT;
	if (number > 2 * TABLE_ROWS_MAX)
		return table_limit_exceeded(r->t->usage, TABLE_LIMIT_ROWS);
	r->row = number;
	r->next_column = 0;
	return table_begin_row(r->t, number, xml_boolean(attributes, "hidden", false));
}

static enum status merge(struct reading *r, const char *area)
{
	const char *colon = area == NULL ? NULL : strchr(area, ':');
	unsigned int from, to;
	struct table_merge m;

	if (colon == NULL || !read_ref(&from, &m.row, area) ||
	    !read_ref(&to, &m.last_row, colon + 1) || to > UINT16_MAX || from > to)
		return ST_OK;   /* ignore a malformed range */
	m.column = (uint16_t)from;
	return table_merge(r->t, &m);
}

static enum status begin(void *ctx, const char *name, xml_attributes attributes)
{
	struct reading *r = ctx;

	if (xml_is(name, "c"))
		begin_cell(r, attributes);
	xlsx_runs_begin(&r->runs, name, attributes);
	r->phonetic += xml_is(name, "rPh");
	r->has_formula = r->has_formula || xml_is(name, "f");
	r->is_text = (xml_is(name, "v") || xml_is(name, "t")) && r->phonetic == 0;
	if (xml_is(name, "row"))
		return begin_row(r, attributes);
	return xml_is(name, "mergeCell") ? merge(r, xml_find(attributes, "ref")) : ST_OK;
}

static enum status put(struct reading *r, enum cell_kind kind, const char *text, size_t len)
{
	enum status st = table_put(r->t, r->column, kind, text, len);

	table_strike(r->t, r->column, xlsx_runs_strike(r->runs.seen, r->display.is_struck));
	return st;
}

static enum status put_number(struct reading *r)
{
	const char *text = cell_text_text(&r->text);
	enum cell_kind kind = CELL_NUMBER;
	char value[VALUE_BYTES], shown[FORMAT_SHOWN_BYTES];
	enum status st;

	if (r->type == TYPE_DAY)
		return value_day(value, text) == ST_OK ? put(r, CELL_DAY, value, strlen(value)) :
		       put(r, CELL_TEXT, text, r->text.len);
	if (value_number(value, &kind, text, r->display, r->x->is_1904) != ST_OK)
		return put(r, CELL_FLAW, text, r->text.len);
	if ((st = put(r, kind, value, strlen(value))) != ST_OK || kind != CELL_NUMBER ||
	    r->display.code == NULL || !format_show(shown, value, r->display.code))
		return st;
	return table_put_shown(r->t, r->column, shown, strlen(shown));
}

static enum status end_cell(struct reading *r)
{
	static const char UNSAVED[] = "a formula whose value was not saved";
	const char *text = r->text.text;
	bool is_true;
	size_t len;
	enum status st;

	if (r->type == TYPE_TEXT)
		cell_text_unescape(&r->text);
	len = r->text.len;
	if (r->t->rows == 0 || r->row == 0)
		return ST_FORMAT;   /* a cell outside a row */
	if (len == 0)
		return r->has_formula && r->type != TYPE_TEXT ?
		       put(r, CELL_FLAW, UNSAVED, sizeof(UNSAVED) - 1) : ST_OK;
	switch (r->type) {
	case TYPE_SHARED:
		if ((st = xlsx_strings_at(&r->x->shared, &text, &len, &r->runs.seen,
		                          cell_text_text(&r->text))) != ST_OK)
			return st;
		return put(r, CELL_TEXT, text, len);
	case TYPE_TEXT:
		return put(r, CELL_TEXT, text, len);
	case TYPE_BOOLEAN:
		is_true = *text == '1' || *text == 't';
		return put(r, CELL_TEXT, is_true ? "TRUE" : "FALSE", is_true ? 4 : 5);
	case TYPE_ERROR:
		return put(r, CELL_FLAW, text, len);
	case TYPE_NUMBER:
	case TYPE_DAY:
		break;
	}
	return put_number(r);
}

static enum status end(void *ctx, const char *name)
{
	struct reading *r = ctx;

	r->is_text = false;
	r->phonetic -= xml_is(name, "rPh");
	return xml_is(name, "c") ? end_cell(r) : ST_OK;
}

static enum status text(void *ctx, const char *bytes, size_t len)
{
	struct reading *r = ctx;

	if (!r->is_text)
		return ST_OK;
	xlsx_runs_text(&r->runs, bytes, len);
	return cell_text_add(&r->text, bytes, len);
}

static enum status read_sheet(struct table *t, const struct xlsx *x, const struct xlsx_sheet *s,
                              struct zipped *z, char *room)
{
	struct reading r = { .x = x, .t = t, .text = { .text = room } };
	const struct xml_reader reader = { begin, end, text, &r };
	enum status st = book_walk(z, s->path, &reader);

	(void)snprintf(t->name, sizeof(t->name), "%s", s->name);
	t->is_hidden = s->is_hidden;
	table_end(t);
	return st;
}

enum status xlsx_read(struct book *out, struct zipped *z)
{
	struct xlsx *x = calloc(1, sizeof(*x));
	char *room = malloc(TABLE_CELL_BYTES + 1);
	enum status st = x == NULL || room == NULL ? ST_NO_MEMORY : xlsx_parts_read(x, z);

	for (size_t i = 0; st == ST_OK && i < x->sheets; i++)
		if (x->sheet[i].path[0] != '\0')   /* chart sheets have no path */
			st = read_sheet(&out->sheet[out->sheets++], x, &x->sheet[i], z, room);
	if (x != NULL)
		xlsx_parts_free(x);
	free(x);
	free(room);
	return st;
}
