/*
 * notices.h: the mails that the service sends on its own, and the deletion of personal data.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_NOTICES_H
#define KALPIS_HOST_ONLINE_SERVICE_NOTICES_H

#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/online/service/restores.h"

online_step step_mail_trustees, step_remind, step_result, step_delete;

/* Queues a trustee's invitation. `key` identifies the mail, and nothing is queued if that
 * identifier was used before. Does nothing until the link exists, or if the trustees are not
 * people. A key that begins with "turn-" gives a reminder with the same link. */
MUST_USE enum status notices_invite(const struct online *o, unsigned int trustee, const char *key,
                                    struct fault *fault);
/* Queues a text for each member who has an address and was not removed. `key` identifies the
 * mailing, and nothing is queued if that identifier was used before. */
MUST_USE enum status notices_tell_members(const struct online *o, const char *key, const char *text,
                                          struct fault *fault);
/* When the personal data will be deleted, in minutes since 1970; 0: the election is not over. */
uint64_t notices_deletion_time(const struct online *o);
MUST_USE enum status delete_personal_data(struct online *o, struct fault *fault);

#endif
