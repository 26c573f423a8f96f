/*
 * rule_reader.h: reads a rule as bylaws write it, such as "motion, more than 2/3 (of all members)".
 * The prompts, forms, the API and meetings all use it.
 *
 * Invariant: every word, bracket and sign is understood, returned as a remark, or refused.
 */
#ifndef KALPIS_OFFICER_RULE_READER_H
#define KALPIS_OFFICER_RULE_READER_H

#include "common/base/fault.h"
#include "common/define/plan.h"

enum rule_part {
	RULE_PART_SHARE, /* a fraction, or most votes */
	RULE_PART_BASE,  /* enum outcome_base */
	RULE_PART_SEATS,
	RULE_PART_VOTES,  /* the fewest that a winner needs */
	RULE_PART_TIE,    /* whether lots are drawn */
	RULE_PART_KIND,   /* enum plan_kind */
	RULE_PART_ROLE,   /* enum rule_role */
	RULE_PART_NUMBER, /* without a unit */
	RULE_PART_WEIGHT, /* "of the shares" */
	RULE_PART_TURNOUT,
	RULE_PARTS
};

/* What an answer on the ballot is. */
enum rule_role { RULE_ROLE_UNSAID, RULE_ROLE_CANDIDATE, RULE_ROLE_ABSTAINS, RULE_ROLE_REOPENS };

/* Sets of parts, as bit masks. */
enum {
	RULE_OF_MAJORITY = 1 << RULE_PART_SHARE | 1 << RULE_PART_BASE | 1 << RULE_PART_VOTES,
	RULE_OF_QUESTION = RULE_OF_MAJORITY | 1 << RULE_PART_SEATS | 1 << RULE_PART_TIE |
	                   1 << RULE_PART_KIND,
	RULE_OF_QUORUM = 1 << RULE_PART_SHARE | 1 << RULE_PART_BASE | 1 << RULE_PART_NUMBER |
	                 1 << RULE_PART_WEIGHT | 1 << RULE_PART_TURNOUT
};

/* Words that mean different things in different societies. */
enum rule_doubt {
	RULE_CLEAR,
	RULE_DOUBT_HALF,    /* "50%" or "51%" may mean more than half */
	RULE_DOUBT_ROUNDED, /* "67%" was read exactly */
	RULE_DOUBT_SIMPLE,  /* "simple majority" was read as more than half */
	RULE_DOUBT_ABSOLUTE /* "absolute majority" names no base */
};

enum { RULE_AMOUNT_BYTES = 24, RULE_REMARK_BYTES = 128 };

struct written_rule {
	unsigned int parts; /* bit i: it states part i */
	uint32_t value[RULE_PARTS];
	/* Not reduced: 60% is 60/100.  The denominator is 0 for most votes and for a number. */
	struct quorum_share share;
	char amount[RULE_AMOUNT_BYTES]; /* the share or number in digits: "3/5", "62,5%" or "30" */
	enum rule_doubt doubt;
	char remark[RULE_REMARK_BYTES]; /* what states no rule, such as "(see bylaw 7)", or "" */
};

/* Fails with ST_FORMAT if a word is not understood, if the text contradicts itself, or if it states
 * a part that is not in `allowed`. */
MUST_USE enum status rule_read(struct written_rule *out, const char *text, unsigned int allowed,
                               struct fault *fault);
/* Reads a number such as "2", "two (2)" or "two seats".  Returns 0 for anything else. */
uint32_t rule_read_number(const char *text, enum rule_part unit);
bool rule_has(const struct written_rule *r, enum rule_part part);
/* Adds what `more` states.  Returns RULE_PARTS, or a part in which they differ, leaving r as it
 * was. */
enum rule_part rule_merge(struct written_rule *r, const struct written_rule *more);
/* Refuses a majority that is in doubt, or that no election can have.  `is_duel` says that two
 * answers compete for one seat. */
MUST_USE enum status rule_check_majority(const struct written_rule *r, bool is_duel,
                                         struct fault *fault);
/* Returns the name that a definition has for the share.  *share is set for NEEDED_OTHER. */
enum outcome_needed rule_needed(struct quorum_share *share, const struct written_rule *r);
/* Sets the majority, base, seats, fewest votes and tie rule, as far as r states them. */
void rule_apply(struct plan_rules *rules, const struct written_rule *r);

/* What a title says about its own question, such as "Committee (3 seats)". */
struct title_claim {
	struct written_rule rule; /* only a share, its base, and seats */
	bool is_plain;            /* false: the words may be part of the question's subject */
};

/* Returns true if the title contradicts these rules.  *out then has the parts that differ.  `seats`
 * is 0 for a motion, and `rules` is NULL for a ranked question. */
bool rule_title_differs(struct title_claim *out, const char *title, const struct plan_rules *rules,
                        uint32_t seats);

#endif
