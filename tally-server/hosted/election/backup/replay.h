/*
 * replay.h: puts the officials' later transactions back on a restored chain: changes to voting
 * cards, extensions, notices, decisions and reports. Their signatures do not depend on the ballots
 * between them, so the same bytes are submitted, and every code and paper number stays as it was.
 */
#ifndef KALPIS_HOST_BACKUP_REPLAY_H
#define KALPIS_HOST_BACKUP_REPLAY_H

#include "tally-server/hosted/election/backup/chains.h"

/* Returns the untranslated kind of an order, or NULL for a transaction that is not replayed. */
const char *replay_describe(const struct tx *tx);
/* Resets the stopped nodes in `work` to `kept`, and submits the missing orders of `newest`. The
 * nodes run meanwhile, without waiting ballots, and do not close the polls. No gateway may be
 * running. ST_DENIED names an order that the chain refuses. */
MUST_USE enum status replay_run(const struct dir *work, const struct chains_copy *newest,
                                const struct chains_copy *kept, struct fault *fault);

#endif
