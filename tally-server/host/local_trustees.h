/*
 * local_trustees.h: trustees whose keys are on this machine, as at a meeting or in a rehearsal.
 */
#ifndef KALPIS_HOST_LOCAL_TRUSTEES_H
#define KALPIS_HOST_LOCAL_TRUSTEES_H

#include "tally-server/host/conductor.h"

/*
 * Part of conductor_step: runs tally-trustee for each such trustee who has a task and is not
 * paused.  It approves whatever is proposed, so the caller pauses a trustee until the person has
 * agreed.  Only as many approve or decrypt as the threshold requires, lowest numbers first.
 */
MUST_USE enum status local_trustees_act(struct conductor *c, struct fault *fault);

#endif
