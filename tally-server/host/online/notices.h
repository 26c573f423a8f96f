/*
 * notices.h: the mails that the service sends on its own, and the deletion of personal data.
 */
#ifndef KALPIS_HOST_ONLINE_NOTICES_H
#define KALPIS_HOST_ONLINE_NOTICES_H

#include "tally-server/host/online/online.h"
#include "tally-server/host/online/restores.h"

online_step step_summon, step_remind, step_result, step_delete;

/* Queues a trustee's invitation, once for each key.  Does nothing until the link exists. */
MUST_USE enum status notices_invite(const struct online *o, unsigned int trustee, const char *key,
                                    struct fault *fault);
/* Queues a text for each member who has an address and was not removed, once for each key. */
MUST_USE enum status notices_tell_members(const struct online *o, const char *key, const char *text,
                                          struct fault *fault);
MUST_USE enum status delete_personal_data(struct online *o, struct fault *fault);

#endif
