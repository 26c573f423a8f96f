/*
 * pdf_fonts.c: finds the characters that no installed font has, and replaces them.
 */
#include "common/paper/pdf_impl.h"

#include <stdlib.h>
#include <string.h>

enum { BEYOND_LATIN = 0xc9 };   /* the first byte of U+0240 */

/* Sets is_missing at the byte offset of each cluster that has an unknown glyph, and is_start at
 * that of every cluster. */
static void find_clusters(bool *is_start, bool *is_missing, PangoLayout *layout)
{
	for (const GSList *l = pango.layout_get_lines_readonly(layout); l != NULL; l = l->next)
		for (const GSList *r = ((PangoLayoutLine *)l->data)->runs; r != NULL; r = r->next) {
			const PangoGlyphItem *run = r->data;

			is_start[run->item->offset + run->item->length] = true;
			for (int i = 0; i < run->glyphs->num_glyphs; i++) {
				const int at = run->item->offset + run->glyphs->log_clusters[i];

				is_start[at] = true;
				if ((run->glyphs->glyphs[i].glyph & PANGO_GLYPH_UNKNOWN_FLAG) != 0)
					is_missing[at] = true;
			}
		}
}

void pdf_substitute(struct pdf *p)
{
	char *text = glib.strdup(pango.layout_get_text(p->layout));
	const size_t size = strlen(text) + 1;
	bool *is_start = glib.malloc0_n(size, 2 * sizeof(bool)), *is_missing = is_start + size;
	bool is_dropped = false;
	int len = 0;

	find_clusters(is_start, is_missing, p->layout);
	for (size_t i = 0; i + 1 < size; i++) {
		if (is_start[i])
			is_dropped = is_missing[i];
		if (is_missing[i])
			text[len++] = '?';
		else if (!is_dropped)
			text[len++] = text[i];
	}
	pdf_set_text(p, text, len);
	glib.free(is_start);
	glib.free(text);
}

static void measure(struct pdf *p, void *text)
{
	(void)pdf_measure(p, pdf_wide(p), &PDF_TEXT, text);
}

bool pdf_has_fonts(const char *text, size_t len)
{
	const struct pdf_about about = { .kind = PDF_SVG, .title = "", .language = "en",
	                                 .needs_all_fonts = true };
	struct fault ignored;
	uint8_t *bytes = NULL;
	size_t at = 0, size;
	char *copy;
	enum status st;

	/* Latin letters, quotation marks and dashes (U+2000 to U+203F) are assumed to have a font. */
	while (at < len && ((unsigned char)text[at] < BEYOND_LATIN ||
	                    (at + 1 < len && memcmp(text + at, "\xe2\x80", 2) == 0)))
		at++;
	if (at == len)
		return true;
	pdf_load_libraries();
	copy = glib.strndup(text, len);
	st = pdf_make(&bytes, &size, &about, measure, copy, &ignored);
	free(bytes);
	glib.free(copy);
	return st != ST_NOT_FOUND;
}
