/*
 * setup.h: asks for the ballot and the voters of a rehearsal, or reads them from files.
 */
#ifndef KALPIS_TRY_SETUP_H
#define KALPIS_TRY_SETUP_H

#include "tally-server/try/trial.h"

/* Writes LAYOUT_DEFINITION and fills t->voter. `ballot` is a form or a definition, and `voters` an
 * answer to the question about voters. Each is asked for if it is NULL. */
MUST_USE enum status trial_set_up(struct trial *t, const char *ballot, const char *voters,
                                  struct fault *fault);

#endif
