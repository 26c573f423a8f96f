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
/* Returns the totals of one count, with the bounds of its base. */
struct outcome_count result_totals(const struct result_contest *c, unsigned int way);
/* Does slate.md 3.1 apply to the contest's decisions? */
bool result_decides_in_order(const struct result_contest *c);
/* Can a lot draw this option from a tie? */
bool result_can_draw(const struct result_contest *c, uint16_t option);
/* Gives the option an open seat, as a lot or a run-off does. */
void result_give_seat(struct result_contest *c, uint16_t option, enum result_reason reason);
/* Has the option's person won an earlier post? */
bool result_has_won_earlier(const struct result_contest *c, uint16_t option);
/* Sets is_changed_by_removals in r, given the same election with raised bases (slate.md 3.7). */
void result_compare(struct result *r, const struct result *raised);
/* Has the last decision moved this option up from a later post, or tied it for that? */
bool result_may_move_up(const struct result_contest *c, uint16_t option);
/* Returns the set of c and the posts on which it depends (slate.md 3.5). */
uint64_t result_depends_on(const struct result_contest *c);

#endif
