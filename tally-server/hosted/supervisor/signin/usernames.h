/*
 * usernames.h: has a confined worker look up the GitHub usernames that an election's API process
 * asks for (tally-server/hosted/election/api/api_github.h).
 *
 * Invariant: one lookup runs at a time for each provider, and none while GitHub wants a pause.
 */
#ifndef KALPIS_SUPERVISOR_SIGNIN_USERNAMES_H
#define KALPIS_SUPERVISOR_SIGNIN_USERNAMES_H

#include "tally-server/hosted/supervisor/api/call.h"

/* Returns a new answer (tally-server/hosted/signin/github.h) about the usernames in the head of
 * c->response, or NULL if there are none or the election's provider is not GitHub. */
json_t *usernames_look_up(const struct call *c);

#endif
