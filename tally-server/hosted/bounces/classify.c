/*
 * classify.c: reads a delivery status notification (RFC 3464) by its fields, and other mail from a
 * mail server by its English wording.
 */
#include "tally-server/hosted/bounces/classify.h"

#include "common/base/punycode.h"
#include "common/text/text.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#define LIST(...) ((const char *const[]){ __VA_ARGS__, NULL })
#define DIGITS "0123456789"

enum { WORD_BYTES = 20 };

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

/* Exim's and Postfix's words for an address that came from an alias, and Microsoft's for a ban. */
static const char *const *const FORWARDS = LIST("(generated from ", "(ultimately generated from ",
                                                "(expanded from ", "external forwarding");

/* What a server says of a mailbox that exists, sometimes with the code of one that does not. */
static const char *const *const LIMITS = LIST("too many", "rate limit", "try again later",
                                              "temporar", "too large", "too big");

/* The first match wins. Status codes are patterns for fnmatch. A code and a phrase each suffice,
 * unless the row needs both. */
static const struct cause {
	enum bounce_verdict verdict;
	const char *const *codes, *const *phrases;
	bool needs_both;
} CAUSES[] = {
	{ BOUNCE_QUOTA, LIST("5.4.5", "5.1.90", "5.7.23[2-6]", "5.7.705"),
	  LIST("sending limit", "sending quota", "limit for sending", "relay limit", "emails per hour",
	       "failures per hour", "submission quota"), false },
	{ BOUNCE_FULL, LIST("?.2.2"),
	  LIST("mailbox full", "box is full", "user is full", "over quota", "out of storage"), false },
	{ BOUNCE_SENDER, LIST("?.1.[78]", "?.7.2[0-9]", "5.7.[5-7]??"),
	  LIST("sender address rejected", "sender rejected", "sender verify failed", "sender domain",
	       "domain of sender", "answer/69585"), false },
	{ BOUNCE_ADDRESS, LIST("5.1.[1236]", "5.1.10", "5.4.310"),
	  LIST("user unknown", "unknown user", "no such user", "unknown recipient", "invalid recipient",
	       "user not found", "no mailbox"), false },
	/* Any other code contradicts these phrases, or says that the failure may be temporary. */
	{ BOUNCE_ADDRESS, LIST("", "5.[0-5].0", "5.2.1", "5.4.4"),
	  LIST("does not exist", "n't be found", "host not found", "host unknown", "unrouteable"),
	  true },
	{ BOUNCE_ADDRESS, LIST("5.4.1"), LIST("recipient address rejected"), true },
	{ BOUNCE_SENDER, LIST(NULL),
	  LIST(" spam ", "spamhaus", "unsolicited", "blacklist", "blocklist", "block list", " spf ",
	       "blocked using", "reputation", " dmarc ", " dkim ", "client host rejected"), false },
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

static bool says_address_is_unknown(const char *words)
{
	for (const struct cause *c = CAUSES; c < CAUSES + sizeof(CAUSES) / sizeof(CAUSES[0]); c++)
		if (c->verdict == BOUNCE_ADDRESS && has_any(words, c->phrases))
			return true;
	return false;
}

/* An address may contain any phrase, so the words with an @ are left out. *is_confirmed: the words,
 * and not just the code, say that the address is unknown. */
static enum bounce_verdict find_cause(bool *is_confirmed, const char *status, const char *text)
{
	char words[EXCERPT_TEXT_BYTES + 2] = " ";

	for (size_t len, used = 1; *text != '\0'; text += len + (text[len] == ' ')) {
		len = strcspn(text, " ");
		if (memchr(text, '@', len) == NULL) {
			memcpy(words + used, text, len);
			used += len - (len > 0 && strchr(".,;", text[len - 1]) != NULL);
			words[used++] = ' ';
		}
	}
	*is_confirmed = says_address_is_unknown(words);
	for (const struct cause *c = CAUSES; c < CAUSES + sizeof(CAUSES) / sizeof(CAUSES[0]); c++) {
		const char *const *code = c->codes;

		while (*code != NULL && fnmatch(*code, status, 0) != 0)
			code++;
		if ((*code != NULL) + has_any(words, c->phrases) > c->needs_both)
			return c->verdict == BOUNCE_ADDRESS && !*is_confirmed && has_any(words, LIMITS) ?
			           BOUNCE_FAILED :
			           c->verdict;
	}
	return BOUNCE_FAILED;
}

/* Copies the first address in the text that follows `label`. Leaves "" if there is none, or if it
 * is not plain ASCII, because reports encode such addresses in several ways. */
static void find_address(char out[static EXCERPT_HEADER_BYTES], const char *text, const char *label)
{
	static const char BOUNDS[] = " <>;:,()\"";
	const char *start = strstr(text, label), *from = start != NULL ? strchr(start, '@') : NULL;

	out[0] = '\0';
	while (from != NULL && from > start && strchr(BOUNDS, from[-1]) == NULL)
		from--;
	if (from != NULL)
		(void)snprintf(out, EXCERPT_HEADER_BYTES, "%.*s", (int)strcspn(from, BOUNDS), from);
	if (!punycode_is_ascii(out) || out[0] == '@' || strchr(out, '\\') != NULL)
		out[0] = '\0';
}

/* True if the address that failed is not the one that we wrote to. */
static bool is_forwarded(const struct excerpt *e, const char *status)
{
	char written[EXCERPT_HEADER_BYTES], failed[EXCERPT_HEADER_BYTES];

	find_address(written, e->written_to, "");
	if (written[0] == '\0')
		find_address(written, e->fields, "original-recipient:");
	find_address(failed, e->fields, "final-recipient:");
	if (failed[0] == '\0')
		find_address(failed, e->failed_recipients, "");
	if (failed[0] == '\0' && strstr(e->notice, "qmail-send") != NULL)
		find_address(failed, e->notice, " <");
	return e->is_resent || strcmp(status, "5.7.520") == 0 || has_any(e->notice, FORWARDS) ||
	       (written[0] != '\0' && failed[0] != '\0' && strcmp(written, failed) != 0);
}

/* A voting code has 24 characters in six groups, so neither it nor half of it is one such word. */
static bool is_quotable(const char *word, size_t len)
{
	size_t hyphens = 0;

	for (size_t i = 0; i < len; i++)
		hyphens += word[i] == '-';
	return len <= WORD_BYTES && hyphens < 2 && strcspn(word, "@/=") >= len &&
	       text_flaw(word, len, NULL) == TEXT_FINE;
}

/* Replaces each run of other words, and whatever does not fit, with an ellipsis. */
static void quote(char out[static BOUNCE_REPLY_TEXT], const char *text)
{
	static const char SPACE[] = " \t\r\n", GAP[] = "...";
	size_t used = 0;
	bool has_gap = false, is_full = false;

	for (size_t len; !is_full && *(text += strspn(text, SPACE)) != '\0'; text += len) {
		bool is_kept;

		len = strcspn(text, SPACE);
		is_full = used + WORD_BYTES + 2 * sizeof(GAP) > BOUNCE_REPLY_TEXT;
		is_kept = !is_full && is_quotable(text, len);
		if (is_kept || !has_gap)
			used += (size_t)snprintf(out + used, BOUNCE_REPLY_TEXT - used, "%s%.*s",
			                         used > 0 ? " " : "", (int)(is_kept ? len : strlen(GAP)),
			                         is_kept ? text : GAP);
		has_gap = !is_kept;
	}
}

static bool is_from_mail_server(const struct excerpt *e)
{
	if (e->is_feedback)
		return false;
	if (e->fields[0] != '\0' || e->failed_recipients[0] != '\0')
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
	return e->failed_recipients[0] != '\0' || status[0] == '5' ||
	       has_any(e->subject, FAILURE_SUBJECTS) || has_any(e->notice, FAILURES) ? BOUNCE_FAILED :
	                                                                               BOUNCE_NONE;
}

struct bounce classify_mail(const struct excerpt *e)
{
	/* The notice may list every possible cause, so the remote server's own reply is preferred. */
	const char *diagnosis = strstr(e->fields, "diagnostic-code:");
	const char *status = strstr(e->fields, "status:"); /* a host's name can look like a code */
	struct bounce b = { .verdict = BOUNCE_NONE };
	bool is_confirmed = false;

	memcpy(b.id, e->id, sizeof(b.id));
	find_status(b.status, status != NULL ? status : "");
	find_status(b.status, e->fields);
	find_status(b.status, e->notice);
	if ((b.verdict = find_outcome(e, b.status)) != BOUNCE_FAILED)
		return b;
	if (!(b.is_forwarded = is_forwarded(e, b.status)))
		b.verdict = find_cause(&is_confirmed, b.status, diagnosis != NULL ? diagnosis : e->notice);
	if (b.verdict != BOUNCE_ADDRESS || !is_confirmed)
		quote(b.reply, e->reply);
	if (b.verdict == BOUNCE_ADDRESS && b.reply[strspn(b.reply, DIGITS ". -")] == '\0')
		b.reply[0] = '\0';   /* it only repeats the code */
	return b;
}
