/*
 * raster.c: reduces an image by averaging the area that each new pixel covers.
 */
#include "tally-server/hosted/election/pictures/raster.h"

#include "common/base/alloc.h"

#include <stdlib.h>
#include <sys/param.h>

enum { ALPHA = 3, FULL = 255, INK = 128, CONTRAST = 45 };

/* A rectangle of the upright image. */
struct area {
	size_t left, top, width, height;
};

bool raster_allocate(struct raster *r, size_t width, size_t height)
{
	r->width = width;
	r->height = height;
	return (r->pixels = alloc_zero(width * height, RASTER_CHANNELS)) != NULL;
}

static bool is_transposed(const struct raster *r)
{
	return r->orientation >= 5 && r->orientation <= 8;
}

static const uint8_t *upright_pixel(const struct raster *r, size_t x, size_t y)
{
	const unsigned int o = r->orientation;
	size_t column = is_transposed(r) ? y : x, row = is_transposed(r) ? x : y;

	if (o == 2 || o == 3 || o == 7 || o == 8)
		column = r->width - 1 - column;
	if (o == 3 || o == 4 || o == 6 || o == 7)
		row = r->height - 1 - row;
	return r->pixels + RASTER_CHANNELS * (row * r->width + column);
}

/* The overlap of old pixel i and new pixel k when `from` pixels become `to`, in units of 1/to. */
static size_t overlap(size_t i, size_t k, size_t from, size_t to)
{
	return MIN((i + 1) * to, (k + 1) * from) - MAX(i * to, k * from);
}

static void average(struct raster *out, size_t x, size_t y, const struct raster *in, struct area a)
{
	uint64_t sum[RASTER_CHANNELS] = { 0 };

	for (size_t v = y * a.height / out->height; v * out->height < (y + 1) * a.height; v++)
		for (size_t u = x * a.width / out->width; u * out->width < (x + 1) * a.width; u++) {
			const uint8_t *pixel = upright_pixel(in, a.left + u, a.top + v);
			const uint64_t weight = overlap(u, x, a.width, out->width) *
			                        overlap(v, y, a.height, out->height);

			for (size_t c = 0; c < RASTER_CHANNELS; c++)
				sum[c] += weight * pixel[c];
		}
	for (size_t c = 0; c < RASTER_CHANNELS; c++)
		out->pixels[RASTER_CHANNELS * (y * out->width + x) + c] =
			(uint8_t)(sum[c] / (a.width * a.height));
}

bool raster_fit(struct raster *out, const struct raster *in, struct raster_frame frame)
{
	struct area a = { 0, 0, is_transposed(in) ? in->height : in->width,
	                  is_transposed(in) ? in->width : in->height };
	const size_t side = MIN(a.width, a.height);
	size_t width, height;

	if (frame.is_square)   /* a portrait has the face above its middle */
		a = (struct area){ (a.width - side) / 2, (a.height - side) / 4, side, side };
	width = MIN(MIN(a.width, frame.width), a.width * frame.height / a.height);
	height = MIN(MIN(a.height, frame.height), a.height * frame.width / a.width);
	out->orientation = 1;
	if (!raster_allocate(out, MAX(width, 1), MAX(height, 1)))
		return false;
	for (size_t y = 0; y < out->height; y++)
		for (size_t x = 0; x < out->width; x++)
			average(out, x, y, in, a);
	return true;
}

static bool is_outline(const struct raster *r, size_t i)
{
	const size_t around[] = { i - 1, i + 1, i - r->width, i + r->width };
	bool has_gap = false;

	for (size_t k = 0; k < sizeof(around) / sizeof(around[0]); k++)
		has_gap = has_gap || (around[k] < r->width * r->height &&
		                      r->pixels[RASTER_CHANNELS * around[k] + ALPHA] < INK);
	return has_gap && r->pixels[RASTER_CHANNELS * i + ALPHA] >= INK;
}

/* The first grey against which hardly more of the outline vanishes than against the best one. The
 * console's preview has the same rule (backgroundFor in picture_file.ts). */
static int logo_background(const struct raster *r)
{
	static const int GREYS[] = { FULL, 40, 150 };
	size_t outline = 0, lost[] = { 0, 0, 0 }, k;

	for (size_t i = 0; i < r->width * r->height; i++) {
		const uint8_t *p = r->pixels + RASTER_CHANNELS * i;

		if (!is_outline(r, i))
			continue;
		outline++;
		for (k = 0; k < sizeof(lost) / sizeof(lost[0]); k++)
			lost[k] += abs(p[0] - GREYS[k]) < CONTRAST && abs(p[1] - GREYS[k]) < CONTRAST &&
			           abs(p[2] - GREYS[k]) < CONTRAST;
	}
	for (k = 0; lost[k] > MIN(MIN(lost[0], lost[1]), lost[2]) + outline / 50;)
		k++;
	return GREYS[k];
}

void raster_flatten(struct raster *r, bool is_logo)
{
	const uint8_t *end = r->pixels + RASTER_CHANNELS * r->width * r->height;
	const int background = is_logo ? logo_background(r) : FULL;

	for (uint8_t *p = r->pixels; p < end; p += RASTER_CHANNELS) {
		for (size_t c = 0; p[ALPHA] != FULL && c < ALPHA; c++)
			p[c] = (uint8_t)((p[c] * p[ALPHA] + background * (FULL - p[ALPHA])) / FULL);
		p[ALPHA] = FULL;
	}
}
