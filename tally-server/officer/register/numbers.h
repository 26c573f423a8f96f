/*
 * numbers.h: the voter numbers of a register, in the form in which they are printed on cards.
 *
 * Invariant: reading the same register again, for a correction or a print shop, gives the same
 * numbers.
 */
#ifndef KALPIS_OFFICER_NUMBERS_H
#define KALPIS_OFFICER_NUMBERS_H

#include "common/text/fold.h"
#include "tally-server/officer/findings.h"
#include "tally-server/officer/register/columns.h"

/*
 * Rewrites each cell of the number column to the text for the card: "M-0012" if the spreadsheet
 * displays it that way, "12" for 12.0, and "North 7" if numbering restarts in each district. If
 * may_repeat is set, repeated numbers do not trigger a search for a second column. Fails with
 * ST_NO_MEMORY or ST_LIMIT.
 */
MUST_USE enum status numbers_make(struct table *t, struct columns *c, bool may_repeat,
                                  struct findings *found);
/* Removes typing and export artefacts from a column: '0012 becomes 0012, and 12.0 becomes 12 if all
 * values end in ".0". */
void numbers_clean(const struct table *t, size_t first, uint32_t column);

/* Normalises a voter number for comparison, so that "A-001" equals "a 001", and "0012" equals
 * "12". */
void numbers_fold(char out[static FOLD_BYTES], const char *number);
/* A non-cryptographic hash for finding duplicates. `before` is 0, or a previous hash to extend. */
uint64_t numbers_hash(uint64_t before, const char *text);
int numbers_compare(const void *a, const void *b);   /* qsort comparator for uint64_t */
/* A hash and the index of its row. numbers_compare_keys sorts by hash, then by index. */
struct numbers_key {
	uint64_t hash;
	size_t at;
};
int numbers_compare_keys(const void *a, const void *b);

#endif
