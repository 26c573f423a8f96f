/*
 * brand.c: encodes a brand, and derives accents that keep their contrast. voter-client/web/src/
 * accent.ts computes the same accents.
 */
#include "common/office/brand.h"

#include "common/base/reader.h"
#include "common/text/hex.h"
#include "crypto/base64.h"
#include "crypto/hash.h"

#include <string.h>

enum { HAS_COLOUR = 1 << 24, BLACK = 0, WHITE = 255, STEPS = 50 };

/* Limits of luminance that give 5.5:1 on the light page, and 6:1 on the dark one. */
static const double LIGHT_MAX = 0.13, DARK_MIN = 0.35;

bool brand_set_colour(struct brand *b, const char *text)
{
	uint8_t rgb[3];

	if (text[0] != '#' || strlen(text) != 7 || hex_decode_typed(rgb, 3, text + 1, 6) != ST_OK)
		return false;
	b->has_colour = true;
	b->colour = (uint32_t)(rgb[0] << 16 | rgb[1] << 8 | rgb[2]);
	return true;
}

void brand_encode(struct writer *w, const struct brand *b)
{
	writer_u32(w, b != NULL && b->has_colour ? HAS_COLOUR | b->colour : 0);
	if (b != NULL)
		writer_bytes(w, b->logo, b->logo_len);
}

enum status brand_decode(struct brand *out, const uint8_t *bytes, size_t len)
{
	struct reader r;
	uint32_t head;

	reader_init(&r, bytes, len);
	if (len > BRAND_WIRE_BYTES || reader_u32(&r, &head) != ST_OK ||
	    (head != 0 && head / HAS_COLOUR != 1))
		return ST_FORMAT;
	out->has_colour = head != 0;
	out->colour = head % HAS_COLOUR;
	out->logo_len = reader_left(&r);
	return reader_bytes(&r, out->logo, out->logo_len);
}

bool brand_matches(const struct brand *b, const struct manifest *m)
{
	uint8_t digest[HASH256_BYTES];

	if (b == NULL || b->logo_len == 0)
		return true;
	hash256(digest, b->logo, b->logo_len);
	return m->logo != NULL && memcmp(digest, m->logo, sizeof(digest)) == 0;
}

bool brand_logo_size(const struct brand *b, uint32_t *width, uint32_t *height)
{
	static const char START[] = "\x89PNG\r\n\x1a\n\0\0\0\rIHDR";
	struct reader r;

	if (b == NULL)
		return false;
	reader_init(&r, b->logo, b->logo_len);
	return reader_magic(&r, START, sizeof(START) - 1) == ST_OK && reader_u32(&r, width) == ST_OK &&
	       reader_u32(&r, height) == ST_OK && *width > 0 && *width <= BRAND_LOGO_WIDTH &&
	       *height > 0 && *height <= BRAND_LOGO_HEIGHT;
}

/* --- accents ---------------------------------------------------------------------------------- */

/* sRGB's transfer function, approximated within 0.003 so that no program needs libm for it. */
static double linear(uint32_t channel)
{
	const double x = (channel & 0xff) / 255.0;

	return x * (x * (x * 0.305 + 0.682) + 0.013);
}

/* The relative luminance of WCAG 2. */
static double luminance(uint32_t colour)
{
	return 0.2126 * linear(colour >> 16) + 0.7152 * linear(colour >> 8) + 0.0722 * linear(colour);
}

/* Mixes in as little of `target`, black or white, as the contrast needs. */
static uint32_t adjust(uint32_t colour, uint32_t target)
{
	uint32_t mixed = 0;

	for (uint32_t step = 0; step <= STEPS; step++) {
		mixed = 0;
		for (unsigned int shift = 0; shift < 24; shift += 8)
			mixed |= (((colour >> shift & 0xff) * (STEPS - step) + target * step) / STEPS) << shift;
		if (target == BLACK ? luminance(mixed) <= LIGHT_MAX : luminance(mixed) >= DARK_MIN)
			break;
	}
	return mixed;
}

uint32_t brand_accent(const struct brand *b, uint32_t usual)
{
	return b != NULL && b->has_colour ? adjust(b->colour, BLACK) : usual;
}

bool brand_shows_name(const struct brand *b)
{
	uint32_t width, height;

	return brand_logo_size(b, &width, &height) && 2 * width >= 5 * height;
}

/* --- HTML ------------------------------------------------------------------------------------- */

void brand_put_style(FILE *f, const struct brand *b)
{
	if (b != NULL && b->has_colour)
		(void)fprintf(f, "<style>:root{--accent:#%06x;--accent-dark:#%06x}</style>\n",
		              adjust(b->colour, BLACK), adjust(b->colour, WHITE));
}

void brand_put_logo(FILE *f, const struct brand *b)
{
	char text[BASE64_CHARS(BRAND_LOGO_BYTES)];

	if (b == NULL || b->logo_len == 0)
		return;
	base64_encode(text, b->logo, b->logo_len);
	(void)fprintf(f, "<img class=\"logo%s\" alt=\"\" src=\"data:image/png;base64,%s\">",
	              brand_shows_name(b) ? " named" : "", text);
}
