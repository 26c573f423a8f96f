/*
 * session_stop.h: the command `stop`, which ends this computer's part.  After the result, it offers
 * to destroy the keys and logs.
 *
 * Invariant: nothing is destroyed while the keys are needed to settle a tie, nor before an
 * official's result folder is up to date.
 */
#ifndef KALPIS_JOIN_SESSION_STOP_H
#define KALPIS_JOIN_SESSION_STOP_H

#include "tally-server/join/session.h"

MUST_USE enum status session_stop(struct session *s, struct fault *fault);

#endif
