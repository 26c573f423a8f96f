/*
 * verdict.h: compares the outcome of a contest's papers with the electronic one (docs/spec/hall.md
 * 7.3 to 7.5). It reads no election.
 *
 * Invariant: papers that are the ballots, but for the missing and extra ones, "differ" only if a
 * witness's count shows them to be complete. They "agree" only if the complete papers would have
 * the electronic outcome too.
 */
#ifndef KALPIS_AUDIT_HAND_COUNT_VERDICT_H
#define KALPIS_AUDIT_HAND_COUNT_VERDICT_H

#include "common/audit/hand_count/question.h"
#include "common/audit/hand_count/totals.h"
#include "common/ledger/statement.h"

/* Counts these totals with the rule, roll, lot and candidates of `like`, and applies no decision.
 * Free *out with hand_recount_free, even after a failure. */
MUST_USE enum status hand_recount(struct result_contest **out, const struct result_contest *like,
                                  const struct hand_totals *t);
void hand_recount_free(struct result_contest *c);

/* `electronic` must have its totals. The finding may be "identical" in any format. */
MUST_USE enum status hand_verdict(enum statement_finding *out,
                                  const struct result_contest *electronic,
                                  const struct hand_totals *papers, const struct hand_question *q);

#endif
