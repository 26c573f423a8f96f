/*
 * web_abandon.h: the chair's request to abandon a vote.
 *
 * It must reach a service that hangs, so the API process leaves it in the file WEB_ABANDON instead
 * of sending it as an order. The service checks for that file during every wait. If it does not
 * react, its watchdog kills it, and the next service finds the file before it starts any node.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_ABANDON_H
#define KALPIS_HOST_MEETING_WEB_WEB_ABANDON_H

#include "tally-server/hosted/election/meeting/web/web_chair.h"

/* Stores the request, and waits a few seconds for the service. Round 0 only ends the current wait,
 * such as that for a vote to open. */
MUST_USE enum status web_abandon_request(const struct dir *home, unsigned int round,
                                         struct fault *fault);
/* Starts the watchdog, which ends with this process. Call it before taking locks or secrets. */
void web_abandon_start_watchdog(const struct dir *home);
/* Carries out the request, if there is one. */
MUST_USE enum status web_abandon_carry_out(struct web_chair *c, struct fault *fault);

#endif
