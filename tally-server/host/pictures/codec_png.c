/*
 * codec_png.c: PNG, through libpng's simplified API.
 */
#include "tally-server/host/pictures/codec.h"

#include "common/base/library.h"

#include <png.h>

enum { MEGAPIXELS = 40 };

#define PNG_FUNCTIONS(F) \
	F(png_, image_begin_read_from_memory) F(png_, image_finish_read) F(png_, image_write_to_stdio)
static LIBRARY_TABLE(png_functions, PNG_FUNCTIONS) png;

static void load(void)
{
	LIBRARY_LOAD(png, PNG_FUNCTIONS, "libpng16.so.16");
}

static enum status decode(struct raster *out, const uint8_t *bytes, size_t len, size_t side_min)
{
	png_image image = { .version = PNG_IMAGE_VERSION };

	(void)side_min;
	if (!png.image_begin_read_from_memory(&image, bytes, len))
		return ST_FORMAT;
	if ((uint64_t)image.width * image.height > MEGAPIXELS * UINT64_C(1000000) ||
	    !raster_allocate(out, image.width, image.height))
		return ST_LIMIT;
	image.format = PNG_FORMAT_RGBA;
	image.flags |= PNG_IMAGE_FLAG_16BIT_sRGB;   /* as browsers assume */
	if (!png.image_finish_read(&image, NULL, out->pixels, 0, NULL))
		return ST_FORMAT;
	raster_flatten(out);
	return ST_OK;
}

static bool encode(FILE *f, const struct raster *in)
{
	png_image image = { .version = PNG_IMAGE_VERSION, .format = PNG_FORMAT_RGBA,
	                    .width = (png_uint_32)in->width, .height = (png_uint_32)in->height };

	return png.image_write_to_stdio(&image, f, 0, in->pixels, 0, NULL) != 0;
}

const struct codec CODEC_PNG = { "\x89PNG", MEGAPIXELS, load, decode, encode };
