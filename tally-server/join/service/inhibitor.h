/*
 * inhibitor.h: keeps this computer awake from the opening of the polls to the result, with a logind
 * inhibitor against sleep and the lid switch.  For a further vote, it begins with the draft.
 *
 * Invariant: the inhibitor ends with the service that holds it, and after two hours without any
 * other computer, unless this is a kiosk.
 */
#ifndef KALPIS_JOIN_SERVICE_INHIBITOR_H
#define KALPIS_JOIN_SERVICE_INHIBITOR_H

#include "tally-server/join/snapshot.h"

/* Would sleep hold up the election now?  The snapshot must have a workspace. */
bool inhibitor_is_needed(const struct snapshot *s);
/* Has this computer given up, because it has reached no other for so long?  For any process. */
bool inhibitor_has_lapsed(const struct member *m);
/* Has logind granted it?  For any process. */
bool inhibitor_is_held(const struct member *m);
/* Takes or releases it.  For the service, which must reap its children.  Returns when to call it
 * again, by clock_mono_ms, or UINT64_MAX. */
uint64_t inhibitor_tend(const struct snapshot *s);

#endif
