/*
 * reach.c: gives CometBFT the other nodes' addresses, and restarts it when it cannot reach them.
 *
 * CometBFT resolves a host name only once, at start-up, and inside the node's sandbox it cannot
 * read resolver files that were replaced later (lookup.h). So it gets numeric addresses, and is
 * restarted when they change.
 *
 * It also redials a long-absent peer less and less often, whereas our own links reconnect within
 * seconds. If our links have a quorum and still no block is decided, a restart makes it dial all
 * peers at once.
 *
 * That happens after a minute with pending transactions. The wait doubles with each restart, up to
 * 15 minutes.
 *
 * Invariant: the running process was configured with c->reach.host.
 */
#include "tally-server/engine/comet/comet.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

enum {
	POLL_MS = 1000,
	LOOKUP_MS = 3000,                 /* wait for name lookups before the first start */
	MIN_RUN_MS = 10000,               /* minimum run time before a restart for an address */
	PATIENCE_MS = 60000,              /* first stall timeout; doubles with each restart */
	STALL_MAX_MS = 960000
};

/* The peer's current address. If it is unknown, returns false and gives the previous one. */
static bool find_host(const struct comet *c, char out[static ADDRESS_HOST_MAX + 1], uint8_t peer)
{
	const struct engine_node *node = &c->cfg.node;

	(void)snprintf(out, ADDRESS_HOST_MAX + 1, "%s", c->reach.host[peer]);
	if (node->host != NULL)
		return node->host(node->ctx, out, peer);
	(void)snprintf(out, ADDRESS_HOST_MAX + 1, "%s",
	               c->cfg.outside.manifest->trustees[peer].address.host);
	return true;
}

bool reach_prepare(struct comet *c, uint64_t now_ms)
{
	bool has_all = true;

	if (c->reach.began_ms == 0)
		c->reach.began_ms = now_ms;
	for (uint8_t i = 0; i < c->cfg.committee.n; i++) {
		char host[ADDRESS_HOST_MAX + 1];

		has_all = (find_host(c, host, i) || i == c->cfg.self) && has_all;
		memcpy(c->reach.host[i], host, sizeof(host));
	}
	return has_all || now_ms >= c->reach.began_ms + LOOKUP_MS;
}

static bool has_address_changed(const struct comet *c)
{
	char host[ADDRESS_HOST_MAX + 1];

	for (uint8_t i = 0; i < c->cfg.committee.n; i++)
		if (i != c->cfg.self && find_host(c, host, i) && strcmp(host, c->reach.host[i]) != 0)
			return true;
	return false;
}

/* Whether work has waited too long without a block, although our links have a quorum. */
static bool is_stuck(struct comet *c, uint64_t now_ms)
{
	const struct engine_node *node = &c->cfg.node;
	struct comet_reach *r = &c->reach;
	uint64_t since;

	if (node->heard == NULL || node->heard(node->ctx) < c->cfg.committee.q) {
		r->quorum_ms = 0;
		return false;
	}
	if (r->quorum_ms == 0)
		r->quorum_ms = now_ms;
	if (c->held.is_open || (c->work_ms == 0 && !comet_needs_block(c, now_ms)))
		return false;
	since = MAX(MAX(r->quorum_ms, r->moved_ms), MAX(c->child.started_ms, c->work_ms));
	return now_ms >= since + MAX(r->patience_ms, PATIENCE_MS);
}

void reach_poll(struct comet *c, uint64_t now_ms)
{
	if (c->child.pid == 0 || c->child.is_replaced || now_ms < c->reach.check_ms)
		return;
	c->reach.check_ms = now_ms + POLL_MS;
	if (is_stuck(c, now_ms)) {
		c->reach.patience_ms = MAX(c->reach.patience_ms, PATIENCE_MS) * 2;
		if (c->reach.patience_ms > STALL_MAX_MS)
			c->reach.patience_ms = STALL_MAX_MS;
		child_replace(c, "nothing-moves");
	} else if (now_ms >= c->child.started_ms + MIN_RUN_MS && has_address_changed(c)) {
		child_replace(c, "address");
	}
}

void reach_moved(struct comet *c)
{
	c->reach.moved_ms = comet_now(c);
	c->reach.patience_ms = PATIENCE_MS;
}

uint64_t reach_deadline(const struct comet *c)
{
	return c->child.pid == 0 ? CONSENSUS_NEVER : c->reach.check_ms;
}
