/*
 * doubt.h: could the doubtful members have changed a contest's outcome (outcomes.md §10)?
 *
 * Invariant: the rule is one-sided. "Harmless" holds for every way in which these members could
 * have voted, abstained or not been members. The other answer proves nothing.
 */
#ifndef KALPIS_COUNT_DOUBT_H
#define KALPIS_COUNT_DOUBT_H

#include "common/count/count.h"

/* Numbers of members, or their weights. */
struct doubt_members {
	uint64_t roll, ballots;      /* of the whole contest, as it was counted */
	uint64_t doubtful;           /* an upper bound, like the next two */
	uint64_t counted, missing;   /* the doubtful members with and without a ballot in the count */
	uint64_t removed;            /* the doubtful members who are not in `roll` */
	uint64_t extra;              /* further ballots that can only be taken out (hall.md 4.5) */
};

struct doubt_contest {
	const struct count_rule *ranked;   /* NULL unless the contest is ranked */
	bool is_order;               /* no rule names winners, so the whole order is the outcome */
	bool has_no_bound;           /* it waits, or was counted again (slate.md 3.5) */
	struct outcome_rule rule;
	uint16_t options;
	const bool *withdrawn;       /* one flag per option */
	uint32_t each_max;           /* the most that one ballot gives to one option */
	uint32_t minimum;            /* with fewer ballots the result is withheld; 0: it never is */
	struct doubt_members heads, weight;
	unsigned int counts_len;     /* 0 if the result is withheld */
	struct doubt_count {
		bool is_weighted;
		const uint64_t *votes;   /* one per option; not used in a ranked contest */
		uint64_t blank;
		unsigned int decimals;
		uint64_t not_voting, absent; /* as in struct outcome_count */
	} counts[2];
	const struct count_pairs *pairs;
	uint64_t first_round_lead; /* of a single STV winner over all others together, or 0 (10.8) */
};

bool doubt_is_harmless(const struct doubt_contest *c);

#endif
