/*
 * names.h: an election's name, which is the first label of its host name. No two elections have the
 * same name at the same time.
 *
 * With a fixed list of names (docs/spec/server.md 1.5), a draft's name is never served. It takes
 * the first free name of the list when it starts, and NAMES_SHARED for a test ballot.
 */
#ifndef KALPIS_SUPERVISOR_NAMES_H
#define KALPIS_SUPERVISOR_NAMES_H

#include "tally-server/hosted/supervisor/records.h"

enum { NAMES_TESTED_MAX = 4 };   /* names under which one draft may serve test ballots */

enum { NAMES_LISTED_MAX = 1000, NAMES_FEW = 3 }; /* with fewer free, the operator is warned */

#define NAMES_SHARED "test-ballot"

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

/* --- the fixed list -------------------------------------------------------------------------- */

/* Is s->names a list of distinct, valid names that are not reserved? Spaces or commas separate
 * them, and "vote1..30" stands for vote1 to vote30. The empty list is valid. */
bool names_list_is_valid(const struct settings *s);
/* Writes the index-th name that needs a DNS record and a place in the certificate: the server's own
 * names, and then those of the list. False: there are no more, or there is no list. */
bool names_list_get(char out[static SETTINGS_NAME_BYTES], const struct settings *s, size_t index);
/* How many names of the list no election has ever started under. */
size_t names_list_free(struct store *store, const struct settings *s);
/* Gives draft r the first free name of the list. False: there is none. */
bool names_list_take(struct store *store, struct record *r, const struct settings *s);
/* Gives draft r a name that an earlier, lost start will not have had: its own with a random ending,
 * or the last free one of the list. False: there is none. */
bool names_take_fresh(struct store *store, struct record *r, const struct settings *s);
/* Gives draft r the name NAMES_SHARED. False: another draft's test ballot is served there. */
bool names_take_shared(struct store *store, struct record *r);
/* Fails if the server in s->home cannot do with the list: it has partners, or a running election's
 * name is missing. */
MUST_USE enum status names_list_check(const struct settings *s, struct fault *fault);

#endif
