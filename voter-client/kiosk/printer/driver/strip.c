/*
 * strip.c: renders a strip as a bitmap or as a PDF (driver.h).
 *
 * All sizes are in receipt-printer dots, 8 per millimetre.  PDF pages are scaled to match.
 */
#include "voter-client/kiosk/printer/driver/driver.h"

#include "common/base/alloc.h"
#include "common/paper/font_cache.h"
#include "common/paper/qr.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

#include <cairo-pdf.h>
#include <pango/pangocairo.h>

enum {
	EDGE = 8,       /* left and right margin */
	GAP = 10,       /* under each item */
	MODULE_MIN = 3, /* dots per QR module: 0.4 mm, which phones can still read */
	MODULE_MAX = 6,
	BOX_HIGH = 42,
	BOX_EDGE = 2,
	BOX_PAD = 11, /* beside the mark */
	MARK_SIZE = 34,
	MARK_WIDE = 21, /* of one character */
	DARK = 128      /* pixels at least this dark (of 255) are printed */
};

static const double DOTS_TO_POINTS = 72 / 203.2;

/* Font sizes are in dots.  The smallest is 10 points, with capitals 2.1 mm high. */
static const struct {
	const char *name;
	const char *font;
	double size;
	PangoAlignment place;
} KINDS[STRIP_KINDS] = {
	[STRIP_TITLE] = { "title", "Sans Bold", 34, PANGO_ALIGN_CENTER },
	[STRIP_HEAD] = { "head", "Sans Bold", 50, PANGO_ALIGN_LEFT },
	[STRIP_TEXT] = { "text", "Sans", 29, PANGO_ALIGN_LEFT },
	[STRIP_SMALL] = { "small", "Sans", 28, PANGO_ALIGN_LEFT },
	[STRIP_NUMBER] = { "number", "Monospace Bold", 0, PANGO_ALIGN_CENTER },
	[STRIP_CODE] = { "code", NULL, 0, PANGO_ALIGN_CENTER },
	[STRIP_LINE] = { "line", NULL, 0, PANGO_ALIGN_CENTER },
	[STRIP_LABEL] = { "label", "Sans Bold", 32, PANGO_ALIGN_LEFT },
	[STRIP_BOX] = { "box", "Sans", 29, PANGO_ALIGN_LEFT },
};

enum strip_kind strip_kind_of(const char *name)
{
	size_t kind = 0;

	while (kind < STRIP_KINDS && strcmp(name, KINDS[kind].name) != 0)
		kind++;
	return (enum strip_kind)kind;
}

/* --- one item --------------------------------------------------------------------------------- */

struct run {
	const char *text;
	int len; /* -1: all of it */
	const char *font;
	double size, x, width;
	PangoAlignment place;
};

/* Each draw function draws at y and returns the height.  If cr is NULL, it only measures. */
static double draw_run(cairo_t *cr, PangoContext *pango, const struct run *run, double y)
{
	PangoFontDescription *font = pango_font_description_from_string(run->font);
	PangoLayout *layout = pango_layout_new(pango);
	int high;

	pango_font_description_set_absolute_size(font, run->size * PANGO_SCALE);
	pango_layout_set_font_description(layout, font);
	pango_layout_set_width(layout, (int)(run->width * PANGO_SCALE));
	pango_layout_set_wrap(layout, PANGO_WRAP_WORD_CHAR);
	pango_layout_set_alignment(layout, run->place);
	pango_layout_set_text(layout, run->text, run->len);
	pango_layout_get_pixel_size(layout, NULL, &high);
	if (cr != NULL) {
		cairo_move_to(cr, run->x, y);
		pango_cairo_show_layout(cr, layout);
	}
	g_object_unref(layout);
	pango_font_description_free(font);
	return high;
}

static struct run run_of(const struct strip_item *item, double width)
{
	return (struct run){ .text = item->text,
		                 .len = -1,
		                 .font = KINDS[item->kind].font,
		                 .size = KINDS[item->kind].size,
		                 .x = EDGE,
		                 .width = width,
		                 .place = KINDS[item->kind].place };
}

static double draw_text(cairo_t *cr, PangoContext *pango, const struct strip_item *item, double y,
                        double width)
{
	struct run run = run_of(item, width);

	if (run.size <= 0) /* fill the width; a character is 0.602 em wide */
		run.size = width / (0.61 * (double)strlen(item->text));
	return draw_run(cr, pango, &run, y);
}

/* The text beside a mark is bold.  The height is the same with and without a mark, so that a
 * paper's length says nothing about the choices. */
static double draw_box(cairo_t *cr, PangoContext *pango, const struct strip_item *item, double y,
                       double width)
{
	const size_t len = strcspn(item->text, "|"), spaces = strspn(item->text, " ");
	const double wide = (double)len * MARK_WIDE + 2 * BOX_PAD, down = 4;
	const struct run mark = { .text = item->text + spaces,
		                      .len = (int)(len - spaces),
		                      .font = "Monospace Bold",
		                      .size = MARK_SIZE,
		                      .x = EDGE,
		                      .width = wide,
		                      .place = PANGO_ALIGN_CENTER };
	struct run plain = run_of(item, width - wide - 2 * EDGE), bold;
	double high;

	plain.text += len + (item->text[len] == '|');
	plain.x += wide + 2 * EDGE;
	bold = plain;
	bold.font = KINDS[STRIP_LABEL].font;
	high = MAX(draw_run(NULL, pango, &plain, y), draw_run(NULL, pango, &bold, y));
	if (cr != NULL) {
		cairo_set_line_width(cr, BOX_EDGE);
		cairo_rectangle(cr, EDGE + 1, (int)y + 1, wide - BOX_EDGE, BOX_HIGH - BOX_EDGE);
		cairo_stroke(cr);
		(void)draw_run(cr, pango, &mark,
		               (int)(y + (BOX_HIGH - draw_run(NULL, pango, &mark, y)) / 2));
		(void)draw_run(cr, pango, spaces < len ? &bold : &plain, y + down);
	}
	return MAX(high + down, BOX_HIGH);
}

static double draw_code(cairo_t *cr, const struct strip_item *item, double y, double width)
{
	struct qr code;
	int module, side;
	double left;

	if (qr_text(&code, item->text, QR_RECOVERS_15) != ST_OK)
		return 0;
	side = code.side + 2 * QR_QUIET;
	module = (int)(width + 2 * EDGE) / side;
	module = module > MODULE_MAX ? MODULE_MAX : module < MODULE_MIN ? MODULE_MIN : module;
	left = (int)((width + 2 * EDGE - side * module) / 2);
	for (int row = 0; cr != NULL && row < code.side; row++)
		for (int column = 0; column < code.side; column++)
			if (qr_is_dark(&code, column, row))
				cairo_rectangle(cr, left + (column + QR_QUIET) * module,
				                (int)y + (row + QR_QUIET) * module, module, module);
	if (cr != NULL)
		cairo_fill(cr);
	return side * module;
}

static double draw_line(cairo_t *cr, double y, double width)
{
	if (cr != NULL) {
		cairo_rectangle(cr, 0, (int)y + GAP, width + 2 * EDGE, 3);
		cairo_fill(cr);
	}
	return 2 * GAP + 3;
}

static double draw_item(cairo_t *cr, PangoContext *pango, const struct strip_item *item, double y,
                        double width)
{
	pango_context_set_language(pango, pango_language_from_string(item->language));
	if (item->kind == STRIP_BOX)
		return draw_box(cr, pango, item, y, width) + GAP;
	if (item->kind == STRIP_CODE)
		return draw_code(cr, item, y, width) + GAP;
	if (item->kind == STRIP_LINE)
		return draw_line(cr, y, width) + GAP;
	return draw_text(cr, pango, item, y, width) + GAP;
}

/* --- bitmaps ---------------------------------------------------------------------------------- */

static double height_of(PangoContext *pango, const struct strip *s, double width)
{
	double y = GAP;

	for (size_t i = 0; i < s->len; i++)
		y += draw_item(NULL, pango, &s->item[i], y, width);
	return y;
}

/* Converts 8-bit coverage to one bit per dot. */
static void to_one_bit(struct dots *d, const uint8_t *ink, size_t ink_stride, unsigned int width)
{
	for (size_t row = 0; row < d->rows; row++)
		for (size_t column = 0; column < width; column++)
			if (ink[row * ink_stride + column] >= DARK)
				d->bits[row * d->stride + column / 8] |= (uint8_t)(0x80 >> column % 8);
}

static enum status take_dots(struct dots *out, cairo_surface_t *paper, unsigned int width,
                             size_t rows)
{
	cairo_surface_flush(paper);
	out->stride = (width + 7) / 8;
	out->rows = rows;
	out->bits = alloc_zero(rows, out->stride);
	if (out->bits == NULL)
		return ST_NO_MEMORY;
	to_one_bit(out, cairo_image_surface_get_data(paper),
	           (size_t)cairo_image_surface_get_stride(paper), width);
	mem_wipe(cairo_image_surface_get_data(paper),
	         rows * (size_t)cairo_image_surface_get_stride(paper));
	return ST_OK;
}

static PangoContext *new_context(void)
{
	font_cache_restrict();
	return pango_font_map_create_context(pango_cairo_font_map_get_default());
}

enum status strip_dots(struct dots *out, const struct strip *s, unsigned int width)
{
	double inner = width - 2 * EDGE, y = GAP;
	PangoContext *pango = new_context();
	double high = height_of(pango, s, inner);
	cairo_surface_t *paper;
	cairo_t *cr;
	enum status st = ST_LIMIT;

	*out = (struct dots){ .bits = NULL };
	if (high > DRIVER_ROWS_MAX) {
		g_object_unref(pango);
		return ST_LIMIT;
	}
	paper = cairo_image_surface_create(CAIRO_FORMAT_A8, (int)width, (int)high + 1);
	cr = cairo_create(paper);
	for (size_t i = 0; i < s->len; i++)
		y += draw_item(cr, pango, &s->item[i], y, inner);
	st = cairo_status(cr) == CAIRO_STATUS_SUCCESS ?
	     take_dots(out, paper, width, (size_t)high + 1) : ST_NO_MEMORY;
	cairo_destroy(cr);
	cairo_surface_destroy(paper);
	g_object_unref(pango);
	return st;
}

void strip_dots_free(struct dots *d)
{
	if (d->bits != NULL)
		mem_wipe(d->bits, d->rows * d->stride);
	free(d->bits);
	d->bits = NULL;
}

bool strip_has_choices(const struct strip *s)
{
	for (size_t i = 0; i < s->len; i++)
		if (s->item[i].kind == STRIP_BOX)
			return true;
	return false;
}

/* --- PDF -------------------------------------------------------------------------------------- */

struct sink {
	uint8_t *bytes;
	size_t len, cap;
};

static cairo_status_t append_bytes(void *ctx, const unsigned char *data, unsigned int len)
{
	struct sink *k = ctx;

	if (k->len + len > k->cap) {
		size_t cap = 2 * (k->len + len);
		uint8_t *bigger = realloc(k->bytes, cap);

		if (bigger == NULL)
			return CAIRO_STATUS_NO_MEMORY;
		k->bytes = bigger;
		k->cap = cap;
	}
	memcpy(k->bytes + k->len, data, len);
	k->len += len;
	return CAIRO_STATUS_SUCCESS;
}

/* Draws the strip at the top left of the page, no wider than receipt paper, with a margin. */
static void draw_pages(cairo_t *cr, PangoContext *pango, const struct strip *s, double width,
                       double height)
{
	const double edge = width > 300 ? 36 : 4;
	double inner = (width - 2 * edge) / DOTS_TO_POINTS;
	double limit = (height - 2 * edge) / DOTS_TO_POINTS, y = 0;

	inner = inner > 576 ? 576 : inner;
	cairo_translate(cr, edge, edge);
	cairo_scale(cr, DOTS_TO_POINTS, DOTS_TO_POINTS);
	for (size_t i = 0; i < s->len; i++) {
		double high = draw_item(NULL, pango, &s->item[i], y, inner - 2 * EDGE);

		if (y > 0 && y + high > limit) {
			cairo_show_page(cr);
			y = 0;
		}
		y += draw_item(cr, pango, &s->item[i], y, inner - 2 * EDGE);
	}
	cairo_show_page(cr);
}

enum status strip_pdf(uint8_t **out, size_t *len, const struct strip *s, double width,
                      double height)
{
	struct sink sink = { .bytes = NULL };
	cairo_surface_t *pdf = cairo_pdf_surface_create_for_stream(append_bytes, &sink, width, height);
	cairo_t *cr = cairo_create(pdf);
	PangoContext *pango = new_context();
	cairo_status_t failed;

	draw_pages(cr, pango, s, width, height);
	g_object_unref(pango);
	failed = cairo_status(cr);
	cairo_destroy(cr);
	cairo_surface_finish(pdf);
	if (failed == CAIRO_STATUS_SUCCESS)
		failed = cairo_surface_status(pdf);
	cairo_surface_destroy(pdf);
	*out = sink.bytes;
	*len = sink.len;
	if (failed == CAIRO_STATUS_SUCCESS)
		return ST_OK;
	free(sink.bytes);
	*out = NULL;
	return ST_NO_MEMORY;
}
