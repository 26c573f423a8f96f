/*
 * elections.h: the supervisor's part of /elections: owners, revisions, quotas and names.
 *
 * Invariant: an election's revision grows with every change that may have had an effect, even if
 * the change was interrupted.
 */
#ifndef KALPIS_SUPERVISOR_ELECTIONS_H
#define KALPIS_SUPERVISOR_ELECTIONS_H

#include "tally-server/hosted/supervisor/api/call.h"

enum { ELECTIONS_ORGANISERS_MAX = 20 };

call_handler elections_list, elections_create;
/* Handles every request under /elections/N. c->path begins with N. */
call_handler elections_route;

/*
 * Updates an election's record from kalpis-host after its background service has ended or a change
 * was interrupted. If a started election no longer needs a permanent service, publishes its static
 * pages in place of its gateway. Releases the election's ports once it no longer needs them, and
 * deletes a draft that has expired.
 */
MUST_USE enum status elections_settle(struct call *c, uint64_t id);

#endif
