/*
 * result_doubt.h: finds an election's doubtful members, and applies doubt.h to every contest
 * (outcomes.md 10.1 and 10.2).
 */
#ifndef KALPIS_AUDIT_RESULT_DOUBT_H
#define KALPIS_AUDIT_RESULT_DOUBT_H

#include "common/audit/result.h"

enum result_doubt {
	RESULT_DOUBT_ALL, /* the only one that takes r->stated into account */
	RESULT_DOUBT_LATE,
	RESULT_DOUBT_PAPERS,
	RESULT_DOUBT_SURPLUS /* a hall's extra ballots (hall.md 4.5) */
};

/* Did anything happen that raises the question? Letters and replaced codes alone do not. */
bool result_has_doubt(const struct result *r);
/* Could these members have changed an outcome? True unless the rule proves that they could not.
 * The election must have been counted. */
bool result_may_depend_on(const struct result *r, enum result_doubt which);
/* The same for one contest and all doubtful members, with the margin of outcomes.md 10.8 too. */
bool result_contest_may_depend(const struct result_contest *c);
/* The same for a hall's extra ballots alone. */
bool result_surplus_may_decide(const struct result_contest *c);
/* Is that disproved, provided that the earlier posts keep their winners? */
bool result_own_count_is_safe(const struct result_contest *c);
/* Is it proved that the contest's own outcome stays with up to `more` further ballots, and without
 * up to `fewer` of its own? It must count heads. It reads no election. */
bool result_withstands(const struct result_contest *c, uint64_t more, uint64_t fewer);
/* Can this kind of count be close, however large its leads are? */
bool result_has_no_bound(const struct result_contest *c);
/* Were ballots lost, or was voting interrupted? Nobody then knows how many members it concerns. */
bool result_doubt_is_unbounded(const struct result *r);

#endif
