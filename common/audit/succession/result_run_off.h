/*
 * result_run_off.h: seats that are filled after the count, by a run-off or by a lot among those who
 * missed a majority (docs/spec/run-off.md §2, §3).
 */
#ifndef KALPIS_AUDIT_SUCCESSION_RESULT_RUN_OFF_H
#define KALPIS_AUDIT_SUCCESSION_RESULT_RUN_OFF_H

#include "common/audit/result.h"

/* The seats that a run-off could still fill (2.2). */
uint32_t result_open_seats(const struct result_contest *c);
/* Could a run-off elect this option, although it is not tied (2.3)? */
bool result_is_contender(const struct result_contest *c, uint16_t option);
/* Could a lot elect it, after a missed majority (2.5)? */
bool result_is_equal_leader(const struct result_contest *c, uint16_t option);
/* Would a decision of the kind run-off for this option take effect (2.4)? */
bool result_may_win_run_off(const struct result_contest *c, uint16_t option);

/* Does `later` confirm that this option of c won a run-off (2.6)? The caller must have verified its
 * archive, and must compare its fingerprint with that of a decision. */
bool result_confirms_run_off(const struct result *later, const struct result_contest *c,
                             uint16_t option);

/* Applies the last of an evening's results to the earlier ones, if it is that of a run-off (§3).
 * Call this once after each vote that has verified. votes[i] is the result of vote i + 1. After
 * ST_NO_MEMORY, only result_free may follow. */
MUST_USE enum status result_follow_run_off(struct result *const *votes, size_t count);

#endif
