/*
 * recovery.h: restarts the nodes of a round.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_RECOVERY_H
#define KALPIS_HOST_MEETING_LOGIC_RECOVERY_H

#include "tally-server/host/meeting/logic/meeting.h"

/* Stops the nodes that an earlier run of this meeting left behind. */
void here_sweep(const struct here *h);
/* Sets h->dir to round h->round, starts its nodes, and waits until they answer. */
MUST_USE enum status here_restart(struct here *h, struct fault *fault);
/* Restarts any node of the current round that has stopped. */
MUST_USE enum status here_revive(struct here *h, struct fault *fault);

#endif
