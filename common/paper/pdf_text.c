/*
 * pdf_text.c: lays out and draws text with Pango.
 *
 * Alignment follows the page's direction, not the text's: an Arabic name in an English list is
 * aligned on the left.
 */
#include "common/paper/pdf_impl.h"

#include "common/text/redline.h"

#include <string.h>

const struct pdf_type PDF_TITLE = { .points = 20, .is_bold = true };
const struct pdf_type PDF_HEADING = { .points = 13, .is_bold = true };
const struct pdf_type PDF_TEXT = { .points = 10 };
const struct pdf_type PDF_STRONG = { .points = 10, .is_bold = true };
const struct pdf_type PDF_SOFT = { .points = 9, .is_soft = true };
const struct pdf_type PDF_CODE = { .points = 11, .is_code = true };

enum { POINTS_MIN = 5 };

/* Pango sorts all installed fonts again for each size, which takes several milliseconds.
 * So text is laid out in this one size, and scaled when it is drawn. */
enum { LAYOUT_POINTS = 20 };

static double scale(const struct pdf *p)
{
	return p->type.points / LAYOUT_POINTS;
}

static double units_per_mm(const struct pdf *p)
{
	return PDF_MM * PANGO_SCALE / scale(p);
}

/* Pango swaps left and right alignment for a paragraph whose direction differs from the page's.
 * This compensates for that. */
static PangoAlignment alignment(const struct pdf *p, enum pdf_side side)
{
	PangoLayoutLine *line = pango.layout_get_line_readonly(p->layout, 0);
	bool from_right = pango.layout_line_get_resolved_direction(line) == PANGO_DIRECTION_RTL;
	bool is_turned = from_right != p->is_mirrored, to_right = (side == PDF_END) != p->is_mirrored;

	if (side == PDF_MIDDLE)
		return PANGO_ALIGN_CENTER;
	return to_right != is_turned ? PANGO_ALIGN_RIGHT : PANGO_ALIGN_LEFT;
}

/*
 * Deleted words are struck through, and inserted ones underlined.  The marks around them are drawn
 * too small to see.  They stay in the text, so that it keeps its meaning when it is copied or read
 * aloud.
 */
static const double MARK_SCALE = 0.004;

static void apply(PangoAttrList *list, PangoAttribute *attribute, size_t start, size_t end)
{
	attribute->start_index = (unsigned int)start;
	attribute->end_index = (unsigned int)end;
	pango.attr_list_insert(list, attribute);
}

void pdf_set_text(struct pdf *p, const char *text, int len)
{
	PangoAttrList *list = pango.attr_list_new();
	struct redline mark;

	pango.layout_set_text(p->layout, text, len);
	text = pango.layout_get_text(p->layout);
	/* With an "ffi" ligature, a search for "office" would fail. */
	pango.attr_list_insert(list, pango.attr_font_features_new("liga=0, clig=0, dlig=0"));
	for (size_t at = 0; text[at] != '\0'; at++) {
		if (!redline_at(&mark, text + at))
			continue;
		apply(list, pango.attr_scale_new(MARK_SCALE), at, at + mark.words);
		apply(list,
		      mark.is_deleted ? pango.attr_strikethrough_new(true) :
		                        pango.attr_underline_new(PANGO_UNDERLINE_SINGLE),
		      at + mark.words, at + mark.end);
		at += mark.end;
		apply(list, pango.attr_scale_new(MARK_SCALE), at, at + 1);
	}
	pango.layout_set_attributes(p->layout, list);
	pango.attr_list_unref(list);
}

static void set_font(struct pdf *p, const struct pdf_type *type)
{
	PangoFontDescription *font = pango.font_description_from_string(
		type->is_code ? "Noto Sans Mono, DejaVu Sans Mono, monospace" :
		"Noto Sans, Noto Sans Arabic, DejaVu Sans, sans-serif");

	pango.font_description_set_size(font, LAYOUT_POINTS * PANGO_SCALE);
	pango.font_description_set_weight(font, type->is_bold ? PANGO_WEIGHT_BOLD :
	                                  PANGO_WEIGHT_NORMAL);
	pango.layout_set_font_description(p->layout, font);
	pango.font_description_free(font);
}

static bool has_text(const struct pdf_layout *l, int width, const struct pdf_type *type,
                     const char *text)
{
	return l->is_bold == type->is_bold && l->is_code == type->is_code &&
	       pango.layout_get_width(l->layout) == width &&
	       strcmp(pango.layout_get_text(l->layout), text) == 0;
}

/* Makes p->layout the recent layout that already has this text, or else reuses the oldest.  Shaping
 * the same texts again would take half the time of printing voting cards. */
static void choose_layout(struct pdf *p, int width, const struct pdf_type *type, const char *text)
{
	struct pdf_layout found;
	size_t i = 0;

	while (i + 1 < PDF_LAYOUTS && !has_text(&p->recent[i], width, type, text))
		i++;
	found = p->recent[i];
	memmove(&p->recent[1], &p->recent[0], i * sizeof(found));
	p->recent[0] = (struct pdf_layout){ found.layout, type->is_bold, type->is_code };
	p->layout = found.layout;
	if (has_text(&found, width, type, text))
		return;
	set_font(p, type);
	pango.layout_set_width(p->layout, width);
	pdf_set_text(p, text, -1);
}

/* Lays out a text and returns its height. */
static double set(struct pdf *p, double wide, const struct pdf_type *type, const char *text)
{
	int high;

	p->type = *type;
	choose_layout(p, (int)(wide * units_per_mm(p)), type, text);
	if (pango.layout_get_unknown_glyphs_count(p->layout) > 0) {
		if (p->about->needs_all_fonts)
			pdf_fail(p, ST_NOT_FOUND, text);
		pdf_substitute(p);
	}
	if (alignment(p, type->side) != pango.layout_get_alignment(p->layout))
		pango.layout_set_alignment(p->layout, alignment(p, type->side));
	pango.layout_get_size(p->layout, NULL, &high);
	return high / units_per_mm(p);
}

double pdf_measure(struct pdf *p, double wide, const struct pdf_type *type, const char *text)
{
	return p->st != ST_OK ? 0 : set(p, wide, type, text);
}

double pdf_baseline(const struct pdf *p)
{
	return pango.layout_get_baseline(p->layout) / units_per_mm(p);
}

double pdf_write(struct pdf *p, double x, double y, double wide, const struct pdf_type *type,
                 const char *text)
{
	double high = pdf_measure(p, wide, type, text);

	if (p->st != ST_OK)
		return 0;
	if (strcmp(pango.layout_get_text(p->layout), text) != 0)
		p->has_substitute = true;
	if (p->tag == NULL)
		pdf_end_table(p);
	cairo.tag_begin(p->cr, p->tag == NULL ? "P" : p->tag, NULL);
	/* Ordinary text is pure black, which printers do not dither. */
	pdf_set_colour(p, type == &PDF_HEADING ? pdf_accent(p) :
	                  type->is_red ? design_colour("no") :
	                  type->is_soft ? design_colour("soft") : 0);
	cairo.move_to(p->cr, pdf_place(p, x, wide), y * PDF_MM);
	cairo.save(p->cr);
	cairo.scale(p->cr, scale(p), scale(p));
	pango.cairo_show_layout(p->cr, p->layout);
	cairo.restore(p->cr);
	cairo.tag_end(p->cr, p->tag == NULL ? "P" : p->tag);
	p->tag = NULL;
	return high;
}

double pdf_fit(struct pdf *p, double x, double y, double wide, double high,
               const struct pdf_type *type, const char *text)
{
	struct pdf_type fitting = *type;

	while (fitting.points >= POINTS_MIN && pdf_measure(p, wide, &fitting, text) > high)
		fitting.points *= 0.93;
	if (fitting.points >= POINTS_MIN)
		return pdf_write(p, x, y, wide, &fitting, text);
	fitting.points = POINTS_MIN;
	(void)pdf_measure(p, wide, &fitting, text);
	pango.layout_set_height(p->layout, (int)(high * units_per_mm(p)));
	pango.layout_set_ellipsize(p->layout, PANGO_ELLIPSIZE_END);
	high = pdf_write(p, x, y, wide, &fitting, text);
	pango.layout_set_height(p->layout, -1);
	pango.layout_set_ellipsize(p->layout, PANGO_ELLIPSIZE_NONE);
	return high;
}
