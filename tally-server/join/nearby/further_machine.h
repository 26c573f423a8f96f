/*
 * further_machine.h: adds a voting machine to the list of people once the ballot is signed
 * (docs/spec/join.md, "A further voting machine").  It then joins like any other.
 *
 * Invariant: a pinned list of people changes only by voting machines at its end.
 */
#ifndef KALPIS_JOIN_NEARBY_FURTHER_MACHINE_H
#define KALPIS_JOIN_NEARBY_FURTHER_MACHINE_H

#include "common/prompt/notices.h"
#include "tally-server/join/roles.h"

bool further_machine_is_possible(const struct snapshot *s);
/* Asks the organiser where the machine stands, and adds it.  Says in `messages` what came of it. */
MUST_USE enum status further_machine_ask(struct notices *messages, const struct role *organiser,
                                         struct fault *fault);
/* For every member's service: pins the organiser's list of people if it only appends machines.
 * After a failure, it tries again at the next change. */
void further_machine_follow(const struct snapshot *s);

#endif
