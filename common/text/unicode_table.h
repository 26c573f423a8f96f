/*
 * unicode_table.h: character data fixed at Unicode 14.0, so that the validity of a text does not
 * depend on an installed library (formats-files.md 1.5).
 *
 * Invariant: each table is sorted, for binary search.
 */
#ifndef KALPIS_TEXT_UNICODE_TABLE_H
#define KALPIS_TEXT_UNICODE_TABLE_H

#include <stddef.h>
#include <stdint.h>

struct unicode_run {   /* an inclusive range of code points */
	uint32_t first, last;
};

struct unicode_class {
	uint32_t first, last;
	uint8_t class;           /* canonical combining class, never 0 */
};

struct unicode_whole {
	uint32_t whole, first, second;   /* NFC composes first and second into whole */
};

/* The code points of all general categories except Cc, Cn, Co and Cs. */
extern const struct unicode_run unicode_characters[];
extern const size_t unicode_characters_count;
/* The characters that never occur in text in normal form C (NFC). */
extern const struct unicode_run unicode_never_nfc[];
extern const size_t unicode_never_nfc_count;
extern const struct unicode_class unicode_classes[];
extern const size_t unicode_classes_count;
/* The canonical compositions, sorted by `whole`.  Hangul syllables are computed instead. */
extern const struct unicode_whole unicode_wholes[];
extern const size_t unicode_wholes_count;
/* Indices into unicode_wholes, sorted by second, then by first. */
extern const uint16_t unicode_by_parts[];
extern const size_t unicode_by_parts_count;

#endif
