/*
 * restore.h: fills the home folder of a new server from a backup.
 *
 * Invariant: server.ini appears last, so the server cannot start with half of a backup, and an
 * interrupted restore can be repeated.
 */
#ifndef KALPIS_OPERATOR_RESTORE_H
#define KALPIS_OPERATOR_RESTORE_H

#include "tally-server/host/backup/offsite.h"

/* Refuses a home folder that already has settings or elections. Elections left by an interrupted
 * restore do not count. */
MUST_USE enum status restore_check_empty(const struct dir *home, struct fault *fault);
/* Restores the backup at `from` into `home`. from->dir must be the work folder PARTS_WORK. *minutes
 * receives the time of the backup's last change, in minutes since 1970. */
MUST_USE enum status restore_server(const struct dir *home, uint64_t *minutes,
                                    const struct offsite *from, const char *recovery_key,
                                    struct fault *fault);

#endif
