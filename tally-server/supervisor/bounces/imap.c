/*
 * imap.c: sends IMAP commands on a connection that libcurl has opened, secured and logged in to.
 *
 * libcurl's own FETCH marks a message as read, and its custom commands do not return literals, so
 * the responses are read here.
 */
#include "tally-server/supervisor/bounces/imap.h"

#include "common/base/alloc.h"
#include "common/http/libcurl.h"
#include "crypto/mem.h"
#include "tally-server/host/base/format.h"
#include "tally-server/host/mail/bounce.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { TIMEOUT_S = 60, LINE_BYTES = 8192, INPUT_BYTES = 16 << 10 };

struct imap {
	CURL *curl;
	curl_socket_t socket;
	char error[CURL_ERROR_SIZE];
	uint32_t validity, commands;
	bool is_empty;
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

/* ST_DENIED: the server refused the command. visit may be NULL. */
static enum status run(struct imap *m, const char *command, imap_visitor *visit, void *context,
                       struct fault *fault)
{
	const char *tag = FORMAT("k%u ", ++m->commands);
	const bool is_sent = send_text(m, FORMAT("%s%s\r\n", tag, command));

	while (is_sent && read_response(m)) {
		const uint32_t uid = number_after(m->line, "UID ", 0);
		enum status st;

		if (strncmp(m->line, tag, strlen(tag)) == 0)
			return strncasecmp(m->line + strlen(tag), "OK", 2) == 0 ? ST_OK :
			       fault_set(fault, ST_DENIED, "the mailbox refused the command %s", command);
		m->validity = number_after(m->line, "[UIDVALIDITY ", m->validity);
		m->is_empty = m->is_empty || strcasecmp(m->line, "* 0 EXISTS") == 0;
		if (visit != NULL && uid != 0 && m->literal_len > 0 &&
		    (st = visit(context, uid, m->literal, m->literal_len, fault)) != ST_OK)
			return st;
	}
	return fault_set(fault, ST_AGAIN, "the mailbox stopped answering");
}

/* --- commands --------------------------------------------------------------------------------- */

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
	       curl.easy_setopt(c, CURLOPT_USERNAME, a->user) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_PASSWORD, a->password) == CURLE_OK;
}

enum status imap_open(struct imap **out, uint32_t *validity, const struct imap_account *account,
                      struct fault *fault)
{
	struct imap *m = *out = alloc_zero(1, sizeof(*m));
	CURLcode code;
	enum status st;

	libcurl_load();
	if (m == NULL || (m->curl = curl.easy_init()) == NULL || !configure(m, account))
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((code = curl.easy_perform(m->curl)) != CURLE_OK ||
	    (code = curl.easy_getinfo(m->curl, CURLINFO_ACTIVESOCKET, &m->socket)) != CURLE_OK)
		return fault_set(fault, ST_AGAIN, "the mailbox at %s cannot be opened: %s", account->server,
		                 m->error[0] != '\0' ? m->error : curl.easy_strerror(code));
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

/* A plain EXPUNGE would also remove what others have marked, so this needs UIDPLUS (RFC 4315). */
enum status imap_delete(struct imap *m, uint32_t uid, struct fault *fault)
{
	const enum status st = run(m, FORMAT("UID STORE %u +FLAGS.SILENT (\\Deleted)", uid), NULL, NULL,
	                           fault);

	return st == ST_OK ? run(m, FORMAT("UID EXPUNGE %u", uid), NULL, NULL, fault) : st;
}
