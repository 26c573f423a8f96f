/*
 * replace.h: what the service and the screen do about replaced computers
 * (common/transport/network/replacement.h).
 */
#ifndef KALPIS_JOIN_REPLACE_H
#define KALPIS_JOIN_REPLACE_H

#include "common/prompt/notices.h"
#include "tally-server/join/roles.h"

/* For the service: keeps the notices that have arrived, and passes them on in the next bundle.
 * Returns whether this computer is retired.  Sets *fault, unless it is set, if it cannot write. */
bool replace_follow(const struct snapshot *s, struct fault *fault);
/* For the service: has it heard from enough trustees since it started to know that this computer
 * was not replaced in the meantime?  Its node must not be started before.  That costs nothing,
 * because a node cannot vote without them either. */
bool replace_is_ruled_out(const struct snapshot *s);
/* Says what to do if a computer that does not answer is lost for good. */
void replace_add_advice(struct notices *to, const struct role *r);
/* Gives a trustee the tally's digest to confirm, unless the lost computer may have seen another. */
void replace_add_digest(struct notices *to, const struct role *r);

#endif
