/*
 * former_keys.h: deletes backups that were made for an earlier recovery key
 * (docs/spec/server-backup.md).
 */
#ifndef KALPIS_OPERATOR_FORMER_KEYS_H
#define KALPIS_OPERATOR_FORMER_KEYS_H

#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/supervisor/operator/packing.h"

/* Has all parts of this key deleted, once another key has a complete backup. */
MUST_USE enum status former_keys_retire(const struct parts *p, struct fault *fault);
/* After `packed` has been uploaded: deletes the parts of retired keys, and those of any other
 * earlier key that hold erased data, here and at the destination. Needs the backup's lock. */
MUST_USE enum status former_keys_prune(const struct parts *p, const struct packing *packed,
                                       const struct dir *home, const struct offsite *to,
                                       struct fault *fault);

#endif
