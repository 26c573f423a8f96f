/*
 * relay.h: the supervisor's answers to the sign-in front (docs/spec/sign-in.md §4). They need no
 * token; the console's front does not forward their paths.
 *
 * GET /signin/NAME describes an election. POST also runs a worker on the request's body, if the
 * head's "provider" is the election's. The head of the response has:
 *
 *	origin      of the election, if it has started
 *	election    the text of the file that its service wrote, if it has sign-in
 *	provider    if that still exists: name, label, endpoint, pkce, and `query`, the parameters of
 *	            the authentication request that are the same for every member
 *
 * The body is the worker's answer (hosted/signin/worker.h). The supervisor parses neither the
 * bodies nor the election's file.
 */
#ifndef KALPIS_SUPERVISOR_SIGNIN_RELAY_H
#define KALPIS_SUPERVISOR_SIGNIN_RELAY_H

#include "tally-server/hosted/supervisor/api/call.h"

#define RELAY_PATH "/signin/"

call_handler relay_answer;

#endif
