/*
 * plan.h: an editable description of an election, from which its definition is written. It is
 * filled in from a form, from answers to questions, or from another system's file.
 *
 * Invariant: plan_write only translates. definition_compile decides whether the result is valid.
 */
#ifndef KALPIS_DEFINE_PLAN_H
#define KALPIS_DEFINE_PLAN_H

#include "common/count/count.h"
#include "common/define/arena.h"
#include "common/define/manifest.h"

/* All texts are stored in the plan's arena. Where a translation is missing, the text in the first
 * language that has one is used. */
struct plan_option {
	char id[LIMIT_ID_BYTES + 1];
	struct manifest_text name;
	struct manifest_details details;
	uint32_t cost, size;                   /* 0: not set */
	uint32_t person;                       /* 0, or the same in all options of one person */
	/* What the organiser said about this candidate: the name under which they stand for an earlier
	 * post, "" if they stand for none, or NULL if nothing was said. */
	const char *same_as;
	const char *as_written;                /* the name that the organiser has confirmed, or NULL */
	const char *picture;                   /* its photograph's hash in hexadecimal, or NULL */
};

/* The most options that a contest can have if it is ranked, if it is counted by pairwise
 * comparison, and if it is ranked but counted without a mix-net. */
enum { PLAN_RANKED_MAX = 40, PLAN_COMPARED_MAX = 16, PLAN_UNMIXED_MAX = 4 };

/* A category or a party list. */
struct plan_subset {
	struct manifest_text name;
	bool has[LIMIT_OPTIONS];   /* which options belong to it */
	bool has_max;
	uint32_t min, max, size;   /* seats: a category's bounds, and a list's maximum */
};

struct plan_subsets {
	struct plan_subset *at;                /* in the plan's arena */
	uint16_t len;
	const char *id_prefix;                 /* NULL: "category" or "list" */
};

/* The rules of docs/spec/outcomes.md. 0 means that the rule is unused or has its default. */
struct plan_rules {
	uint32_t reopen;                       /* the option that re-opens nominations, from 1 */
	bool no_further_places;
	uint32_t seats, ranks, min_votes;      /* ranks: the most options that a voter may rank */
	bool has_needed;                       /* a majority was named, even if it is NEEDED_MOST */
	enum outcome_needed needed;
	struct quorum_share needed_share;      /* for NEEDED_OTHER */
	enum outcome_base needed_of;
	const char *count;                     /* "heads", "weight" or "both" */
	uint32_t quorum;                       /* in ballots */
	uint32_t quorum_weight;
	struct quorum_share quorum_share, quorum_weight_share;   /* each replaces its number */
	bool is_tie_by_lot;
	uint32_t each_max;                     /* above 1, a voter can give one name several votes */
	struct plan_subsets categories;
	uint32_t budget;
	struct manifest_text unit;             /* of the budget, such as "EUR" */
	bool stops_at_overrun;
	enum outcome_method method;
	uint32_t first_divisor, threshold;     /* in tenths, and per mille */
	struct plan_subsets lists;
};

/* What the organiser said that a question is.  A definition does not record it, except that a
 * motion's answers have the ids "yes", "no" and "abstain". */
enum plan_kind { PLAN_UNSAID, PLAN_POST, PLAN_MOTION, PLAN_POLL };

struct plan_contest {
	char id[LIMIT_ID_BYTES + 1];
	struct manifest_text title;
	const char *as_written;                /* the title that the organiser has confirmed, or NULL */
	enum plan_kind kind;
	uint32_t max;                          /* most options per voter; if ranked, number of seats */
	bool has_no_blank;                     /* blank votes are not allowed */
	const struct count_rule *ranked;       /* the rule; NULL unless voters rank the options */
	bool may_be_equal;                     /* if compared: equal ranks are allowed */
	uint16_t spares;                       /* placeholders for late candidates */
	struct plan_option option[LIMIT_OPTIONS];
	uint16_t options;
	struct manifest_details details;
	struct plan_rules rules;
	enum contest_order order;
	bool is_uncontested;                   /* no vote is held: only its seats and names count */
};

struct plan_unit {   /* a district */
	char id[LIMIT_ID_BYTES + 1];
	struct manifest_text name;
};

struct plan_style {
	char id[LIMIT_ID_BYTES + 1];
	uint16_t unit;                         /* index into plan.unit */
	uint64_t contests;                     /* bit i: contest i */
};

_Static_assert((int)LIMIT_CONTESTS <= 64, "a bit for each contest");

/* A zeroed plan is empty. The structure is too large for the stack. */
struct plan {
	struct arena arena;
	const char *language[LIMIT_LANGUAGES];
	uint16_t languages;
	struct manifest_text title;
	struct plan_contest contest[LIMIT_CONTESTS];
	uint16_t contests;
	struct plan_unit unit[LIMIT_UNITS];    /* small districts are merged into the first */
	uint16_t units;
	struct plan_style style[LIMIT_STYLES];
	uint16_t styles;
	const char *trustee[LIMIT_TRUSTEES];   /* names of public-key files */
	uint16_t trustees;
	const char *registrar, *officer;       /* names of public-key files */
	uint32_t threshold;                    /* trustees needed to decrypt */
	/* The names that Belenios shows its voters; NULL unless the election uses the Belenios
	 * suite. */
	const char *administrator, *authority;
	const char *opens, *closes;            /* "2026-11-03T08:00+01:00"; NULL: no fixed time */
	uint32_t publish_min;                  /* 0: the default */
	uint32_t finish_minutes;               /* time to finish a ballot after the polls close */
	bool has_finish;                       /* false: finish_minutes has its default */
	bool rehearsal, has_weights, may_change;   /* may_change: voters may vote again */
	uint32_t weight_decimals;
	bool counts_again;                     /* if a winner declines */
	bool closes_automatically;
	uint32_t late_voters;                  /* places on the roll kept for late voters */
	uint32_t lost_codes;                   /* most replaceable voting codes; 0: the default */
	struct manifest_remote remote;         /* settings for online voting */
	struct manifest_text description;
	struct manifest_claims claims;
	uint32_t papers, removals;             /* most paper ballots, and most removed members */
	const char *members_close;             /* with papers, written like closes; NULL: closes */
	const char *logo;                      /* like a picture */
	/* These make it an election in a hall (docs/spec/hall.md). */
	bool is_hall;
	bool has_paper_record;             /* with is_hall */
	struct manifest_previous previous; /* with is_hall; run_off_posts has bit i for contest i */
};

/* Fills in missing translations and defaults, and derives missing ids from names: "Ada Lovelace"
 * becomes "ada-lovelace". A plan without units (districts) gets one. A plan without ballot styles
 * gets one style per unit, with all contests. */
void plan_complete(struct plan *p);
/* Writes the definition as indented JSON of *len bytes, followed by a NUL. Call plan_complete
 * first. The caller frees *out. */
MUST_USE enum status plan_write(char **out, size_t *len, const struct plan *p);
void plan_free(struct plan *p);
/* Whether the contest has a rule that says who is elected. */
bool plan_declares_winners(const struct plan_contest *c);
/* Whether the contest has fewer candidates than seats. */
bool plan_lacks_candidates(const struct plan_contest *c);
/* Whether its ballots compare the options in pairs. */
bool plan_is_compared(const struct plan_contest *c);
/* The rule that is meant where none is named. NULL unless is_ranked. */
const struct count_rule *plan_default_rule(bool is_ranked, bool is_compared);

#endif
