/*
 * register_count.h: the step in which the organiser states how many members signed the register,
 * and a trustee confirms it (docs/spec/hall.md §3).
 *
 * Invariant: the dialogue shows neither the number of ballots nor anybody's earlier number.
 */
#ifndef KALPIS_DESK_REGISTER_COUNT_H
#define KALPIS_DESK_REGISTER_COUNT_H

#include "common/desk/keyring.h"

/* What the chain still lacks for some district that has ballots. All false before voting has
 * ended, and without the key "hall". */
struct register_lacks {
	bool organiser; /* her count */
	bool witness;   /* that of a trustee who is no official, provided that there is such a one */
};

struct register_lacks register_count_lacks(const struct workspace *d);
/* Does an outcome wait for the register's count (hall.md §8)? */
bool register_count_is_awaited(const struct workspace *d);
/* Can the current user state the count now? A trustee who is also an official can only while it is
 * awaited. */
bool register_count_is_offered(const struct workspace *d);
/* Does the chain hold a count by the current user? */
bool register_count_is_recorded(const struct workspace *d);

/* Asks for each district's number and the secret words, and adds the signed statement to the
 * workflow files. Returns ST_AGAIN if the user stops. If a hand count's findings are waiting
 * (statement/findings.h), it has those signed instead. */
MUST_USE enum status register_count_state(struct keyring *s, struct fault *fault);

#endif
