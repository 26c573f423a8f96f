/*
 * run_offs.h: the run-offs that were drafted from an election (docs/spec/api.md 3.4).
 *
 * An election's process cannot read another's folder, so the supervisor asks each run-off for its
 * state, and passes that on.
 */
#ifndef KALPIS_SUPERVISOR_API_RUN_OFFS_H
#define KALPIS_SUPERVISOR_API_RUN_OFFS_H

#include "tally-server/hosted/supervisor/api/call.h"

void run_offs_add(struct call *c, uint64_t first, uint64_t run_off);
bool run_offs_exist(struct call *c);
/* Sets *out to the API's RunOff objects for c->election, which has this fingerprint, oldest first.
 * Their own run-offs follow, without questions. The caller releases *out in any case. It overwrites
 * c->response. Returns 0, or the HTTP status of an error response. */
unsigned int run_offs_gather(json_t **out, struct call *c, const char *fingerprint);

#endif
