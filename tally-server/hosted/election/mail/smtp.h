/*
 * smtp.h: submits messages to a mail server with libcurl, and interprets its replies (RFC 5321).
 *
 * The calls block, so the service makes them in a child process (sender.h).
 */
#ifndef KALPIS_HOST_MAIL_SMTP_H
#define KALPIS_HOST_MAIL_SMTP_H

#include "tally-server/hosted/election/mail/oauth.h"
#include "tally-server/officer/mail/message.h"

enum smtp_verdict {
	SMTP_ACCEPTED,
	SMTP_UNAVAILABLE,   /* connection, account or sender error: all messages would fail */
	SMTP_DEFERRED,      /* this message failed, and may succeed later */
	SMTP_REJECTED,      /* a permanent error, which may concern the message or the account */
	SMTP_BAD_ADDRESS    /* a permanent error that concerns the recipient */
};

struct smtp_result {
	enum smtp_verdict verdict;
	bool may_have_arrived;            /* no reply came after the message was transmitted */
	char reason[FAULT_TEXT_BYTES];    /* the server's reply or a local error, on one line */
};

/* The texts are borrowed. */
struct smtp_account {
	const char *server;               /* "smtp.example.org", or with ":PORT"; the default is 587 */
	const char *user, *password;      /* user "": no login */
	const char *origin;               /* "https://vote.example.org"; EHLO uses its host */
	unsigned int connections;         /* the most at once, among all processes; 0: no limit */
	const char *lock_folder;          /* with a limit: has a lock file for each connection */
	const char *return_path;          /* where bounces go; NULL or "": to the sender */
	struct oauth_client oauth;        /* if it is used, the user logs in with a token */
};

struct smtp;

/* NULL: out of memory.  The connection is opened by the first message, and kept for the next unless
 * connections are limited.  The account's lock_folder and oauth texts must stay valid. */
struct smtp *smtp_new(const struct smtp_account *account);
/*
 * Sends one message, and stores the outcome in *out. Port 465 uses TLS from the start, and any
 * other requires STARTTLS, unless the server is given as 127.0.0.1:PORT. The certificate is checked
 * against the system's authorities, and those in the file $SSL_CERT_FILE.
 */
void smtp_send(struct smtp *s, struct smtp_result *out, const struct mail_envelope *e);
/* Returns ST_AGAIN, with advice, unless the message was accepted. */
MUST_USE enum status smtp_explain(const struct smtp_result *result, const char *to,
                                  struct fault *fault);
/* Connects and logs in, but sends no message. */
MUST_USE enum status smtp_check(const struct smtp_account *account, struct fault *fault);
void smtp_free(struct smtp *s);

#endif
