/*
 * order.c: connects the node to its consensus engine (engine.h), with callbacks and events. The
 * signer's callbacks are in logs.c.
 *
 * Invariant: a fatal error of the engine stops the node.
 */
#include "tally-server/node/node.h"

#include "common/base/clock.h"
#include "common/base/log.h"

/* --- the engine's callbacks ------------------------------------------------------------------- */

static uint64_t now_ms(void *ctx)
{
	(void)ctx;
	return clock_mono_ms();
}

static uint64_t wall_s(void *ctx)
{
	(void)ctx;
	return clock_unix_s();
}

static void send(void *ctx, uint8_t to, bool bulk, const uint8_t *bytes, size_t len)
{
	const struct node *n = ctx;
	enum link_lane lane = bulk ? LINK_BULK : LINK_FAST;

	if (to == CONSENSUS_ALL)
		(void)link_broadcast(n->link, lane, bytes, len);
	else
		(void)link_send(n->link, to, lane, bytes, len);
}

static enum status deliver(void *ctx, const struct consensus_delivery *blocks, size_t count)
{
	return finals_all(ctx, blocks, count);   /* stores final blocks */
}

static const struct block_header *tip(void *ctx)
{
	const struct node *n = ctx;

	return branch_tip(n->branch);
}

/* No client is notified: each was notified before the crash, or will ask again. */
static enum status restore(void *ctx, const uint8_t id[static 32], const struct certificate *own,
                           struct fault *fault)
{
	const struct branch_final final = { .id = id, .certificate = own };
	const struct node *n = ctx;
	enum status st = store_begin(n->store);

	if (st == ST_OK) {
		st = branch_deliver(n->branch, &final, NULL, NULL);
		if (st == ST_OK)
			st = store_commit(n->store);
		else
			store_rollback(n->store);
	}
	if (st != ST_OK)
		(void)fault_set(fault, st, "blocks of the log do not reach the store: %s",
		                store_message(n->store));
	return st;
}

static void log_evidence(const struct consensus_evidence *e)
{
	struct log_line line;

	log_begin(&line, LOG_LEVEL_ERROR, "evidence");
	log_text(&line, "of", e->type == CONSENSUS_DOUBLE_VOTE ? "double-vote" : "unsound-proposal");
	log_number(&line, "node", e->a.signer);
	log_number(&line, "view", e->a.view);
	log_status(&line, e->why);
	log_hex(&line, "block", e->a.block, sizeof(e->a.block));
	log_hex(&line, "signature", e->a.sig, sizeof(e->a.sig));
	if (e->type == CONSENSUS_DOUBLE_VOTE) {
		log_text(&line, "also", vote_type_name(e->b.type));
		log_hex(&line, "also-block", e->b.block, sizeof(e->b.block));
		log_hex(&line, "also-signature", e->b.sig, sizeof(e->b.sig));
	}
	log_end(&line);
}

static void accuse(void *ctx, const struct consensus_evidence *e)
{
	log_evidence(e);
	accusations_take(ctx, e);
}

static void blame(void *ctx, uint8_t peer)
{
	(void)ctx;
	LOG_EVENT(LOG_LEVEL_ERROR, "peer-bad", LOG_NUMBER("node", peer));
}

static bool host(void *ctx, char out[static ADDRESS_HOST_MAX + 1], uint8_t peer)
{
	return hosts_find(ctx, out, peer);
}

static unsigned int reachable_nodes(void *ctx)
{
	return gossip_up(ctx) + 1;
}

struct engine_node order_calls(struct node *n)   /* the callbacks for the engine */
{
	return (struct engine_node){
		.ctx = n, .now_ms = now_ms, .wall_s = wall_s, .send = send, .deliver = deliver, .tip = tip,
		.restore = restore, .accuse = accuse, .blame = blame,
		.host = host, .heard = reachable_nodes,
	};
}

/* --- events for the engine -------------------------------------------------------------------- */

static void fail_on_error(struct node *n, enum status st)
{
	if (st == ST_OK)
		return;
	if (remote_is_gone(n->signer))
		node_fail_signer(n);
	node_fail(n, "consensus", st);
}

void order_start(struct node *n)
{
	fail_on_error(n, engine_start(n->engine));
}

void order_tick(struct node *n)
{
	if (n->failed == ST_OK)
		fail_on_error(n, engine_tick(n->engine));
}

void order_peer_up(struct node *n, uint32_t peer)
{
	if (n->failed == ST_OK)
		fail_on_error(n, engine_peer_up(n->engine, (uint8_t)peer));
}

/* Passes a peer's message to the consensus engine. */
void order_hear(struct node *n, uint32_t peer, const uint8_t *bytes, size_t len)
{
	enum status use;

	if (n->failed != ST_OK)
		return;
	fail_on_error(n, engine_message(n->engine, &use, (uint8_t)peer, bytes, len));
	if (use == ST_OK || use == ST_DUPLICATE)
		return;
	LOG_EVENT(LOG_LEVEL_DEBUG, "message-unused", LOG_NUMBER("node", peer),
	          LOG_NUMBER("kind", len > 0 ? bytes[0] : 0), LOG_STATUS(use));
}
