/*
 * classify.c: reads a delivery status notification (RFC 3464) by its fields, and other mail from a
 * mail server by its English wording.
 */
#include "tally-server/bounces/classify.h"

#include <fnmatch.h>
#include <string.h>

#define LIST(...) ((const char *const[]){ __VA_ARGS__, NULL })
#define DIGITS "0123456789"

static const char *const *const DAEMONS = LIST("daemon", "postmaster", "mail delivery", "<>");
static const char *const *const REPLY_SUBJECTS = LIST("auto", "out of", "away", "vacation");
static const char *const *const DELAY_SUBJECTS = LIST("delay", "warning", "deferred");
static const char *const *const DELAYS = LIST(
	"warning only", "only a warning", "warning message only", "just a warning", "been delayed",
	"is delayed", "not yet been delivered", "not been delivered yet", "will retry",
	"will be retried", "will keep trying", "will continue", "will try again", "need to resend",
	"still trying", "still undelivered");
static const char *const *const FAILURE_SUBJECTS = LIST(
	"undeliver", "fail", "returned mail", "not be delivered", "not delivered");
static const char *const *const FAILURES = LIST(
	"undeliver", "delivery fail", "permanent error", "permanent fail", "not be delivered",
	"not delivered", "n't be delivered", "n't delivered", "unable to deliver", "not deliver",
	"did not reach", "user unknown", "unknown user", "delivery error", "error has occurred");

/* The first match wins. Status codes are patterns for fnmatch. */
static const struct cause {
	enum bounce_verdict verdict;
	const char *const *codes, *const *phrases;
} CAUSES[] = {
	{ BOUNCE_QUOTA, LIST("5.4.5", "5.1.90", "5.7.23[2-6]", "5.7.705"),
	  LIST("sending limit", "sending quota", "limit for sending", "relay limit", "emails per hour",
	       "failures per hour") },
	{ BOUNCE_FULL, LIST("?.2.2"),
	  LIST("mailbox full", "box is full", "over quota", "quota exceeded", "out of storage") },
	{ BOUNCE_SENDER, LIST("?.1.[78]", "?.7.2[0-9]", "5.7.[5-7]??"),
	  LIST("sender address rejected", "sender rejected", "sender verify failed") },
	{ BOUNCE_ADDRESS, LIST("5.1.[1236]", "5.1.10", "5.2.1", "5.4.4", "5.4.310"),
	  LIST("user unknown", "unknown user", "no such user", "unknown recipient", "does not exist",
	       "invalid recipient", "user not found", "host not found", "host unknown", "no mailbox",
	       "n't be found", "unrouteable") },
	{ BOUNCE_SENDER, LIST(NULL),
	  LIST(" spam ", "spamhaus", "unsolicited", "blacklist", "blocklist", "block list", " spf ",
	       "blocked using", "reputation", "dmarc", " dkim ", "client host rejected") },
};

static bool has_any(const char *text, const char *const *phrases)
{
	while (*phrases != NULL && strstr(text, *phrases) == NULL)
		phrases++;
	return *phrases != NULL;
}

/* The length of the status code that begins here, or 0. An IP address has more parts. */
static size_t status_len(const char *at)
{
	size_t len = 1;

	for (int part = 0; part < 2; part++) {
		const size_t digits = at[len] == '.' ? strspn(at + len + 1, DIGITS) : 0;

		if (digits == 0 || digits > 3)
			return 0;
		len += 1 + digits;
	}
	return at[len] == '.' && strspn(at + len + 1, DIGITS) > 0 ? 0 : len;
}

/* Finds the first code that says more than 5.0.0, or else that one. */
static void find_status(char out[static BOUNCE_STATUS_TEXT], const char *text)
{
	for (const char *at = text; (at = strpbrk(at, "45")) != NULL; at++) {
		const size_t len = at == text || strchr(" -#(:", at[-1]) != NULL ? status_len(at) : 0;

		if (len > 0 && (out[0] == '\0' || strcmp(out + 1, ".0.0") == 0)) {
			memcpy(out, at, len);
			out[len] = '\0';
		}
	}
}

static enum bounce_verdict find_cause(const char *status, const char *text)
{
	for (const struct cause *c = CAUSES; c < CAUSES + sizeof(CAUSES) / sizeof(CAUSES[0]); c++) {
		for (const char *const *code = c->codes; *code != NULL; code++)
			if (fnmatch(*code, status, 0) == 0)
				return c->verdict;
		if (has_any(text, c->phrases))
			return c->verdict;
	}
	return BOUNCE_FAILED;
}

static bool is_from_mail_server(const struct excerpt *e)
{
	if (e->is_feedback)
		return false;
	if (e->fields[0] != '\0' || e->has_failed_recipients)
		return true;
	if (strlen(e->subject) <= strlen("fwd") || has_any(e->subject, REPLY_SUBJECTS))
		return false;   /* a postmaster can reply, or be on holiday, like anybody */
	return has_any(e->from, DAEMONS) ||
	       (e->has_null_sender && !e->is_auto_replied && has_any(e->subject, FAILURE_SUBJECTS));
}

/* Returns BOUNCE_FAILED for any permanent failure. */
static enum bounce_verdict find_outcome(const struct excerpt *e, const char *status)
{
	const char *fields = e->fields[0] != '\0' ? e->fields : e->notice;

	if (!is_from_mail_server(e))
		return e->is_auto_replied ? BOUNCE_AUTOMATIC : BOUNCE_NONE;
	if (has_any(fields, LIST("action: fail", "action:fail", "action: expired")))
		return status[0] != '5' && has_any(e->subject, DELAY_SUBJECTS) ? BOUNCE_DELAY :
		                                                                 BOUNCE_FAILED;
	if (has_any(fields, LIST("action: delayed", "action:delayed")) ||
	    has_any(e->subject, DELAY_SUBJECTS) || has_any(e->notice, DELAYS))
		return BOUNCE_DELAY;
	if (has_any(fields, LIST("action: deliver", "action: relayed", "action: expanded")))
		return BOUNCE_AUTOMATIC;
	return e->has_failed_recipients || status[0] == '5' || has_any(e->subject, FAILURE_SUBJECTS) ||
	       has_any(e->notice, FAILURES) ? BOUNCE_FAILED : BOUNCE_NONE;
}

struct bounce classify_mail(const struct excerpt *e)
{
	/* The notice may list every possible cause, so the remote server's own reply is preferred. */
	const char *diagnosis = strstr(e->fields, "diagnostic-code:");
	const char *status = strstr(e->fields, "status:"); /* a host's name can look like a code */
	struct bounce b = { .verdict = BOUNCE_NONE };

	memcpy(b.id, e->id, sizeof(b.id));
	find_status(b.status, status != NULL ? status : "");
	find_status(b.status, e->fields);
	find_status(b.status, e->notice);
	if ((b.verdict = find_outcome(e, b.status)) == BOUNCE_FAILED)
		b.verdict = find_cause(b.status, diagnosis != NULL ? diagnosis : e->notice);
	return b;
}
