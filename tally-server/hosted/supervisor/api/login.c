/*
 * login.c: emails login links, and exchanges them for session tokens.
 *
 * Invariant: a request for a link is answered before the address is looked up, so the response does
 * not reveal who may log in.
 */
#include "tally-server/hosted/supervisor/api/login.h"

#include "common/base/clock.h"
#include "common/base/log.h"
#include "crypto/mem.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/clients/confined_smtp.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <string.h>
#include <strings.h>
#include <unistd.h>

/* The first three constants limit the requests for login links within one link's lifetime, so a
 * user who hits PER_ADDRESS still has a recent link. Anybody can make up addresses in a permitted
 * domain, so TO_NEWCOMERS limits all mail to addresses that organise no election. */
enum { PER_ADDRESS = 5, PER_CLIENT = 60, TO_NEWCOMERS = 50, SENDERS_MAX = 16 };
/* Anybody can ask for links, so they get only a part of the mail account's hourly and daily limits:
 * a quarter for organisers, and a twentieth for other addresses. */
enum { ORGANISERS_DIVISOR = 4, NEWCOMERS_DIVISOR = 20 };
/* Retry for 70 seconds, because bulk mail may have used up this minute's limit. */
enum { QUOTA_TRIES = 140, QUOTA_PAUSE_US = 500000 };
/* A deferred link is tried again after 1, 5, 25 and 125 seconds, while its request may run. */
enum { RETRY_FACTOR = 5, RETRY_LAST_S = 125 };

const char *login_token(const struct call *c)
{
	static const char SCHEME[] = "Bearer ";
	const char *value = envelope_text(&c->request, "authorization");

	return strncasecmp(value, SCHEME, strlen(SCHEME)) == 0 ? value + strlen(SCHEME) : "";
}

unsigned int login_check(struct call *c)
{
	return tokens_find(&c->store, c->caller, login_token(c)) ? 0 :
	       call_refuse(c, HTTP_UNAUTHORISED, "unauthorised",
	                   WORDS("You are not logged in, or your login has expired."),
	                   WORDS("Ask for a new login link."), NULL);
}

/* A busy provider can give its temporary error (4xx) at any command, even before the login. */
static void send_with_retries(const struct smtp_account *account, struct smtp_result *out,
                              const struct mail_envelope *e)
{
	confined_smtp_send(account, out, e);
	for (unsigned int wait_s = 1; wait_s <= RETRY_LAST_S && out->reason[0] == '4';
	     wait_s *= RETRY_FACTOR) {
		(void)sleep(wait_s);
		confined_smtp_send(account, out, e);
	}
}

/* Sends the message, and returns one word for the log. The mail server's reply is not logged,
 * because it may quote the address. */
static const char *send_mail(const struct call *c, const struct mail_message *message)
{
	static const char *const VERDICTS[] = {
		[SMTP_ACCEPTED] = "sent", [SMTP_UNAVAILABLE] = "unavailable", [SMTP_DEFERRED] = "deferred",
		[SMTP_REJECTED] = "rejected", [SMTP_BAD_ADDRESS] = "bad-address"
	};
	struct smtp_result result = { .verdict = SMTP_UNAVAILABLE };
	struct mail_envelope *e = NULL;

	if (mail_envelope_new(&e, message, NULL) == ST_OK)
		send_with_retries(&c->settings.mail, &result, e);
	mail_envelope_free(e);
	return VERDICTS[result.verdict];
}

/* Counts one link against the login mail's part of the limits, and then against the limits of all
 * mail. Returns false if one has been reached. */
static bool take_quota(const struct settings *s, bool is_known)
{
	const char *name = is_known ? "organisers" : "newcomers";
	const uint64_t divisor = is_known ? ORGANISERS_DIVISOR : NEWCOMERS_DIVISOR;
	const struct dir shared = dir_child(&s->home, FOLDERS_MAIL), own = dir_child(&shared, name);
	const struct throttle_limits part = {
		.per_hour = (s->mail_limits.per_hour + divisor - 1) / divisor,
		.per_day = (s->mail_limits.per_day + divisor - 1) / divisor
	};
	enum status st;

	if (dir_make(&shared, NULL, name, FILE_PRIVATE) != ST_OK ||
	    throttle_take(&own, &part, false, NULL) != ST_OK)
		return false;
	st = throttle_take(&shared, &s->mail_limits, false, NULL);
	for (unsigned int i = 0; st == ST_QUOTA && i < QUOTA_TRIES; i++) {
		(void)usleep(QUOTA_PAUSE_US);
		st = throttle_take(&shared, &s->mail_limits, false, NULL);
	}
	return st == ST_OK;
}

/* Emails a login link if the address may log in. Returns the outcome, for the log. */
static const char *send_link(struct call *c, const char *address)
{
	const struct settings *s = &c->settings;
	const bool is_known = store_number(&c->store, "SELECT 1 FROM " STORE_STAFF " WHERE address = ?",
	                                   "t", address) != 0;
	char secret[TOKENS_TEXT_BYTES], link[2 * TOKENS_TEXT_BYTES + 16], text[DIR_TEXT];
	const char *outcome = "failed";

	if ((!is_known && !settings_lists(s, address)) || tokens_is_blocked(&c->store, address))
		return "not-listed";
	if ((!is_known && !tokens_allow(&c->store, "newcomers", "", TO_NEWCOMERS)) ||
	    records_lock_slot(&s->home, "login mail", SENDERS_MAX) < 0 || !take_quota(s, is_known))
		return "over-limit";
	if (tokens_issue(&c->store, secret, TOKENS_LINK, address, TOKENS_LINK_S) != 0) {
		(void)snprintf(link, sizeof(link), "%s/#login=%s", s->console, secret);
		(void)snprintf(text, sizeof(text), words_in(c->language, "Open this link to log in:\n\n%s"
		               "\n\nIt works once, for 15 minutes. Do not pass it on: whoever has it can "
		               "manage your elections.\n\nIf you did not ask for it, you can ignore this "
		               "email."), link);
		outcome = send_mail(c, &(struct mail_message){
			.kind = MAIL_NOTICE, .from = s->from, .to = address, .text = text,
			.subject = words_in(c->language, "Your login link for Kalpis"), .unix_s = clock_unix_s()
		});
	}
	mem_wipe(secret, sizeof(secret));
	mem_wipe(link, sizeof(link));
	mem_wipe(text, sizeof(text));
	return outcome;
}

unsigned int login_request(struct call *c)
{
	char address[MAIL_ADDRESS_BYTES];
	const char *text, *outcome;
	bool is_fine;
	const unsigned int status = call_parse(c, "{ss!}", "address", &text);

	if (status != 0)
		return status;
	if (!tokens_address(address, text))
		return call_refuse(c, HTTP_INVALID, "invalid", WORDS("This is not an email address."),
		                   WORDS("Check it for typing mistakes."), "/address");
	if (!tokens_allow(&c->store, "client", envelope_text(&c->request, "client"), PER_CLIENT) ||
	    !tokens_allow(&c->store, "address", address, PER_ADDRESS))
		return call_refuse(c, HTTP_TOO_MANY, "too-many",
		                   WORDS("Too many login links have been asked for."),
		                   WORDS("Use the latest link in your inbox or spam folder, or try again "
		                         "in 15 minutes."), NULL);
	(void)envelope_reply(&c->response, HTTP_ACCEPTED, NULL);
	call_send(c);
	outcome = send_link(c, address);
	is_fine = strcmp(outcome, "sent") == 0 || strcmp(outcome, "not-listed") == 0;
	LOG_EVENT(is_fine ? LOG_LEVEL_INFO : LOG_LEVEL_WARN, "login-link",
	          LOG_TEXT("outcome", outcome));
	return HTTP_ACCEPTED;
}

unsigned int login_open_session(struct call *c)
{
	char token[TOKENS_TEXT_BYTES];
	const char *secret;
	unsigned int status = call_parse(c, "{ss!}", "secret", &secret);

	if (status != 0)
		return status;
	if (!tokens_redeem(&c->store, c->caller, secret))
		return call_refuse(c, HTTP_UNAUTHORISED, "unauthorised",
		                   WORDS("This login link has been used already, or has expired."),
		                   WORDS("Ask for a new login link."), NULL);
	(void)tokens_issue(&c->store, token, TOKENS_SESSION, c->caller, TOKENS_SESSION_S);
	status = envelope_reply(&c->response, HTTP_CREATED, json_pack("{ss ss sI}", "token", token,
		"address", c->caller, "expires", (json_int_t)clock_unix_s() + TOKENS_SESSION_S));
	mem_wipe(token, sizeof(token));
	return status;
}

unsigned int login_close_session(struct call *c)
{
	tokens_forget(&c->store, login_token(c));
	return envelope_reply(&c->response, HTTP_NO_CONTENT, NULL);
}
