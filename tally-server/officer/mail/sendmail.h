/*
 * sendmail.h: hands one message to a sendmail-compatible program, without a shell.
 */
#ifndef KALPIS_OFFICER_MAIL_SENDMAIL_H
#define KALPIS_OFFICER_MAIL_SENDMAIL_H

#include "tally-server/officer/mail/journal.h"
#include "tally-server/officer/mail/message.h"

enum { SENDMAIL_NO_EXIT = -1 };   /* the program died of a signal, or timed out (2 minutes) */

/* Runs `PROGRAM -i -f FROM -- TO`, whose output goes to standard error.  An error means that the
 * program could not be started. */
MUST_USE enum status sendmail_run(int *exit_code, const char *program,
                                  const struct mail_envelope *e, struct fault *fault);
/* Composes the message and sends it with sendmail_run.  *out is MAIL_SENT for exit code 0,
 * MAIL_DEFERRED for 75 (EX_TEMPFAIL) or SENDMAIL_NO_EXIT, and otherwise MAIL_FAILED. */
MUST_USE enum status sendmail_send(enum mail_outcome *out, const char *program,
                                   const struct mail_message *message, struct fault *fault);

#endif
