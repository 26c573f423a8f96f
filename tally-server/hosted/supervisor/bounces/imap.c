/*
 * imap.c: sends IMAP commands on a connection that libcurl has opened, secured and logged in to.
 *
 * libcurl's own FETCH marks a message as read, and its custom commands do not return literals, so
 * the responses are read here.
 */
#include "tally-server/hosted/supervisor/bounces/imap.h"

#include "common/base/alloc.h"
#include "common/base/limits.h"
#include "common/http/libcurl.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/mail/bounce.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { TIMEOUT_S = 60, LINE_BYTES = 8192, INPUT_BYTES = 16 << 10, REFUSAL_BYTES = 240 };

struct imap {
	CURL *curl;
	curl_socket_t socket;
	char error[CURL_ERROR_SIZE];
	char refusal[REFUSAL_BYTES];   /* the server's reason for its first refusal, or "" */
	uint32_t validity, commands;
	uint32_t after, next;          /* for imap_next_uid */
	bool is_empty, has_tried_login, forbids_login, is_logged_in, is_leaving;
	char input[INPUT_BYTES];
	size_t input_at, input_len;
	/* The last response. Whatever does not fit is dropped. */
	char line[LINE_BYTES], literal[BOUNCE_MESSAGE_BYTES + 1];
	size_t literal_len;
};

/* --- bytes ------------------------------------------------------------------------------------ */

static bool await(const struct imap *m, short event)
{
	return poll(&(struct pollfd){ .fd = m->socket, .events = event }, 1, 1000 * TIMEOUT_S) == 1;
}

static bool send_text(const struct imap *m, const char *text)
{
	while (*text != '\0') {
		size_t len = 0;
		const CURLcode code = curl.easy_send(m->curl, text, strlen(text), &len);

		if (code != CURLE_OK && (code != CURLE_AGAIN || !await(m, POLLOUT)))
			return false;
		text += len;
	}
	return true;
}

static bool read_byte(struct imap *m, char *out)
{
	while (m->input_at == m->input_len) {
		CURLcode code;

		m->input_at = m->input_len = 0;
		code = curl.easy_recv(m->curl, m->input, sizeof(m->input), &m->input_len);
		if (m->input_len == 0 && (code != CURLE_AGAIN || !await(m, POLLIN)))
			return false;
	}
	*out = m->input[m->input_at++];
	return true;
}

/* --- responses -------------------------------------------------------------------------------- */

static bool read_literal(struct imap *m, unsigned long len)
{
	for (m->literal_len = 0; len > 0; len--) {
		if (!read_byte(m, &m->literal[m->literal_len]))
			return false;
		m->literal_len += m->literal_len < BOUNCE_MESSAGE_BYTES;
	}
	m->literal[m->literal_len] = '\0';
	return true;
}

/* A line that ends with {N} continues after a literal of N bytes. */
static bool read_response(struct imap *m)
{
	size_t len = 0;
	char c;

	m->literal_len = 0;
	while (read_byte(m, &c)) {
		const char *brace;

		if (c != '\r' && c != '\n' && len + 1 < sizeof(m->line))
			m->line[len++] = c;
		if (c != '\n')
			continue;
		m->line[len] = '\0';
		if ((brace = strrchr(m->line, '{')) == NULL || m->line[len - 1] != '}')
			return true;
		if (!read_literal(m, strtoul(brace + 1, NULL, 10)))
			return false;
		len = (size_t)(brace - m->line);
	}
	return false;
}

static uint32_t number_after(const char *line, const char *label, uint32_t otherwise)
{
	const char *at = strcasestr(line, label);

	return at == NULL ? otherwise : (uint32_t)strtoul(at + strlen(label), NULL, 10);
}

/* Takes a response without its line end. Until the login has succeeded, a BAD response is not kept,
 * because it may repeat a command that has the password. Afterwards, it is how Microsoft reports a
 * mailbox that the user may not open. */
static void note_refusal(struct imap *m, const char *line, size_t len)
{
	const char *space = memchr(line, ' ', len);
	const size_t left = space != NULL ? len - (size_t)(space - line) : 0;
	const size_t skip = left > 4 && line[0] != '*' && strncasecmp(space, " NO ", 4) == 0 ? 4 :
	                    left > 5 && (strncasecmp(space, " BYE ", 5) == 0 ||
	                                 (m->is_logged_in && strncasecmp(space, " BAD ", 5) == 0)) ?
	                    5 : 0;

	if (skip == 0 || m->refusal[0] != '\0')
		return;
	(void)snprintf(m->refusal, sizeof(m->refusal), "%.*s",
	               (int)text_fit(space + skip, left - skip, sizeof(m->refusal) - 1), space + skip);
	text_mask(m->refusal);
}

/* ST_DENIED: the server refused the command. visit may be NULL. */
static enum status run(struct imap *m, const char *command, imap_visitor *visit, void *context,
                       struct fault *fault)
{
	const char *tag = FORMAT("k%u ", ++m->commands);
	char line[LINE_BYTES];
	bool is_sent;

	(void)snprintf(line, sizeof(line), "%s%s\r\n", tag, command);
	is_sent = send_text(m, line);
	mem_wipe(line, sizeof(line));
	m->refusal[0] = '\0';
	while (is_sent && read_response(m)) {
		const uint32_t uid = number_after(m->line, "UID ", 0);
		enum status st;

		note_refusal(m, m->line, strlen(m->line));
		if (strncmp(m->line, tag, strlen(tag)) == 0)
			return strncasecmp(m->line + strlen(tag), "OK", 2) == 0 ? ST_OK :
			       fault_set(fault, ST_DENIED, "the mailbox refused the command %s: %s",
			                 strncmp(command, "LOGIN ", 6) == 0 ? "LOGIN" : command,
			                 m->refusal[0] != '\0' ? m->refusal : "BAD");
		if (uid > m->after && (m->next == 0 || uid < m->next))
			m->next = uid;
		m->validity = number_after(m->line, "[UIDVALIDITY ", m->validity);
		m->is_empty = m->is_empty || strcasecmp(m->line, "* 0 EXISTS") == 0;
		if (visit != NULL && uid != 0 && m->literal_len > 0 &&
		    (st = visit(context, uid, m->literal, m->literal_len, fault)) != ST_OK)
			return st;
	}
	return fault_set(fault, ST_AGAIN, "the mailbox stopped answering");
}

/* --- logging in ------------------------------------------------------------------------------- */

/* libcurl's errors do not have the server's reason, so its part of the session is followed here. */
/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl prescribes the type. */
static int on_debug(CURL *c, curl_infotype type, char *data, size_t len, void *context)
{
	struct imap *m = context;

	(void)c;
	while (len > 0 && (data[len - 1] == '\r' || data[len - 1] == '\n'))
		len--;
	if (type == CURLINFO_HEADER_OUT && memmem(data, len, " AUTHENTICATE ", 14) != NULL)
		m->has_tried_login = true;
	if (type == CURLINFO_HEADER_OUT && memmem(data, len, " LOGOUT", 7) != NULL)
		m->is_leaving = true;
	if (type == CURLINFO_HEADER_IN && memmem(data, len, " CAPABILITY ", 12) != NULL)
		m->forbids_login = memmem(data, len, "LOGINDISABLED", 13) != NULL;
	if (type == CURLINFO_HEADER_IN && !m->is_leaving)
		note_refusal(m, data, len);
	return 0;
}

static bool configure(struct imap *m, const struct imap_account *a)
{
	const char *authorities = getenv("SSL_CERT_FILE"), *port = strchr(a->server, ':');
	const char *scheme = port == NULL || strcmp(port, ":993") == 0 ? "imaps" : "imap";
	const long tls = strncmp(a->server, "127.0.0.1:", 10) == 0 ? CURLUSESSL_NONE : CURLUSESSL_ALL;
	CURL *c = m->curl;

	return curl.easy_setopt(c, CURLOPT_URL, FORMAT("%s://%s/", scheme, a->server)) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_PROXY, "") == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_CONNECT_ONLY, 1L) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_USE_SSL, tls) == CURLE_OK &&
	       (authorities == NULL || curl.easy_setopt(c, CURLOPT_CAINFO, authorities) == CURLE_OK) &&
	       curl.easy_setopt(c, CURLOPT_CONNECTTIMEOUT, (long)TIMEOUT_S) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_ERRORBUFFER, m->error) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_DEBUGFUNCTION, on_debug) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_DEBUGDATA, m) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_VERBOSE, 1L) == CURLE_OK;
}

/* Connects, and logs in with one of the mechanisms, unless they are NULL. */
static CURLcode connect_with(struct imap *m, const struct imap_account *a, const char *mechanisms,
                             CURLoption kind, const char *secret)
{
	CURLcode code;

	curl.easy_cleanup(m->curl);
	m->refusal[0] = m->error[0] = '\0';
	m->is_leaving = false;
	if ((m->curl = curl.easy_init()) == NULL || !configure(m, a) ||
	    (mechanisms != NULL &&
	     (curl.easy_setopt(m->curl, CURLOPT_USERNAME, a->user) != CURLE_OK ||
	      curl.easy_setopt(m->curl, kind, secret) != CURLE_OK ||
	      curl.easy_setopt(m->curl, CURLOPT_LOGIN_OPTIONS, mechanisms) != CURLE_OK)))
		return CURLE_OUT_OF_MEMORY;
	code = curl.easy_perform(m->curl);
	return code != CURLE_OK ? code : curl.easy_getinfo(m->curl, CURLINFO_ACTIVESOCKET, &m->socket);
}

static void add_quoted(char command[static LINE_BYTES], const char *text)
{
	size_t len = strlen(command);

	command[len++] = ' ';
	command[len++] = '"';
	for (size_t i = 0; text[i] != '\0' && i < LIMIT_TEXT_BYTES; i++) {
		command[len] = '\\';
		len += (size_t)((text[i] == '"') | (text[i] == '\\'));
		command[len++] = text[i];
	}
	memcpy(command + len, "\"", 2);
}

/* Left to choose, libcurl would prefer GSSAPI or NTLM, which need more than a password. Once it is
 * given mechanisms, it does not fall back on the LOGIN command. */
static CURLcode connect_with_password(struct imap *m, const struct imap_account *a)
{
	char command[LINE_BYTES] = "LOGIN";
	struct fault ignored;   /* m->refusal has the reason */
	CURLcode code = connect_with(m, a, "AUTH=PLAIN;AUTH=LOGIN", CURLOPT_PASSWORD, a->password);

	if (code != CURLE_LOGIN_DENIED || m->has_tried_login)
		return code;
	if (m->forbids_login)
		return connect_with(m, a, "AUTH=CRAM-MD5;AUTH=DIGEST-MD5", CURLOPT_PASSWORD, a->password);
	if ((code = connect_with(m, a, NULL, CURLOPT_PASSWORD, NULL)) != CURLE_OK)
		return code;
	add_quoted(command, a->user);
	add_quoted(command, a->password);
	m->has_tried_login = true;
	code = run(m, command, NULL, NULL, &ignored) == ST_OK ? CURLE_OK : CURLE_LOGIN_DENIED;
	mem_wipe(command, sizeof(command));
	return code;
}

static enum status log_in(struct imap *m, const struct imap_account *a, struct fault *fault)
{
	const bool has_oauth = oauth_is_used(&a->oauth);
	struct oauth_token token = { .fetched_s = 0 };
	const char *secret = has_oauth ? token.text : a->password, *reason = m->refusal;
	struct fault cause;
	CURLcode code = CURLE_LOGIN_DENIED;

	if (!has_oauth)
		code = connect_with_password(m, a);
	else if (oauth_fetch(&token, &a->oauth, &cause) == ST_OK)
		code = connect_with(m, a, "AUTH=XOAUTH2", CURLOPT_XOAUTH2_BEARER, token.text);
	else
		reason = cause.what;
	if (reason[0] == '\0' && code == CURLE_LOGIN_DENIED && !m->has_tried_login)
		reason = has_oauth ? fault_word("It does not accept OAuth.") :
		                     fault_word("It does not accept passwords, and may need OAuth.");
	else if (reason[0] == '\0' || (secret[0] != '\0' && strstr(reason, secret) != NULL))
		reason = m->error[0] != '\0' ? m->error : curl.easy_strerror(code);
	mem_wipe(&token, sizeof(token));
	return code == CURLE_OK ? ST_OK :
	       fault_set(fault, ST_AGAIN, "the mailbox at %s cannot be opened: %s", a->server, reason);
}

/* --- commands --------------------------------------------------------------------------------- */

enum status imap_open(struct imap **out, uint32_t *validity, const struct imap_account *account,
                      struct fault *fault)
{
	struct imap *m = *out = alloc_zero(1, sizeof(*m));
	enum status st;

	libcurl_load();
	if (m == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = log_in(m, account, fault)) != ST_OK)
		return st;
	m->is_logged_in = true;
	st = run(m, FORMAT("SELECT \"%s\"", account->folder), NULL, NULL, fault);
	*validity = m->validity;
	return st;
}

void imap_close(struct imap *m)
{
	if (m == NULL)
		return;
	curl.easy_cleanup(m->curl);
	mem_wipe(m, sizeof(*m));
	free(m);
}

/* Some servers refuse to fetch from an empty folder. */
enum status imap_fetch(struct imap *m, const char *uids, const char *section, imap_visitor *visit,
                       void *context, struct fault *fault)
{
	return m->is_empty ? ST_OK :
	       run(m, FORMAT("UID FETCH %s (BODY.PEEK[%s]<0.%d>)", uids, section, BOUNCE_MESSAGE_BYTES),
	           visit, context, fault);
}

enum status imap_next_uid(struct imap *m, uint32_t *out, uint32_t after, struct fault *fault)
{
	enum status st;

	m->after = after;
	m->next = 0;
	st = run(m, FORMAT("UID FETCH %u:* (UID)", after + 1), NULL, NULL, fault);
	*out = m->next;
	return st;
}

/* A plain EXPUNGE would also remove what others have marked, so this needs UIDPLUS (RFC 4315). */
enum status imap_delete(struct imap *m, uint32_t uid, struct fault *fault)
{
	const enum status st = run(m, FORMAT("UID STORE %u +FLAGS.SILENT (\\Deleted)", uid), NULL, NULL,
	                           fault);

	return st == ST_OK ? run(m, FORMAT("UID EXPUNGE %u", uid), NULL, NULL, fault) : st;
}
