/*
 * codec.h: reads and writes JPEG and PNG files, with libjpeg-turbo, libexif and libpng.
 */
#ifndef KALPIS_HOST_PICTURES_CODEC_H
#define KALPIS_HOST_PICTURES_CODEC_H

#include "crypto/status.h"
#include "tally-server/host/pictures/raster.h"

#include <stdio.h>

struct codec {
	const char *magic;         /* the first bytes of its files */
	unsigned int megapixels;   /* the most that it decodes */
	void (*load)(void);        /* loads its libraries; call it before the next two */
	/*
	 * Decodes a file to opaque pixels, and may reduce it to no less than side_min on its shorter
	 * side. ST_LIMIT: too many pixels. Only for a process that ends afterwards: a damaged file may
	 * end it at once, and memory is not released.
	 */
	enum status (*decode)(struct raster *out, const uint8_t *bytes, size_t len, size_t side_min);
	bool (*encode)(FILE *f, const struct raster *in);   /* writes no metadata */
};

extern const struct codec CODEC_JPEG, CODEC_PNG;

#endif
