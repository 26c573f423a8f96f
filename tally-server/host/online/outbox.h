/*
 * outbox.h: the mail queue of an online election.
 */
#ifndef KALPIS_HOST_ONLINE_OUTBOX_H
#define KALPIS_HOST_ONLINE_OUTBOX_H

#include "common/base/fault.h"
#include "tally-server/officer/mail/message.h"

struct online;

/* When the running service may send next. */
struct outbox {
	uint64_t next_mail_ms;
	uint64_t retry_at, retry_wait;       /* of mail that was refused, in minutes */
};

MUST_USE enum status step_send(struct online *o, struct fault *fault);
/* Writes the program `sendmail`, and the settings of msmtp. */
MUST_USE enum status outbox_configure(const struct online *o, struct fault *fault);
/* Sends at once, to test the settings. */
MUST_USE enum status outbox_test(const struct online *o, const char *text, struct fault *fault);
/* Queues a message, once for each key. */
MUST_USE enum status outbox_notice(const char *key, const char *to, const char *text,
                                   struct fault *fault);
MUST_USE enum status outbox_to_members(const char *key, const char *text, struct fault *fault);
/* Replaces a code that is still waiting for this member, who counts from 1. */
MUST_USE enum status outbox_code(size_t member, const char *to, const struct print_card *card,
                                 struct fault *fault);
struct outbox_count {
	size_t fresh, refused;
};
struct outbox_count outbox_count(void);

#endif
