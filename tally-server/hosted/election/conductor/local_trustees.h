/*
 * local_trustees.h: trustees whose keys are on this machine, as at a meeting or in a rehearsal.
 */
#ifndef KALPIS_HOST_LOCAL_TRUSTEES_H
#define KALPIS_HOST_LOCAL_TRUSTEES_H

#include "tally-server/hosted/election/conductor/conductor.h"

/*
 * Part of conductor_step: runs tally-trustee for each local trustee who has a task and is not
 * paused. Only as many trustees approve or decrypt as the threshold requires, lowest numbers first.
 *
 * An automatic trustee (`tally-trustee auto`) decides by its policy, and may wait or ask the
 * server's operator (auto_record_pending); neither is an error. Any other local trustee approves
 * whatever is proposed, so the caller must pause it until the key's owner has agreed.
 */
MUST_USE enum status local_trustees_act(struct conductor *c, struct fault *fault);
/* Erases the decryption keys of the automatic trustees, after the result. */
MUST_USE enum status local_trustees_erase(struct conductor *c, struct fault *fault);

#endif
