/*
 * request.h: a request to destroy the keys of an unfinished election without the secret words.  It
 * takes effect only if it is repeated after ten minutes.  A host publishes it in its key report
 * (replacement.h), so that the other screens announce it.
 */
#ifndef KALPIS_JOIN_LEAVE_REQUEST_H
#define KALPIS_JOIN_LEAVE_REQUEST_H

#include "common/prompt/notices.h"
#include "tally-server/join/roles.h"

/* Does nothing if there is one already. */
MUST_USE enum status leave_request_make(const struct roles *all, struct fault *fault);
MUST_USE enum status leave_request_withdraw(const struct roles *all, struct fault *fault);
bool leave_request_is_made(const struct roles *all);
/* Was it made at least ten minutes ago? */
bool leave_request_is_ripe(const struct roles *all);
/* Adds this computer's request, if any, and those of the other hosts. */
void leave_request_announce(struct notices *to, const struct roles *all);

#endif
