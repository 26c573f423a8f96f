/*
 * port.c: each call of the table is one call of client.h.
 */
#include "common/net/port.h"

#include <stdlib.h>

enum { GATEWAY_CONNECTIONS = 3 };

/* Several connections to one node are used in turn. */
struct net {
	struct client *client; /* slot = connection * nodes + node */
	uint32_t nodes;
	uint32_t connections;
	uint32_t turn[LIMIT_TRUSTEES];
};

static enum status net_ask(void *ctx, uint64_t *request, uint32_t node, const void *bytes,
                           size_t len, uint32_t timeout_ms)
{
	struct net *n = ctx;

	n->turn[node] = (n->turn[node] + 1) % n->connections;
	return client_ask(n->client, request, n->turn[node] * n->nodes + node, bytes, len, timeout_ms);
}

static enum status net_poll(void *ctx, struct client_event *event, int timeout_ms)
{
	struct net *n = ctx;
	enum status st = client_poll(n->client, event, timeout_ms);

	if (st == ST_OK)
		event->slot %= n->nodes;
	return st;
}

static enum status net_watch(void *ctx, int fd)
{
	return client_watch(((struct net *)ctx)->client, fd);
}

static void net_unwatch(void *ctx, int fd)
{
	client_unwatch(((struct net *)ctx)->client, fd);
}

static void net_close(void *ctx)
{
	client_close(((struct net *)ctx)->client);
	free(ctx);
}

/* Without a secret, it connects as a reader.  The caller adds the advice to a fault. */
static enum status connect_all(struct port *out, const struct manifest *m, uint32_t connections,
                               const uint8_t *secret, const struct address *addresses,
                               struct fault *fault)
{
	struct net *n = calloc(1, sizeof(*n));
	uint32_t slot;
	enum status st;

	if (n == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	n->nodes = m->trustees_len;
	n->connections = connections;
	st = client_open(&n->client, secret);
	for (uint32_t i = 0; st == ST_OK && i < connections * n->nodes; i++) {
		const uint32_t node = i % n->nodes;

		st = client_add(n->client, &slot, secret == NULL ? CLIENT_READ : CLIENT_KIOSK,
		                addresses == NULL ? &m->trustees[node].address : &addresses[node],
		                m->trustees[node].curve_key);
	}
	if (st != ST_OK) {
		net_close(n);
		return fault_set(fault, st, "the network cannot be used: %s", status_text(st));
	}
	*out = (struct port){ .ctx = n,
		                  .nodes = n->nodes,
		                  .ask = net_ask,
		                  .poll = net_poll,
		                  .watch = net_watch,
		                  .unwatch = net_unwatch,
		                  .close = net_close };
	return ST_OK;
}

enum status port_kiosk(struct port *out, const struct manifest *m, const uint8_t *secret,
                       struct fault *fault)
{
	enum status st = connect_all(out, m, 1, secret, NULL, fault);

	if (st != ST_OK)
		fault_next(fault, "Check the kiosk's key file and the machine's network.");
	return st;
}

enum status port_gateway(struct port *out, const struct manifest *m, const uint8_t *secret,
                         struct fault *fault)
{
	const uint32_t possible = CLIENT_NODES_MAX / m->trustees_len;
	const uint32_t connections = possible < GATEWAY_CONNECTIONS ? possible : GATEWAY_CONNECTIONS;
	enum status st = connect_all(out, m, connections, secret, NULL, fault);

	if (st != ST_OK)
		fault_next(fault, "Check the gateway's key file and the server's network.");
	return st;
}

enum status port_reader(struct port *out, const struct manifest *m,
                        const struct address *addresses, struct fault *fault)
{
	enum status st = connect_all(out, m, 1, NULL, addresses, fault);

	if (st != ST_OK)
		fault_next(fault, "Check the addresses that were given and the machine's network.");
	return st;
}
