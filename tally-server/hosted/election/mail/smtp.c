/*
 * smtp.c: sends mail by SMTP with libcurl, and follows the session through libcurl's debug
 * callback.
 *
 * libcurl's error codes do not say which command failed or what the server replied, and both decide
 * whether to skip a recipient or to pause the queue.
 */
#include "tally-server/hosted/election/mail/smtp.h"

#include "common/base/alloc.h"
#include "common/base/punycode.h"
#include "common/http/libcurl.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/dir.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define SLOT_FILE "connection-%u"

enum { CONNECT_TIMEOUT_S = 60, REPLY_TIMEOUT_S = 120, URL_BYTES = 1024 };
enum { SLOT_PAUSE_MS = 50, SLOT_TRIES = 1000 * CONNECT_TIMEOUT_S / SLOT_PAUSE_MS };

enum stage { STAGE_SESSION, STAGE_RECIPIENT, STAGE_DATA, STAGE_BODY };

struct smtp {
	CURL *curl;
	char error[CURL_ERROR_SIZE];
	bool has_utf8;                   /* the server offers SMTPUTF8 */
	unsigned int connections;
	const char *lock_folder;
	char return_path[MAIL_ADDRESS_BYTES];
	bool has_user, has_tried_login;
	struct oauth_client oauth;
	struct oauth_token token;

	/* The message in progress. */
	const struct mail_envelope *e;
	size_t sent_len;
	bool has_sent_cr;
	enum stage stage;
	bool is_quitting;
	char refusal[FAULT_TEXT_BYTES];  /* the last reply, if it was 4xx or 5xx */
};

/* --- callbacks -------------------------------------------------------------------------------- */

static bool has_prefix(const char *line, size_t len, const char *prefix)
{
	return len >= strlen(prefix) && strncasecmp(line, prefix, strlen(prefix)) == 0;
}

static void note_command(struct smtp *s, const char *line, size_t len)
{
	if ((s->is_quitting = has_prefix(line, len, "QUIT\r")))
		return;
	s->refusal[0] = '\0';
	s->has_tried_login |= has_prefix(line, len, "AUTH ");
	s->stage = has_prefix(line, len, "RCPT TO:") ? STAGE_RECIPIENT :
	           has_prefix(line, len, "DATA\r") ? STAGE_DATA : STAGE_SESSION;
	if (has_prefix(line, len, "EHLO "))
		s->has_utf8 = false;
}

/* The lines of one reply are joined, and only the first keeps its code. */
static void note_reply(struct smtp *s, const char *line, size_t len)
{
	const size_t used = strlen(s->refusal), skip = used == 0 ? 0 : 4;

	if (has_prefix(line, len, "250-SMTPUTF8") || has_prefix(line, len, "250 SMTPUTF8"))
		s->has_utf8 = true;
	while (len > 0 && (line[len - 1] == '\r' || line[len - 1] == '\n'))
		len--;
	if (s->is_quitting || len < 3 || len < skip || (line[0] != '4' && line[0] != '5'))
		return;
	(void)snprintf(s->refusal + used, sizeof(s->refusal) - used, "%s%.*s", used == 0 ? "" : " ",
	               (int)(len - skip), line + skip);
	if (s->refusal[3] == '-')
		s->refusal[3] = ' ';
}

/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl prescribes the type. */
static int on_debug(CURL *c, curl_infotype type, char *data, size_t len, void *context)
{
	struct smtp *s = context;

	(void)c;
	if (type == CURLINFO_HEADER_OUT)
		note_command(s, data, len);
	else if (type == CURLINFO_HEADER_IN)
		note_reply(s, data, len);
	return 0;
}

/* Supplies the message with CRLF line ends. */
static size_t on_read(char *out, size_t size, size_t count, void *context)
{
	struct smtp *s = context;
	size_t len = 0;

	s->stage = STAGE_BODY;
	while (len < size * count && s->sent_len < s->e->len) {
		s->has_sent_cr = s->e->bytes[s->sent_len] == '\n' && !s->has_sent_cr;
		out[len++] = (char)(s->has_sent_cr ? '\r' : s->e->bytes[s->sent_len++]);
	}
	return len;
}

/* libcurl would send a non-ASCII address even to a server that does not offer SMTPUTF8. */
/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl prescribes the type. */
static int on_connected(void *context, char *remote, char *local, int remote_port, int local_port)
{
	const struct smtp *s = context;

	(void)remote, (void)local, (void)remote_port, (void)local_port;
	return s->has_utf8 || s->e == NULL ||
	       (punycode_is_ascii(s->e->from) && punycode_is_ascii(s->e->to)) ?
	       CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

/* --- settings --------------------------------------------------------------------------------- */

/* libcurl takes the name for EHLO from the URL's path.  An IP address needs brackets there. */
static void make_url(char out[static URL_BYTES], const struct smtp_account *a)
{
	const char *port = strchr(a->server, ':'), *slash = strrchr(a->origin, '/');
	const char *name = slash == NULL ? a->origin : slash + 1;
	const size_t len = strcspn(name, ":");
	const bool is_ip = len > 0 && strspn(name, "0123456789.") == len;

	(void)snprintf(out, URL_BYTES, "%s://%s%s/%s%.*s%s",
	               port != NULL && strcmp(port, ":465") == 0 ? "smtps" : "smtp", a->server,
	               port == NULL ? ":587" : "", is_ip ? "%5B" : "", (int)len, name,
	               is_ip ? "%5D" : "");
}

/* Left to choose, libcurl would prefer GSSAPI or NTLM, which need more than a password. */
static bool set_login(CURL *c, const struct smtp_account *a)
{
	if (oauth_is_used(&a->oauth))
		return curl.easy_setopt(c, CURLOPT_USERNAME, a->user) == CURLE_OK &&
		       curl.easy_setopt(c, CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2") == CURLE_OK;
	return a->user[0] == '\0' ||
	       (curl.easy_setopt(c, CURLOPT_USERNAME, a->user) == CURLE_OK &&
	        curl.easy_setopt(c, CURLOPT_PASSWORD, a->password) == CURLE_OK &&
	        curl.easy_setopt(c, CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN") == CURLE_OK);
}

static bool configure(struct smtp *s, const struct smtp_account *a)
{
	const char *authorities = getenv("SSL_CERT_FILE");
	const long tls = strncmp(a->server, "127.0.0.1:", 10) == 0 ? CURLUSESSL_NONE : CURLUSESSL_ALL;
	char url[URL_BYTES];
	CURL *c = s->curl;

	s->connections = a->connections;
	s->lock_folder = a->lock_folder;
	s->oauth = a->oauth;
	s->has_user = a->user[0] != '\0';
	if (a->return_path != NULL)
		(void)snprintf(s->return_path, sizeof(s->return_path), "%s", a->return_path);
	make_url(url, a);
	return curl.easy_setopt(c, CURLOPT_URL, url) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_PROXY, "") == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_FORBID_REUSE, (long)(a->connections > 0)) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_USE_SSL, tls) == CURLE_OK &&
	       (authorities == NULL || curl.easy_setopt(c, CURLOPT_CAINFO, authorities) == CURLE_OK) &&
	       curl.easy_setopt(c, CURLOPT_CONNECTTIMEOUT, (long)CONNECT_TIMEOUT_S) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_SERVER_RESPONSE_TIMEOUT, (long)REPLY_TIMEOUT_S) ==
	       CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_ERRORBUFFER, s->error) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_UPLOAD, 1L) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_READFUNCTION, on_read) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_READDATA, s) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_PREREQFUNCTION, on_connected) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_PREREQDATA, s) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_DEBUGFUNCTION, on_debug) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_DEBUGDATA, s) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_VERBOSE, 1L) == CURLE_OK && set_login(c, a);
}

struct smtp *smtp_new(const struct smtp_account *account)
{
	struct smtp *s = alloc_zero(1, sizeof(*s));

	libcurl_load();
	if (s != NULL && (s->curl = curl.easy_init()) != NULL && configure(s, account))
		return s;
	smtp_free(s);
	return NULL;
}

void smtp_free(struct smtp *s)
{
	if (s == NULL)
		return;
	curl.easy_cleanup(s->curl);
	mem_wipe(&s->token, sizeof(s->token));
	free(s);
}

/* --- sending ---------------------------------------------------------------------------------- */

static bool has_any_prefix(const char *text, const char *const *prefixes)
{
	while (*prefixes != NULL && !has_prefix(text, strlen(text), *prefixes))
		prefixes++;
	return *prefixes != NULL;
}

/*
 * Providers report an exhausted quota or a blocked sender at any command and with any code, so only
 * an enhanced status code (RFC 3463) in the reply to RCPT is trusted to blame the address.
 */
static enum smtp_verdict judge(enum stage stage, const char *reply)
{
	static const char *const LOGIN[] = { "454", "530", "534", "535", NULL };
	static const char *const SENDER[] = { "5.1.7", "5.1.8", "5.1.90", "5.4.5",
	                                      "5.2.2 Submission quota", "5.2.252", NULL };
	static const char *const RECIPIENT[] = { "5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.2.1", "5.6.7",
	                                         "5.4.1 Recipient address rejected", NULL };
	const char *enhanced = strlen(reply) > 4 ? reply + 4 : "";

	if (stage == STAGE_SESSION || has_any_prefix(reply, LOGIN) || has_any_prefix(enhanced, SENDER))
		return SMTP_UNAVAILABLE;
	if (reply[0] != '5')
		return SMTP_DEFERRED;
	return stage == STAGE_RECIPIENT && has_any_prefix(enhanced, RECIPIENT) ? SMTP_BAD_ADDRESS :
	                                                                         SMTP_REJECTED;
}

/* Returns false if all connections stay in use. If no lock file can be made, as on a full disk, the
 * mail goes ahead without a lock. */
static bool wait_for_slot(const struct smtp *s, int *lock)
{
	struct dir folder;

	if (s->connections == 0 || dir_open(&folder, s->lock_folder, NULL) != ST_OK)
		return true;
	for (unsigned int tries = 0; tries < SLOT_TRIES; tries++) {
		for (unsigned int i = 0; i < s->connections; i++)
			if (dir_lock(&folder, lock, FORMAT(SLOT_FILE, i), 0, 0) != ST_AGAIN)
				return true;
		(void)usleep(1000 * SLOT_PAUSE_MS);
	}
	return false;
}

/* A session may end with its token, so a new token gets a new connection. */
static CURLcode perform_with_new_token(struct smtp *s)
{
	struct fault fault;
	CURLcode code;

	s->refusal[0] = '\0';
	s->stage = STAGE_SESSION;
	s->has_tried_login = false;
	if (!s->has_user)
		(void)fault_set(&fault, ST_AGAIN, "OAuth needs the mailbox's address as the user name");
	if (!s->has_user || oauth_fetch(&s->token, &s->oauth, &fault) != ST_OK) {
		memcpy(s->refusal, fault.what, sizeof(s->refusal));
		return CURLE_LOGIN_DENIED;
	}
	if ((code = curl.easy_setopt(s->curl, CURLOPT_XOAUTH2_BEARER, s->token.text)) == CURLE_OK &&
	    (code = curl.easy_setopt(s->curl, CURLOPT_FRESH_CONNECT, 1L)) == CURLE_OK)
		code = curl.easy_perform(s->curl);
	(void)curl.easy_setopt(s->curl, CURLOPT_FRESH_CONNECT, 0L);
	if (code == CURLE_LOGIN_DENIED) {
		(void)fault_set(&fault, ST_AGAIN, "the mail server refused the OAuth token. Check that the "
		                "application may use this mailbox: %s",
		                s->refusal[0] != '\0' ? s->refusal : curl.easy_strerror(code));
		if (!s->has_tried_login)
			(void)fault_set(&fault, ST_AGAIN, "the mail server does not accept OAuth");
		if (s->refusal[0] != '4')
			memcpy(s->refusal, fault.what, sizeof(s->refusal));
	}
	return code;
}

/* A token can be revoked early. If it fails before anything was sent, a new one is tried. */
static CURLcode perform_logged_in(struct smtp *s)
{
	CURLcode code;

	if (!oauth_is_used(&s->oauth))
		return curl.easy_perform(s->curl);
	if (!oauth_is_fresh(&s->token))
		return perform_with_new_token(s);
	code = curl.easy_perform(s->curl);
	return code != CURLE_OK && s->sent_len == 0 && judge(s->stage, s->refusal) == SMTP_UNAVAILABLE ?
	       perform_with_new_token(s) : code;
}

static CURLcode perform_in_turn(struct smtp *s)
{
	int lock = -1;
	const CURLcode code = wait_for_slot(s, &lock) ? perform_logged_in(s) : CURLE_OPERATION_TIMEDOUT;

	file_unlock(lock);
	return code;
}

static CURLcode perform(struct smtp *s)
{
	struct curl_slist *to = curl.slist_append(NULL, s->e->to);
	const char *from = s->return_path[0] != '\0' ? s->return_path : s->e->from;
	CURLcode code = CURLE_OUT_OF_MEMORY;

	if (to != NULL && curl.easy_setopt(s->curl, CURLOPT_MAIL_FROM, from) == CURLE_OK &&
	    curl.easy_setopt(s->curl, CURLOPT_MAIL_RCPT, to) == CURLE_OK)
		code = perform_in_turn(s);
	(void)curl.easy_setopt(s->curl, CURLOPT_MAIL_RCPT, NULL);
	curl.slist_free_all(to);
	return code;
}

static const char *reason_of(const struct smtp *s, CURLcode code)
{
	return s->refusal[0] != '\0' ? s->refusal :
	       s->error[0] != '\0' ? s->error : curl.easy_strerror(code);
}

enum status smtp_check(const struct smtp_account *account, struct fault *fault)
{
	struct smtp *s = smtp_new(account);
	CURLcode code;

	if (s == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((code = curl.easy_setopt(s->curl, CURLOPT_UPLOAD, 0L)) != CURLE_OK ||
	    (code = curl.easy_setopt(s->curl, CURLOPT_NOBODY, 1L)) != CURLE_OK ||
	    (code = curl.easy_setopt(s->curl, CURLOPT_CUSTOMREQUEST, "NOOP")) != CURLE_OK ||
	    (code = curl.easy_setopt(s->curl, CURLOPT_TIMEOUT, (long)CONNECT_TIMEOUT_S)) != CURLE_OK ||
	    (code = perform_in_turn(s)) != CURLE_OK)
		(void)fault_set(fault, ST_AGAIN, "%s", reason_of(s, code));
	smtp_free(s);
	return code == CURLE_OK ? ST_OK : ST_AGAIN;
}

void smtp_send(struct smtp *s, struct smtp_result *out, const struct mail_envelope *e)
{
	const char *reason;
	CURLcode code;

	s->e = e;
	s->sent_len = 0;
	s->has_sent_cr = s->is_quitting = false;
	s->stage = STAGE_SESSION;
	s->refusal[0] = s->error[0] = '\0';
	*out = (struct smtp_result){ .verdict = SMTP_ACCEPTED };
	if ((code = perform(s)) == CURLE_OK)
		return;
	out->verdict = judge(s->stage, s->refusal);
	out->may_have_arrived = s->sent_len > 0 && s->refusal[0] == '\0';
	reason = reason_of(s, code);
	if (code == CURLE_ABORTED_BY_CALLBACK) {
		out->verdict = punycode_is_ascii(e->from) ? SMTP_BAD_ADDRESS : SMTP_UNAVAILABLE;
		reason = fault_word("The mail server cannot handle an address with special letters before "
		                    "the @ (it lacks SMTPUTF8).");
	}
	(void)snprintf(out->reason, sizeof(out->reason), "%s", reason);
	text_mask(out->reason);
}

enum status smtp_explain(const struct smtp_result *result, const char *to, struct fault *fault)
{
	if (result->verdict == SMTP_ACCEPTED)
		return ST_OK;
	(void)fault_set(fault, ST_AGAIN, "the mail server did not accept a message to %s", to);
	fault_why(fault, "%s", result->reason);
	fault_next(fault, "Check this address, and the mail server's name, user and password. Google "
	           "needs an app password, and Microsoft 365 may not allow a password at all.");
	return ST_AGAIN;
}
