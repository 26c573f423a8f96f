/*
 * orderer.c: simulates the sequences of ABCI calls that CometBFT can make (orderer.h).
 */
#include "tests/unit/lib/orderer.h"

#include "crypto/hash.h"
#include "tests/unit/lib/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MAX_TX_BYTES = 2000000, PATH_BYTES = 108 };

static void blame(struct orderer *o, const char *wrong)
{
	if (o->wrong == NULL)
		o->wrong = wrong;
}

static bool happens(struct orderer *o, unsigned int in_hundred)
{
	return prng_below(&o->prng, 100) < in_hundred;
}

/* --- processes and their folders -------------------------------------------------------------- */

void orderer_open(struct orderer *o, struct prng seed, const struct abci_request *genesis)
{
	uint8_t hash[HASH256_BYTES];

	memset(o, 0, sizeof(*o));
	o->prng = seed;
	o->genesis = *genesis;
	o->genesis.kind = ABCI_INIT_CHAIN;
	o->genesis.height = 1;
	o->n = genesis->validators;
	must(o->n > 0 && o->n <= ORDERER_NODES);
	for (size_t i = 0; i < o->n; i++) {
		struct orderer_node *node = &o->node[i];

		node->consensus.fd = node->mempool.fd = node->query.fd = node->snapshot.fd = -1;
		node->wakeup = (struct wakeup){ -1, -1 };
		hash256(hash, genesis->validator[i].key, ABCI_KEY_BYTES);
		memcpy(o->address[i], hash, ABCI_ADDRESS_BYTES);
	}
}

void orderer_close(struct orderer *o)
{
	for (size_t i = 0; i < o->n; i++)
		orderer_stop(o, i);
	for (size_t i = 1; i <= o->height; i++)
		free(o->block[i].tx);
	free(o->proposal.tx);
}

void orderer_stop(struct orderer *o, size_t node)
{
	struct orderer_node *p = &o->node[node];

	caller_close(&p->consensus);
	caller_close(&p->mempool);
	caller_close(&p->query);
	caller_close(&p->snapshot);
	wakeup_close(&p->wakeup);
	p->stage = ORDERER_AWAY;
	p->has_pending = p->is_woken = false;
}

void orderer_forget(struct orderer *o, size_t node)
{
	must(o->node[node].stage == ORDERER_AWAY);
	o->node[node].stored = o->node[node].state = 0;
}

bool orderer_start(struct orderer *o, size_t node, const char *home)
{
	struct orderer_node *p = &o->node[node];
	char app[PATH_BYTES], rpc[PATH_BYTES];

	must(p->stage == ORDERER_AWAY);
	must(snprintf(app, sizeof(app), "%s/app.sock", home) < PATH_BYTES);
	must(snprintf(rpc, sizeof(rpc), "%s/rpc.sock", home) < PATH_BYTES);
	if (!caller_open(&p->query, app) || !caller_open(&p->snapshot, app) ||
	    !caller_open(&p->mempool, app) || !caller_open(&p->consensus, app)) {
		orderer_stop(o, node);
		return false;
	}
	wakeup_open(&p->wakeup, rpc);
	p->stage = ORDERER_INFO;
	caller_ask(&p->query, &(struct abci_request){ .kind = ABCI_INFO });
	return true;
}

static void end(struct orderer *o, struct orderer_node *p)
{
	p->ended++;
	orderer_stop(o, (size_t)(p - o->node));
}

/* --- executing decided blocks ----------------------------------------------------------------- */

static struct abci_request about(const struct orderer *o, enum abci_kind kind, uint64_t height,
                                 const struct orderer_block *b)
{
	return (struct abci_request){
		.kind = kind, .height = (int64_t)height, .time_s = b->time_s, .txs = b->tx != NULL,
		.tx = { b->tx, b->len }, .proposer = { o->address[b->proposer], ABCI_ADDRESS_BYTES },
	};
}

/* The next block that this node's application lacks, if there is one. */
static bool catch_up(struct orderer *o, struct orderer_node *p)
{
	uint64_t next = p->replayed + 1;
	struct abci_request r;

	if (p->stage != ORDERER_READY || next > o->height)
		return false;
	if (next > p->stored)
		p->stored = next;   /* stored before the application is called */
	r = about(o, ABCI_FINALIZE_BLOCK, next, &o->block[next]);
	caller_ask(&p->consensus, &r);
	p->stage = ORDERER_FINALIZES;
	return true;
}

static void take_finalized(struct orderer *o, struct orderer_node *p, const struct abci_response *r)
{
	if (r->txs != (o->block[p->replayed + 1].tx != NULL))
		blame(o, "a result is missing, or there is one too many");
	if (r->app_hash.len != 0)
		blame(o, "the state's hash changes, which makes empty blocks");
	caller_ask(&p->consensus, &(struct abci_request){ .kind = ABCI_COMMIT });
	p->stage = ORDERER_COMMITS;
}

static void take_commit(struct orderer_node *p)
{
	p->replayed++;
	if (p->replayed > p->state)
		p->state = p->replayed;
	p->is_woken = p->has_pending;
	p->stage = ORDERER_READY;
}

/* Like CometBFT's Handshaker.ReplayBlocks: the application's height decides what is replayed. */
static void take_info(struct orderer *o, struct orderer_node *p, const struct abci_response *r)
{
	uint64_t height = (uint64_t)r->height;

	if (r->app_hash.len != 0)
		blame(o, "app_hash is not empty");
	if (height > p->stored && p->stored > 0) {
		end(o, p);   /* "the app should never be ahead of the store" */
		return;
	}
	if (height == p->stored && p->stored == p->state + 1)
		p->state++;   /* it stopped between the commit and saving its state */
	p->replayed = p->stored == 0 ? 0 : height;
	if (height == 0) {
		caller_ask(&p->consensus, &o->genesis);
		p->stage = ORDERER_INIT;
	} else {
		p->stage = ORDERER_READY;
	}
}

/* --- rounds ----------------------------------------------------------------------------------- */

static bool is_majority(const struct orderer *o, unsigned int nodes)
{
	return (size_t)3 * nodes > (size_t)2 * o->n;
}

/* Is this node up to date, and taking part in consensus? */
static bool is_in_consensus(const struct orderer *o, const struct orderer_node *p)
{
	return p->stage == ORDERER_READY && p->replayed == o->height;
}

static struct orderer_node *proposer(struct orderer *o)
{
	if (o->n == 0)
		abort();   /* orderer_open refuses that */
	return &o->node[(o->height + 1 + o->round) % o->n];
}

static void drop_proposal(struct orderer *o)
{
	free(o->proposal.tx);
	o->proposal = (struct orderer_block){ 0 };
	o->is_valid = false;
}

static void begin_round(struct orderer *o, uint64_t now_ms, uint32_t round)
{
	o->round = round;
	o->round_ms = now_ms + ORDERER_ROUND_MS;
	o->accepts = 0;
	o->step = happens(o, o->silent) ? ORDERER_SILENCE : ORDERER_BEGIN;
	o->rounds++;
	for (size_t i = 0; i < o->n; i++)
		o->node[i].is_asked = false;
}

/* Should a round start? The first block needs no request, nor do further rounds at one height. */
static bool is_wanted(struct orderer *o)
{
	unsigned int awake = 0;

	if (o->height == 0 || o->round > 0 || proposer(o)->has_pending)
		return true;
	for (size_t i = 0; i < o->n; i++)
		awake += o->node[i].has_pending;
	return is_majority(o, awake);
}

/* A block has the time of the votes for its parent, which is old after an idle period. */
static void propose(struct orderer *o, struct orderer_node *p)
{
	struct abci_request r;

	o->proposal.proposer = (uint8_t)(p - o->node);
	o->proposal.time_s = o->height == 0 ? o->genesis.time_s : o->voted_s;
	r = about(o, ABCI_PREPARE_PROPOSAL, o->height + 1, &o->proposal);
	r.max_tx_bytes = MAX_TX_BYTES;
	caller_ask(&p->consensus, &r);
	p->stage = ORDERER_PREPARES;
	o->step = ORDERER_PREPARING;
}

static void take_prepared(struct orderer *o, struct orderer_node *p, const struct abci_response *r)
{
	p->stage = ORDERER_READY;
	if (o->step != ORDERER_PREPARING || p != proposer(o))
		return;   /* its round is over */
	if (r->txs > 1 || r->tx.len > MAX_TX_BYTES)
		blame(o, "a proposal that is too large");
	o->step = ORDERER_VOTING;
	if (r->txs == 0)
		return;
	o->proposal.len = r->tx.len;
	o->proposal.tx = malloc(r->tx.len + 1);
	must(o->proposal.tx != NULL);
	memcpy(o->proposal.tx, r->tx.at, r->tx.len);
}

static void take_vote(struct orderer *o, struct orderer_node *p, const struct abci_response *r)
{
	p->stage = ORDERER_READY;
	o->rejected += !r->accept;
	o->accepts += r->accept && p->is_asked && !p->has_random_key;
}

/* Asks the nodes that have not been asked in this round. Sets *open if an answer is pending. */
static bool ask_for_votes(struct orderer *o, bool *open)
{
	bool any = false;

	*open = false;
	for (size_t i = 0; i < o->n; i++) {
		struct orderer_node *p = &o->node[i];
		struct abci_request r;

		*open = *open || p->stage == ORDERER_PROCESSES;
		if (!is_in_consensus(o, p) || p->is_asked)
			continue;
		p->is_asked = any = true;
		if (happens(o, o->blind))
			continue;
		r = about(o, ABCI_PROCESS_PROPOSAL, o->height + 1, &o->proposal);
		caller_ask(&p->consensus, &r);
		p->stage = ORDERER_PROCESSES;
	}
	return any;
}

/* Decides the block, or starts another round, which may repeat an accepted proposal. */
static void end_round(struct orderer *o, uint64_t now_ms)
{
	bool is_accepted = o->step == ORDERER_VOTING && is_majority(o, o->accepts);

	if (is_accepted && !happens(o, o->undecided)) {
		must(o->height + 1 < ORDERER_HEIGHTS);
		o->block[++o->height] = o->proposal;
		o->proposal.tx = NULL;
		o->voted_s = o->now_s > o->voted_s ? o->now_s : o->voted_s;
		drop_proposal(o);
		begin_round(o, now_ms, 0);
		return;
	}
	o->is_valid = o->is_valid || (is_accepted && happens(o, 70));
	if (!o->is_valid)
		drop_proposal(o);
	begin_round(o, now_ms, o->round + 1);
}

static bool play(struct orderer *o, uint64_t now_ms)
{
	struct orderer_node *p = proposer(o);
	unsigned int there = 0;
	bool open;

	for (size_t i = 0; i < o->n; i++)
		there += o->node[i].stage != ORDERER_AWAY;
	if (!is_majority(o, there) || !is_wanted(o)) {
		o->round_ms = now_ms + ORDERER_ROUND_MS;
		return false;
	}
	if (now_ms >= o->round_ms) {
		end_round(o, now_ms);
		return true;
	}
	if (o->step == ORDERER_BEGIN && is_in_consensus(o, p) && !p->has_random_key) {
		o->again += o->is_valid;
		if (o->is_valid)
			o->step = ORDERER_VOTING;
		else
			propose(o, p);
		return true;
	}
	if (o->step != ORDERER_VOTING)
		return false;
	if (ask_for_votes(o, &open))
		return true;
	if (open || !is_majority(o, o->accepts))
		return false;
	end_round(o, now_ms);
	return true;
}

/* --- the mempool ------------------------------------------------------------------------------ */

void orderer_wake(struct orderer *o, size_t node)
{
	o->node[node].is_woken = true;
}

static bool check_wakeup(struct orderer *o, struct orderer_node *p)
{
	uint8_t wakeup[8];

	p->is_woken = wakeup_arrived(&p->wakeup) || p->is_woken;
	if (!p->is_woken || p->mempool.open != 0 || p->stage < ORDERER_READY)
		return false;
	p->is_woken = false;
	prng_bytes(&o->prng, wakeup, sizeof(wakeup));
	caller_ask(&p->mempool, &(struct abci_request){
		.kind = ABCI_CHECK_TX, .is_recheck = p->has_pending, .tx = { wakeup, sizeof(wakeup) },
	});
	return true;
}

/* --- simulation steps ------------------------------------------------------------------------- */

static void take(struct orderer *o, struct orderer_node *p, const struct abci_response *r)
{
	if (r->kind == ABCI_INIT_CHAIN && r->app_hash.len != 0)
		blame(o, "app_hash is not empty");
	else if (r->kind == ABCI_PREPARE_PROPOSAL)
		take_prepared(o, p, r);
	else if (r->kind == ABCI_PROCESS_PROPOSAL)
		take_vote(o, p, r);
	else if (r->kind == ABCI_FINALIZE_BLOCK)
		take_finalized(o, p, r);
	else if (r->kind == ABCI_COMMIT)
		take_commit(p);
	if (r->kind == ABCI_INIT_CHAIN)
		p->stage = ORDERER_READY;
}

/* Reads a node's responses. If its application has exited, its CometBFT stops too. */
static bool read_responses(struct orderer *o, struct orderer_node *p)
{
	struct abci_response r;
	enum status st[4];

	if (p->stage == ORDERER_AWAY)
		return false;
	if ((st[0] = caller_receive(&p->query, &r)) == ST_OK)
		take_info(o, p, &r);
	if (p->stage == ORDERER_AWAY)
		return true;
	if ((st[1] = caller_receive(&p->mempool, &r)) == ST_OK)
		p->has_pending = r.code == 0;
	if ((st[2] = caller_receive(&p->consensus, &r)) == ST_OK)
		take(o, p, &r);
	st[3] = caller_receive(&p->snapshot, &r);
	for (size_t i = 0; i < 4; i++) {
		if (st[i] == ST_IO) {
			end(o, p);
			return true;
		}
	}
	return st[0] == ST_OK || st[1] == ST_OK || st[2] == ST_OK;
}

bool orderer_turn(struct orderer *o, uint64_t now_ms, int64_t now_s)
{
	bool any = false;

	o->now_s = now_s;
	for (size_t i = 0; i < o->n; i++) {
		struct orderer_node *p = &o->node[i];

		any = read_responses(o, p) || any;
		any = catch_up(o, p) || any;
		any = check_wakeup(o, p) || any;
	}
	return play(o, now_ms) || any;
}
