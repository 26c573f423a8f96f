/*
 * xlsx_parts.c: follows an Excel workbook's relationships to find its sheets, styles and shared
 * strings, and reads the styles.
 */
#include "common/table/xlsx_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool ends_with(const char *text, const char *end)
{
	size_t len = strlen(text), end_len = strlen(end);

	return len >= end_len && strcmp(text + len - end_len, end) == 0;
}

/* Resolves a relationship's target, which is absolute or relative to the folder of `from`. */
static void resolve(char out[static XLSX_NAME_BYTES], const char *from, const char *target)
{
	const char *slash = strrchr(from, '/');
	int folder = slash == NULL || *target == '/' ? 0 : (int)(slash - from) + 1;

	for (; strncmp(target, "../", 3) == 0; target += 3) {   /* go up one folder */
		for (folder -= folder > 0; folder > 0 && from[folder - 1] != '/'; )
			folder--;
	}
	(void)snprintf(out, XLSX_NAME_BYTES, "%.*s%s", folder, from, target + (*target == '/'));
}

/* --- locating the zip members ---------------------------------------------------------------- */

static enum status root_relation(void *ctx, const char *name, xml_attributes attributes)
{
	const char *type = xml_find(attributes, "Type"), *target = xml_find(attributes, "Target");
	struct xlsx *x = ctx;

	if (xml_is(name, "Relationship") && type != NULL && target != NULL &&
	    ends_with(type, "/officeDocument"))
		resolve(x->workbook, "", target);
	return ST_OK;
}

static enum status relation(void *ctx, const char *name, xml_attributes attributes)
{
	const char *type = xml_find(attributes, "Type"), *target = xml_find(attributes, "Target");
	const char *id = xml_find(attributes, "Id");
	struct xlsx *x = ctx;

	if (!xml_is(name, "Relationship") || type == NULL || target == NULL || id == NULL)
		return ST_OK;
	if (ends_with(type, "/sharedStrings"))
		resolve(x->strings, x->workbook, target);
	if (ends_with(type, "/styles"))
		resolve(x->styles, x->workbook, target);
	for (size_t i = 0; i < x->sheets && ends_with(type, "/worksheet"); i++)
		if (strcmp(x->sheet[i].id, id) == 0)
			resolve(x->sheet[i].path, x->workbook, target);
	return ST_OK;
}

static enum status workbook(void *ctx, const char *name, xml_attributes attributes)
{
	struct xlsx *x = ctx;
	struct xlsx_sheet *s = &x->sheet[x->sheets];
	const char *title, *id, *state;

	if (xml_is(name, "workbookPr"))
		x->is_1904 = xml_boolean(attributes, "date1904", false);
	if (!xml_is(name, "sheet"))
		return ST_OK;
	if (x->sheets == BOOK_SHEETS_MAX)
		return table_limit_exceeded(x->usage, TABLE_LIMIT_SHEETS);
	title = xml_find(attributes, "name");
	id = xml_find(attributes, "id");
	state = xml_find(attributes, "state");
	if (title == NULL || id == NULL)
		return ST_FORMAT;
	(void)snprintf(s->name, sizeof(s->name), "%s", title);
	(void)snprintf(s->id, sizeof(s->id), "%s", id);
	s->is_hidden = state != NULL && strcmp(state, "visible") != 0;
	x->sheets++;
	return ST_OK;
}

/* --- cell styles ----------------------------------------------------------------------------- */

static struct value_display display_of(const struct xlsx *x, uint32_t id)
{
	for (size_t i = 0; i < x->formats; i++)
		if (x->format[i].id == id)
			return x->format[i].display;
	return value_display_known(id);
}

static enum status font(struct xlsx *x, const char *name, xml_attributes attributes)
{
	if (xml_is(name, "font") && x->fonts++ == XLSX_FONTS_MAX)
		return table_limit_exceeded(x->usage, TABLE_LIMIT_STYLES);
	if (xml_is(name, "strike") && x->fonts > 0)
		x->is_struck[x->fonts - 1] = xml_boolean(attributes, "val", true);
	return ST_OK;
}

/* Stores a custom number format.  Formats that appear after the cell styles belong to conditional
 * formatting, and are skipped. */
static enum status number_format(struct xlsx *x, xml_attributes attributes)
{
	const char *code = xml_find(attributes, "formatCode");
	struct xlsx_format *f;

	if (code == NULL || x->xfs_len > 0)
		return ST_OK;
	if (x->formats == XLSX_FORMATS_MAX)
		return table_limit_exceeded(x->usage, TABLE_LIMIT_FORMATS);
	f = &x->format[x->formats++];
	f->id = xml_number(attributes, "numFmtId", 0, UINT32_MAX);
	(void)snprintf(f->code, sizeof(f->code), "%s", code);
	f->display = value_display(f->code);
	return ST_OK;
}

static enum status style(void *ctx, const char *name, xml_attributes attributes)
{
	struct xlsx *x = ctx;

	x->in_fonts = x->in_fonts || xml_is(name, "fonts");
	x->in_cell_xfs = x->in_cell_xfs || xml_is(name, "cellXfs");
	if (x->in_fonts)
		return font(x, name, attributes);
	if (xml_is(name, "numFmt"))
		return number_format(x, attributes);
	if (!x->in_cell_xfs || !xml_is(name, "xf"))
		return ST_OK;
	if (x->xfs_len == XLSX_DISPLAYS_MAX)
		return table_limit_exceeded(x->usage, TABLE_LIMIT_STYLES);
	x->display[x->xfs_len] = display_of(x, xml_number(attributes, "numFmtId", 0, UINT32_MAX));
	x->display[x->xfs_len++].is_struck = x->is_struck[xml_number(attributes, "fontId", 0,
	                                                             XLSX_FONTS_MAX - 1)];
	return ST_OK;
}

static enum status style_end(void *ctx, const char *name)
{
	struct xlsx *x = ctx;

	if (xml_is(name, "cellXfs"))
		x->in_cell_xfs = false;
	if (xml_is(name, "fonts"))
		x->in_fonts = false;
	return ST_OK;
}

/* --- entry points ---------------------------------------------------------------------------- */

/* Maps a member such as "xl/workbook.xml" to its relationships, "xl/_rels/workbook.xml.rels". */
static void relations_of(char out[static XLSX_NAME_BYTES], const char *name)
{
	const char *slash = strrchr(name, '/');
	int folder = slash == NULL ? 0 : (int)(slash - name) + 1;

	(void)snprintf(out, XLSX_NAME_BYTES, "%.*s_rels/%.*s.rels", folder, name,
	               XLSX_NAME_BYTES - folder - 16, name + folder);
}

enum status xlsx_parts_read(struct xlsx *x, struct zipped *z)
{
	const struct xml_reader root = { root_relation, NULL, NULL, x };
	const struct xml_reader book = { workbook, NULL, NULL, x };
	const struct xml_reader relations = { relation, NULL, NULL, x };
	const struct xml_reader styles = { style, style_end, NULL, x };
	char name[XLSX_NAME_BYTES];
	enum status st;

	x->usage = z->usage;
	if ((st = book_walk(z, "_rels/.rels", &root)) != ST_OK)
		return st;
	if (!ends_with(x->workbook, ".xml"))   /* a binary workbook (.xlsb) is unsupported */
		return ST_NOT_FOUND;
	relations_of(name, x->workbook);
	if ((st = book_walk(z, x->workbook, &book)) != ST_OK ||
	    (st = book_walk(z, name, &relations)) != ST_OK)
		return st;
	if (x->styles[0] != '\0' && zip_has(z, x->styles) &&
	    (st = book_walk(z, x->styles, &styles)) != ST_OK)
		return st;
	return x->strings[0] != '\0' && zip_has(z, x->strings) ?
	       xlsx_strings_read(&x->shared, z, x->strings) : ST_OK;
}

void xlsx_parts_free(struct xlsx *x)
{
	free(x->shared.text);
	free(x->shared.at);
}
