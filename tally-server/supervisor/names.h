/*
 * names.h: the first label of an election's host name.  No two elections ever share one.
 */
#ifndef KALPIS_SUPERVISOR_NAMES_H
#define KALPIS_SUPERVISOR_NAMES_H

#include "tally-server/supervisor/records.h"

/* Lower-case letters and digits, with single hyphens between them. */
bool names_is_valid(const char *name, size_t max);
bool names_is_reserved(const char *name);
/* Gives the election this valid name.  False: it is reserved or taken. */
bool names_take(struct store *store, struct record *r, const char *name);
/* Gives it a free name that resembles the title: "Board 2027" becomes "board-2027". */
void names_derive(struct store *store, struct record *r, const char *title, size_t max);

#endif
