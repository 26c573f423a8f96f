/*
 * picture.h: turns an uploaded JPEG or PNG file into a logo or a candidate's photograph.
 *
 * A confined child decodes the upload, and returns only pixels. The caller's process encodes those,
 * so the result has no metadata, and is well formed even if the upload took control of the child.
 */
#ifndef KALPIS_HOST_PICTURES_PICTURE_H
#define KALPIS_HOST_PICTURES_PICTURE_H

#include "common/base/fault.h"
#include "common/office/brand.h"

enum picture_kind {
	PICTURE_LOGO,        /* an opaque PNG file (brand.h) */
	PICTURE_PHOTOGRAPH   /* a square JPEG file */
};

enum { PICTURE_PHOTOGRAPH_BYTES = 32 << 10, PICTURE_HASH_TEXT = 65 };

struct picture {
	size_t len;
	uint8_t bytes[BRAND_LOGO_BYTES];
	char hash[PICTURE_HASH_TEXT];   /* SHA-256, in hexadecimal */
};

/* The child sees this process's memory, which should hold no secret. Returns ST_FORMAT or ST_LIMIT,
 * with advice for the user, if the file is refused. */
MUST_USE enum status picture_encode(struct picture *out, enum picture_kind kind,
                                    const uint8_t *upload, size_t len, unsigned int cpu_seconds,
                                    struct fault *fault);
enum picture_kind picture_kind_of(const struct picture *p);
void picture_hash(char out[static PICTURE_HASH_TEXT], const uint8_t *bytes, size_t len);

#endif
