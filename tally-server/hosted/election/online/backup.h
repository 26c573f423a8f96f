/*
 * backup.h: encrypted backups of `kalpis online`, sent with rsync (docs/spec/online.md 6.3).
 *
 * Invariant: the server keeps only the public half of the recovery key, so it cannot read its own
 * backups.
 */
#ifndef KALPIS_HOST_ONLINE_BACKUP_H
#define KALPIS_HOST_ONLINE_BACKUP_H

#include "tally-server/hosted/election/backup/sealed_file.h"
#include "tally-server/hosted/election/base/layout.h"

struct online;

MUST_USE enum status step_backup(struct online *o, struct fault *fault);
/* Returns true if the voting codes should be held back: backups are configured and voting has
 * opened, but no backup records the opening yet. A server restored from an older backup would not
 * know that members could vote. */
bool backup_delays_codes(const struct online *o);

/* Saves the public half of ANSWER_RECOVERY_KEY, and erases that answer from memory and disk.  Does
 * nothing if the answer is empty. */
MUST_USE enum status backup_take_recovery_key(struct online *o, struct fault *fault);
/* Replaces the backup at its destination by an empty file. Does nothing if there is no
 * destination. */
MUST_USE enum status backup_erase(const struct online *o, struct fault *fault);

/* Unpacks BACKUP_TAR, and records the time of the backup in the file `restored`. */
MUST_USE enum status backup_unpack(const struct online *o, struct fault *fault);

#endif
