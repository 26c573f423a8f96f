/*
 * publish.h: one round of the service's work.  It brings the roster, the verified archive, this
 * computer's bundle and the exchange process's plan up to date.
 */
#ifndef KALPIS_JOIN_PUBLISH_H
#define KALPIS_JOIN_PUBLISH_H

#include "tally-server/join/snapshot.h"

/* Returns the new state, which the caller frees, or NULL if memory runs out.  Sets *fault if
 * something failed, but still does whatever does not depend on that. */
struct snapshot *publish_refresh(const struct member *m, struct fault *fault);

#endif
