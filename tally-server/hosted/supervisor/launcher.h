/*
 * launcher.h: runs the processes that speak HTTP: the front end (kalpis-console), and each running
 * election's gateway.
 *
 * The launcher follows the supervisor's list of host names (sites.h). It needs neither the settings
 * nor the database, so it can run as a user who cannot read any trustee's, officer's or node's key.
 * Each listed name gets the socket RUN/NAME/http, which is its gateway's or a link to the front
 * end's.
 */
#ifndef KALPIS_SUPERVISOR_LAUNCHER_H
#define KALPIS_SUPERVISOR_LAUNCHER_H

#include "tally-server/hosted/election/base/dir.h"

/* Runs until SIGTERM or SIGINT. `run` is the folder RUN. */
MUST_USE enum status launcher_run(const struct dir *home, const struct dir *run,
                                  struct fault *fault);

#endif
