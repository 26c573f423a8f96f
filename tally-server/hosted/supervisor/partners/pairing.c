/*
 * pairing.c: both sides of POST /pairing. The server that is asked listens on two of its nodes'
 * ports for a moment, and the one that asked connects to them. With `both`, the server that is
 * asked first runs the same test in the other direction.
 *
 * Invariant: a server connects only to a listed host, at ports that this host itself has named.
 */
#include "tally-server/hosted/supervisor/partners/pairing.h"

#include "common/base/address_filter.h"
#include "common/base/clock.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/partners/fetcher.h"
#include "tally-server/hosted/supervisor/partners/partners.h"

#include <netdb.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

enum { REQUEST_MS = 30000, BOTH_MS = 100000, CONNECT_S = 5, LISTEN_S = 20, ANSWER_BYTES = 8192 };
enum { TESTS_PER_CLIENT = 120, TESTS_AT_ONCE = 16, ADDRESSES_MAX = 4, BACKLOG = 16 };

static const char *const PROBLEMS[PAIRING_PROBLEMS] = {
	"none", "dns", "private", "tls", "unreachable", "not-kalpis", "unlisted", "busy", "ports"
};

/* Returns a port that no node uses, near the start (index 0) or the end (index 1) of the range
 * first..last. Every release must compute the same two. */
static unsigned int test_port(unsigned int first, unsigned int last, unsigned int index)
{
	return first - 1 + SETTINGS_LEASE_PORTS * (index == 0 ? 1 :
	                                           (last + 1 - first) / SETTINGS_LEASE_PORTS);
}

/* --- asking ----------------------------------------------------------------------------------- */

static bool connects(const struct settings *s, const char *host, unsigned int port)
{
	const struct partner_name name = partner_list_node_host(host);
	const struct timeval timeout = { .tv_sec = CONNECT_S };
	struct addrinfo *found;
	unsigned int tries = 0;
	bool is_open = false;
	const char *service = FORMAT("%u", port);

	if (getaddrinfo(name.text, service, &(struct addrinfo){ .ai_socktype = SOCK_STREAM },
	                &found) != 0)
		return false;
	for (const struct addrinfo *a = found; a != NULL && !is_open && tries++ < ADDRESSES_MAX;
	     a = a->ai_next) {
		const int fd = !address_filter_allows(s->exceptions, name.text, a->ai_addr) ? -1 :
		               socket(a->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);

		is_open = fd >= 0 &&
		          setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof(timeout)) == 0 &&
		          connect(fd, a->ai_addr, a->ai_addrlen) == 0;
		if (fd >= 0)
			(void)close(fd);
	}
	freeaddrinfo(found);
	return is_open;
}

static enum pairing_problem take_answer(struct pairing *out, const struct settings *s,
                                        const char *host, json_t *answer)
{
	const char *named, *operator_name, *inward;
	json_int_t time, first, last;

	if (json_unpack(answer, "{ss ss sI sI sI ss}", "host", &named, "operator", &operator_name,
	                "time", &time, "first_port", &first, "last_port", &last, "problem",
	                &inward) != 0 || strcmp(named, host) != 0 || time < 0 || first < 1024 ||
	    last > UINT16_MAX || last < first || last + 1 - first < SETTINGS_LEASE_PORTS ||
	    text_check(operator_name, strlen(operator_name), LIMIT_TEXT_BYTES) != ST_OK)
		return PAIRING_NOT_KALPIS;
	(void)snprintf(out->operator_name, sizeof(out->operator_name), "%s", operator_name);
	out->ahead_s = time - (int64_t)clock_unix_s();
	out->first_port = (unsigned int)first;
	out->last_port = (unsigned int)last;
	while (strcmp(PROBLEMS[out->inward], inward) != 0)
		if (++out->inward == PAIRING_PROBLEMS)
			return PAIRING_NOT_KALPIS;
	if (!json_is_true(json_object_get(answer, "is_listening")))
		return out->inward == PAIRING_UNLISTED ? PAIRING_UNLISTED : PAIRING_BUSY;
	for (unsigned int i = 0; i < 2; i++)
		if (!connects(s, host, test_port(out->first_port, out->last_port, i)))
			return PAIRING_PORTS;
	return PAIRING_NONE;
}

static void test(struct pairing *out, const struct settings *s, const char *host, bool is_both)
{
	const char *url = FORMAT("%s/pairing", partner_list_origin(host, "console").text);
	struct https_request r = { .url = url, .max_bytes = ANSWER_BYTES,
	                           .timeout_ms = is_both ? BOTH_MS : REQUEST_MS };
	json_t *body = json_pack("{ss sb}", "host", s->host, "both", is_both), *answer;
	enum status st;

	st = fetcher_ask(s, &r, body);
	answer = st == ST_OK && r.status == HTTP_OK ? json_loadb(r.response, r.len, 0, NULL) : NULL;
	*out = (struct pairing){ .fault = r.fault };
	out->outward = st == ST_NOT_FOUND ? PAIRING_DNS : st == ST_DENIED ? PAIRING_PRIVATE :
	               st == ST_SIGNATURE ? PAIRING_TLS :
	               st != ST_LIMIT && (st != ST_OK || r.status >= HTTP_FAILED) ?
	               PAIRING_UNREACHABLE : take_answer(out, s, host, answer);
	https_release(&r);
	json_decref(body);
	json_decref(answer);
}

void pairing_test(struct pairing *out, const struct settings *s, const char *host)
{
	test(out, s, host, true);
}

/* --- answering -------------------------------------------------------------------------------- */

/* Listens until this process ends. Nothing is accepted, because the handshake is the whole test. */
static bool listens(const struct settings *s, unsigned int index)
{
	const struct sockaddr_in at = {
		.sin_family = AF_INET, .sin_addr.s_addr = htonl(s->is_local ? INADDR_LOOPBACK : INADDR_ANY),
		.sin_port = htons((uint16_t)test_port(s->first_port, s->last_port, index)),
	};
	const int on = 1, fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	return fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) == 0 &&
	       setsockopt(fd, SOL_SOCKET, SO_REUSEPORT, &on, sizeof(on)) == 0 &&
	       bind(fd, (const struct sockaddr *)&at, sizeof(at)) == 0 && listen(fd, BACKLOG) == 0;
}

unsigned int pairing_answer(struct call *c)
{
	const struct settings *s = &c->settings;
	struct pairing back = { .outward = PAIRING_NONE };
	struct partner_list list;
	const char *host;
	int is_both;
	bool is_listening = false;
	const unsigned int status = call_parse(c, "{ss sb}", "host", &host, "both", &is_both);

	if (status != 0)
		return status;
	partners_load(&list, s);
	if (!partner_list_has(&list, host)) {
		back.outward = PAIRING_UNLISTED;
	} else if (!tokens_allow(&c->store, "pairing", envelope_text(&c->request, "client"),
	                         TESTS_PER_CLIENT) ||
	           records_lock_slot(&s->home, "pairing", TESTS_AT_ONCE) < 0) {
		back.outward = PAIRING_BUSY;
	} else {
		if (is_both)
			test(&back, s, host, false);
		is_listening = listens(s, 0) && listens(s, 1);
	}
	(void)envelope_reply(&c->response, HTTP_OK, json_pack(
		"{ss ss sI si si ss sb}", "host", s->host, "operator", s->operator_name,
		"time", (json_int_t)clock_unix_s(), "first_port", (int)s->first_port,
		"last_port", (int)s->last_port, "problem", PROBLEMS[back.outward],
		"is_listening", is_listening));
	if (is_listening) {
		call_send(c);
		(void)sleep(LISTEN_S);
	}
	return HTTP_OK;
}
