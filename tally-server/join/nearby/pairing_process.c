/*
 * pairing_process.c: the network's side of pairing (pairing_process.h).
 *
 * The organiser has no node, so she listens on the port where a node's readers would connect.
 */
#include "tally-server/join/nearby/pairing_process.h"

#include "common/base/clock.h"
#include "common/net/client.h"
#include "common/net/ports.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/join/exchange/admit.h"
#include "tally-server/join/exchange/exchange.h"

#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
	OFFER_MS = 400,
	LIST_MS = 3 * OFFER_MS,
	ASK_MS = 500,
	ANSWER_MS = 15000,
	DELIVERY_MS = 20000,
	FAREWELL_MS = 4 * ASK_MS,
	CONNECTIONS = 32,
	RATE = 4
};

static bool take_order(struct pairing_order *order)
{
	return recv(PAIRING_FD, order, sizeof(*order), 0) == sizeof(*order);
}

static void reply(struct pairing_reply *r, enum status st)
{
	r->st = (int32_t)st;
	(void)send(PAIRING_FD, r, sizeof(*r), MSG_NOSIGNAL); /* the next order fails too */
}

/* --- the organiser --------------------------------------------------------------------------- */

static enum status open_port(struct link **out, const struct member *m, struct fault *fault)
{
	struct link_node self = { .address = m->address };
	uint8_t secret[LINK_KEY_BYTES];
	const struct link_config config = {
		.nodes = &self,
		.count = 1,
		.secret = secret,
		.bind_host = probe_interface(&m->address),
		.has_read = true,
		.read_connections = CONNECTIONS,
		.read_rate = RATE,
	};
	enum status st = ST_KEY;

	memcpy(self.key, m->own.transport, sizeof(self.key));
	if (member_read(secret, sizeof(secret), member_path(m, MEMBER_TRANSPORT_KEY).text) &&
	    (st = link_open(out, fault, &config)) == ST_OK)
		st = link_watch(*out, PAIRING_FD);
	mem_wipe(secret, sizeof(secret));
	return st;
}

struct listener {
	struct pairing pairing;
	struct pairing_reply reply;
	const struct pairing_attempt *chosen; /* by the last order; NULL if that was END */
	uint64_t reply_by_ms;                 /* UINT64_MAX: no reply is owed */
};

static void obey(struct listener *l, const struct pairing_order *order)
{
	enum status st;

	l->chosen = NULL;
	l->reply.has_no_nonces = l->pairing.attempts == PAIRING_NONCES;
	if (order->kind == PAIRING_ORDER_END) {
		l->pairing.has_ended = true;
		l->reply_by_ms = clock_mono_ms() + FAREWELL_MS;
	} else if ((st = pairing_choose(&l->pairing, &l->chosen, order->first, order->secret)) ==
	           ST_OK) {
		l->reply.last = pairing_digits(&l->chosen->run).last;
		l->reply_by_ms = clock_mono_ms() + DELIVERY_MS;
	} else {
		reply(&l->reply, st);
	}
}

/* An order is done only once the newcomers whom it concerns have fetched their answers. */
static void reply_if_due(struct listener *l)
{
	const bool is_done = l->chosen != NULL ? l->chosen->is_answered :
	                                         !pairing_is_awaited(&l->pairing);

	if (l->reply_by_ms == UINT64_MAX || (!is_done && clock_mono_ms() < l->reply_by_ms))
		return;
	reply(&l->reply, is_done ? ST_OK : ST_TIMEOUT);
	l->reply_by_ms = UINT64_MAX;
}

static enum status accept_newcomers(struct link *link, const struct member *m,
                                    const struct datagram *offer)
{
	static struct listener l = { .reply_by_ms = UINT64_MAX };
	uint64_t offer_at_ms = 0;
	enum status st = ST_OK;

	memcpy(l.pairing.key, m->own.transport, sizeof(l.pairing.key));
	while (st == ST_OK || st == ST_TIMEOUT) {
		uint8_t answer[PAIRING_MESSAGE_BYTES];
		struct pairing_order order;
		struct link_event e;

		if (!l.pairing.has_ended && clock_mono_ms() >= offer_at_ms &&
		    ports_loopback(m->address.host) == NULL) {
			broadcast_send(*offer, m->workflow_id);
			offer_at_ms = clock_mono_ms() + OFFER_MS;
		}
		/* Replying only after a pause lets the last answer leave before the process is ended. */
		if ((st = link_poll(link, &e, OFFER_MS / 4)) != ST_OK || !l.pairing.has_ended ||
		    clock_mono_ms() >= l.reply_by_ms)
			reply_if_due(&l);
		if (st != ST_OK)
			continue;
		if (e.kind == LINK_READ_REQUEST &&
		    pairing_answer(&l.pairing, answer, e.key, e.bytes, e.len))
			(void)link_reply(link, &e.token, answer, sizeof(answer)); /* it asks again */
		if (e.kind != LINK_READABLE)
			continue;
		if (!take_order(&order))
			return ST_OK;
		obey(&l, &order);
	}
	return st;
}

static enum status serve_organiser(const struct member *m, struct fault *fault)
{
	static struct pairing_reply r;
	struct pairing_order order;
	struct link *link = NULL;
	enum status st = take_order(&order) ? open_port(&link, m, fault) : ST_IO;

	reply(&r, st);
	if (st == ST_OK)
		st = accept_newcomers(link, m, &order.offer);
	link_close(link);
	return st;
}

/* --- the newcomer ---------------------------------------------------------------------------- */

static void list_offers(void)
{
	static struct pairing_reply r;
	struct address listed[PAIRING_OFFERS];
	const uint64_t until_ms = clock_mono_ms() + LIST_MS;
	const int fd = broadcast_listen();
	size_t count = 0;

	memset(&r, 0, sizeof(r));
	for (uint64_t now_ms; fd >= 0 && (now_ms = clock_mono_ms()) < until_ms;) {
		struct datagram d;
		bool is_new = count < PAIRING_OFFERS &&
		              broadcast_receive(&d, fd, (int)(until_ms - now_ms)) &&
		              d.kind == DATAGRAM_OFFER;

		for (size_t i = 0; is_new && i < count; i++)
			is_new = !roster_is_same_address(&listed[i], &d.address);
		if (is_new) {
			listed[count] = d.address;
			r.offer[count].len = (uint32_t)datagram_write(r.offer[count].bytes, &d);
			if (++count == PAIRING_OFFERS)
				break;
		}
	}
	if (fd >= 0)
		(void)close(fd);
	reply(&r, ST_OK);
}

/* Waits between two requests.  Returns false if the terminal has given up. */
static bool is_still_wanted(void)
{
	return poll(&(struct pollfd){ .fd = PAIRING_FD, .events = POLLIN }, 1, ASK_MS) <= 0;
}

/* Returns the kind of the answer, or 0 if there is none. */
static unsigned int ask(struct client *c, uint8_t out[static 32], enum pairing_kind kind,
                        const uint8_t value[static 32])
{
	uint8_t request[PAIRING_MESSAGE_BYTES] = { (uint8_t)kind };
	const uint8_t *answer;
	size_t len;
	enum status st;

	memcpy(request + 1, value, 32);
	do
		st = client_request(c, &answer, &len, 0, request, sizeof(request), ANSWER_MS);
	while (st == ST_AGAIN && is_still_wanted());
	if (st != ST_OK || len != PAIRING_MESSAGE_BYTES)
		return 0;
	memcpy(out, answer + 1, 32);
	return answer[0];
}

static enum status status_of(unsigned int kind, enum pairing_kind wanted)
{
	return kind == wanted ? ST_OK : kind == PAIRING_REFUSED ? ST_DENIED : ST_TIMEOUT;
}

/* It commits once.  Another attempt would give a false organiser another guess. */
static enum status pair_with(const struct address *at)
{
	static struct pairing_reply r;
	uint8_t secret[LINK_KEY_BYTES], value[32];
	char own[ADDRESS_HOST_MAX + 1];
	struct client *c = NULL;
	unsigned int kind = 0;
	uint32_t only;

	link_keygen(r.run.newcomer, secret);
	rng_bytes(r.run.newcomer_nonce, sizeof(r.run.newcomer_nonce));
	probe_own_host(own, at);
	r.progress = own[0] == '\0'                       ? PAIRING_HAS_NOTHING :
	             admit_fetch_key(r.run.organiser, at) ? PAIRING_HAS_KEY :
	                                                    PAIRING_HAS_ROUTE;
	if (r.progress == PAIRING_HAS_KEY && client_open(&c, secret) == ST_OK &&
	    client_add(c, &only, CLIENT_READ, at, r.run.organiser) == ST_OK) {
		pairing_commitment(value, &r.run);
		if ((kind = ask(c, r.run.organiser_nonce, PAIRING_COMMIT, value)) == PAIRING_NONCE)
			kind = ask(c, value, PAIRING_OPEN, r.run.newcomer_nonce);
	}
	mem_wipe(secret, sizeof(secret));
	reply(&r, status_of(kind, PAIRING_WAIT));
	while (kind == PAIRING_WAIT && is_still_wanted())
		kind = ask(c, value, PAIRING_OPEN, r.run.newcomer_nonce);
	if (kind == PAIRING_SECRET)
		memcpy(r.secret, value, sizeof(r.secret));
	reply(&r, status_of(kind, PAIRING_SECRET));
	client_close(c);
	return ST_OK;
}

enum status pairing_serve(const struct member *m, struct fault *fault)
{
	const enum status st = exchange_confine(m);
	struct pairing_order order;

	if (st != ST_OK && st != ST_NOT_FOUND)
		return fault_set(fault, st, "the connection to the other computers cannot be set up");
	if (m != NULL)
		return serve_organiser(m, fault);
	while (take_order(&order)) {
		if (order.kind == PAIRING_ORDER_CONNECT)
			return pair_with(&order.offer.address);
		list_offers();
	}
	return ST_OK;
}
