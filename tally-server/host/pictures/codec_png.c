/*
 * codec_png.c: PNG, through libpng's simplified API.
 */
#include "tally-server/host/pictures/codec.h"

#include "common/base/library.h"
#include "tally-server/host/pictures/exif.h"

#include <png.h>
#include <string.h>
#include <sys/param.h>

enum { MEGAPIXELS = 40, SIGNATURE_BYTES = 8 };
enum { CHUNK_TYPE_AT = 4, CHUNK_DATA_AT = 8, CHUNK_OVERHEAD = 12 };

#define PNG_FUNCTIONS(F) \
	F(png_, image_begin_read_from_memory) F(png_, image_finish_read) F(png_, image_write_to_stdio)
static LIBRARY_TABLE(png_functions, PNG_FUNCTIONS) png;

static void load(void)
{
	LIBRARY_LOAD(png, PNG_FUNCTIONS, "libpng16.so.16");
	exif_load();
}

/* The simplified API gives no access to chunks. PNG stores Exif data without their header. */
static unsigned int orientation_of(const uint8_t *bytes, size_t len)
{
	static uint8_t exif[UINT16_MAX] = EXIF_HEADER;
	size_t size;

	for (size_t at = SIGNATURE_BYTES; at + CHUNK_OVERHEAD <= len; at += CHUNK_OVERHEAD + size) {
		if ((size = png_get_uint_32(bytes + at)) > len - at - CHUNK_OVERHEAD)
			break;
		if (memcmp(bytes + at + CHUNK_TYPE_AT, "eXIf", strlen("eXIf")) == 0) {
			size = MIN(size, sizeof(exif) - sizeof(EXIF_HEADER));
			memcpy(exif + sizeof(EXIF_HEADER), bytes + at + CHUNK_DATA_AT, size);
			return exif_orientation(exif, sizeof(EXIF_HEADER) + size);
		}
	}
	return 0;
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
	out->orientation = orientation_of(bytes, len);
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
