/*
 * pdf_flow.c: lays out headings, paragraphs, tables and signature lines from top to bottom.
 */
#include "common/paper/pdf_impl.h"

#include "common/base/limits.h"
#include "common/base/reader.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { CELL_GAP = 3, BELOW_HEADING = 22, STATEMENT_GAP = 5, UNBROKEN_MAX = 70 };

void pdf_tag(struct pdf *p, const char *tag)
{
	p->tag = tag;
}

void pdf_end_table(struct pdf *p)
{
	if (p->in_table)
		cairo.tag_end(p->cr, "Table");
	p->in_table = false;
}

void pdf_divider(struct pdf *p)
{
	pdf_colour_bar(p, PDF_MARGIN, p->y, pdf_wide(p), 0.2, design_colour("line"));
}

static cairo_status_t read_png(void *reader, unsigned char *out, unsigned int len)
{
	return reader_bytes(reader, out, len) == ST_OK ? CAIRO_STATUS_SUCCESS : CAIRO_STATUS_READ_ERROR;
}

/* Fits the logo into a box at the margin. Returns its width, or 0 if there is none. */
static double pdf_logo(struct pdf *p, double y, double wide, double high)
{
	double width, height, scale;
	struct reader r;

	if (p->about->logo_len == 0)
		return 0;
	reader_init(&r, p->about->logo, p->about->logo_len);
	if (p->logo == NULL)
		p->logo = cairo.image_surface_create_from_png_stream(read_png, &r);
	if (cairo.surface_status(p->logo) != CAIRO_STATUS_SUCCESS)
		return 0;
	width = cairo.image_surface_get_width(p->logo);
	height = cairo.image_surface_get_height(p->logo);
	scale = MIN(wide / width, high / height);
	cairo.save(p->cr);
	cairo.translate(p->cr, pdf_place(p, PDF_MARGIN, width * scale),
	                (y + (high - height * scale) / 2) * PDF_MM);
	cairo.scale(p->cr, scale * PDF_MM, scale * PDF_MM);
	cairo.set_source_surface(p->cr, p->logo, 0, 0);
	cairo.rectangle(p->cr, 0, 0, width, height);
	cairo.fill(p->cr); /* with cairo_paint, cairo 1.16 loses the open structure tags */
	cairo.restore(p->cr);
	return width * scale;
}

void pdf_masthead(struct pdf *p, const char *organisation)
{
	static const struct pdf_type NAME = { .points = 12, .is_bold = true };
	const double logo = pdf_logo(p, p->y - 4.5, 45, 10), indent = logo > 0 ? logo + 4 : 0;

	pdf_stripe(p);
	if (organisation[0] == '\0' && logo <= 0)
		return;
	p->y += pdf_fit(p, PDF_MARGIN + indent, p->y - 2, pdf_wide(p) - indent, 18, &NAME,
	                logo > 0 && p->about->is_name_in_logo ? "" : organisation) + 2;
	pdf_divider(p);
	p->y += 4;
}

void pdf_heading(struct pdf *p, const char *text)
{
	double high = pdf_measure(p, pdf_wide(p), &PDF_HEADING, text);

	pdf_need(p, high + BELOW_HEADING);
	if (p->y > PDF_MARGIN)
		p->y += 5;
	pdf_end_table(p);
	pdf_tag(p, "H2");
	p->y += pdf_write(p, PDF_MARGIN, p->y, pdf_wide(p), &PDF_HEADING, text) + 1.5;
}

/* Writes the text that was just measured line by line, so that pages can break within it.
 * `owner`, unless NULL, heads each further page. */
static void write_lines(struct pdf *p, const struct pdf_type *type, const char *text,
                        const char *owner)
{
	PangoLayout *whole = pango.layout_copy(p->layout);
	const char *shown = pango.layout_get_text(whole);
	const bool has_substitute = strcmp(shown, text) != 0;

	for (const GSList *l = pango.layout_get_lines_readonly(whole); l != NULL; l = l->next) {
		const PangoLayoutLine *line = l->data;
		char *part = glib.strchomp(glib.strndup(shown + line->start_index, (size_t)line->length));
		const double y = p->y;

		pdf_need(p, pdf_measure(p, pdf_wide(p), type, part));
		if (owner != NULL && p->y < y)
			p->y += pdf_write(p, PDF_MARGIN, p->y, pdf_wide(p), &PDF_STRONG, owner) + 1;
		p->y += pdf_write(p, PDF_MARGIN, p->y, pdf_wide(p), type, part);
		p->has_substitute = p->has_substitute || has_substitute;
		glib.free(part);
	}
	p->y += 1.5;
	glib.object_unref(whole);
}

void pdf_paragraph(struct pdf *p, const struct pdf_type *type, const char *text)
{
	const double high = pdf_measure(p, pdf_wide(p), type, text);

	if (p->about->kind == PDF_PAGES && high > pdf_bottom(p) - PDF_MARGIN) {
		write_lines(p, type, text, NULL);
		return;
	}
	pdf_need(p, high);
	if (type == &PDF_TITLE) {
		pdf_end_table(p);
		pdf_tag(p, "H1");
	}
	p->y += pdf_write(p, PDF_MARGIN, p->y, pdf_wide(p), type, text) + 1.5;
}

void pdf_format(struct pdf *p, const struct pdf_type *type, const char *format, ...)
{
	char *text;
	va_list args;

	va_start(args, format);
	text = glib.strdup_vprintf(format, args);
	va_end(args);
	pdf_paragraph(p, type, text);
	glib.free(text);
}

void pdf_statement(struct pdf *p, const struct pdf_type *type, const char *name, const char *format,
                   ...)
{
	char *whole, continued[2 * LIMIT_TEXT_BYTES + 64];
	const char *text;
	double high;
	va_list args;

	va_start(args, format);
	whole = glib.strchomp(glib.strdup_vprintf(format, args));
	va_end(args);
	for (text = whole; text[strspn(text, " ")] == '\n';)
		text = strchr(text, '\n') + 1;
	(void)snprintf(continued, sizeof(continued), "%s (…)", name);
	pdf_end_table(p);
	high = pdf_measure(p, pdf_wide(p), &PDF_TEXT, text) + 2 * STATEMENT_GAP;
	pdf_need(p, pdf_measure(p, pdf_wide(p), type, name) +
	            (high <= UNBROKEN_MAX ? high : BELOW_HEADING));
	if (p->y > PDF_MARGIN)
		p->y += STATEMENT_GAP;
	pdf_divider(p);
	pdf_tag(p, type == &PDF_HEADING ? "H2" : "H3");
	p->y += pdf_write(p, PDF_MARGIN, p->y + 1.5, pdf_wide(p), type, name) + 2.5;
	if (p->y + pdf_measure(p, pdf_wide(p), &PDF_TEXT, text) > pdf_bottom(p))
		write_lines(p, &PDF_TEXT, text, continued);
	else
		pdf_paragraph(p, &PDF_TEXT, text);
	glib.free(whole);
}

enum { SIGN_ROOM = 11, SIGN_GAP = 8 };   /* millimetres above and between signature lines */

struct signing {
	size_t across;   /* signature lines per row */
	double wide;
};

static struct signing signing_across(const struct pdf *p, size_t across)
{
	return (struct signing){ across, (pdf_wide(p) - SIGN_GAP * (double)(across - 1)) /
	                                 (double)across };
}

/* Returns the height of the row of signature lines that starts with names[from]. */
static double signing_height(struct pdf *p, const struct signing *s, const char *const *names,
                             size_t len, size_t from)
{
	double high = 0;

	for (size_t i = from; i < from + s->across && i < len; i++) {
		double one = pdf_measure(p, s->wide, &PDF_SOFT, names[i]);

		high = one > high ? one : high;
	}
	return SIGN_ROOM + high + 1;
}

static double signings_height(struct pdf *p, const struct signing *s, const char *const *names,
                              size_t len)
{
	double high = 0;

	for (size_t i = 0; i < len; i += s->across)
		high += signing_height(p, s, names, len, i);
	return high;
}

/* Chooses two signature lines per row, or three if there are more than six or they would not fit on
 * the page. */
static struct signing signing_of(struct pdf *p, const char *const *names, size_t len)
{
	struct signing s = signing_across(p, 2);

	return len > 4 || p->y + signings_height(p, &s, names, len) > pdf_bottom(p) ?
	       signing_across(p, 3) : s;
}

double pdf_signatures_height(struct pdf *p, const char *const *names, size_t len)
{
	struct signing s = signing_across(p, len > 4 ? 3 : 2);

	return signings_height(p, &s, names, len);
}

void pdf_signatures(struct pdf *p, const char *const *names, size_t len)
{
	struct signing s = signing_of(p, names, len);

	for (size_t i = 0; i < len; i += s.across) {
		double high = signing_height(p, &s, names, len, i);

		pdf_need(p, high);
		for (size_t k = i; k < i + s.across && k < len; k++) {
			double x = PDF_MARGIN + (double)(k - i) * (s.wide + SIGN_GAP), y = p->y + SIGN_ROOM;

			pdf_line(p, x, y, x + s.wide, y, 0.2);
			(void)pdf_write(p, x, y + 0.7, s.wide, &PDF_SOFT, names[k]);
		}
		p->y += high;
	}
}

/* --- tables ---------------------------------------------------------------------------------- */

/* Returns a row's height, and sets *baseline to the common baseline of its cells, which may be in
 * different scripts. */
static double row_height(struct pdf *p, const struct pdf_type *type, const char *const *cells,
                         double *baseline)
{
	double below = 0;

	*baseline = 0;
	for (size_t i = 0; i < p->columns_len; i++) {
		double high = pdf_measure(p, p->column_wide[i], type, cells[i]), at = pdf_baseline(p);

		*baseline = at > *baseline ? at : *baseline;
		below = high - at > below ? high - at : below;
	}
	return *baseline + below;
}

static void write_row(struct pdf *p, const struct pdf_type *type, const char *const *cells,
                      const char *tag)
{
	double x = PDF_MARGIN, baseline, high = row_height(p, type, cells, &baseline);

	if (!p->in_table)
		cairo.tag_begin(p->cr, "Table", NULL);
	p->in_table = true;
	cairo.tag_begin(p->cr, "TR", NULL);
	for (size_t i = 0; i < p->columns_len; i++) {
		struct pdf_type cell = *type;
		double up;

		cell.side = p->columns[i].side;
		(void)pdf_measure(p, p->column_wide[i], &cell, cells[i]);
		up = pdf_baseline(p);
		pdf_tag(p, tag);
		(void)pdf_write(p, x, p->y + 0.8 + baseline - up, p->column_wide[i], &cell, cells[i]);
		x += p->column_wide[i] + CELL_GAP;
	}
	cairo.tag_end(p->cr, "TR");
	p->y += high + 1.6;
}

static void write_head(struct pdf *p)
{
	static const struct pdf_type HEAD = { .points = 8.5, .is_soft = true };
	const char *cells[PDF_COLUMNS] = { NULL };

	if (p->columns[0].head == NULL)
		return;
	for (size_t i = 0; i < p->columns_len; i++)
		cells[i] = p->columns[i].head;
	write_row(p, &HEAD, cells, "TH");
	pdf_line(p, PDF_MARGIN, p->y, PDF_MARGIN + pdf_wide(p), p->y, 0.3);
}

void pdf_table(struct pdf *p, const struct pdf_column *columns, size_t len)
{
	double left = pdf_wide(p) - CELL_GAP * (double)(len - 1);
	size_t open = 0;

	assert(len <= PDF_COLUMNS);
	p->columns = columns;
	p->columns_len = len;
	for (size_t i = 0; i < len; i++) {
		left -= columns[i].wide;
		open += columns[i].wide <= 0;
	}
	for (size_t i = 0; i < len; i++)
		p->column_wide[i] = columns[i].wide > 0 ? columns[i].wide : left / (double)open;
	pdf_need(p, BELOW_HEADING);
	pdf_end_table(p);
	write_head(p);
}

void pdf_row(struct pdf *p, const struct pdf_type *type, const char *const *cells)
{
	double baseline;

	if (p->y + row_height(p, type, cells, &baseline) + 2 > pdf_bottom(p)) {
		pdf_new_page(p);
		write_head(p);
	}
	write_row(p, type, cells, "TD");
	pdf_divider(p);
}
