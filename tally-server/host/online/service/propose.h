/*
 * propose.h: decides what the online service proposes to the trustees (online.md 6.1).
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_PROPOSE_H
#define KALPIS_HOST_ONLINE_SERVICE_PROPOSE_H

#include "tally-server/host/online/online.h"

/* How long the trustees have to approve a request of the organiser. */
enum { PROPOSE_REQUEST_MIN = 3 * DAY_MIN };   /* minutes */
enum { PROPOSE_LATE_LIST_TURN_MIN = 7 * DAY_MIN };   /* minutes; see propose_is_late_lists_turn */

online_step step_propose;

/* Is a gateway's list of late ballots proposed this week, or `end`?  Weeks count from `since`. */
bool propose_is_late_lists_turn(uint64_t since);

/* Tells the organiser that the request `command` was not carried out, because too few trustees
 * approved it in time. At most one mail is queued for each id. */
MUST_USE enum status propose_tell_lapse(const struct online *o, const char *command, const char *id,
                                        struct fault *fault);

#endif
