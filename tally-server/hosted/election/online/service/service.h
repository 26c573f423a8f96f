/*
 * service.h: the service's main loop, and the steps that have no header of their own.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_SERVICE_H
#define KALPIS_HOST_ONLINE_SERVICE_SERVICE_H

#include "tally-server/hosted/election/online/online.h"

online_step step_conduct, step_page;   /* prepare.c: advance the election; publish trustee.html */
online_step step_status;               /* status.c: writes the public and private status */
online_step step_disk;                 /* service.c: fails if the disk is almost full */

/* Writes the link that invites a trustee. Returns false if there is none yet. */
bool invitation_link(char out[static ONLINE_TEXT], const struct online *o, unsigned int trustee);

/* Runs the service until SIGTERM or SIGINT, or until a hosted election has nothing left to do.
 * `between`, unless NULL, is called after each round of steps, and ends the loop if it returns
 * anything but ST_OK. */
MUST_USE enum status service_run(struct online *o, online_step *between, struct fault *fault);

#endif
