/*
 * count.h: the registry of rules for ranked contests, and the trace that each of them returns
 * (docs/spec/ranked.md).
 *
 * Voting devices and the chain see only a rule's encoding, and outputs only its trace. A count
 * depends on nothing but its input, and uses integers only.
 */
#ifndef KALPIS_COUNT_COUNT_H
#define KALPIS_COUNT_COUNT_H

#include "common/count/outcome.h"
#include "common/count/properties.h"
#include "common/count/ranking.h"
#include "crypto/status.h"

#include <stddef.h>

/* The most ballots in all piles together, so that products fit in 64 bits. */
enum { COUNT_BALLOTS_MAX = 10000000 };
enum { COUNT_NOBODY = 0xff };   /* in place of an option's index */

/* What the ballots of a contest reveal. */
enum count_encoding { ENCODING_RANKINGS = 1, ENCODING_PAIRS };

/* Ballots with the same ranking. Several piles may have the same ranking. */
struct count_pile {
	struct ranking ranking;
	uint8_t at, next;            /* at, next and value are the counter's working storage */
	uint32_t papers, value;
};

struct count_pairs {
	uint32_t before[RANKING_OPTIONS_MAX][RANKING_OPTIONS_MAX];   /* [i][j]: i ranked above j */
};

struct count_input {
	uint16_t options;                  /* at most RANKING_OPTIONS_MAX */
	const bool *withdrawn;             /* one flag per option */
	const struct outcome_rule *outcome;   /* seats, categories and re-open nominations */
	struct count_pile *piles;          /* for ENCODING_RANKINGS */
	size_t piles_len;
	const struct count_pairs *pairs;   /* for ENCODING_PAIRS */
	struct count_lot {                 /* ranked.md 2.7; may be all zero outside an election */
		uint8_t election_id[32];
		const uint8_t *seed;
		size_t seed_len;
		uint32_t contest;
	} lot;
};

/* A round begins with a transfer, unless it is the first. Sets have bit i for option i. */
struct count_round {
	uint64_t eliminated, surplus;   /* the sets whose votes, or whose surpluses, were transferred */
	uint64_t tied;               /* the set from which a tie-break chose that option, or 0 */
	unsigned int tie_round;      /* the round, from 1, whose votes broke the tie; 0: the lot did */
	uint64_t votes[RANKING_OPTIONS_MAX], quota;
	uint64_t exhausted;          /* includes fractions lost in rounding */
	uint64_t set_aside;          /* the quotas of seats that re-open nominations took earlier */
	uint32_t keep[RANKING_OPTIONS_MAX];   /* if the rule has keep factors */
	uint64_t elected;            /* the set that won a seat with these votes, before any cap */
};

struct count {
	struct outcome outcome;      /* who is elected, tied or passed over, and why */
	uint8_t place[RANKING_OPTIONS_MAX];   /* from 1, shared as in 1, 1, 3; 0 if withdrawn */
	/* The rest is zero unless the rule counts in rounds. Without ballots there are none. */
	uint32_t papers;             /* the ballots in the count */
	uint32_t one;                /* one vote, in the rounds' units */
	struct count_round *round;
	unsigned int rounds_len;
	unsigned int elected_in[RANKING_OPTIONS_MAX], eliminated_in[RANKING_OPTIONS_MAX];   /* from 1 */
	uint64_t placed_by_lot;      /* the set that only the lot put behind the preceding place */
	/* Re-open nominations since format 8 (ranked.md 8.5). */
	uint64_t beats_reopen, rejected; /* rejected: eliminated for lack of approval */
	/* Caps in format 7 (ranked.md §9). The fields above describe the last count. */
	uint64_t protected, passed_over;   /* the sets with which this count began */
	uint64_t kept, over_cap;     /* its winning candidates who fit the caps, and the others */
	struct count *earlier;       /* the counts before it, without outcomes or earlier counts */
	unsigned int earlier_len;
};

struct count_rule {
	const char *name;            /* in manifests and on command lines */
	/* Fills *out with places, or with rounds (transfer.h). */
	enum status (*count)(struct count *out, const struct count_input *in);
	unsigned int properties;     /* of enum count_property */
	enum count_encoding encoding;   /* only ENCODING_PAIRS permits equal ranks and minimums */
	unsigned int first_format, caps_format;   /* from which it exists, and permits categories */
	bool reopens_one_seat;                    /* it cannot re-open several seats (ranked.md 4.3) */
	bool has_keep_factors;
	unsigned int decimals;       /* of the figures in its rounds */
	const char *nist;            /* its VoteVariation in NIST SP 1500-100; NULL for "other" */
	/* For words_in: a title and a summary for organisers, and a sentence for members. */
	const char *title, *summary, *sentence;
	/* Does a stay ahead of b if each margin moves by `swing` (outcomes.md 10.5)? May be NULL. */
	bool (*stays_ahead)(const struct count_input *in, uint16_t a, uint16_t b, int64_t swing);
};

/* Defines the rule count_ID, which does not compile without ID_count and its properties. */
#define COUNT_RULE(id, has, ...) \
	const struct count_rule count_##id = { #id, id##_count, .properties = (has), __VA_ARGS__ }

/* All rules, followed by NULL. */
extern const struct count_rule *const COUNT_RULES[];
/* The properties of the unranked rules, by enum outcome_method. METHOD_NONE is plurality. */
extern const unsigned int COUNT_METHOD_PROPERTIES[METHOD_HARE + 1];
/* Returns NULL if name is NULL or unknown. */
const struct count_rule *count_find(const char *name);

/* Counts, and awards the seats. Fails only with ST_NO_MEMORY. Call count_free in either case. */
MUST_USE enum status count_run(struct count *out, const struct count_rule *rule,
                               const struct count_input *in);
void count_free(struct count *c);

/* Does format 10 correct the contest's count in rounds? `rule` is NULL if it is unranked. */
bool count_is_outdated(const struct count_rule *rule, const struct outcome_rule *outcome);

/* Returns one of the counts, from 0 to c->earlier_len. The last is c itself. */
const struct count *count_at(const struct count *c, unsigned int index);
/* Returns the first option with this place, which counts from 1, or COUNT_NOBODY. */
uint8_t count_option_at(const struct count *c, unsigned int place);
/* Returns the last round's quota, or 0. */
uint64_t count_quota(const struct count *c);
/* Returns the option whose votes a round transfers, or COUNT_NOBODY unless there is exactly one. */
uint8_t count_source(const struct count_round *r);
/* Did the option win with a quota, rather than as one of the last left? */
bool count_has_quota(const struct count *c, unsigned int option);
/* Returns the set that had a quota when only the seats of protected options were left. */
uint64_t count_without_seat(const struct count *c, const struct outcome_rule *rule);

static inline bool count_has(uint64_t set, unsigned int option)
{
	return (set >> option & 1) != 0;
}

#endif
