/*
 * pdf_redline.c: strikes deleted words through, and underlines inserted ones.
 *
 * The marks around them are drawn too small to see. They stay in the text, so that it keeps its
 * meaning when it is copied or read aloud.
 */
#include "common/paper/pdf_impl.h"

#include "common/text/redline.h"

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
		apply(list, mark.is_deleted ? pango.attr_strikethrough_new(true) :
		      pango.attr_underline_new(PANGO_UNDERLINE_SINGLE), at + mark.words, at + mark.end);
		at += mark.end;
		apply(list, pango.attr_scale_new(MARK_SCALE), at, at + 1);
	}
	pango.layout_set_attributes(p->layout, list);
	pango.attr_list_unref(list);
}
