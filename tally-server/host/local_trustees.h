/*
 * local_trustees.h: trustees whose keys are on this machine, as at a meeting or in a rehearsal.
 */
#ifndef KALPIS_HOST_LOCAL_TRUSTEES_H
#define KALPIS_HOST_LOCAL_TRUSTEES_H

#include "tally-server/host/conductor.h"

/*
 * Part of conductor_step: runs tally-trustee for each such trustee who has a task and is not
 * paused.  Only as many approve or decrypt as the threshold requires, lowest numbers first.
 *
 * An automatic trustee applies its policy.  It is no failure if it waits, or asks the operator
 * (auto_record_pending).  Any other approves whatever is proposed, so the caller pauses it until
 * the person has agreed.
 */
MUST_USE enum status local_trustees_act(struct conductor *c, struct fault *fault);
/* Erases the decryption keys of the automatic trustees, after the result. */
MUST_USE enum status local_trustees_erase(const struct conductor *c, struct fault *fault);

#endif
