/*
 * roles.h: an election's organisers and tellers (docs/spec/server.md 2.1).
 *
 * Invariant: a teller gets only the routes and the keys that roles.c lists. Tellers have their own
 * table, so an earlier release never takes one for an organiser.
 */
#ifndef KALPIS_SUPERVISOR_ROLES_H
#define KALPIS_SUPERVISOR_ROLES_H

#include "tally-server/hosted/supervisor/api/call.h"

/* Sets c->is_teller. Returns 0 if the caller may make this request about c->election, or else the
 * HTTP status of an error response. The table of orders decides about each order. */
unsigned int roles_check(struct call *c);
/* Replaces the "organisers" or the "tellers" with the request's list. Returns like roles_check. */
unsigned int roles_set(struct call *c, const char *table);
/* Removes what a teller may not see from a Summary or an Election. */
void roles_reduce_for_teller(json_t *election);

#endif
