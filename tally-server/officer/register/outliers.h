/*
 * outliers.h: rows of a register that may not be voters: they differ from the others, are struck
 * through, or are marked as former members.
 *
 * Invariant: such a row is neither a voter nor left out until the organiser has decided.  Until
 * then it is part of a question, or an error that says how to decide.
 */
#ifndef KALPIS_OFFICER_OUTLIERS_H
#define KALPIS_OFFICER_OUTLIERS_H

#include "tally-server/officer/register/voters.h"

/*
 * Finds the doubtful rows, starting from the initial classification in v->fate, and applies the
 * organiser's decisions. Set is_uniform to skip the search, for a format that has only voters'
 * rows. Fails only with ST_NO_MEMORY.
 */
MUST_USE enum status outliers_decide(struct voters *v, const struct voters_config *config,
                                     bool is_uniform);

#endif
