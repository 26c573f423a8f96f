/*
 * recovery.h: restarts the nodes of a round.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_RECOVERY_H
#define KALPIS_HOST_MEETING_ROUND_RECOVERY_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Stops the nodes that an earlier run of this meeting left behind. */
void meeting_stop_stale_nodes(const struct meeting *h);
/* Sets h->dir to round h->round, starts its nodes, and waits until they answer. */
MUST_USE enum status meeting_start_nodes(struct meeting *h, struct fault *fault);
MUST_USE enum status meeting_restart_stopped_nodes(struct meeting *h, struct fault *fault);

#endif
