/*
 * calls.c: handles CometBFT's ABCI requests (docs/spec/engines.md §3).
 *
 *     Info             the height that the store is known to have; CometBFT replays the rest
 *     InitChain        an error, unless the chain id and the validators match the manifest
 *     CheckTx          whether a batch is pending. The node then wakes CometBFT with an eight-byte
 *                      dummy transaction ("bell"), which never enters a block
 *     PrepareProposal  one Kalpis block, or none
 *     ProcessProposal  whether the block is valid
 *     FinalizeBlock    the same; a known block is recognised by id, and an invalid one halts us
 *     Commit           the block is decided (votes.c)
 *     Query            whether a peer may connect; only the manifest's nodes may
 *
 * CometBFT's time is the median timestamp of the votes for the previous block. If that is over a
 * minute old, the proposer first proposes an empty block. Blocks have no age limit, because locked
 * nodes propose them again at any age. A node votes against a proposal that is over 60 seconds
 * ahead of its clock, but accepts it once committed. block_time_tolerance is ten years,
 * because 0.38.25 applies it to decided blocks too, and would panic on a slow clock.
 *
 * Invariant: a block is accepted, proposed or finalised only if it extends the newest block and the
 * state-transition function accepts it. A response is delayed until the block's proofs are
 * verified.
 */
#include "tally-server/engine/comet/comet.h"

#include "common/base/log.h"

#include <string.h>

static const char FILTER[] = "/p2p/filter/id/";

static void answer(struct comet *c, uint64_t from, const struct abci_response *r)
{
	(void)socket_answer(c->socket, from, r);
}

/* An exception stops CometBFT. The node stops too, because a restart would repeat the request. */
static void refuse(struct comet *c, uint64_t from, enum abci_kind kind, enum status why)
{
	const struct abci_response r = { .kind = kind, .error = status_text(why) };

	answer(c, from, &r);
	comet_fail(c, "application", why);
}

/* --- blocks ----------------------------------------------------------------------------------- */

/* Decode the request's one transaction as a block, and check the body against the header. *body
 * points into the request. */
static enum status read_block(const struct comet *c, struct comet_block *out, const uint8_t **body,
                              const struct abci_request *r)
{
	const struct block_header *h = &out->header;
	enum status st;

	*out = (struct comet_block){ .is_signed = false };
	if (r->txs != 1 || r->tx.len < BLOCK_HEADER_BYTES)
		return ST_FORMAT;
	*body = r->tx.at + BLOCK_HEADER_BYTES;
	if ((st = block_header_decode(&out->header, r->tx.at, BLOCK_HEADER_BYTES)) != ST_OK ||
	    (st = block_body_check(h, *body, r->tx.len - BLOCK_HEADER_BYTES)) != ST_OK)
		return st;
	block_id(out->id, h);
	return memcmp(h->election_id, c->cfg.committee.election_id, sizeof(h->election_id)) == 0
	       ? ST_OK : ST_ELECTION;
}

/* A block's time is CometBFT's consensus time in whole minutes, but never before its parent's. */
static uint32_t time_of(const struct block_header *parent, const struct abci_request *r)
{
	int64_t minutes = r->time_s / 60;

	return minutes > parent->time_min && minutes <= UINT32_MAX ? (uint32_t)minutes
	                                                           : parent->time_min;
}

static enum status follows(const struct comet *c, const struct block_header *h)
{
	uint8_t id[BLOCK_ID_BYTES];
	const struct block_header *parent = comet_top(c, id);
	enum status st = block_follows(h, parent, id);

	if (st != ST_OK)
		return st;
	return h->view == parent->view + 1 &&
	       h->proposer == committee_leader(&c->cfg.committee, h->view) ? ST_OK : ST_ROLE;
}

static void begin_header(const struct comet *c, struct block_header *h,
                         const struct block_header *parent, const uint8_t id[static BLOCK_ID_BYTES])
{
	*h = (struct block_header){
		.version = BLOCK_VERSION, .height = parent->height + 1, .view = parent->view + 1,
		.parent_view = parent->view,
		.proposer = committee_leader(&c->cfg.committee, parent->view + 1),
	};
	memcpy(h->election_id, c->cfg.committee.election_id, sizeof(h->election_id));
	memcpy(h->parent, id, BLOCK_ID_BYTES);
}

/* --- proposing -------------------------------------------------------------------------------- */

/* Build a block in c->frame and return its length, or 0 if no block is needed. */
static size_t build(struct comet *c, const struct abci_request *r)
{
	struct consensus_limits limits = {
		.items = LIMIT_BLOCK_ITEMS, .body_bytes = LIMIT_BLOCK_BYTES,
	};
	uint8_t id[BLOCK_ID_BYTES];
	const struct block_header *parent = comet_top(c, id);
	const uint8_t *body = NULL;
	struct block_header h;
	size_t len = 0;
	uint64_t at;

	if (!comet_is_due(c, &at)) {
		if (c->decided_len == 0 || !comet_needs_block(c, comet_now(c)))
			return 0;
		limits.items = limits.body_bytes = 0;   /* empty; its certificate will finalise its
		                                         * ancestors */
	}
	begin_header(c, &h, parent, id);
	limits.time_min = time_of(parent, r);
	if (c->cfg.app.build(c->cfg.app.ctx, &h, &body, &len, parent, id, &limits) != ST_OK ||
	    len > COMET_BLOCK_BYTES - BLOCK_HEADER_BYTES)
		return 0;
	h.body_len = (uint32_t)len;
	block_body_hash(h.body_hash, body, len);
	block_header_encode(c->frame, &h);
	if (len > 0)
		memcpy(c->frame + BLOCK_HEADER_BYTES, body, len);
	return BLOCK_HEADER_BYTES + len;
}

/*
 * CometBFT takes a block's time from the votes for the previous block, so after an idle hour that
 * time is an hour old. In that case propose an empty block first, which brings the time up to date.
 */
static void prepare(struct comet *c, const struct socket_call *call)
{
	struct abci_response r = { .kind = ABCI_PREPARE_PROPOSAL };
	uint64_t now_s = c->cfg.node.wall_s(c->cfg.node.ctx);

	if (call->request.time_s + COMET_CLOCK_S >= (int64_t)now_s)
		r.tx.len = build(c, &call->request);
	r.tx.at = r.tx.len > 0 ? c->frame : NULL;
	if ((int64_t)r.tx.len > call->request.max_tx_bytes)
		r.tx = (struct abci_bytes){ .at = NULL };
	answer(c, call->from, &r);
}

/* --- validating and finalising ---------------------------------------------------------------- */

/* Store the block and hold the request open, because validation may finish later. */
static enum status hold(struct comet *c, const struct socket_call *call, struct comet_block *b)
{
	const uint8_t *body = NULL;
	enum status st = read_block(c, b, &body, &call->request);

	if (st == ST_OK && (st = follows(c, &b->header)) == ST_OK)
		st = c->cfg.app.put(c->cfg.app.ctx, &b->header, b->id, body, b->header.body_len);
	if (st == ST_OK)
		c->held = (struct comet_held){
			.is_open = true, .from = call->from, .kind = call->request.kind, .block = *b,
		};
	return st;
}

static void log_refused(const struct comet_block *b, enum status why)
{
	LOG_EVENT(LOG_LEVEL_ERROR, "proposal-refused", LOG_NUMBER("height", b->header.height),
	          LOG_STATUS(why));
}

/* We do not vote for a proposal whose time is too far ahead of our clock. If the other nodes decide
 * that block, this node still accepts it. */
static bool is_ahead(const struct comet *c, const struct abci_request *r)
{
	const int64_t ahead_s = r->time_s - (int64_t)c->cfg.node.wall_s(c->cfg.node.ctx);

	if (ahead_s <= COMET_CLOCK_S)
		return false;
	LOG_EVENT(LOG_LEVEL_WARN, "vote-withheld", LOG_NUMBER("minutes-ahead", (uint64_t)ahead_s / 60));
	return true;
}

static void process(struct comet *c, const struct socket_call *call)
{
	struct abci_response r = { .kind = ABCI_PROCESS_PROPOSAL, .accept = call->request.txs == 0 };
	uint8_t id[BLOCK_ID_BYTES];
	struct comet_block b;
	enum status st;

	if (is_ahead(c, &call->request)) {
		r.accept = false;
	} else if (!r.accept) {
		if ((st = hold(c, call, &b)) == ST_OK &&
		    b.header.time_min == time_of(comet_top(c, id), &call->request))
			return;   /* answered by check_held */
		c->held.is_open = false;
		log_refused(&b, st == ST_OK ? ST_TIME : st);
	}
	answer(c, call->from, &r);
}

/* ST_OK if we already have this block, ST_NOT_FOUND if it is new, ST_FORK if we have another at
 * its height. CometBFT replays blocks after it has lost its folder, or we have lost the file
 * "noted". */
static enum status known(const struct comet *c, const struct comet_block *b)
{
	uint64_t final = c->cfg.node.tip(c->cfg.node.ctx)->height;
	uint8_t id[BLOCK_ID_BYTES];
	enum status st;

	if (b->header.height > final + c->decided_len)
		return ST_NOT_FOUND;
	if (b->header.height > final)
		memcpy(id, c->decided[b->header.height - final - 1].id, sizeof(id));
	else if ((st = c->cfg.app.committed(c->cfg.app.ctx, id, b->header.height)) != ST_OK)
		return st == ST_NOT_FOUND ? ST_INTERNAL : st;
	return memcmp(id, b->id, sizeof(id)) == 0 ? ST_OK : ST_FORK;
}

static void finalized(struct comet *c, uint64_t from, uint32_t txs)
{
	const struct abci_response r = { .kind = ABCI_FINALIZE_BLOCK, .txs = txs };

	answer(c, from, &r);
}

/*
 * Whether a block with this time was decided after this process started. The start is computed back
 * from the present, because a machine may boot with a wrong clock and correct it later.
 */
static bool is_fresh(const struct comet *c, int64_t time_s)
{
	int64_t now_s = (int64_t)c->cfg.node.wall_s(c->cfg.node.ctx);
	int64_t began_s = now_s - (int64_t)((comet_now(c) - c->began_ms) / 1000);

	return time_s > began_s + COMET_CLOCK_S && time_s < now_s + COMET_AHEAD_S;
}

static void finalize(struct comet *c, const struct socket_call *call)
{
	const struct abci_request *r = &call->request;
	const uint8_t *body;
	struct comet_block b;
	enum status st;

	c->has_next = false;
	c->next_height = (uint64_t)r->height;
	if ((c->is_guarded || c->has_random_key) && is_fresh(c, r->time_s))
		c->is_fresh = true;
	if (r->txs == 0) {
		finalized(c, call->from, 0);
		return;
	}
	if ((st = read_block(c, &b, &body, r)) == ST_OK && (st = known(c, &b)) == ST_OK) {
		finalized(c, call->from, 1);
		return;
	}
	if (st == ST_NOT_FOUND && (st = hold(c, call, &b)) == ST_OK)
		return;
	refuse(c, call->from, ABCI_FINALIZE_BLOCK, st);
}

/*
 * Answer the held request once its block is validated. The block's time is not compared with the
 * clock: validators that are locked on an old block propose it again, and rejecting it would halt
 * the chain.
 */
static void check_held(struct comet *c)
{
	struct comet_held *h = &c->held;
	struct abci_response r = { .kind = ABCI_PROCESS_PROPOSAL };
	enum consensus_verdict verdict;
	enum status why = ST_OK;

	if (!h->is_open || (h->kind == ABCI_FINALIZE_BLOCK && c->decided_len == COMET_DECIDED_MAX))
		return;
	verdict = c->cfg.app.check(c->cfg.app.ctx, &why, &h->block.header, h->block.id, true);
	if (verdict == CONSENSUS_WAIT)
		return;
	h->is_open = false;
	if (verdict == CONSENSUS_INVALID)
		log_refused(&h->block, why);
	if (h->kind == ABCI_PROCESS_PROPOSAL) {
		r.accept = verdict == CONSENSUS_VALID;
		answer(c, h->from, &r);
	} else if (verdict == CONSENSUS_VALID) {
		c->next = h->block;
		c->has_next = true;
		finalized(c, h->from, 1);
	} else {
		refuse(c, h->from, ABCI_FINALIZE_BLOCK, why);
	}
}

static void commit(struct comet *c, uint64_t from)
{
	const struct abci_response r = { .kind = ABCI_COMMIT };

	if (c->has_next)
		votes_decided(c, &c->next);
	c->has_next = false;
	c->engine_height = c->next_height;
	reach_moved(c);
	answer(c, from, &r);
}

/* --- other requests --------------------------------------------------------------------------- */

static bool is_validator(const struct comet *c, const struct abci_validator *v)
{
	for (uint16_t i = 0; i < c->cfg.outside.manifest->trustees_len; i++)
		if (memcmp(c->cfg.outside.manifest->trustees[i].vote_key, v->key, sizeof(v->key)) == 0)
			return v->power == 1;
	return false;
}

/* Refuse a CometBFT whose chain id or validators belong to another election. */
static void init_chain(struct comet *c, const struct socket_call *call)
{
	const struct abci_response r = { .kind = ABCI_INIT_CHAIN };
	const struct abci_request *q = &call->request;
	char chain[HOME_CHAIN_CHARS];
	bool same;

	home_chain(chain, c);
	same = q->text.len == strlen(chain) && memcmp(q->text.at, chain, q->text.len) == 0 &&
	       q->validators == c->cfg.committee.n;
	for (uint32_t i = 0; same && i < q->validators; i++)
		same = is_validator(c, &q->validator[i]);
	if (same)
		answer(c, call->from, &r);
	else
		refuse(c, call->from, ABCI_INIT_CHAIN, ST_ELECTION);
}

static void info(struct comet *c, uint64_t from)
{
	struct abci_response r = { .kind = ABCI_INFO, .height = (int64_t)c->engine_height };

	/* CometBFT has restarted, and will repeat any request that was unfinished. */
	c->held.is_open = c->has_next = false;
	answer(c, from, &r);
}

/* Our wake-up transaction (child_wake) stays in CometBFT's mempool while a block is needed. */
static void check_wakeup(struct comet *c, const struct socket_call *call)
{
	struct abci_response r = { .kind = ABCI_CHECK_TX };
	uint64_t at;

	if (!comet_is_due(c, &at) &&
	    (call->request.is_recheck || !comet_needs_block(c, comet_now(c))))
		r.code = 1;
	answer(c, call->from, &r);
}

/* CometBFT's peer filter: only this election's nodes may connect. */
static void query(struct comet *c, const struct socket_call *call)
{
	const struct manifest *m = c->cfg.outside.manifest;
	const struct abci_bytes *path = &call->request.text;
	struct abci_response r = { .kind = ABCI_QUERY };
	char id[HOME_ID_CHARS];

	if (path->len >= strlen(FILTER) && memcmp(path->at, FILTER, strlen(FILTER)) == 0) {
		r.code = 1;
		for (uint16_t i = 0; i < m->trustees_len; i++) {
			home_id(id, &m->trustees[i]);
			if (path->len == strlen(FILTER) + strlen(id) &&
			    memcmp(path->at + strlen(FILTER), id, strlen(id)) == 0)
				r.code = 0;
		}
	}
	answer(c, call->from, &r);
}

static void answer_call(struct comet *c, const struct socket_call *call)
{
	const struct abci_response empty = { .kind = call->request.kind };

	switch (call->request.kind) {
	case ABCI_INFO:
		info(c, call->from);
		break;
	case ABCI_INIT_CHAIN:
		init_chain(c, call);
		break;
	case ABCI_QUERY:
		query(c, call);
		break;
	case ABCI_CHECK_TX:
		check_wakeup(c, call);
		break;
	case ABCI_COMMIT:
		commit(c, call->from);
		break;
	case ABCI_PREPARE_PROPOSAL:
		prepare(c, call);
		break;
	case ABCI_PROCESS_PROPOSAL:
		process(c, call);
		break;
	case ABCI_FINALIZE_BLOCK:
		finalize(c, call);
		break;
	case ABCI_ECHO:
	case ABCI_FLUSH:
	case ABCI_LIST_SNAPSHOTS:
	case ABCI_OFFER_SNAPSHOT:
	case ABCI_LOAD_SNAPSHOT_CHUNK:
	case ABCI_APPLY_SNAPSHOT_CHUNK:
	case ABCI_EXTEND_VOTE:
	case ABCI_VERIFY_VOTE_EXTENSION:
		answer(c, call->from, &empty);
		break;
	}
}

void calls_answer(struct comet *c)
{
	struct socket_call call;

	check_held(c);
	while (c->failed == ST_OK && socket_next(c->socket, &call) == ST_OK) {
		answer_call(c, &call);
		check_held(c);
	}
}
