/*
 * postal.h: the postal addresses in a list of members, for printed letters.
 */
#ifndef KALPIS_OFFICER_POSTAL_H
#define KALPIS_OFFICER_POSTAL_H

#include "tally-server/officer/register/columns.h"

enum { POSTAL_COLUMNS_MAX = 8, POSTAL_BYTES = 512 };

struct postal {
	uint32_t column[POSTAL_COLUMNS_MAX];
	bool is_same_line[POSTAL_COLUMNS_MAX];   /* as the column before, like a postcode's town */
	unsigned int count;
	const char *flat_heading;                /* NULL unless postal_detect found flat numbers */
	uint32_t flat_column;
	bool is_for_all;                         /* also keep it for members who get no letter */
};

/* Finds the address columns by their headings. Without a street there are none. */
void postal_detect(struct postal *p, const struct table *t, const struct columns *c);
/* Appends a column. Returns false if there are too many. */
bool postal_add(struct postal *p, const struct table *t, const struct columns *c, uint32_t column);
/* Writes a row's address, with '|' between its lines; "" if it has none. */
void postal_get(char out[static POSTAL_BYTES], const struct postal *p, const struct table *t,
                size_t row);

#endif
