/*
 * doubts.h: why an election may lack ballots, although no restore is known
 * (docs/spec/server-copies.md §2).
 *
 * Invariant: while a file DOUBTS_* exists, the result says that ballots may be missing. The
 * supervisor keeps them in the election's working folder, so that they outlast a move.
 */
#ifndef KALPIS_HOST_BACKUP_DOUBTS_H
#define KALPIS_HOST_BACKUP_DOUBTS_H

#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/state/names.h"

bool doubts_exist(const struct dir *work);
/* From the beginning of the first unexplained gap to the end of the last; all zeros if none. */
struct lost_time_span doubts_gap(const struct dir *work);
MUST_USE enum status doubts_add_gap(const struct dir *work, struct lost_time_span gap);
void doubts_clear(const struct dir *work);
/* Adds those of another copy of the election. */
MUST_USE enum status doubts_add(const struct dir *work, const struct dir *other,
                                struct fault *fault);

#endif
