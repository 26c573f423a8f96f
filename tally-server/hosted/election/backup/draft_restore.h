/*
 * draft_restore.h: keeps a draft's nominations, and the mail about them, through a restore.
 */
#ifndef KALPIS_HOST_BACKUP_DRAFT_RESTORE_H
#define KALPIS_HOST_BACKUP_DRAFT_RESTORE_H

#include "tally-server/hosted/election/base/layout.h"

/* Carries them over from the replaced folder, if they are complete there and not older. Otherwise
 * it has the mailer announce the restore. `replaced` is NULL if the server was lost. */
MUST_USE enum status draft_restore_finish(const struct election_dir *dir,
                                          const struct election_dir *replaced, uint64_t backup_min,
                                          struct fault *fault);
/* For copies that may have diverged: carries nothing, and has the mailer announce a loss unless the
 * abandoned working folder had the same nominations. `abandoned` is NULL if it is unknown. */
MUST_USE enum status draft_restore_announce(const struct dir *work, const struct dir *abandoned,
                                            uint64_t backup_min, struct fault *fault);
/* Returns how many nominations of the abandoned draft would be lost, or go back to an earlier
 * version. With names_them, it prints each. */
size_t draft_restore_compare(const struct dir *work, const struct dir *abandoned, bool names_them);
/* Takes the candidates who withdrew from the abandoned draft off this one. It can be repeated. */
MUST_USE enum status draft_restore_carry_withdrawals(const struct dir *work,
                                                     const struct dir *abandoned,
                                                     struct fault *fault);

#endif
