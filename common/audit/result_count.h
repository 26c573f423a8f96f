/*
 * result_count.h: the steps from a result's counts to its seats. Only result_read_terms reads the
 * election, so tests and hand counts can supply the counts themselves.
 */
#ifndef KALPIS_AUDIT_RESULT_COUNT_H
#define KALPIS_AUDIT_RESULT_COUNT_H

#include "common/audit/result.h"

/* Gives r the contests and uncontested posts of its manifest, without counts. */
MUST_USE enum status result_begin_contests(struct result *r);
/* Fills in a contest's roll and withdrawn options. with_removed: see outcomes.md 1.6. */
void result_read_terms(struct result_contest *c, bool with_removed);
/* Counts them all, once their totals, rolls and withdrawn options are filled in. */
MUST_USE enum status result_count_all(struct result *r);
/* Counts one contest afresh. Options that are out keep their status. `waits_for` is an earlier post
 * that leaves it undecided, or MANIFEST_NONE. */
MUST_USE enum status result_count(struct result_contest *c, uint16_t waits_for);
/* Sets is_changed_by_removals in r, given the same election with raised bases (slate.md 3.7). */
void result_compare(struct result *r, const struct result *raised);
/* Has the last decision moved this option up from a later post, or tied it for that? */
bool result_may_move_up(const struct result_contest *c, uint16_t option);
/* Returns the set of c and the posts on which it depends (slate.md 3.5). */
uint64_t result_depends_on(const struct result_contest *c);

#endif
