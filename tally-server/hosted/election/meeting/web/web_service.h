/*
 * web_service.h: `kalpis-host chair`, the process that conducts one meeting on a server.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_SERVICE_H
#define KALPIS_HOST_MEETING_WEB_WEB_SERVICE_H

#include "tally-server/hosted/election/meeting/web/web_chair.h"

/* Runs the meeting in host_opt.home until it ends. For a meeting that has ended, it only marks
 * the published state as final, or deletes the personal data once that is due. Returns the exit
 * code. */
int run_chair(void);

/* --- the chair's request to abandon a vote ---------------------------------------------------- */

/* It must reach a service that hangs, so the API process leaves it in the file WEB_ABANDON instead
 * of sending it as an order. The service checks for that file during every wait. If it does not
 * react, its watchdog kills it, and the next service finds the file before it starts any node. */

/* Stores the request, and waits a few seconds for the service. Round 0 only ends the current wait,
 * such as that for a vote to open. */
MUST_USE enum status web_abandon_request(const struct dir *home, unsigned int round,
                                         struct fault *fault);

#endif
