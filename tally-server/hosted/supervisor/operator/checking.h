/*
 * checking.h: checks the server's own copy of the backup, and repairs it from the destination.
 *
 * Invariant: no part is replaced by a file that does not match the digest in its name.
 */
#ifndef KALPIS_OPERATOR_CHECKING_H
#define KALPIS_OPERATOR_CHECKING_H

#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/supervisor/operator/parts.h"

/* Takes from the destination each sound part that is missing or damaged here. ST_NOT_FOUND: the
 * destination has no backup for this key. */
MUST_USE enum status checking_fetch(const struct parts *p, const struct offsite *from,
                                    struct fault *fault);
/* Prints the parts at the destination as parts_print does, and with has_own also the local ones.
 * Neither copy is changed. ST_NOT_FOUND as above. */
MUST_USE enum status checking_list(const struct parts *p, const struct offsite *from, bool has_own,
                                   struct fault *fault);
/* Checks every local part, and repairs the damaged ones. A part without a sound copy is reported
 * and deleted, so that it is packed again if it was the newest. */
MUST_USE enum status checking_repair(const struct parts *p, const struct offsite *from,
                                     struct fault *fault);

#endif
