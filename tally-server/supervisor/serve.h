/*
 * serve.h: the supervisor (docs/spec/server.md).
 *
 * It has no TCP listener.  Its loop only accepts connections and starts processes; each request is
 * answered by a fork, so a slow one holds up no other.
 */
#ifndef KALPIS_SUPERVISOR_SERVE_H
#define KALPIS_SUPERVISOR_SERVE_H

#include "tally-server/host/dir.h"

/* Runs until SIGTERM or SIGINT.  With has_web it also keeps the launcher running. */
MUST_USE enum status serve_run(const struct dir *home, const struct dir *run, bool has_web,
                               struct fault *fault);

#endif
