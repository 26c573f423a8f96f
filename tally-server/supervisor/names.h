/*
 * names.h: an election's name, which is the first label of its host name. No two elections have the
 * same name at the same time.
 */
#ifndef KALPIS_SUPERVISOR_NAMES_H
#define KALPIS_SUPERVISOR_NAMES_H

#include "tally-server/supervisor/records.h"

/* A valid name has at most `max` bytes: lower-case letters and digits, with single hyphens between
 * them. */
bool names_is_valid(const char *name, size_t max);
bool names_is_reserved(const char *name);
/* Gives election r this name, which must be valid. Returns false if the name is reserved or
 * taken. */
bool names_take(struct store *store, struct record *r, const char *name);
/* Gives election r a free name that resembles the title: "Board 2027" becomes "board-2027". */
void names_derive(struct store *store, struct record *r, const char *title, size_t max);

#endif
