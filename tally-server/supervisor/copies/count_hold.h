/*
 * count_hold.h: holds an election's count until this copy has been checked
 * (docs/spec/server-copies.md §2). The service obeys COUNT_GUARD_HELD in its folder of settings,
 * where the question to the operator is stored too. Failures are retried at the next check.
 */
#ifndef KALPIS_COPIES_COUNT_HOLD_H
#define KALPIS_COPIES_COUNT_HOLD_H

#include "tally-server/supervisor/records.h"

/* Call it before the election's service starts. Meetings and counted elections are not held. */
MUST_USE enum status count_hold_set(const struct dir *home, const struct record *r);
/* Is the count held, although voting has ended? */
bool count_hold_is_waiting(const struct dir *home, uint64_t id);
bool count_hold_awaits_operator(const struct dir *home, uint64_t id);
void count_hold_release(const struct dir *home, uint64_t id);
/* For a copy that cannot be checked. Asks the operator once, and releases the count after an
 * approval or an hour without an answer. The election then reports that. */
void count_hold_ask(const struct settings *s, uint64_t id);

#endif
