/*
 * ballot.h: derives a run-off's definition from a counted election (outcomes.md 2.5).
 *
 * Invariant: only the title, the times and the questions differ from the first definition.
 */
#ifndef KALPIS_JOIN_RUN_OFF_BALLOT_H
#define KALPIS_JOIN_RUN_OFF_BALLOT_H

#include "common/audit/run_off.h"
#include "common/desk/people.h"

/* Returns whether the contest needs a run-off that can be filled in, and if so finds it.  Motions,
 * budgets, lists and categories get none, nor does a tie that the signed rules settle by lot. */
bool run_off_ballot_has(struct run_off *out, const struct result_contest *c);
/* Writes a list of people (people.h) with the same people, and the run-off as its definition.  At
 * least one contest must have a run-off.  The caller frees *out. */
MUST_USE enum status run_off_ballot_write(char **out, size_t *len, const struct people *people,
                                          const struct result *r);

#endif
