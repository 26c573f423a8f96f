/*
 * front.h: `kalpis-signin front`, the HTTP server at signin.DOMAIN (docs/spec/sign-in.md §4).
 *
 * It stores nothing, has no secret of a provider, and reaches only the supervisor's socket. Its log
 * has nothing but counts of outcomes.
 */
#ifndef KALPIS_SIGNIN_FRONT_H
#define KALPIS_SIGNIN_FRONT_H

#include "common/base/fault.h"

/* Serves on the Unix socket `socket` until SIGTERM. */
MUST_USE enum status front_run(const char *socket, const char *supervisor, struct fault *fault);

#endif
