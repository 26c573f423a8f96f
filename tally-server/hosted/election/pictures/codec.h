/*
 * codec.h: reads and writes JPEG and PNG files, with libjpeg-turbo, libexif and libpng.
 */
#ifndef KALPIS_HOST_PICTURES_CODEC_H
#define KALPIS_HOST_PICTURES_CODEC_H

#include "crypto/status.h"
#include "tally-server/hosted/election/pictures/raster.h"

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* The most that a decoder allocates for the whole image, as pixels or as coefficients. */
enum { CODEC_IMAGE_BYTES = 160000000 };

struct codec_input {
	const uint8_t *bytes;
	size_t len;
	size_t side_min;   /* an ordinary image is reduced to no less than this on its shorter side */
	void (*give_up)(enum status st);   /* for errors within libjpeg; it must not return */
	bool is_logo;      /* see raster_flatten */
};

struct codec {
	const char *magic;         /* the first bytes of its files */
	unsigned int megapixels;   /* the most that it decodes */
	void (*load)(void);        /* loads its libraries; call it before the next two */
	/*
	 * Decodes a file to opaque pixels, which the caller frees, also after a failure. That is
	 * ST_FORMAT for damage, ST_LIMIT for too many pixels, and ST_QUOTA for too much memory or work.
	 */
	enum status (*decode)(struct raster *out, const struct codec_input *in);
	bool (*encode)(FILE *f, const struct raster *in);   /* writes no metadata */
};

extern const struct codec CODEC_JPEG, CODEC_PNG;

#define EXIF_HEADER "Exif\0" /* with its terminator, this precedes the data */

void exif_load(void);
/* Returns 0 if the data record no orientation. As for a codec's decode, memory is not released. */
unsigned int exif_orientation(const uint8_t *bytes, size_t len);

#endif
