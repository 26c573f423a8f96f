/*
 * exif.h: reads the orientation that cameras record in Exif data, with libexif.
 */
#ifndef KALPIS_HOST_PICTURES_EXIF_H
#define KALPIS_HOST_PICTURES_EXIF_H

#include <stddef.h>
#include <stdint.h>

#define EXIF_HEADER "Exif\0"   /* with its terminator, this precedes the data */

void exif_load(void);
/* Returns 0 if the data record no orientation. As for a codec's decode, memory is not released. */
unsigned int exif_orientation(const uint8_t *bytes, size_t len);

#endif
