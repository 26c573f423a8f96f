/*
 * brand.h: an organisation's logo and colour (docs/spec/remote.md 5.3).
 *
 * The manifest signs the logo's hash, but not the colour. A const brand may be NULL, which stands
 * for one with neither.
 */
#ifndef KALPIS_OFFICE_BRAND_H
#define KALPIS_OFFICE_BRAND_H

#include "common/base/writer.h"
#include "common/define/manifest.h"

#include <stdio.h>

enum { BRAND_LOGO_WIDTH = 480, BRAND_LOGO_HEIGHT = 160 };   /* at most, in pixels */
enum { BRAND_LOGO_BYTES = 40 << 10, BRAND_WIRE_BYTES = 4 + BRAND_LOGO_BYTES };

struct brand {
	bool has_colour;
	uint32_t colour;                  /* 0xRRGGBB, as the organiser chose it */
	size_t logo_len;
	uint8_t logo[BRAND_LOGO_BYTES];   /* a PNG file */
};

/* Returns false, and changes nothing, unless the text is like "#1a6b4f". */
bool brand_set_colour(struct brand *b, const char *text);
void brand_encode(struct writer *w, const struct brand *b);
MUST_USE enum status brand_decode(struct brand *out, const uint8_t *bytes, size_t len);
/* True if it has no logo, or the one that the manifest signs. */
bool brand_matches(const struct brand *b, const struct manifest *m);
/* Reads the logo's size in pixels from its header. False without a logo of an allowed size. */
bool brand_logo_size(const struct brand *b, uint32_t *width, uint32_t *height);

/* A wide logo is taken to spell out the organisation's name, so the name is not shown beside it. */
bool brand_shows_name(const struct brand *b);

/* The colour, darkened as far as text on white needs; `usual` if there is none. */
uint32_t brand_accent(const struct brand *b, uint32_t usual);
/* Writes a <style> element that overrides the accents. It must follow the design tokens. */
void brand_put_style(FILE *f, const struct brand *b);
/* Writes an <img class="logo"> with a data URL. */
void brand_put_logo(FILE *f, const struct brand *b);

#endif
