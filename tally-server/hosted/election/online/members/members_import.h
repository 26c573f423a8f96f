/*
 * members_import.h: turns the organiser's member list into the stored list (members.h).
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_MEMBERS_IMPORT_H
#define KALPIS_HOST_ONLINE_MEMBERS_MEMBERS_IMPORT_H

#include "tally-server/officer/register/postal.h"
#include "tally-server/officer/register/voters.h"

#include <stdio.h>

/* Writes the lines of the file `members`. identifiers is NULL, or has an entry for each row. */
void members_import_put(FILE *f, const struct voters *v, const struct manifest *m,
                        char *const *identifiers, const struct postal *postal);

#endif
