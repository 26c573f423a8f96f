/*
 * node_port.c: the gateway's client for the nodes. It keeps several connections to each node, and
 * uses them in turn.
 */
#include "voter-client/gateway/node_port.h"

#include "common/base/alloc.h"

#include <stdlib.h>

enum { CONNECTIONS_MAX = 3 };

struct node_port {
	struct client *client;               /* slot = connection * nodes + node */
	uint32_t nodes;
	uint32_t connections;
	uint32_t turn[LIMIT_TRUSTEES];
};

static enum status ask(void *ctx, uint64_t *request, uint32_t node, const void *bytes, size_t len,
                       uint32_t timeout_ms)
{
	struct node_port *p = ctx;

	p->turn[node] = (p->turn[node] + 1) % p->connections;
	return client_ask(p->client, request, p->turn[node] * p->nodes + node, bytes, len, timeout_ms);
}

static enum status poll_event(void *ctx, struct client_event *event, int timeout_ms)
{
	struct node_port *p = ctx;
	enum status st = client_poll(p->client, event, timeout_ms);

	if (st == ST_OK)
		event->slot %= p->nodes;
	return st;
}

static enum status watch(void *ctx, int fd)
{
	return client_watch(((struct node_port *)ctx)->client, fd);
}

static void unwatch(void *ctx, int fd)
{
	client_unwatch(((struct node_port *)ctx)->client, fd);
}

static void close_port(void *ctx)
{
	client_close(((struct node_port *)ctx)->client);
	free(ctx);
}

enum status node_port_open(struct port *out, const struct manifest *m, const uint8_t *secret,
                           struct fault *fault)
{
	struct node_port *p = alloc_zero(1, sizeof(*p));
	uint32_t possible = CLIENT_NODES_MAX / m->trustees_len, slot;
	enum status st;

	if (p == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	p->nodes = m->trustees_len;
	p->connections = possible < CONNECTIONS_MAX ? possible : CONNECTIONS_MAX;
	st = client_open(&p->client, secret);
	for (uint32_t i = 0; st == ST_OK && i < p->connections * p->nodes; i++)
		st = client_add(p->client, &slot, CLIENT_KIOSK, &m->trustees[i % p->nodes].address,
		                m->trustees[i % p->nodes].curve_key);
	if (st != ST_OK) {
		close_port(p);
		(void)fault_set(fault, st, "the network cannot be used: %s", status_text(st));
		fault_next(fault, "Check the gateway's key file and the server's network.");
		return st;
	}
	*out = (struct port){ .ctx = p, .nodes = p->nodes, .ask = ask, .poll = poll_event,
	                      .watch = watch, .unwatch = unwatch, .close = close_port };
	return ST_OK;
}
