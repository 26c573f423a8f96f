/*
 * notice.c: sends one message to the operator or to an organiser.
 */
#include "tally-server/hosted/supervisor/operator/notice.h"

#include "common/base/clock.h"
#include "tally-server/hosted/supervisor/clients/confined_smtp.h"

enum status notice_send_to(const struct settings *s, const char *to, const char *subject,
                           const char *text, struct fault *fault)
{
	return notice_send(s, (struct mail_message){ .to = to, .subject = subject, .text = text },
	                   fault);
}

enum status notice_send(const struct settings *s, struct mail_message message, struct fault *fault)
{
	struct smtp_result result = { .verdict = SMTP_ACCEPTED };
	struct mail_envelope *e;
	enum status st;

	message.kind = MAIL_NOTICE;
	message.from = s->from;
	message.unix_s = clock_unix_s();
	if ((st = mail_envelope_new(&e, &message, fault)) == ST_OK)
		confined_smtp_send(&s->mail, &result, e);
	mail_envelope_free(e);
	return st == ST_OK ? smtp_explain(&result, message.to, fault) : st;
}
