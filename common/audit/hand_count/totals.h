/*
 * totals.h: what the papers for one contest add up to, and how the contest's rule gets them.
 */
#ifndef KALPIS_AUDIT_HAND_COUNT_TOTALS_H
#define KALPIS_AUDIT_HAND_COUNT_TOTALS_H

#include "common/audit/result.h"

/* Begin with all zeros. A paper record excludes weights (hall.md 1.4). */
struct hand_totals {
	uint32_t papers, blank;
	uint64_t votes[LIMIT_OPTIONS]; /* unless the contest is ranked */
	struct count_pairs pairs;      /* if it is counted by pairs */
	struct count_pile *piles;      /* otherwise: each different ranking, even the blank one */
	size_t piles_len;
};

void hand_totals_free(struct hand_totals *t);
/* Adds equal papers of a ranked contest. Ranks start at 1, and 0 is unranked. Under STV they must
 * be different and without gaps. */
MUST_USE enum status hand_totals_add_ranks(struct hand_totals *t, const struct manifest_contest *c,
                                           const uint8_t rank[static RANKING_OPTIONS_MAX],
                                           uint32_t papers);
/* Takes the totals of a counted contest. */
MUST_USE enum status hand_totals_read(struct hand_totals *out, const struct result_contest *c);
/* Gives a contest without counts a copy of these, ready for result_count. */
MUST_USE enum status hand_totals_fill(struct result_contest *c, const struct hand_totals *t);
/* Might the papers be these ballots, less up to `missing` and with up to `extra` others? False
 * proves that they are not. Only the first `named` options are compared. */
bool hand_totals_may_match(const struct hand_totals *papers, const struct hand_totals *ballots,
                           const struct manifest_contest *c, uint16_t named, uint64_t missing,
                           uint64_t extra);

#endif
