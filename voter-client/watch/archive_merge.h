/*
 * archive_merge.h: extends a verified copy of the chain from an untrusted archive.
 *
 * Invariant: only blocks under a valid quorum certificate are kept, or count as a fork.
 */
#ifndef KALPIS_WATCH_ARCHIVE_MERGE_H
#define KALPIS_WATCH_ARCHIVE_MERGE_H

#include "voter-client/observer/follow/copy.h"

/*
 * *height receives the archive's certified height. ST_FORK: a quorum signed a block that conflicts
 * with the copy or breaks the rules. ST_ELECTION: it is another election's. Any other failure means
 * an invalid file, unless c->broken is set.
 */
MUST_USE enum status archive_merge(struct copy *c, uint64_t *height, FILE *file);

#endif
