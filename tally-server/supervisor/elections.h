/*
 * elections.h: the supervisor's part of /elections: owners, revisions, quotas and names.
 *
 * Invariant: an election's revision grows with every change that may have had an effect, even if
 * the change was interrupted.
 */
#ifndef KALPIS_SUPERVISOR_ELECTIONS_H
#define KALPIS_SUPERVISOR_ELECTIONS_H

#include "tally-server/supervisor/call.h"

enum { ELECTIONS_ORGANISERS_MAX = 20 };

call_handler elections_list, elections_create;
/* Everything under /elections/N.  c->path begins with N. */
call_handler elections_route;

/*
 * Asks for an election's facts after its service has ended or a change was interrupted, publishes
 * its pages if no gateway is needed any more, and gives back its ports.  Deletes a draft that
 * has expired.
 */
MUST_USE enum status elections_settle(struct call *c, uint64_t id);

#endif
