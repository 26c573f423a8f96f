/*
 * exif.c: the orientation in Exif data, through libexif.
 */
#include "tally-server/hosted/election/pictures/codec.h"

#include "common/base/library.h"

#include <libexif/exif-data.h>

#define EXIF_FUNCTIONS(F) \
	F(exif_, data_new) F(exif_, data_unset_option) F(exif_, data_load_data) \
	F(exif_, data_get_byte_order) F(exif_, content_get_entry) F(exif_, get_short) \
	F(exif_, data_unref)
static LIBRARY_TABLE(exif_functions, EXIF_FUNCTIONS) exif;

void exif_load(void)
{
	LIBRARY_LOAD(exif, EXIF_FUNCTIONS, "libexif.so.12");
}

unsigned int exif_orientation(const uint8_t *bytes, size_t len)
{
	ExifData *data = exif.data_new();
	const ExifEntry *entry;
	unsigned int orientation;

	if (data == NULL)
		return 0;
	/* That option would add missing dates, for which it reads the system's time zone. */
	exif.data_unset_option(data, EXIF_DATA_OPTION_FOLLOW_SPECIFICATION);
	exif.data_load_data(data, bytes, (unsigned int)len);
	entry = exif.content_get_entry(data->ifd[EXIF_IFD_0], EXIF_TAG_ORIENTATION);
	orientation = entry == NULL || entry->size < sizeof(ExifShort) ? 0 :
	              exif.get_short(entry->data, exif.data_get_byte_order(data));
	exif.data_unref(data);
	return orientation;
}
