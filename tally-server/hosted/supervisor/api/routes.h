/*
 * routes.h: answers one API request that the HTTP front end has passed on (docs/spec/openapi.yaml).
 *
 * Invariant: only routes that are marked public are reached without a valid token. A process that
 * answers a public route first gives up its access to the elections' folders.
 */
#ifndef KALPIS_SUPERVISOR_ROUTES_H
#define KALPIS_SUPERVISOR_ROUTES_H

#include "tally-server/hosted/election/base/dir.h"

/* routes_answer returns the first digit of the HTTP status, plus ROUTES_CHANGED if the request may
 * have changed an election. */
enum { ROUTES_CHANGED = 8 };

/* Reads one request from the socket and answers it. Call it in a new process, which must then
 * exit. `run` is the folder of the web processes' sockets. */
int routes_answer(int socket, const struct dir *home, const struct dir *run);

#endif
