/*
 * admit.c: both sides of using an invitation (admit.h).
 */
#include "tally-server/join/exchange/admit.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/base/thread.h"
#include "common/desk/network.h"
#include "common/net/client.h"
#include "crypto/mem.h"
#include "tally-server/join/exchange/exchange.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { ANSWER_MS = 10000, KEY_CONNECTIONS = 16, KEY_RATE = 2, KEY_RATE_ALL = 20, TRIES = 5 };

/* The key port's "secret" key.  It protects nothing, and only satisfies CURVE. */
static const uint8_t WELL_KNOWN[LINK_KEY_BYTES] = "kalpis: not a secret";

/* --- the organiser --------------------------------------------------------------------------- */

struct key_port {
	struct link *link;
	uint8_t key[LINK_KEY_BYTES];
};

static void *give_out_key(void *argument)
{
	const struct key_port *port = argument;
	struct link_event e;
	enum status st;

	while ((st = link_poll(port->link, &e, -1)) == ST_OK || st == ST_TIMEOUT)
		if (st == ST_OK && e.kind == LINK_READ_REQUEST)
			(void)link_reply(port->link, &e.token, port->key, sizeof(port->key));
	return NULL;
}

enum status admit_start_key_port(const struct member *m, struct fault *fault)
{
	static struct key_port port;
	struct link_node self = { .address = m->address };
	const struct link_config config = {
		.nodes = &self, .count = 1, .secret = WELL_KNOWN, .bind_host = probe_interface(&m->address),
		.has_read = true, .read_connections = KEY_CONNECTIONS, .read_rate = KEY_RATE,
		.read_rate_all = KEY_RATE_ALL,
	};
	pthread_t thread;
	enum status st = link_public(self.key, WELL_KNOWN);

	self.address.base += PORT_KEY;
	memcpy(port.key, m->own.transport, sizeof(port.key));
	if (st == ST_OK)
		st = link_open(&port.link, fault, &config);
	return st == ST_OK ? thread_start(&thread, give_out_key, &port) : st;
}

enum status admit_answer(uint8_t out[static ADMISSION_BYTES], const struct exchange_plan *plan,
                         const struct request *q, const uint8_t key[static 32])
{
	const struct member *m = &plan->member;
	struct admission a = { .verdict = ADMISSION_UNKNOWN };
	struct claim new, old;
	unsigned int slot = 1;
	enum status st = sign_key_check(q->signing);

	invitation_digest(new.digest, q->secret);
	memcpy(new.keys.transport, key, sizeof(new.keys.transport));
	memcpy(new.keys.signing, q->signing, sizeof(new.keys.signing));
	while (slot < SLOTS && !mem_is_equal(plan->invitation[slot].digest, new.digest, 32))
		slot++;
	if (slot < SLOTS && st == ST_OK) {
		const struct member_path path = member_path(m, MEMBER_CLAIM, slot);

		if (member_read(&old, sizeof(old), path.text) && mem_is_equal(old.digest, new.digest, 32))
			a.verdict = mem_is_equal(&old, &new, sizeof(old)) ? ADMISSION_YES : ADMISSION_USED;
		else if (clock_unix_s() >= plan->invitation[slot].expires_s)
			a.verdict = ADMISSION_EXPIRED;
		else if ((st = member_update(path.text, &new, sizeof(new))) == ST_OK)
			a.verdict = ADMISSION_YES;
	}
	if (a.verdict == ADMISSION_YES) {
		a.slot = (uint8_t)slot;
		memcpy(a.workflow_id, m->workflow_id, sizeof(a.workflow_id));
		memcpy(a.signing, m->own.signing, sizeof(a.signing));
	}
	admission_write(out, &a);
	return st;
}

/* --- the newcomer ---------------------------------------------------------------------------- */

/* What the child process reports.  It is smaller than PIPE_BUF. */
struct call_result {
	uint8_t has_key, has_admission;
	uint8_t key[LINK_KEY_BYTES];
	uint8_t admission[ADMISSION_BYTES];
	char own_host[ADDRESS_HOST_MAX + 1];
};

/* Asks the read port of the link at this offset, and expects an answer of exactly `len` bytes. */
static bool ask(uint8_t *out, size_t len, const uint8_t *secret, struct address at,
                unsigned int offset, const uint8_t *key, const uint8_t *request, size_t request_len)
{
	struct client *c;
	const uint8_t *answer;
	size_t answer_len = 0;
	uint32_t only;
	enum status st = client_open(&c, secret);

	at.base = (uint16_t)(at.base + offset);
	if (st == ST_OK)
		st = client_add(c, &only, CLIENT_READ, &at, key);
	for (unsigned int i = 0; i < TRIES && st == (i == 0 ? ST_OK : ST_AGAIN); i++)
		if ((st = client_request(c, &answer, &answer_len, only, request, request_len,
		                         ANSWER_MS)) == ST_AGAIN)
			(void)sleep(1);
	if (st == ST_OK && answer_len == len)
		memcpy(out, answer, len);
	client_close(c);
	return st == ST_OK && answer_len == len;
}

bool admit_fetch_key(uint8_t out[static 32], const struct address *at)
{
	uint8_t well_known[LINK_KEY_BYTES];

	return link_public(well_known, WELL_KNOWN) == ST_OK &&
	       ask(out, LINK_KEY_BYTES, NULL, *at, PORT_KEY, well_known, (const uint8_t *)"?", 1);
}

static bool is_pinned(const struct invitation *i, const uint8_t key[static LINK_KEY_BYTES])
{
	uint8_t pin[INVITATION_PIN_BYTES];

	invitation_pin(pin, key);
	return mem_is_equal(pin, i->pin, sizeof(pin));
}

/* Runs in the child, which first gives up the terminal. */
static void call_organiser(struct call_result *out, const struct member *m,
                           const struct invitation *i)
{
	struct request q = { .kind = REQUEST_JOIN };
	uint8_t secret[LINK_KEY_BYTES], bytes[REQUEST_BYTES];
	const int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	enum status st = setsid() < 0 ? ST_DENIED : ST_OK;

	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		st = dup2(null, fd) < 0 ? ST_DENIED : st;
	if (st != ST_OK || ((st = exchange_confine(m)) != ST_OK && st != ST_NOT_FOUND) ||
	    !member_read(secret, sizeof(secret), member_path(m, MEMBER_TRANSPORT_KEY).text))
		return;
	probe_own_host(out->own_host, &i->address);
	out->has_key = admit_fetch_key(out->key, &i->address);
	memcpy(q.secret, i->secret, sizeof(q.secret));
	memcpy(q.signing, m->own.signing, sizeof(q.signing));
	/* ST_AGAIN: a file was replaced during the download, as the archive is after a vote. */
	for (int n = 0; out->has_key && i->is_spare && n < 20 && (n == 0 || st == ST_AGAIN); n++)
		out->has_admission = (st = exchange_fetch_once(m, secret, &i->address, out->key)) == ST_OK;
	if (out->has_key && !i->is_spare && is_pinned(i, out->key))
		out->has_admission = ask(out->admission, sizeof(out->admission), secret, i->address,
		                         PORT_EXCHANGE, out->key, bytes, request_write(bytes, &q));
}

static bool call_in_child(struct call_result *out, const struct member *m,
                          const struct invitation *i)
{
	struct call_result *shared;
	int code;

	(void)fflush(stdout);
	if ((shared = subprocess_fork(&code, out, sizeof(*out))) != NULL) {
		call_organiser(shared, m, i);
		_exit(0);
	}
	out->own_host[ADDRESS_HOST_MAX] = '\0';
	return code == 0;
}

void admit_explain_silence(const struct invitation *i, bool has_route, bool was_heard,
                           struct fault *fault)
{
	const struct address *at = &i->address;

	if (!has_route && !network_is_numeric(at->host)) {
		(void)fault_set(fault, ST_TIMEOUT, "this network does not know the name %s", at->host);
		fault_next(fault, "Check the name, or use the computer's numeric address.");
		return;
	}
	if (!has_route) {
		(void)fault_set(fault, ST_TIMEOUT, "no network of this computer leads to %s", at->host);
		fault_next(fault, "Connect both computers to one router, hotspot or VPN. Then run the same "
		                  "command again.");
		return;
	}
	(void)fault_set(fault, ST_TIMEOUT,
	                i->is_spare ? FAULT_TEXT("no computer of your election answers at %s") :
	                              FAULT_TEXT("the organiser's computer does not answer at %s"),
	                at->host);
	if (was_heard)
		fault_why(fault, "Its broadcasts arrive here, so it is switched on and on this network. "
		                 "Its firewall is the likely cause.");
	else
		fault_why(fault,
		          "It may be switched off, behind a firewall, or on another network. All computers "
		          "must be on one network, have public addresses, or share a VPN such as "
		          "WireGuard. Guest Wi-Fi often keeps its computers apart; a phone's hotspot or "
		          "your own router does not.");
	fault_next(fault,
	           "Check that it accepts connections on TCP ports %u to %u. Then run the same "
	           "command again.",
	           at->base, at->base + PORT_BLOCK - 1);
}

static enum status refuse(enum admission_verdict verdict, bool is_paired, struct fault *fault)
{
	if (is_paired && verdict == ADMISSION_EXPIRED) {
		(void)fault_set(fault, ST_DENIED, "the four digits were typed too late");
		fault_next(fault, "Ask the organiser to type pair again, and then run the same command "
		                  "again. Type the four digits within two minutes.");
		return ST_DENIED;
	}
	(void)fault_set(fault, ST_DENIED, "%s", fault_word(
		verdict == ADMISSION_USED ? FAULT_TEXT("this invitation has already been used") :
		verdict == ADMISSION_EXPIRED ? FAULT_TEXT("this invitation has expired") :
		FAULT_TEXT("this invitation is not valid: it may have been replaced by a newer one")));
	if (verdict == ADMISSION_USED)
		fault_why(fault, "If you did not use it on another computer, somebody else has joined in "
		          "your name. Tell the organiser at once.");
	fault_next(fault, "Ask the organiser for a new invitation.");
	return ST_DENIED;
}

enum status admit_request(struct member *m, char own_host[static ADDRESS_HOST_MAX + 1],
                          const struct invitation *i, struct fault *fault)
{
	struct call_result o = { .has_key = false };
	struct admission a;

	if (!call_in_child(&o, m, i) || !o.has_key ||
	    ((i->is_spare || is_pinned(i, o.key)) && !o.has_admission)) {
		admit_explain_silence(i, o.own_host[0] != '\0', false, fault);
		return ST_TIMEOUT;
	}
	memcpy(own_host, o.own_host, sizeof(o.own_host));
	m->organiser_address = i->address;
	if (i->is_spare)
		return ST_OK;
	if (!is_pinned(i, o.key) || admission_read(&a, o.admission, sizeof(o.admission)) != ST_OK) {
		(void)fault_set(fault, ST_DENIED, "the computer at %s is not the one that made this "
		                "invitation", i->address.host);
		fault_next(fault, "Ask the organiser for a new invitation.");
		return ST_DENIED;
	}
	if (a.verdict != ADMISSION_YES)
		return refuse(a.verdict, i->is_paired, fault);
	m->slot = a.slot;
	memcpy(m->workflow_id, a.workflow_id, sizeof(m->workflow_id));
	memcpy(m->organiser.transport, o.key, sizeof(o.key));
	memcpy(m->organiser.signing, a.signing, sizeof(a.signing));
	return ST_OK;
}
