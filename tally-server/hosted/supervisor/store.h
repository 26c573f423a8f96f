/*
 * store.h: the server's SQLite database: tokens, owners, host names, revisions and port leases.
 *
 * A failure is sticky: afterwards no statement runs, and every query finds nothing.  So a caller
 * may run several statements and check `st` once, and an error never grants access.
 *
 * Invariant: no store is open across a fork, unless the child only executes another program.
 */
#ifndef KALPIS_SUPERVISOR_STORE_H
#define KALPIS_SUPERVISOR_STORE_H

#include "tally-server/hosted/election/base/dir.h"
#include "tally-server/hosted/election/base/json.h"

#include <jansson.h>

#define STORE_FILE "private/server.db"
#define STORE_JOURNAL STORE_FILE "-journal"   /* SQLite's rollback journal */
/* In a query: everybody who has a role in an election. */
#define STORE_STAFF "(SELECT * FROM organisers UNION SELECT * FROM tellers)"

struct sqlite3;

struct store {
	struct sqlite3 *db;
	enum status st;   /* the first failure, or ST_OK */
};

/* Creates the database if the server has no elections yet; otherwise its absence is an error.  Call
 * store_disconnect afterwards, also after a failure. */
MUST_USE enum status store_connect(struct store *s, const struct dir *home, struct fault *fault);
/* Closes the database, and rolls back any open transaction. */
void store_disconnect(struct store *s);
/* Runs SQLite's integrity check. */
bool store_is_sound(struct store *s);
/* Writes a consistent, checked copy without the login attempts, unless it would be unchanged. */
MUST_USE enum status store_copy(struct store *s, const struct dir *home, const char *name,
                                struct fault *fault);

/* These run an SQL statement. `types` has one character for each parameter: t for a const char *, n
 * for a uint64_t. */

/* An array with an object for each row, or NULL after a failure.  The caller releases it. */
json_t *store_rows(struct store *s, const char *sql, const char *types, ...);
/* The first column of the first row; 0 if there is none. */
uint64_t store_number(struct store *s, const char *sql, const char *types, ...);
void store_run(struct store *s, const char *sql, const char *types, ...);


#endif
