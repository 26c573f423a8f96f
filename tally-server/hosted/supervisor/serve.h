/*
 * serve.h: the supervisor, the main process of kalpis-server (docs/spec/server.md).
 *
 * It listens on a Unix socket, not on TCP. Each API request is answered by a forked process, so a
 * slow request does not block the main loop.
 */
#ifndef KALPIS_SUPERVISOR_SERVE_H
#define KALPIS_SUPERVISOR_SERVE_H

#include "tally-server/hosted/election/base/dir.h"

/* Runs until SIGTERM or SIGINT. With has_web it also keeps the launcher of the web processes
 * running (launcher.h), whose sockets are in the folder `run`. */
MUST_USE enum status serve_supervise(const struct dir *home, const struct dir *run, bool has_web,
                                     struct fault *fault);

#endif
