/*
 * restore.h: continues an election of `kalpis online` from its backup.
 */
#ifndef KALPIS_HOST_ONLINE_TERMINAL_RESTORE_H
#define KALPIS_HOST_ONLINE_TERMINAL_RESTORE_H

#include "tally-server/hosted/election/online/online.h"

/* Asks for the recovery key. The caller holds the lock of home_lock, and the folder has no started
 * election. An interrupted call can be repeated. */
MUST_USE enum status restore_from_backup(struct online *o, const char *path, struct fault *fault);

#endif
