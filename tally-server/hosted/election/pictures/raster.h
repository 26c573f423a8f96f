/*
 * raster.h: an image in memory, and how it is turned, cropped and reduced.
 */
#ifndef KALPIS_HOST_PICTURES_RASTER_H
#define KALPIS_HOST_PICTURES_RASTER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { RASTER_CHANNELS = 4 };   /* red, green, blue and alpha */

struct raster {
	size_t width, height;
	unsigned int orientation;   /* as in Exif; values other than 2 to 8 mean upright */
	uint8_t *pixels;            /* row by row; the owner frees them */
};

struct raster_frame {
	size_t width, height;
	bool is_square;   /* crop the image, instead of keeping its proportions */
};

/* Sets the size and allocates the pixels. These two return false if memory runs out. */
bool raster_allocate(struct raster *r, size_t width, size_t height);
/* Makes an upright copy that fits the frame. It never enlarges. */
bool raster_fit(struct raster *out, const struct raster *in, struct raster_frame frame);
/* Removes transparency. The background is white, unless a logo would vanish on white. */
void raster_flatten(struct raster *r, bool is_logo);

#endif
