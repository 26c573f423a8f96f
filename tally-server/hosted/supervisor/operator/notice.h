/*
 * notice.h: mail to the operator or to an organiser.
 */
#ifndef KALPIS_OPERATOR_NOTICE_H
#define KALPIS_OPERATOR_NOTICE_H

#include "tally-server/hosted/supervisor/settings.h"

/* Sends an email, and waits until the mail server has accepted or refused the message. */
MUST_USE enum status notice_send_to(const struct settings *s, const char *to, const char *subject,
                                    const char *text, struct fault *fault);
/* The same for a message with more details. Its kind, sender and date are filled in. */
MUST_USE enum status notice_send(const struct settings *s, struct mail_message message,
                                 struct fault *fault);

#endif
