/*
 * codec_png.c: PNG, through libpng's simplified API.
 */
#include "tally-server/hosted/election/pictures/codec.h"

#include "common/base/library.h"

#include <png.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { MEGAPIXELS = CODEC_IMAGE_BYTES / RASTER_CHANNELS / 1000000, SIGNATURE_BYTES = 8 };
enum { CHUNK_TYPE_AT = 4, CHUNK_TYPE_BYTES = 4, CHUNK_DATA_AT = 8, CHUNK_OVERHEAD = 12 };

#define PNG_FUNCTIONS(F) \
	F(png_, image_begin_read_from_memory) F(png_, image_finish_read) F(png_, image_free) \
	F(png_, image_write_to_stdio)
static LIBRARY_TABLE(png_functions, PNG_FUNCTIONS) png;

static void load(void)
{
	LIBRARY_LOAD(png, PNG_FUNCTIONS, "libpng16.so.16");
	exif_load();
}

/* PNG stores Exif data without their header. */
static unsigned int orientation_of(const uint8_t *data, size_t size)
{
	static uint8_t exif[UINT16_MAX] = EXIF_HEADER;

	size = MIN(size, sizeof(exif) - sizeof(EXIF_HEADER));
	memcpy(exif + sizeof(EXIF_HEADER), data, size);
	return exif_orientation(exif, sizeof(EXIF_HEADER) + size);
}

static bool shapes_pixels(const uint8_t *type)
{
	static const char TYPES[] = "IHDR" "PLTE" "tRNS" "gAMA" "cHRM" "sRGB" "sBIT" "IDAT" "IEND";

	for (const char *at = TYPES; *at != '\0'; at += CHUNK_TYPE_BYTES)
		if (memcmp(type, at, CHUNK_TYPE_BYTES) == 0)
			return true;
	return false;
}

/* Copies the file without its texts and profiles, which libpng would inflate and keep; its
 * simplified API has no access to chunks. Returns the copy's length. */
static size_t strip(uint8_t *out, unsigned int *orientation, const uint8_t *bytes, size_t len)
{
	size_t kept = MIN(len, SIGNATURE_BYTES), size;
	bool has_exif = false;

	memcpy(out, bytes, kept);
	for (size_t at = kept; at + CHUNK_OVERHEAD <= len; at += CHUNK_OVERHEAD + size) {
		const uint8_t *type = bytes + at + CHUNK_TYPE_AT;

		if ((size = png_get_uint_32(bytes + at)) > len - at - CHUNK_OVERHEAD)
			break;
		if (!has_exif && (has_exif = memcmp(type, "eXIf", CHUNK_TYPE_BYTES) == 0))
			*orientation = orientation_of(bytes + at + CHUNK_DATA_AT, size);
		if (shapes_pixels(type)) {
			memcpy(out + kept, bytes + at, CHUNK_OVERHEAD + size);
			kept += CHUNK_OVERHEAD + size;
		}
	}
	return kept;
}

static enum status read_pixels(struct raster *out, png_image *image, bool is_logo)
{
	if ((uint64_t)image->width * image->height > MEGAPIXELS * UINT64_C(1000000))
		return ST_LIMIT;
	if (!raster_allocate(out, image->width, image->height))
		return ST_QUOTA;
	image->format = PNG_FORMAT_RGBA;
	image->flags |= PNG_IMAGE_FLAG_16BIT_sRGB;   /* as browsers assume */
	if (!png.image_finish_read(image, NULL, out->pixels, 0, NULL))
		return ST_FORMAT;
	raster_flatten(out, is_logo);
	return ST_OK;
}

static enum status decode(struct raster *out, const struct codec_input *in)
{
	png_image image = { .version = PNG_IMAGE_VERSION };
	uint8_t *copy = malloc(in->len + 1);
	enum status st = ST_QUOTA;

	if (copy != NULL) {
		const size_t len = strip(copy, &out->orientation, in->bytes, in->len);

		st = png.image_begin_read_from_memory(&image, copy, len) ?
		     read_pixels(out, &image, in->is_logo) : ST_FORMAT;
	}
	png.image_free(&image);
	free(copy);
	return st;
}

static bool encode(FILE *f, const struct raster *in)
{
	png_image image = { .version = PNG_IMAGE_VERSION, .format = PNG_FORMAT_RGBA,
	                    .width = (png_uint_32)in->width, .height = (png_uint_32)in->height };

	return png.image_write_to_stdio(&image, f, 0, in->pixels, 0, NULL) != 0;
}

const struct codec CODEC_PNG = { "\x89PNG", MEGAPIXELS, load, decode, encode };
