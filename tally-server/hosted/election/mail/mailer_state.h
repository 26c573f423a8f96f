/*
 * mailer_state.h: when a draft's mailer must run. A draft has no service, so the supervisor starts
 * `kalpis-host mailer` whenever its nominations have changed or a mail about them is due.
 */
#ifndef KALPIS_HOST_MAIL_MAILER_STATE_H
#define KALPIS_HOST_MAIL_MAILER_STATE_H

#include "tally-server/hosted/election/base/dir.h"

/* Returns a number that changes with the nominations, the member list and the waiting bounces. */
uint64_t mailer_state_stamp(const struct dir *work);
/* Records that, while the stamp stays the same, nothing is due before this Unix time. */
MUST_USE enum status mailer_state_rest(const struct dir *work, uint64_t stamp, uint64_t until_s,
                                       struct fault *fault);
bool mailer_state_is_due(const struct dir *work);

#endif
