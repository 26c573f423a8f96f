/*
 * fetcher.h: `kalpis-server fetch`, the only process that makes requests to partner servers
 * (docs/spec/partners.md §2). It is always confined, and can read no key and no setting.
 */
#ifndef KALPIS_SUPERVISOR_FETCHER_H
#define KALPIS_SUPERVISOR_FETCHER_H

#include "common/http/https.h"
#include "tally-server/hosted/supervisor/settings.h"

#include <jansson.h>
#include <sys/types.h>

bool fetcher_is_needed(const struct dir *home, uint64_t id);   /* the election has a WANTED_FILE */
/* Starts the fetcher of an election. Returns its process id, or 0 on failure. */
pid_t fetcher_start(const struct dir *home, uint64_t id);
/* Like https_fetch, but in a fetcher of its own, and only for listed partners. It sends `body`
 * unless that is NULL. Release the response with https_release. */
MUST_USE enum status fetcher_ask(const struct settings *s, struct https_request *r,
                                 const json_t *body);

/* The two ways in which the fetcher's own process runs. */

/* Fetches what election `id` wants, until it is killed. */
_Noreturn void fetcher_run(const struct dir *home, uint64_t id);
/* Makes the one request that fetcher_ask writes to its standard input. */
MUST_USE enum status fetcher_answer(void);

#endif
