/*
 * postal_doubts.h: finds the postal addresses that may have been put together wrongly.
 */
#ifndef KALPIS_OFFICER_POSTAL_DOUBTS_H
#define KALPIS_OFFICER_POSTAL_DOUBTS_H

#include "tally-server/officer/register/postal.h"
#include "tally-server/officer/register/voters.h"

struct postal_doubts {
	const struct voters *v;
	const struct postal *postal;
	bool is_unused[TABLE_COLUMNS_MAX];   /* it looks like part of an address, and is not printed */
	bool has_columns;                    /* the list seems to have postal addresses */
	bool has_long_codes;                 /* some postcodes have five digits */
};

void postal_doubts_begin(struct postal_doubts *d, const struct voters *v, const struct postal *p);
/* Writes what may be wrong with this row's address. Returns false, and "", if nothing is. */
bool postal_doubts_check(char out[static FINDING_BYTES], const struct postal_doubts *d, size_t row);

#endif
