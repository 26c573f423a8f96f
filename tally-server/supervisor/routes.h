/*
 * routes.h: answers one request from the front (docs/spec/openapi.yaml).
 *
 * Invariant: only routes that are marked public are reached without a valid token, and a process
 * that answers one of those has given up its access to the elections first.
 */
#ifndef KALPIS_SUPERVISOR_ROUTES_H
#define KALPIS_SUPERVISOR_ROUTES_H

#include "tally-server/host/dir.h"

/* routes_answer returns the first digit of the HTTP status, plus ROUTES_CHANGED if the request may
 * have changed an election. */
enum { ROUTES_CHANGED = 8 };

/* Reads one request from the socket and answers it. Call it in a new process, which must then
 * exit. */
int routes_answer(int socket, const struct dir *home, const struct dir *run);

#endif
