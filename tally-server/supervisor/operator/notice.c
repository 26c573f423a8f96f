/*
 * notice.c: sends one message to the operator or to an organiser.
 */
#include "tally-server/supervisor/operator/notice.h"

#include "common/base/clock.h"

enum status notice_send(const struct settings *s, const char *subject, const char *text,
                        struct fault *fault)
{
	return notice_send_to(s, s->contact, subject, text, fault);
}

enum status notice_send_to(const struct settings *s, const char *to, const char *subject,
                           const char *text, struct fault *fault)
{
	const struct mail_message message = { .kind = MAIL_NOTICE, .from = s->from, .to = to,
	                                      .subject = subject, .text = text,
	                                      .unix_s = clock_unix_s() };
	struct smtp_result result = { .verdict = SMTP_ACCEPTED };
	struct smtp *smtp = smtp_new(&s->mail);
	struct mail_envelope *e;
	enum status st;

	if (smtp == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = mail_envelope_new(&e, &message, fault)) == ST_OK)
		smtp_send(smtp, &result, e);
	mail_envelope_free(e);
	smtp_free(smtp);
	if (result.verdict == SMTP_ACCEPTED)
		return st;
	(void)fault_set(fault, ST_AGAIN, "the mail server did not accept a message to %s", to);
	fault_why(fault, "%s", result.reason);
	fault_next(fault, "Check this address, and the mail server's name, user and password. Google "
	           "needs an app password, and Microsoft 365 may not allow a password at all.");
	return ST_AGAIN;
}
