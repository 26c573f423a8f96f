/*
 * restore.h: fills the home folder of a new server from a backup.
 *
 * Invariant: server.ini appears last, so the server cannot start with half of a backup, and an
 * interrupted restore can be repeated.
 */
#ifndef KALPIS_OPERATOR_RESTORE_H
#define KALPIS_OPERATOR_RESTORE_H

#include "tally-server/host/backup/offsite.h"

/* Refuses a folder that has settings or elections of its own. */
MUST_USE enum status restore_check_empty(const struct dir *home, struct fault *fault);
/* from->dir is the folder PARTS_WORK.  *minutes is when the backup last changed. */
MUST_USE enum status restore_server(const struct dir *home, uint64_t *minutes,
                                    const struct offsite *from, const char *recovery_key,
                                    struct fault *fault);

#endif
