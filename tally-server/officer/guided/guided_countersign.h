/*
 * guided_countersign.h: one official who is both the registrar and the officer (guided_propose.c).
 */
#ifndef KALPIS_OFFICER_GUIDED_COUNTERSIGN_H
#define KALPIS_OFFICER_GUIDED_COUNTERSIGN_H

#include "common/desk/keyring.h"

/* Adds the officer's signature to the proposals that the user has just made as the registrar: those
 * from d->files.items[first_file] on.  It asks nothing, because both keys have the same words. */
MUST_USE enum status guided_countersign_own(struct keyring *s, size_t first_file,
                                            struct fault *fault);

#endif
