/*
 * plan.h: what an election shall be, before there is a definition: gathered from an officer's form,
 * from answers to questions, or from the file of another system.
 *
 * Invariant: plan_write gives a definition that says what the plan says; whether it is a sound one,
 * definition_compile decides.
 */
#ifndef KALPIS_DEFINE_PLAN_H
#define KALPIS_DEFINE_PLAN_H

#include "common/define/arena.h"
#include "common/define/manifest.h"

/* Texts are the arena's.  Where a language has no text, the first one that has serves. */
struct plan_option {
	char id[LIMIT_ID_BYTES + 1];
	struct manifest_text name;
	struct manifest_details details;
	uint32_t cost, size;                   /* 0: none */
};

/* So many names can be put in order, can be compared, and are counted without mixing the votes. */
enum { PLAN_RANKED_MAX = 40, PLAN_COMPARED_MAX = 16, PLAN_UNMIXED_MAX = 4 };

/* A category or a party list. */
struct plan_subset {
	struct manifest_text name;
	bool has[LIMIT_OPTIONS];
	bool has_max;
	uint32_t min, max, size;
};

struct plan_subsets {
	struct plan_subset *at;                /* the arena's */
	uint16_t len;
};

/* The rules of docs/spec/outcomes.md.  0: the rule is not used, or has its usual value. */
struct plan_rules {
	uint32_t seats, ranks, min_votes;
	bool has_needed;                       /* a majority was named, even if it is NEEDED_MOST */
	enum outcome_needed needed;
	enum outcome_base needed_of;
	uint32_t quorum;                       /* ballots */
	bool is_tie_by_lot;
	uint32_t each_max;                     /* above 1, a voter can give one name several votes */
	struct plan_subsets categories;
	uint32_t budget;
	struct manifest_text unit;
	bool stops_at_overrun;
	enum outcome_method method;
	uint32_t first_divisor, threshold;
	struct plan_subsets lists;
};

struct plan_contest {
	char id[LIMIT_ID_BYTES + 1];
	struct manifest_text title;
	uint32_t max;                          /* so many may be chosen */
	bool has_no_blank;                     /* a voter must choose */
	bool is_ranked;                        /* the order counts, and max are elected */
	bool is_compared;                      /* then by Schulze's rule, else by single transferable
	                                        * vote */
	bool is_borda;                         /* of compared names: by Borda's points instead */
	bool may_be_equal;                     /* and voters may put several into one place */
	uint16_t spares;                       /* places for names that come before the polls open */
	struct plan_option option[LIMIT_OPTIONS];
	uint16_t options;
	struct manifest_details details;
	struct plan_rules rules;
};

struct plan_unit {
	char id[LIMIT_ID_BYTES + 1];
	struct manifest_text name;
};

struct plan_style {
	char id[LIMIT_ID_BYTES + 1];
	uint16_t unit;
	uint64_t contests;                     /* bit i: contest i */
};

_Static_assert((int)LIMIT_CONTESTS <= 64, "a bit for each contest");

/* Zero, but for the card names, is an election of which nothing is known.  Large: keep it off the
 * stack. */
struct plan {
	struct arena arena;
	const char *language[LIMIT_LANGUAGES];
	uint16_t languages;
	struct manifest_text title;
	struct plan_contest contest[LIMIT_CONTESTS];
	uint16_t contests;
	struct plan_unit unit[LIMIT_UNITS];    /* small ones are published with the first */
	uint16_t units;
	struct plan_style style[LIMIT_STYLES];
	uint16_t styles;
	const char *trustee[LIMIT_TRUSTEES];   /* card files */
	uint16_t trustees;
	const char *registrar, *officer;       /* card files */
	uint32_t threshold;
	/* Names that Belenios shows its voters; NULL: the election is not of its kind. */
	const char *administrator, *authority;
	const char *opens, *closes;            /* "2026-11-03T08:00+01:00"; NULL: at no certain time */
	uint32_t publish_min;                  /* 0: as usual */
	uint32_t finish_minutes;
	bool has_finish;                       /* else that is as usual */
	bool rehearsal, has_weights, may_change;
	bool closes_automatically;
	uint32_t late_voters;                  /* vacant places */
	uint32_t lost_codes;                   /* how many can be replaced; 0: the default */
	struct manifest_remote remote;
};

/* Ids for whatever has none yet, made of its names: "Ada Lovelace" is "ada-lovelace".  One unit and
 * one style of all contests where there is none. */
void plan_complete(struct plan *p);
/* *out is the definition, indented, *len bytes and a NUL, the caller's to free.  After
 * plan_complete. */
MUST_USE enum status plan_write(char **out, size_t *len, const struct plan *p);
void plan_free(struct plan *p);

#endif
