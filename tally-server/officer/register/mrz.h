/*
 * mrz.h: parses the machine-readable zone (MRZ) of a passport or identity card, as entered by a
 * keyboard scanner. Supports the three formats of ICAO 9303, and French cards issued until 2021.
 */
#ifndef KALPIS_OFFICER_MRZ_H
#define KALPIS_OFFICER_MRZ_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { MRZ_LINE_MAX = 44 };

/* Zero-initialise this before reading the first line. */
struct mrz {
	char family[MRZ_LINE_MAX + 1];   /* upper case, with the '<' fillers removed */
	char given[MRZ_LINE_MAX + 1];    /* the first given name */
	bool is_given_cut;               /* it fills its field, so it may be truncated */
	bool has_birth_date;
	unsigned int year, month, day;   /* date of birth; the year has two digits */
	bool is_french;                  /* old French card: the given name is on line 2 */
	bool is_complete;                /* the last line has been read */
	unsigned int lines;
};

/* Parses one more line. Returns false and leaves z unchanged if it is not an MRZ line. */
bool mrz_read(struct mrz *z, const char *line);

/*
 * Does this name, as a register writes it, contain the document's family name and given name as
 * whole words?  A given name that may be truncated need only start a word, and a missing one is
 * ignored.  Letters are transliterated as in ICAO 9303 part 3, section 6.
 */
bool mrz_has_name(const struct mrz *z, const char *name);
/* True if the date in text contradicts the document's date of birth; false if either is unknown.
 * 01/02/1990 matches both 1 February and 2 January. */
bool mrz_is_other_birth_date(const struct mrz *z, const char *text);

#endif
