/*
 * move.h: makes a member's folder for the vote that the chain names as its successor
 * (common/transport/network/votes.h).
 *
 * Invariant: the new folder is a member only once it is complete, and the old one is not changed.
 */
#ifndef KALPIS_JOIN_FURTHER_MOVE_H
#define KALPIS_JOIN_FURTHER_MOVE_H

#include "tally-server/join/snapshot.h"

/* Has a successor arrived that follows this member's votes? */
bool move_is_due(const struct snapshot *s);
/* Fills its folder, and describes it in *later.  member_save then completes the move.  Nothing may
 * be writing the member's bundles or archive. */
MUST_USE enum status move_prepare(struct member *later, const struct snapshot *s,
                                  struct fault *fault);

#endif
