/*
 * sender.h: a child process that sends one message at a time, by SMTP or with a sendmail program.
 *
 * Only the child waits for the mail server, so a silent server never blocks the caller.  The child
 * has no terminal, no saved root privileges and none of the caller's locks, and it ends with the
 * caller. If it speaks SMTP, it can open none of the election's files.
 */
#ifndef KALPIS_HOST_MAIL_SENDER_H
#define KALPIS_HOST_MAIL_SENDER_H

#include "tally-server/hosted/election/base/dir.h"
#include "tally-server/hosted/election/mail/smtp.h"

#include <sys/types.h>

/* The texts are borrowed. */
struct sender_settings {
	struct smtp_account account;
	const char *sendmail;             /* the program that is used if account.server is "" */
	const struct dir *dir;            /* its working directory */
};

/* All zeros: no child is running. */
struct sender {
	pid_t pid;
	int socket;
	uint8_t settings_hash[32];        /* of the settings with which the child was started */
	bool is_busy;                     /* a message was given, and its result not yet taken */
	uint64_t given_s, given_ms;       /* when, by the calendar and by the monotonic clock */
};

/* Hands a message to the child for sending, and starts a child if none is running with these
 * settings. The sender must not be busy. */
MUST_USE enum status sender_give(struct sender *s, const struct sender_settings *settings,
                                 const struct mail_envelope *e, struct fault *fault);
/*
 * Waits up to wait_ms for the result of the message that was given.  False: there is none yet.  A
 * child that takes more than five minutes is killed, which yields a result too.
 */
bool sender_take(struct sender *s, struct smtp_result *out, uint64_t wait_ms);
/* Ends the child process. A message that it was sending may or may not arrive. */
void sender_stop(struct sender *s);

#endif
