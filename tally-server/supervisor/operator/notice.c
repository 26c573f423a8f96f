/*
 * notice.c: sends one message to the operator or to an organiser.
 */
#include "tally-server/supervisor/operator/notice.h"

#include "common/base/clock.h"

enum status notice_send_to(const struct settings *s, const char *to, const char *subject,
                           const char *text, struct fault *fault)
{
	return notice_send(s, (struct mail_message){ .to = to, .subject = subject, .text = text },
	                   fault);
}

enum status notice_send(const struct settings *s, struct mail_message message, struct fault *fault)
{
	struct smtp_result result = { .verdict = SMTP_ACCEPTED };
	struct smtp *smtp = smtp_new(&s->mail);
	struct mail_envelope *e;
	enum status st;

	if (smtp == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	message.kind = MAIL_NOTICE;
	message.from = s->from;
	message.unix_s = clock_unix_s();
	if ((st = mail_envelope_new(&e, &message, fault)) == ST_OK)
		smtp_send(smtp, &result, e);
	mail_envelope_free(e);
	smtp_free(smtp);
	return st == ST_OK ? smtp_explain(&result, message.to, fault) : st;
}
