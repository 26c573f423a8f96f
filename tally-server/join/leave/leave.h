/*
 * leave.h: ends this computer's part in an election, in any state, and offers to destroy its keys.
 * The commands `stop` and `kalpis leave` both do this (docs/spec/join.md, "Leaving").
 *
 * Invariants: the keys of an election that may be running are destroyed only with the secret words,
 * or after a request that is ten minutes old.  Nothing is destroyed before an official's result
 * folder is up to date.
 */
#ifndef KALPIS_JOIN_LEAVE_LEAVE_H
#define KALPIS_JOIN_LEAVE_LEAVE_H

#include "tally-server/join/roles.h"

enum leave_choice {
	LEAVE_NOT,
	LEAVE_AND_ASK, /* about the keys, once the processes have ended */
	LEAVE_AND_KEEP,
	LEAVE_AND_DESTROY
};

/* If the election is running, says what leaving means, and asks.  The caller holds the roles'
 * terminal locks. */
MUST_USE enum status leave_ask(enum leave_choice *out, const struct roles *all,
                               struct fault *fault);
/* Carries out any choice but LEAVE_NOT. */
MUST_USE enum status leave_now(const struct roles *all, enum leave_choice choice,
                               struct fault *fault);

/* `kalpis leave`: lists the elections in this home folder, and leaves the one that is chosen. */
MUST_USE enum status leave_command(const char *home, struct fault *fault);

#endif
