/*
 * destroy.h: deletes an election's keys and logs from this computer.
 *
 * Invariant: evidence, the organiser's documents, and the archive of an election without a saved
 * result are kept.  If they cannot be set aside, nothing is deleted.
 */
#ifndef KALPIS_JOIN_LEAVE_DESTROY_H
#define KALPIS_JOIN_LEAVE_DESTROY_H

#include "tally-server/join/roles.h"

/* Says what is gone, and where the rest is.  The roles' processes must have ended. */
MUST_USE enum status destroy_roles(const struct roles *all, struct fault *fault);

#endif
