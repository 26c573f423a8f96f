/*
 * outcome_rule.h: the rule that turns the counts of a contest into seats, as the manifest states it
 * (docs/spec/outcomes.md).  common/count/outcome.h applies it.
 *
 * All pointers are borrowed from the manifest.  The optional rules (quorum, min_votes, categories,
 * budget and apportion) are zero when they are not used.
 */
#ifndef KALPIS_COUNT_OUTCOME_RULE_H
#define KALPIS_COUNT_OUTCOME_RULE_H

#include "common/base/limits.h"

#include <stdbool.h>
#include <stdint.h>

enum {
	OUTCOME_CATEGORIES_MAX = 64,
	OUTCOME_SEATS_MAX = 1000,          /* most seats shared among lists; also the largest list
	                                    * size */
	OUTCOME_UNBOUNDED = 0xffff,        /* stands for a missing category "max" or list "size" */
	OUTCOME_THRESHOLD_MAX = 500,       /* per mille */
	OUTCOME_DIVISOR_MIN = 10,          /* in tenths */
	OUTCOME_DIVISOR_MAX = 29
};
#define OUTCOME_AMOUNT_MAX UINT32_C(4000000000)   /* largest budget or cost */

/* The share of the votes that an option needs. NEEDED_MOST: a plurality is enough. */
enum outcome_needed {
	NEEDED_MOST, NEEDED_HALF, NEEDED_TWO_THIRDS, NEEDED_THREE_QUARTERS, NEEDED_OTHER
};

/* The total of which the share in enum outcome_needed is a fraction. */
enum outcome_base {
	BASE_VOTES,      /* ballots that are not blank */
	BASE_BALLOTS,
	BASE_CARDS,      /* voting cards issued; this number is not public, but lies between the number
	                  * of ballots and the size of the roll */
	BASE_ROLL        /* voters on the roll who are eligible for the contest */
};

/* How seats are shared among lists. */
enum outcome_method { METHOD_NONE, METHOD_DHONDT, METHOD_SAINTE_LAGUE, METHOD_HARE };

/* A set of options with a minimum or maximum number of seats.  A category with min > 0 has no
 * option in common with another. */
struct outcome_category {
	bool has[LIMIT_OPTIONS];   /* which options belong to it */
	uint32_t min;
	uint32_t max;
};

struct outcome_budget {
	uint32_t amount;
	bool stops_at_overrun;        /* the first project that does not fit ends the count */
	const uint32_t *costs;        /* one per option */
};

struct outcome_apportion {
	enum outcome_method method;
	uint32_t first_divisor;       /* Sainte-Laguë only, in tenths */
	uint32_t threshold;           /* per mille */
	uint16_t lists_len;
	const uint32_t *sizes;        /* the most seats that each list can take */
	const uint8_t *list_of;       /* each candidate's list; NULL if the options are the lists */
};

/* A quorum or majority as a fraction (outcomes.md 1.4); all zero if there is none. */
enum { QUORUM_DENOMINATOR_MAX = 10000 };
struct quorum_share {
	uint32_t numerator, denominator;
	bool is_more_than;            /* reaching the fraction exactly is not enough */
};

struct outcome_rule {
	enum outcome_needed needed;
	struct quorum_share needed_share;   /* for NEEDED_OTHER */
	enum outcome_base base;
	uint32_t seats;
	uint32_t quorum;              /* minimum number of ballots */
	uint32_t quorum_weight;       /* minimum total weight of the ballots */
	struct quorum_share quorum_share, quorum_weight_share;   /* each replaces its number */
	uint32_t min_votes;
	uint16_t categories_len;
	const struct outcome_category *categories;
	struct outcome_budget budget;
	struct outcome_apportion apportion;
	bool has_reopen;
	uint16_t reopen;              /* the option "re-open nominations"; 0 without one */
	bool is_format7;              /* ranked.md §7 to §9 apply, and not format 6's rules */
	bool is_format8;              /* candidates need approval (ranked.md 8.5); needs is_format7 */
	bool is_format10;             /* protocol.md E does not apply; needs is_format8 */
	bool no_further_places;       /* ranked.md 8.4; needs is_format7, STV and has_reopen */
	bool is_protected[LIMIT_OPTIONS];   /* keep their seats (slate.md 3.3); none in a manifest */
};

static inline bool outcome_is_reopen(const struct outcome_rule *rule, uint16_t option)
{
	return rule->has_reopen && rule->reopen == option;
}

#endif
