/*
 * guide.h: what `kalpis try` tells the user before, during and after the rehearsal.
 */
#ifndef KALPIS_TRY_GUIDE_H
#define KALPIS_TRY_GUIDE_H

#include "tally-server/try/trial.h"

void guide_welcome(void);
/* Sets the view's advice and keys for the present state. */
void guide_advise(struct trial *t);
void guide_help(const void *trial, struct pane *out);
/* Prints the result, the user's ballot, the verdict and the files. */
void guide_conclude(const struct trial *t);

#endif
