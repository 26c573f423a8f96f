/*
 * result.h: the result of an election: counts, rounds, withdrawals, decisions, and who is elected
 * and why (protocol.md 8.7 to 8.10).
 *
 * Every output renders this model and decides nothing by itself.  result_words.h turns it into
 * sentences; voter-client/observer/page/src/results.ts computes the same in the browser.
 *
 * Invariant: an option is RESULT_ELECTED only if the signed rule, a signed lot or a run-off gives
 * it a seat, all ballots of the contest are published, and no withdrawal, refusal or annulment
 * applies to it.
 */
#ifndef KALPIS_AUDIT_RESULT_H
#define KALPIS_AUDIT_RESULT_H

#include "common/audit/hall.h"
#include "common/audit/result_table.h"
#include "common/audit/stated.h"
#include "common/audit/view.h"
#include "common/ledger/amend.h"

/* How much of a contest, or of one group of its ballots, is published. */
enum result_state {
	RESULT_COMPLETE,
	RESULT_INCOMPLETE,           /* another group of the contest is withheld: there is no total */
	RESULT_WITHHELD,             /* too few ballots to publish without risking secrecy */
	RESULT_CALLED_OFF
};

/* An option's final status, after withdrawals and decisions. */
enum result_status {
	RESULT_UNDECIDED,            /* no rule, no total, or it depends on the number of cards
	                              * issued */
	RESULT_ELECTED,
	RESULT_TIED,
	RESULT_NOT_ELECTED,
	RESULT_WITHDRAWN,
	RESULT_DECLINED,
	RESULT_ANNULLED,
	RESULT_UNUSED                /* a placeholder candidate that was never given a name */
};

/* Why an option is elected or not elected. */
enum result_reason {
	RESULT_NO_REASON,
	RESULT_BY_VOTES,
	RESULT_BY_PLACE,         /* Schulze, Borda; STV: in place of a capped winner */
	RESULT_BY_QUOTA,         /* STV */
	RESULT_AS_LAST_LEFT,     /* STV: no more candidates were left than seats */
	RESULT_AS_PROTECTED,     /* a seat from an earlier count (ranked.md 9.2, slate.md 3.3) */
	RESULT_BY_ELIMINATION,   /* STV */
	RESULT_BY_LOT,           /* a decision settled a tie */
	RESULT_BY_RUN_OFF,       /* see result_contest.run_off */
	RESULT_BY_QUORUM,        /* too few people voted */
	RESULT_BY_TOO_FEW_VOTES, /* for this and the following reasons, see outcomes.md §6 */
	RESULT_BY_CAP,           /* one of its categories is full */
	RESULT_BY_RESERVED_SEAT,
	RESULT_BY_BUDGET,
	RESULT_BY_STOP, /* a project with more votes overran the budget */
	RESULT_BY_THRESHOLD,
	RESULT_AS_REOPEN,     /* it is the option "re-open nominations" */
	RESULT_BY_REOPEN,     /* it did not finish ahead of that option */
	RESULT_BY_OTHER_POST, /* withdrawn, because the person won an earlier post */
	RESULT_AS_UNOPPOSED
};

struct result_option {
	enum result_status status;
	enum result_reason reason;
};

/* The ballots of one or more districts that were counted together. */
struct result_group {
	uint16_t index;              /* index into the tally's groups */
	const struct tally_group *tally;
	enum result_state state;
	bool may_tell;               /* its number of ballots may be shown (view.h) */
	unsigned int ways;           /* number of views: 1, or 2 (unweighted, weighted); 0 if
	                              * unpublished */
	struct view view[2];         /* one count per slot; a slot is an option, a ranking or a pair */
};

struct result_quorum {
	uint64_t needed;             /* 0: the contest has no such quorum, or no outcome */
	uint64_t reached;
};

/* The run-off that gave an option its seat (run-off.md). */
struct result_run_off {
	uint32_t decision; /* the one on this chain that says so, from 1; or 0 */
	uint32_t vote;     /* otherwise the vote of the evening that was verified, from 2 */
	bool has_election; /* false: it was held without Kalpis */
	bool is_in_doubt, awaits_hand_count; /* see declare_evening */
	uint8_t election[ELECTION_ID_BYTES];
};

struct result;

struct result_contest {
	const struct result *result;
	const struct manifest_contest *contest;
	uint16_t index;
	enum result_state state;
	bool is_annulled;            /* alone or with the whole election; its counts are still shown */
	const struct result_group *groups;
	uint16_t groups_len;

	unsigned int ways;           /* number of entries in total and view; 0 unless RESULT_COMPLETE */
	struct view total[2];        /* all groups together, one count per slot */
	/*
	 * The totals with one number per option.  Under STV this is the option's first-round votes;
	 * under Schulze and Borda, the number of options placed below it.
	 */
	struct view view[2];

	bool is_passed_over[LIMIT_OPTIONS];   /* left out of the count (slate.md 2.2) */
	struct outcome_rule rule;    /* the manifest's, with the protected options */
	uint64_t roll[2][2];         /* [by weight][with removed members], if the rule needs it */
	struct present present;      /* bounds the base "cards" of the unweighted count */
	bool has_outcome;            /* the definition has a rule, and the total is published */
	struct outcome outcome;      /* what the count alone gives, before decisions */
	struct result_quorum quorum, quorum_weight;
	bool is_changed_by_removals; /* outcomes.md 1.6 */
	struct outcome settled;      /* the same after lots and run-offs, if result_has_rules */
	struct result_option option[LIMIT_OPTIONS];
	uint8_t lots;                        /* how many lots and run-offs took effect */
	uint8_t drawn[LIMIT_OPTIONS];        /* which of them drew the option, from 1; 0 if none */
	bool is_tied_later[LIMIT_OPTIONS];   /* it became tied when an earlier tie was settled */
	struct result_run_off run_off[LIMIT_OPTIONS]; /* see result_is_by_run_off */

	bool has_rounds, has_pairs;  /* it is ranked, and its rankings or its pairs were counted */
	struct count count;
	uint64_t changed_by_new_rules; /* the set that would gain or lose a seat in format 10 */
	struct count_pile *piles;    /* STV: each distinct ranking, even the blank one, in order */
	size_t piles_len;
	struct count_pairs pairs;
	struct result_table table;
	uint32_t invalid_rankings;   /* they count as blank (ranked.md 1.3) */
	uint32_t redirected;         /* ballots that skipped a withdrawn first choice */
	uint32_t only_withdrawn;     /* ballots that ranked only withdrawn candidates; not counted */

	/* A slate of posts (slate.md). Posts are indices into result->contests, or MANIFEST_NONE. */
	uint16_t waits_for;
	uint16_t other_post[LIMIT_OPTIONS];   /* with RESULT_BY_OTHER_POST: the one that was won */
	uint16_t moved_from[LIMIT_OPTIONS];   /* the later one that a winner gave up */
	uint32_t won_in[LIMIT_OPTIONS];       /* 0: never won; 1: by the count; n + 1: by decision n */
	uint32_t after_decision;              /* the one that caused this count, from 1; or 0 */
	struct result_contest *previous;      /* the count that this one replaced, or NULL */

	/* Storage for the pointers in total and view. */
	uint64_t total_counts[VIEW_COUNTS];
	uint64_t option_counts[LIMIT_OPTIONS + 1];
	struct manifest_contest by_option;   /* a copy of the contest with one slot per option */
};

struct result {
	const struct election *election;
	const struct manifest *manifest;
	bool is_provisional;         /* not every check could be made */
	bool is_annulled;            /* the whole election was annulled */
	bool is_weighted;            /* voters have different weights */
	bool may_tell_weight;        /* voted_weight may be shown (view.h) */
	uint64_t voted_weight;
	uint32_t end_time;           /* minutes since 1970; in local time, gives the election's date */
	struct stated stated;        /* empty, unless the publisher fills it in */
	struct state_summary sum;
	struct election_late_voters late;
	uint32_t removed;            /* members removed while the polls were open; not in sum.voters */
	uint32_t papers_received, papers_entered;   /* paper ballots */
	uint32_t members_close;      /* after any extension; 0 without paper ballots */
	struct result_contest *contests;   /* in the manifest's order */
	uint16_t contests_len;             /* 0 unless the election is in PHASE_FINAL */
	uint16_t posts_len;                /* with the uncontested posts, which have no counts */
	uint32_t decisions;                /* how many have been applied, with a hall's run-offs */
	unsigned int statements;           /* those that bound the number present (hall.md 8.3) */
	uint64_t refused_posts;            /* of a run-off whose seats were not open (run-off.md 3.2) */
	struct count_lot lot;
	struct result_group *groups;       /* in the tally's order */
};

/* e is borrowed and must not change until result_free.  After ST_NO_MEMORY *out is NULL. */
MUST_USE enum status result_new(struct result **out, const struct election *e, bool is_provisional);
/* The same, as if `next-vote` had this number of statements (hall.md 8.3). */
MUST_USE enum status result_new_with(struct result **out, const struct election *e,
                                     unsigned int statements);
void result_free(struct result *r);
/* Updates the statuses as a lot for this option would. Does nothing unless it can be drawn. */
void result_apply_lot(struct result_contest *c, uint16_t option);
/* Applies one more decision, which need not be on the chain, and counts again where slate.md 3.2
 * says so. Its contest and option must exist. After ST_NO_MEMORY, only result_free may follow. */
MUST_USE enum status result_decide(struct result *r, enum decision_kind kind, uint16_t contest,
                                   uint16_t option);
/* The same for the kind run-off, and notes which one it was. */
MUST_USE enum status result_decide_run_off(struct result *r, uint16_t contest, uint16_t option,
                                           const struct result_run_off *source);
/* Does the option hold its seat by a run-off, even if it has been counted again since? */
bool result_is_by_run_off(const struct result_contest *c, uint16_t option);
/* Does the outcome depend on a number present that the register's counts can still settle? */
bool result_awaits_register(const struct result_contest *c);
/* Steps to the next winner whom the last decision moved up from a later post, in counting order.
 * Start with *post = MANIFEST_NONE. Returns false after the last. */
bool result_next_mover(const struct result *r, uint16_t *post, uint16_t *option);

uint64_t result_votes(const struct result_contest *c, unsigned int way, uint16_t option);
/* Lists the options that take part in the count, most votes first, then in ballot order. `way` is
 * an index into c->view. Returns how many; 0 if there is no total. */
uint16_t result_order(const struct result_contest *c, unsigned int way,
                      uint16_t out[static LIMIT_OPTIONS]);
/* Lists the rows of a table of votes: those of result_order, then the withdrawn options and any
 * unused placeholder candidates that received votes. */
uint16_t result_rows(const struct result_contest *c, unsigned int way,
                     uint16_t out[static LIMIT_OPTIONS]);
/* Lists the options with this status, in the order of result_rows.  Returns how many. */
uint16_t result_with_status(const struct result_contest *c, enum result_status status,
                            uint16_t out[static LIMIT_OPTIONS]);
/* Should a chart highlight the option? True if it is elected or tied. In a contest without an
 * outcome rule, true if it is RESULT_UNDECIDED, has votes, and no option in the count has more. */
bool result_is_leading(const struct result_contest *c, unsigned int way, uint16_t option);
/* Returns the option that a slot counts votes for, or MANIFEST_NONE if the slot counts blank votes,
 * a ranking or a pair. */
uint16_t result_slot_option(const struct result_contest *c, uint16_t slot);
/* Should the slot be displayed?  Not if it involves an unused placeholder candidate, unless the
 * slot is an option or ranking that received votes.  counts is a group's or the total; NULL if
 * unpublished. */
bool result_shows_slot(const struct result_contest *c, const uint64_t *counts, uint16_t slot);
/* Returns the fewest ballots that would have to change to alter the winners by closing a lead or
 * crossing the required majority. The quorum is not considered. Returns 0 if the number is unknown,
 * as in ranked or weighted contests and those for which result_has_rules holds. */
uint64_t result_narrowest(const struct result_contest *c);
/* Was this place on the roll vacant when voting opened? */
bool result_is_late(const struct roll *roll, uint32_t place);
/* result_date formats a time in minutes since 1970 as a local date, such as "2026-05-03". */
enum { RESULT_DATE = 11 };
const char *result_date(char out[static RESULT_DATE], uint64_t minutes);

/* Machine-readable names, such as "called off" or "last-left".  Static and never translated. */
const char *result_state_name(enum result_state state);
const char *result_status_name(enum result_status status);
const char *result_reason_name(enum result_reason reason);

#endif
