/*
 * outcome.h: who is elected, which projects are funded and how many seats each list gets, by the
 * rule that was signed before the vote (docs/spec/outcomes.md). The chain does not record the
 * outcome: every verifier computes it from the counts.
 *
 * Invariant: the outcome depends only on the arguments, and is computed with integer arithmetic.
 */
#ifndef KALPIS_COUNT_OUTCOME_H
#define KALPIS_COUNT_OUTCOME_H

#include "common/base/limits.h"
#include "common/count/outcome_rule.h"

#include <stdbool.h>
#include <stdint.h>

/* The totals of a contest, unweighted or weighted. */
struct outcome_count {
	const uint64_t *votes;        /* one count per option, without the blank count */
	uint64_t valid;               /* ballots that are not blank */
	uint64_t ballots;
	uint64_t roll;                /* eligible voters or their weight, if the rule needs it */
	unsigned int decimals;        /* decimal places of weights: with 2, a count of 100 is one
	                               * vote */
	/* What a register adds to the bounds of BASE_CARDS, which are `ballots` and `roll`: members who
	 * were surely present without voting, and those who were surely absent (hall.md 8.4). */
	uint64_t not_voting, absent;
};

enum outcome_kind {
	OUTCOME_DECIDED,
	OUTCOME_NO_QUORUM,            /* nobody is elected */
	OUTCOME_DEPENDS               /* on the unknown number of voting cards issued, or on an earlier
	                               * post (slate.md 2.3) */
};

/* Why an option has a seat or has none (outcomes.md §6). */
enum outcome_reason {
	REASON_UNDECIDED,             /* no quorum, OUTCOME_DEPENDS, or an unsettled earlier tie */
	REASON_ELECTED,
	REASON_TIED,
	REASON_WITHDRAWN,
	REASON_TOO_FEW_VOTES,         /* below the required majority or minimum */
	REASON_OUTVOTED,              /* the seats went to stronger options or lists */
	REASON_CAP,                   /* one of its categories is full */
	REASON_RESERVED,              /* the seats left are needed for a category's minimum */
	REASON_OVER_BUDGET,
	REASON_STOPPED,               /* a project with more votes overran the budget, ending the
	                               * count */
	REASON_BELOW_THRESHOLD,
	REASON_REOPEN,                /* it is the option "re-open nominations" */
	REASON_BELOW_REOPEN
};

/* Why a seat is vacant (outcomes.md §11). */
enum outcome_vacancy { VACANT_CANDIDATES, VACANT_REOPEN, VACANT_CAP, VACANT_VOTES, VACANT_CAUSES };

struct outcome_list {
	uint64_t votes;
	uint32_t seats;
	uint32_t vacant;              /* seats won for which the list has no candidate */
	enum outcome_reason reason;   /* REASON_TIED means tied for one additional seat */
};

struct outcome {
	enum outcome_kind kind;
	bool is_elected[LIMIT_OPTIONS];   /* for a closed list: it won at least one seat */
	bool is_tied[LIMIT_OPTIONS];      /* tied for a seat, which therefore was not awarded */
	uint16_t elected;                 /* the number of elected options */
	uint16_t tied;
	uint64_t least[2], most[2]; /* votes needed in each count, at the bounds of BASE_CARDS */
	enum outcome_reason reason[LIMIT_OPTIONS];
	uint8_t category[LIMIT_OPTIONS];  /* with REASON_CAP: the category that was full */
	uint32_t vacant[VACANT_CAUSES];   /* seats, by cause, as the election's format defines them */
	uint32_t explained[VACANT_CAUSES];   /* the same by outcomes.md 11.2, for sentences */
	uint32_t reopened;            /* those of explained[VACANT_REOPEN] that a quota decided */
	uint64_t spent;               /* total cost of the funded projects */
	struct outcome_list list[LIMIT_OPTIONS];   /* rule->apportion.lists_len entries */
};

/*
 * Computes the outcome of a contest. counts has one entry, or two (unweighted, then weighted), in
 * which case an option must win in both; party lists use only the first entry. ballots is compared
 * with the quorum. withdrawn has one flag per option, or is NULL if none is withdrawn.
 */
void outcome_compute(struct outcome *out, const struct outcome_rule *rule,
                     const struct outcome_count *counts, unsigned int counts_len, uint64_t ballots,
                     const bool *withdrawn, uint16_t options);

/* Computes the outcome from a ranked count's places.  Places start at 1; 0 means withdrawn. */
void outcome_from_places(struct outcome *out, const struct outcome_rule *rule, const uint8_t *place,
                         uint16_t options);

/* What the trace of an STV count says about vacant seats. */
struct outcome_trace {
	uint32_t taken, by_quota;     /* the seats that re-open nominations took; those with a quota */
	uint32_t over_cap;            /* format 7: the winners of all counts who exceeded a cap */
};
/* Sets the causes of vacant seats from the reasons. `trace` is NULL without rounds. */
void outcome_find_vacant(struct outcome *out, const struct outcome_rule *rule, uint16_t options,
                         const struct outcome_trace *trace);
/* Was an option with this reason eligible for a seat (outcomes.md 1.2)? */
bool outcome_is_eligible(enum outcome_reason reason);

/* Returns what a quorum requires of `base` voters or of their weight; 0 if there is no quorum. */
uint64_t outcome_quorum(uint32_t number, struct quorum_share share, uint64_t base);
/* Turns an outcome into that of a contest whose quorum was missed. */
void outcome_miss_quorum(struct outcome *out);

/* Returns the static name used in JSON and tables, such as "elected" or "over-budget". */
const char *outcome_reason_name(enum outcome_reason reason);
const char *outcome_vacancy_name(enum outcome_vacancy cause);

#endif
