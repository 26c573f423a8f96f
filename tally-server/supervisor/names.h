/*
 * names.h: an election's name, which is the first label of its host name. No two elections have the
 * same name at the same time.
 */
#ifndef KALPIS_SUPERVISOR_NAMES_H
#define KALPIS_SUPERVISOR_NAMES_H

#include "tally-server/supervisor/records.h"

enum { NAMES_TESTED_MAX = 4 };   /* names under which one draft may serve test ballots */

/* In a draft's hosted settings: the supervisor writes an empty file for each tested name. */
#define NAMES_TESTED "tested-names"

/* A valid name has at most `max` bytes: lower-case letters and digits, with single hyphens between
 * them. */
bool names_is_valid(const char *name, size_t max);
bool names_is_reserved(const char *name);
/* Gives election r this name, which must be valid. Returns false if the name is reserved or
 * taken. */
bool names_take(struct store *store, struct record *r, const char *name);
/* Gives election r a free name that resembles the title: "Board 2027" becomes "board-2027". */
void names_derive(struct store *store, struct record *r, const char *title, size_t max);
/* Records that a test ballot of draft r is served under `name`, for which Caddy would order a
 * certificate. ST_QUOTA: the draft has used NAMES_TESTED_MAX other names. There is no limit with a
 * wildcard certificate, or on localhost. */
MUST_USE enum status names_use_for_test(const struct settings *s, const struct record *r,
                                        const char *name);

#endif
