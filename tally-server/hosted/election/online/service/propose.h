/*
 * propose.h: decides what the online service proposes to the trustees (online.md 6.1).
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_PROPOSE_H
#define KALPIS_HOST_ONLINE_SERVICE_PROPOSE_H

#include "tally-server/hosted/election/online/online.h"

online_step step_propose;

/* Tells the organiser that the request `command` was not carried out, because too few trustees
 * approved it in time. At most one mail is queued for each id. */
MUST_USE enum status propose_tell_lapse(const struct online *o, const char *command, const char *id,
                                        struct fault *fault);

#endif
