/*
 * replacing.h: replaces an election on a working server by a restored state.
 *
 * Invariant: the election's folder is always the whole old state or the whole new one. After a
 * crash the election stays stopped, and repeating the command finishes the restore.
 */
#ifndef KALPIS_OPERATOR_REPLACING_H
#define KALPIS_OPERATOR_REPLACING_H

#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/supervisor/operator/staging.h"
#include "tally-server/hosted/supervisor/takedown.h"

/* The caller holds the locks of the backup and of the election. Without is_confirmed, an election
 * that still exists is left alone, and the error says how many ballots would be dropped. The
 * restore leaves a gap, for which `answer` says whether ballots were taken since the backup. */
MUST_USE enum status replacing_run(struct store *store, const struct settings *s,
                                   const struct record *r, struct staging_request request,
                                   bool is_confirmed, enum gap_answer answer, struct fault *fault);
/* Call this before the operator changes an election's state. It finishes a restore that was
 * interrupted after the exchange, and forgets that the restore had stopped the election. */
MUST_USE enum status replacing_settle(struct store *store, const struct dir *home, uint64_t id,
                                      struct fault *fault);
/* For a restore without a complete record of counts. Warns the operator and returns true if this is
 * a meeting with an open vote. An election does the asking itself. */
bool replacing_asks_chair(const struct dir *home, uint64_t id);

#endif
