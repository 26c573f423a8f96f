/*
 * session_stop.h: the commands `stop` and `keep` of the officials' screen (leave/leave.h).
 */
#ifndef KALPIS_JOIN_SESSION_STOP_H
#define KALPIS_JOIN_SESSION_STOP_H

#include "tally-server/join/session.h"

/* Ends the session, unless the user changes their mind. */
MUST_USE enum status session_stop(struct session *s, struct fault *fault);
/* Withdraws a request to destroy the keys. */
MUST_USE enum status session_keep(struct session *s, struct fault *fault);

#endif
