/*
 * recovery.h: restarts the nodes of a round.
 */
#ifndef KALPIS_HOST_MEETING_RECOVERY_H
#define KALPIS_HOST_MEETING_RECOVERY_H

#include "tally-server/host/meeting/meeting.h"

/* Servers that outlived the window in which they began end. */
void here_sweep(const struct here *h);
/* The servers of the round run again, after the laptop was off. */
MUST_USE enum status here_restart(struct here *h, struct fault *fault);
/* A server that ended while people vote runs again. */
MUST_USE enum status here_revive(struct here *h, struct fault *fault);

#endif
