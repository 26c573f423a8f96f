/*
 * pdf.c: creates a document and its pages, and draws lines, bars, QR codes and status icons.
 */
#include "common/paper/pdf_impl.h"

#include "common/base/thread.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- pages ----------------------------------------------------------------------------------- */

static void write_foot(struct pdf *p)
{
	struct pdf_type type = PDF_SOFT;
	double y = p->high - PDF_FOOT - 3;
	char number[128];

	if (p->about->foot == NULL)
		return;
	pdf_stripe(p);
	type.points = 8;
	(void)snprintf(number, sizeof(number),
	               words_in(p->language, WORDS("Page %u of %u")), p->page, p->pages);
	pdf_tag(p, "NonStruct");
	(void)pdf_write(p, PDF_MARGIN, y, pdf_wide(p) - 35, &type, p->about->foot);
	type.side = PDF_END;
	pdf_tag(p, "NonStruct");
	(void)pdf_write(p, PDF_MARGIN + pdf_wide(p) - 34, y, 34, &type, number);
}

static void end_page(struct pdf *p)
{
	static const struct pdf_type NOTE = { .points = 7, .is_soft = true };

	pdf_end_table(p);
	write_foot(p);
	if (p->has_substitute && p->about->kind == PDF_PAGES)
		(void)pdf_write(p, PDF_MARGIN, p->high - PDF_FOOT + 1, pdf_wide(p), &NOTE,
		                words_in(p->language, WORDS("Characters that could not be printed are "
		                                            "shown as question marks.")));
	p->has_substitute = false;
}

void pdf_reserve(struct pdf *p, struct pdf_reserve reserve)
{
	p->reserve = reserve;
}

void pdf_new_page(struct pdf *p)
{
	const struct pdf_reserve reserve = p->reserve;

	p->reserve = (struct pdf_reserve){ 0 };
	if (reserve.fill != NULL)
		reserve.fill(p, reserve.ctx);
	if (p->about->kind != PDF_PAGES)
		pdf_fail(p, ST_LIMIT, "");
	end_page(p);
	cairo.show_page(p->cr);
	p->page++;
	p->y = PDF_MARGIN;
	if (p->on_new_page != NULL)
		p->on_new_page(p, p->on_new_page_ctx);
}

void pdf_on_new_page(struct pdf *p, void (*draw)(struct pdf *p, void *ctx), void *ctx)
{
	p->on_new_page = draw;
	p->on_new_page_ctx = ctx;
}

unsigned int pdf_count_breaks(struct pdf *p, double y, void (*draw)(struct pdf *p, void *ctx),
                              void *ctx)
{
	cairo_surface_t *unseen = cairo.image_surface_create(CAIRO_FORMAT_A1, 1, 1);
	struct pdf trial = *p;

	trial.cr = cairo.create(unseen);
	trial.y = y;
	draw(&trial, ctx);
	cairo.destroy(trial.cr);
	cairo.surface_destroy(unseen);
	memcpy(p->recent, trial.recent, sizeof(p->recent));   /* the layouts are shared */
	return trial.page - p->page;
}

void pdf_need(struct pdf *p, double high)
{
	if (p->y + high > pdf_bottom(p) && p->y > PDF_MARGIN)
		pdf_new_page(p);
}

double pdf_page_width(const struct pdf *p)
{
	return p->wide;
}

double pdf_page_height(const struct pdf *p)
{
	return p->high;
}

double pdf_left(const struct pdf *p)
{
	(void)p;
	return PDF_MARGIN;
}

double pdf_wide(const struct pdf *p)
{
	return p->wide - 2 * PDF_MARGIN;
}

double pdf_bottom(const struct pdf *p)
{
	return p->high - PDF_MARGIN - p->reserve.high;
}

double pdf_y(const struct pdf *p)
{
	return p->y;
}

void pdf_set_y(struct pdf *p, double y)
{
	p->y = y;
}

void pdf_space(struct pdf *p, double high)
{
	p->y += high;
}

/* --- the document ---------------------------------------------------------------------------- */

void pdf_fail(struct pdf *p, enum status st, const char *text)
{
	if (p->st != ST_OK)
		return;
	p->st = st;
	(void)snprintf(p->quote, sizeof(p->quote), "%.60s", text);
}

bool pdf_is_mirrored(const char *language)
{
	static const char *const OF[] = { "ar", "ckb", "dv", "fa", "he", "ps", "sd", "ug", "ur", "yi" };
	size_t len = strcspn(language, "-");

	for (size_t i = 0; i < sizeof(OF) / sizeof(OF[0]); i++)
		if (strlen(OF[i]) == len && strncmp(OF[i], language, len) == 0)
			return true;
	return false;
}

void pdf_set_language(struct pdf *p, const char *language)
{
	PangoContext *context = pango.layout_get_context(p->layout);

	p->language = language;
	p->is_mirrored = pdf_is_mirrored(language);
	pango.context_set_language(context, pango.language_from_string(language));
	pango.context_set_base_dir(context, p->is_mirrored ? PANGO_DIRECTION_RTL : PANGO_DIRECTION_LTR);
	for (size_t i = 0; i < PDF_LAYOUTS; i++)
		pango.layout_context_changed(p->recent[i].layout);
}

/* With the first layout, newer versions of Pango start a permanent thread. It must block signals,
 * or it would receive those that a passphrase prompt defers until it has restored the terminal. */
static PangoLayout *create_layout(cairo_t *cr)
{
	const sigset_t before = thread_block_signals();
	PangoLayout *layout = pango.cairo_create_layout(cr);

	thread_restore_signals(&before);
	return layout;
}

static void begin(struct pdf *p, const struct pdf_about *about, FILE *into)
{
	static const struct {
		double wide, high;
	} SIZE[] = { [PDF_A4] = { 210, 297 }, [PDF_LETTER] = { 215.9, 279.4 },
	             [PDF_CARD] = { 203.2, 106.68 } };

	p->about = about;
	p->wide = SIZE[about->size].wide;
	p->high = SIZE[about->size].high;
	p->page = 1;
	p->y = PDF_MARGIN;
	pdf_open_surface(p, into);
	p->layout = create_layout(p->cr);
	pango.layout_set_wrap(p->layout, PANGO_WRAP_WORD_CHAR);
	pango.cairo_context_set_resolution(pango.layout_get_context(p->layout), 72);
	/* Rounding glyph positions to pixels would make the letter spacing uneven. */
	pango.context_set_round_glyph_positions(pango.layout_get_context(p->layout), FALSE);
	for (size_t i = 0; i < PDF_LAYOUTS; i++)
		p->recent[i].layout = i == 0 ? p->layout : pango.layout_copy(p->layout);
	pdf_set_language(p, about->language);
	cairo.tag_begin(p->cr, "Document", NULL);
}

static void end(struct pdf *p, FILE *into)
{
	end_page(p);
	cairo.tag_end(p->cr, "Document");
	cairo.show_page(p->cr);
	for (size_t i = 0; i < PDF_LAYOUTS; i++)
		glib.object_unref(p->recent[i].layout);
	pdf_close_surface(p, into);
	cairo.surface_destroy(p->logo);
}

static enum status explain(const struct pdf *p, struct fault *fault)
{
	if (p->page > 1 && p->about->kind != PDF_PAGES) {
		(void)fault_set(fault, p->st, "the content needs more than one page, so it does not fit in "
		                "a picture");
		fault_next(fault, "Make a PDF instead.");
	} else if (p->st == ST_NOT_FOUND) {
		(void)fault_set(fault, p->st, "no font on this computer has all the characters in \"%s\"",
		                p->quote);
		fault_next(fault, "Install one: apt install fonts-noto-core fonts-noto-cjk");
	} else if (p->st == ST_LIMIT) {
		(void)fault_set(fault, p->st, "\"%s\" is too long for a QR code", p->quote);
		fault_next(fault, "Shorten it.");
	} else {
		(void)fault_set(fault, p->st, "the document cannot be made: %s", fault_reason(p->st));
	}
	return p->st;
}

enum status pdf_make(uint8_t **out, size_t *len, const struct pdf_about *about,
                     void (*draw)(struct pdf *p, void *ctx), void *ctx, struct fault *fault)
{
	const int passes = about->foot == NULL ? 1 : 2;
	struct pdf p = { .pages = 0 };

	*out = NULL;
	pdf_load_libraries();
	for (int pass = 1; pass <= passes && p.st == ST_OK; pass++) {
		char *bytes = NULL;
		FILE *into = open_memstream(&bytes, len);

		if (into == NULL)
			return fault_set(fault, ST_NO_MEMORY, "the document cannot be made");
		p = (struct pdf){ .pages = p.page };
		begin(&p, about, into);
		draw(&p, ctx);
		end(&p, into);
		if (fclose(into) != 0)
			pdf_fail(&p, ST_NO_MEMORY, "");
		if (pass < passes || p.st != ST_OK)
			free(bytes);
		else
			*out = (uint8_t *)bytes;
	}
	if (p.st == ST_OK && about->kind == PDF_PAGES &&
	    (p.st = pdf_add_metadata(out, len, about->language, about->minutes)) != ST_OK) {
		free(*out);
		*out = NULL;
	}
	return p.st == ST_OK ? ST_OK : explain(&p, fault);
}

/* --- shapes ---------------------------------------------------------------------------------- */

double pdf_place(const struct pdf *p, double x, double wide)
{
	return (p->is_mirrored ? p->wide - x - wide : x) * PDF_MM;
}

void pdf_bar(struct pdf *p, double x, double y, double wide, double high, double grey)
{
	cairo.set_source_rgb(p->cr, grey, grey, grey);
	cairo.rectangle(p->cr, pdf_place(p, x, wide), y * PDF_MM, wide * PDF_MM, high * PDF_MM);
	cairo.fill(p->cr);
}

void pdf_set_colour(struct pdf *p, uint32_t colour)
{
	cairo.set_source_rgb(p->cr, (colour >> 16) / 255.0, (colour >> 8 & 255) / 255.0,
	                     (colour & 255) / 255.0);
}

uint32_t pdf_accent(const struct pdf *p)
{
	return p->about->accent != 0 ? p->about->accent : design_colour("accent");
}

void pdf_stripe(struct pdf *p)
{
	pdf_colour_bar(p, PDF_MARGIN, 10, pdf_wide(p), 1.3, pdf_accent(p));
}

void pdf_colour_bar(struct pdf *p, double x, double y, double wide, double high, uint32_t colour)
{
	pdf_set_colour(p, colour);
	cairo.rectangle(p->cr, pdf_place(p, x, wide), y * PDF_MM, wide * PDF_MM, high * PDF_MM);
	cairo.fill(p->cr);
}

void pdf_line(struct pdf *p, double x, double y, double to_x, double to_y, double thick)
{
	cairo.set_source_rgb(p->cr, 0, 0, 0);
	cairo.set_line_width(p->cr, thick * PDF_MM);
	cairo.move_to(p->cr, pdf_place(p, x, 0), y * PDF_MM);
	cairo.line_to(p->cr, pdf_place(p, to_x, 0), to_y * PDF_MM);
	cairo.stroke(p->cr);
}

void pdf_dashes(struct pdf *p, double x, double y, double to_x, double to_y)
{
	static const double dash[] = { 3, 3 };

	cairo.set_dash(p->cr, dash, 2, 0);
	pdf_line(p, x, y, to_x, to_y, 0.2);
	cairo.set_dash(p->cr, NULL, 0, 0);
}

/* Draws a QR code's dark modules.  The caller has scaled cr so that one unit is one module. */
static void draw_modules(cairo_t *cr, const struct qr *code)
{
	for (int row = 0; row < code->side; row++)
		for (int from = 0, to; from < code->side; from = to + 1) {
			for (to = from; qr_is_dark(code, to, row); to++)
				;
			if (to > from)
				cairo.rectangle(cr, from, row, to - from, 1);
		}
	cairo.fill(cr);
}

/* Draws a QR code as a one-bit image rather than as rectangles.  This halves the size of a PDF of
 * voting cards. */
static void mask_modules(cairo_t *cr, const struct qr *code)
{
	cairo_surface_t *mask = cairo.image_surface_create(CAIRO_FORMAT_A1, code->side, code->side);
	cairo_t *on_mask = cairo.create(mask);
	cairo_pattern_t *pattern = cairo.pattern_create_for_surface(mask);

	cairo.set_antialias(on_mask, CAIRO_ANTIALIAS_NONE);
	draw_modules(on_mask, code);
	cairo.destroy(on_mask);
	cairo.pattern_set_filter(pattern, CAIRO_FILTER_NEAREST);   /* keeps the edges sharp */
	cairo.mask(cr, pattern);
	cairo.pattern_destroy(pattern);
	cairo.surface_destroy(mask);
}

void pdf_qr(struct pdf *p, double x, double y, double side, const char *text)
{
	struct qr code;
	enum status st = qr_text(&code, text, QR_RECOVERS_15);
	double module;

	if (st != ST_OK) {
		pdf_fail(p, st, text);
		return;
	}
	module = side * PDF_MM / (code.side + 2 * QR_QUIET);
	cairo.save(p->cr);
	cairo.translate(p->cr, pdf_place(p, x, side) + QR_QUIET * module,
	                y * PDF_MM + QR_QUIET * module);
	cairo.scale(p->cr, module, module);
	cairo.set_source_rgb(p->cr, 0, 0, 0);
	if (p->about->kind == PDF_PAGES)
		mask_modules(p->cr, &code);
	else
		draw_modules(p->cr, &code);   /* browsers would blur a scaled image */
	cairo.restore(p->cr);
}

static void draw_strokes(cairo_t *cr, const double (*from_to)[4], size_t len)
{
	for (size_t i = 0; i < len; i++) {
		cairo.move_to(cr, from_to[i][0], from_to[i][1]);
		cairo.line_to(cr, from_to[i][2], from_to[i][3]);
	}
}

/* Adds the path of the symbol inside a status icon. */
static void draw_sign(cairo_t *cr, enum pdf_mark mark)
{
	static const double CROSS[][4] = { { 30, 30, 70, 70 }, { 70, 30, 30, 70 } };
	static const double DASH[][4] = { { 28, 50, 72, 50 } };

	switch (mark) {
	case PDF_YES:
		cairo.move_to(cr, 28, 52);
		cairo.line_to(cr, 44, 68);
		cairo.line_to(cr, 73, 35);
		return;
	case PDF_NO:
		draw_strokes(cr, CROSS, 2);
		return;
	case PDF_NEITHER:
		draw_strokes(cr, DASH, 1);
		return;
	case PDF_UNSURE:
		cairo.move_to(cr, 37, 42);
		cairo.curve_to(cr, 37, 24, 64, 24, 64, 41);
		cairo.curve_to(cr, 64, 51, 50, 50, 50, 63);
		cairo.move_to(cr, 50, 69);
		cairo.line_to(cr, 50, 79);
		return;
	}
}

static void draw_shape(cairo_t *cr, enum pdf_mark mark)
{
	static const double DIAMOND[][2] = { { 50, 0 }, { 100, 50 }, { 50, 100 }, { 0, 50 } };

	cairo.new_path(cr);
	if (mark == PDF_NO)
		cairo.rectangle(cr, 4, 4, 92, 92);
	else if (mark == PDF_UNSURE)
		for (int i = 0; i < 4; i++)
			cairo.line_to(cr, DIAMOND[i][0], DIAMOND[i][1]);
	else
		cairo.arc(cr, 50, 50, mark == PDF_NEITHER ? 44 : 50, 0, 2 * G_PI);
}

/* The icons match those on the result page.  They are drawn in a 100 by 100 coordinate system. */
void pdf_mark(struct pdf *p, double x, double y, double side, enum pdf_mark mark)
{
	cairo_t *cr = p->cr;

	cairo.save(cr);
	cairo.translate(cr, pdf_place(p, x, side), y * PDF_MM);
	cairo.scale(cr, side * PDF_MM / 100, side * PDF_MM / 100);
	pdf_set_colour(p, design_colour(mark == PDF_YES ? "yes" : mark == PDF_NO ? "no" : "ink"));
	cairo.set_line_width(cr, 11);
	draw_shape(cr, mark);
	if (mark == PDF_NEITHER) {
		cairo.stroke(cr);
	} else {
		cairo.fill(cr);
		cairo.set_source_rgb(cr, 1, 1, 1);
	}
	draw_sign(cr, mark);
	cairo.stroke(cr);
	cairo.restore(cr);
}
