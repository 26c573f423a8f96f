/*
 * declaration.h: for each question, who holds each seat, what is open, and whether that is final
 * (docs/spec/declaration.md).
 *
 * Every view prints this, in the words of declaration_words.h, and judges nothing by itself. Set
 * result.stated first, if the publisher's statement is at hand.
 */
#ifndef KALPIS_EXPLAIN_DECLARATION_H
#define KALPIS_EXPLAIN_DECLARATION_H

#include "common/audit/result.h"

enum declared_state { DECLARED_FINAL, DECLARED_PROVISIONAL, DECLARED_IN_DOUBT };

/* The reasons of §2, gravest last. */
enum declared_reason {
	DECLARED_NO_REASON,
	DECLARED_AWAITS_DECISION,
	DECLARED_AWAITS_CHECKS,
	DECLARED_AWAITS_HAND_COUNT,
	DECLARED_EARLIER_POST, /* this and the following are doubts */
	DECLARED_RUN_OFF,
	DECLARED_MEMBERS,
	DECLARED_LOST_BALLOTS,
	DECLARED_EXTRA_BALLOTS,
	DECLARED_PAPERS_DIFFER
};

enum declared_way { WON_BY_COUNT, WON_UNOPPOSED, WON_BY_LOT, WON_IN_RUN_OFF, WON_BY_MOVING_UP };

enum declared_step {
	STEP_NONE,
	STEP_NEW_VOTE,
	STEP_EARLIER_POST, /* this and the following make an outcome provisional */
	STEP_REGISTER,     /* the trustees count it */
	STEP_CARDS,        /* the election office compares the votes with the cards issued */
	STEP_LOT,
	STEP_RUN_OFF_OR_LOT,
	STEP_RUN_OFF
};

struct declared_seat {
	uint16_t option;
	enum declared_way way;
};

struct declaration {
	enum declared_state state;
	enum declared_reason reason;                 /* the gravest */
	unsigned int reasons;                        /* bit i: reason i applies */
	struct declared_seat holders[LIMIT_OPTIONS]; /* most votes first */
	uint16_t holders_len;
	uint32_t open_seats; /* 0 for motions, budgets and lists */
	enum declared_step next;
};

/* Declares a contest's last count, or an uncontested post. It may read the whole roll. */
struct declaration declare(const struct result_contest *c);
/* The worst state and all reasons of an election's questions. The other members are zero. */
struct declaration declare_all(const struct result *r);
/* The member `next` alone, which reads no roll. */
enum declared_step declare_next(const struct result_contest *c);

static inline bool declared_has(const struct declaration *d, enum declared_reason reason)
{
	return (d->reasons >> reason & 1) != 0;
}

/* Applies the run-offs of an evening's first `count` votes, which must have verified. Each seat
 * that one fills also gets its doubts. An element of `votes` that is NULL is first made from that
 * of `elections`; the caller frees it in any case. */
MUST_USE enum status declare_evening(struct result **votes, const struct election *const *elections,
                                     size_t count);

/* Machine-readable names, such as "in doubt" and "extra-ballots". Static and never translated. */
const char *declared_state_name(enum declared_state state);
const char *declared_reason_name(enum declared_reason reason);
const char *declared_way_name(enum declared_way way);
const char *declared_step_name(enum declared_step step);

#endif
