/*
 * correction.h: works out how a corrected list of voters changes the roll: which cards are
 * cancelled ("struck"), which are kept, and who gets a new one.
 *
 * Voters are matched by ballot style, weight and note. If some but not all of several identical
 * entries were removed, the correction is rejected, because it is unclear whose card to cancel.
 *
 * Invariant: the issued cards must match the voters on the roll one to one.
 */
#ifndef KALPIS_OFFICER_CORRECTION_H
#define KALPIS_OFFICER_CORRECTION_H

#include "common/define/roll.h"
#include "common/office/draft.h"
#include "tally-server/officer/register/voters.h"

#include <stdbool.h>

struct correction {
	bool *is_struck;       /* owned; indexed by position on the roll */
	bool *is_kept;         /* owned; indexed like the list of issued cards */
	bool *is_new;          /* owned; indexed like the corrected list */
	size_t struck;
	size_t added;
};

/* Compares the issued cards with the corrected list, `voters`. Call correction_free even after a
 * failure. */
MUST_USE enum status correction_make(struct correction *c, const struct roll *roll,
                                     const struct voters *issued, const struct voters *voters,
                                     struct fault *fault);
void correction_free(struct correction *c);

/* Returns n such that one transaction can cancel n cards and add n more. */
size_t correction_part_max(const struct group *g);
/* Returns chunk number `part` (from 0) of a change, with at most `most` cancellations and `most`
 * additions. The chunk is empty if `part` is past the end. */
struct draft_change correction_part(const struct group *g, const struct draft_change *whole,
                                    size_t part, size_t most);

#endif
