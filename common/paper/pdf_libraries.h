/*
 * pdf_libraries.h: the functions of cairo, Pango, GLib and libpng that pdf.h needs
 * (common/base/library.h).
 */
#ifndef KALPIS_PAPER_PDF_LIBRARIES_H
#define KALPIS_PAPER_PDF_LIBRARIES_H

#include "common/base/library.h"

#include <cairo-pdf.h>
#include <cairo-svg.h>
#include <pango/pangocairo.h>
#include <png.h>

#define CAIRO_FUNCTIONS(F) \
	F(cairo_, arc) F(cairo_, create) F(cairo_, curve_to) F(cairo_, destroy) F(cairo_, fill) \
	F(cairo_, image_surface_create) F(cairo_, line_to) F(cairo_, mask) F(cairo_, move_to) \
	F(cairo_, new_path) F(cairo_, paint) F(cairo_, pattern_create_for_surface) \
	F(cairo_, pattern_destroy) F(cairo_, pattern_set_filter) \
	F(cairo_, pdf_surface_create_for_stream) F(cairo_, pdf_surface_restrict_to_version) \
	F(cairo_, pdf_surface_set_metadata) F(cairo_, rectangle) F(cairo_, restore) F(cairo_, save) \
	F(cairo_, scale) F(cairo_, set_antialias) F(cairo_, set_dash) F(cairo_, set_line_width) \
	F(cairo_, set_source_rgb) F(cairo_, show_page) F(cairo_, status) F(cairo_, stroke) \
	F(cairo_, surface_destroy) F(cairo_, surface_finish) F(cairo_, surface_set_device_scale) \
	F(cairo_, surface_status) F(cairo_, surface_flush) F(cairo_, image_surface_get_data) \
	F(cairo_, image_surface_get_height) F(cairo_, image_surface_get_stride) \
	F(cairo_, image_surface_get_width) \
	F(cairo_, svg_surface_create_for_stream) F(cairo_, tag_begin) F(cairo_, tag_end) \
	F(cairo_, image_surface_create_from_png_stream) F(cairo_, set_source_surface) \
	F(cairo_, translate)

#define PANGO_FUNCTIONS(F) \
	F(pango_, attr_font_features_new) F(pango_, attr_list_insert) F(pango_, attr_list_new) \
	F(pango_, attr_scale_new) F(pango_, attr_strikethrough_new) F(pango_, attr_underline_new) \
	F(pango_, attr_list_unref) F(pango_, cairo_context_set_resolution) \
	F(pango_, cairo_create_layout) F(pango_, cairo_show_layout) F(pango_, context_set_base_dir) \
	F(pango_, context_set_language) F(pango_, context_set_round_glyph_positions) \
	F(pango_, font_description_free) F(pango_, font_description_from_string) \
	F(pango_, font_description_set_size) F(pango_, font_description_set_weight) \
	F(pango_, language_from_string) F(pango_, layout_context_changed) F(pango_, layout_copy) \
	F(pango_, layout_get_alignment) F(pango_, layout_get_baseline) F(pango_, layout_get_context) \
	F(pango_, layout_get_line_readonly) F(pango_, layout_get_lines_readonly) \
	F(pango_, layout_get_size) F(pango_, layout_get_text) \
	F(pango_, layout_get_unknown_glyphs_count) F(pango_, layout_get_width) \
	F(pango_, layout_line_get_resolved_direction) F(pango_, layout_set_alignment) \
	F(pango_, layout_set_attributes) F(pango_, layout_set_ellipsize) \
	F(pango_, layout_set_font_description) F(pango_, layout_set_height) F(pango_, layout_set_text) \
	F(pango_, layout_set_width) F(pango_, layout_set_wrap)

#define GLIB_FUNCTIONS(F) \
	F(g_, free) F(g_, malloc0_n) F(g_, object_unref) F(g_, strchomp) F(g_, strdup) \
	F(g_, strdup_vprintf) F(g_, strndup)

#define LIBPNG_FUNCTIONS(F) F(png_, image_write_to_stdio)

extern LIBRARY_TABLE(cairo_functions, CAIRO_FUNCTIONS) cairo;
extern LIBRARY_TABLE(pango_functions, PANGO_FUNCTIONS) pango;
extern LIBRARY_TABLE(glib_functions, GLIB_FUNCTIONS) glib;
extern LIBRARY_TABLE(libpng_functions, LIBPNG_FUNCTIONS) libpng;

void pdf_load_libraries(void);

#endif
