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

/* Does the folder have the answers or members of a setup that `kalpis online` never started, or of
 * an interrupted restore? The service erases them after ONLINE_KEEP_DAYS. */
bool service_has_unfinished_setup(const struct online *o);

/* Runs the service until SIGTERM or SIGINT, or until a hosted election has nothing left to do. */
MUST_USE enum status service_run(struct online *o, struct fault *fault);

#endif
