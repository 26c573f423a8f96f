/*
 * cluster.c: nodes without network, signer and consensus (cluster.h). The linker's --wrap redirects
 * their calls to this file.
 */
#include "tests/unit/client/cluster/cluster.h"

#include "common/base/alloc.h"
#include "common/base/log.h"
#include "common/wire/message.h"
#include "tally-server/node/node.h"
#include "tests/unit/lib/chainlet.h"   /* block stores and certificates for tests */
#include "tests/unit/lib/lone.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A kiosk's request, and its response once that has arrived. */
struct question {
	bool is_used, is_answered;
	uint64_t request, until_ms;
	uint32_t node;
	uint8_t *bytes;               /* NULL: no answer came */
	size_t len;
};

struct line {   /* a kiosk's connection to the nodes */
	uint16_t number;              /* of the kiosk */
	uint8_t key[LINK_KEY_BYTES];
	unsigned int reach;
	uint64_t requests;
	struct question question[CLIENT_PENDING_MAX];
	uint8_t *held;                /* the last response returned */
	struct port port;
};

struct cluster {
	struct town *t;   /* town: an election in memory */
	struct node *node[CLUSTER_NODES];
	struct election *state[CLUSTER_NODES];
	unsigned int side[CLUSTER_NODES];     /* bit set of reachable nodes, including itself */
	struct line line[CLUSTER_KIOSKS];
};

static struct cluster *current;       /* for the wrapped functions */
static uint64_t now_ms;

/* --- wrapped functions ------------------------------------------------------------------------ */

/* Disables syncing for speed, also in SQLite. These tests simulate no power failures. */
int fsync(int fd)
{
	(void)fd;
	return 0;
}

int fdatasync(int fd)
{
	(void)fd;
	return 0;
}

uint64_t __wrap_clock_mono_ms(void);
uint64_t __wrap_clock_mono_ms(void)
{
	return now_ms;
}

static uint64_t minutes(void)
{
	return current->t->minutes;
}

/* The link and signer handles are pointers to the node itself. */
static unsigned int number_of(const void *link)
{
	return ((const struct node *)link)->self;
}

enum status __wrap_remote_promise(struct remote *r, struct promise *p, size_t count);
enum status __wrap_remote_promise(struct remote *r, struct promise *p, size_t count)
{
	uint8_t body[PROMISE_BODY_BYTES];
	const struct signable m = { .purpose = "promise", .group = current->t->m->suite,
	                           .election_id = current->t->m->election_id,
	                           .body = body, .body_len = sizeof(body) };

	for (size_t i = 0; i < count; i++) {
		p[i].node = (uint8_t)number_of(r);
		promise_body(body, &p[i]);
		sign_message(&current->t->node[p[i].node], p[i].sig, &m);
	}
	return ST_OK;
}

uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes,
                               size_t len);
uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes, size_t len)
{
	unsigned int from = number_of(l);

	(void)lane;
	for (unsigned int i = 0; i < CLUSTER_NODES; i++)
		if (i != from && (current->side[from] >> i & 1) != 0)
			gossip_hear(current->node[i], from, bytes, len);
	return CLUSTER_NODES;
}

enum status __wrap_link_reply(struct link *l, const struct link_token *token, const void *bytes,
                              size_t len);
enum status __wrap_link_reply(struct link *l, const struct link_token *token, const void *bytes,
                              size_t len)
{
	struct line *line = &current->line[token->bytes[0]];
	uint64_t request;

	memcpy(&request, token->bytes + 1, sizeof(request));
	for (size_t i = 0; i < CLIENT_PENDING_MAX; i++) {
		struct question *q = &line->question[i];

		if (!q->is_used || q->is_answered || q->request != request ||
		    (line->reach >> number_of(l) & 1) == 0)
			continue;
		q->bytes = malloc(len);
		assert_non_null(q->bytes);
		memcpy(q->bytes, bytes, len);
		q->len = len;
		q->is_answered = true;
	}
	return ST_OK;
}

enum status __wrap_engine_certificate(const struct engine *e, struct certificate *out,
                                      enum vote_type type, uint64_t view);
enum status __wrap_engine_certificate(const struct engine *e, struct certificate *out,
                                      enum vote_type type, uint64_t view)
{
	(void)e;
	(void)out;
	(void)type;
	(void)view;
	return ST_NOT_FOUND;
}

void __wrap_engine_info(const struct engine *e, struct engine_info *out);
void __wrap_engine_info(const struct engine *e, struct engine_info *out)
{
	(void)e;
	*out = (struct engine_info){ .view = 0 };
}

/* --- a kiosk's requests ----------------------------------------------------------------------- */

static enum status line_ask(void *ctx, uint64_t *request, uint32_t node, const void *bytes,
                            size_t len, uint32_t timeout_ms)
{
	struct line *line = ctx;
	struct link_event ev = { .kind = LINK_KIOSK_REQUEST, .bytes = bytes, .len = len };
	struct question *q = line->question;

	while (q < line->question + CLIENT_PENDING_MAX && q->is_used)
		q++;
	if (q == line->question + CLIENT_PENDING_MAX)
		return ST_AGAIN;
	*request = ++line->requests;
	*q = (struct question){ .is_used = true, .request = *request, .node = node,
	                        .until_ms = now_ms + timeout_ms };
	if ((line->reach >> node & 1) == 0)
		return ST_OK;
	memcpy(ev.key, line->key, sizeof(ev.key));
	ev.token.bytes[0] = (uint8_t)(line - current->line);
	memcpy(ev.token.bytes + 1, request, sizeof(*request));
	door_request(current->node[node], &ev);
	return ST_OK;
}

static enum status line_poll(void *ctx, struct client_event *event, int timeout_ms)
{
	struct line *line = ctx;

	(void)timeout_ms;
	free(line->held);
	line->held = NULL;
	for (size_t i = 0; i < CLIENT_PENDING_MAX; i++) {
		struct question *q = &line->question[i];

		if (!q->is_used || (!q->is_answered && now_ms < q->until_ms))
			continue;
		q->is_used = false;
		line->held = q->bytes;
		*event = (struct client_event){ .kind = q->is_answered ? CLIENT_ANSWER : CLIENT_EXPIRED,
		                                .slot = q->node, .request = q->request,
		                                .bytes = q->bytes, .len = q->len };
		return ST_OK;
	}
	return ST_TIMEOUT;
}

const struct port *cluster_port(struct cluster *h, unsigned int kiosk)
{
	return &h->line[kiosk].port;
}

void cluster_reach(struct cluster *h, unsigned int kiosk, unsigned int nodes)
{
	h->line[kiosk].reach = nodes;
}

void cluster_partition(struct cluster *h, unsigned int nodes)
{
	for (unsigned int i = 0; i < CLUSTER_NODES; i++)
		h->side[i] = (nodes >> i & 1) != 0 ? nodes : CLUSTER_ALL & ~nodes;
}

/* --- blocks ----------------------------------------------------------------------------------- */

static void check_all(struct node *n)
{
	worker_pump(n);
	while (work_is_busy(n->work)) {
		work_wait(n->work);
		worker_pump(n);
	}
	admit_flush(n);
	assert_int_equal(n->failed, ST_OK);
}

/* Delivers block i of the test election to a node as final. */
static void deliver(struct cluster *h, struct node *n, size_t i)
{
	const struct town_block *b = &h->t->block[i];
	struct consensus_app app = branch_app(n->branch);
	struct consensus_delivery d = { .header = b->header, .has_cert = true };

	block_id(d.id, &b->header);
	town_certify(h->t, &d.cert, i, h->t->m->quorum);
	assert_int_equal(app.put(app.ctx, &b->header, d.id, b->body, b->header.body_len), ST_OK);
	assert_int_equal(finals_all(n, &d, 1), ST_OK);   /* stores final blocks */
	check_all(n);
}

static void catch_up(struct cluster *h, unsigned int i)
{
	while (branch_tip(h->node[i]->branch)->height + 1 < h->t->blocks)
		deliver(h, h->node[i], (size_t)branch_tip(h->node[i]->branch)->height + 1);
}

static void apply_block(struct election *e, struct town *t, size_t i)
{
	const struct town_block *b = &t->block[i];
	struct chain_fault fault;

	assert_int_equal(chain_accept(e, t->checker, NULL, &t->block[i - 1].header, &b->header,
	                              b->body, b->header.body_len, &fault), ST_OK);
	election_seal(e, b->header.height);   /* makes the blocks final */
}

/* Builds the block that this node would propose, if any. */
static void propose(struct cluster *h, struct node *n)
{
	const struct consensus_limits limits = { .items = LIMIT_BLOCK_ITEMS,
	                                         .body_bytes = LIMIT_BLOCK_BYTES };
	struct consensus_app app = branch_app(n->branch);
	const struct block_header tip = *branch_tip(n->branch);
	struct town_block *b = &h->t->block[h->t->blocks];
	struct consensus_pending waiting;
	const uint8_t *body;
	size_t len;

	app.pending(app.ctx, &waiting, branch_tip_id(n->branch));
	if (waiting.count == 0)
		return;
	b->header = tip;
	block_id(b->header.parent, &tip);
	b->header.height++;
	b->header.parent_view = tip.view;
	b->header.view = h->t->view;
	b->header.proposer = n->self;
	if (app.build(app.ctx, &b->header, &body, &len, &tip, b->header.parent, &limits) != ST_OK)
		return;   /* no pending transaction applies yet */
	assert_true(h->t->blocks + 1 < TOWN_BLOCKS);
	b->body = malloc(len);
	assert_non_null(b->body);
	memcpy(b->body, body, len);
	branch_end_loans(n->branch);   /* releases borrowed block bodies */
	apply_block(h->t->e, h->t, h->t->blocks++);
}

/* Makes a block if the current leader can reach a quorum. */
static void make_block(struct cluster *h)
{
	unsigned int leader = committee_leader(&h->node[0]->committee, h->t->view);
	size_t before = h->t->blocks;

	if (__builtin_popcount(h->side[leader]) >= h->t->m->quorum) {
		catch_up(h, leader);
		propose(h, h->node[leader]);
		for (unsigned int i = 0; i < CLUSTER_NODES && h->t->blocks > before; i++)
			if ((h->side[leader] >> i & 1) != 0)
				catch_up(h, i);
	}
	h->t->view++;
}

void cluster_submit(struct cluster *h, struct town_tx tx)
{
	struct facts f;

	assert_int_equal(facts_of(&f, h->t->m, tx.wire, tx.len), ST_OK);
	for (unsigned int i = 0; i < CLUSTER_NODES; i++) {
		assert_int_equal(intake_put(h->node[i]->intake, INTAKE_PEER + (i + 1) % CLUSTER_NODES, &f),
		                 ST_OK);
		check_all(h->node[i]);
	}
	town_tx_free(&tx);
}

void cluster_tick(struct cluster *h, uint64_t now)
{
	now_ms = now;
	for (unsigned int i = 0; i < CLUSTER_NODES; i++) {
		check_all(h->node[i]);
		door_look(h->node[i], now);
		result_look(h->node[i], now);   /* periodic check */
		gossip_again(h->node[i], now);
	}
	make_block(h);
}

/* --- setup and teardown ----------------------------------------------------------------------- */

/* Adds a kiosk to the node's list, which is sorted by key. */
static void register_kiosk(struct node *n, const struct line *line)
{
	size_t at = n->kiosks++;

	for (; at > 0 && memcmp(n->kiosk[at - 1].key, line->key, sizeof(line->key)) > 0; at--)
		n->kiosk[at] = n->kiosk[at - 1];
	n->kiosk[at].number = line->number;
	memcpy(n->kiosk[at].key, line->key, sizeof(line->key));
}

static struct node *node_new(struct cluster *h, unsigned int self)
{
	static const uint8_t owner[WAL_OWNER_BYTES] = { 1 };
	static unsigned int nodes;     /* a counter, for unique file names */
	struct node *n = alloc_zero(1, sizeof(*n));
	struct branch_config cfg = { .minutes = minutes, .manifest = h->t->m,
	                             .tip = h->t->block[h->t->blocks - 1].header };
	struct wal_report report;
	struct certificate last;
	char name[32], path[600];

	assert_non_null(n);
	town_certify(h->t, &last, h->t->blocks - 1, h->t->m->quorum);
	n->self = (uint8_t)self;
	n->link = (struct link *)n;
	n->signer = (struct remote *)n;
	town_committee(h->t, &n->committee);
	(void)snprintf(name, sizeof(name), "chain-%u.db", ++nodes);
	n->store = chainlet_store(scratch_path(name), STORE_WRITE);
	assert_int_equal(store_begin(n->store), ST_OK);
	for (size_t i = 0; i < h->t->blocks; i++)
		assert_int_equal(town_put(h->t, n->store, i, i + 1 < h->t->blocks ? NULL : &last), ST_OK);
	assert_int_equal(store_commit(n->store), ST_OK);
	(void)snprintf(name, sizeof(name), "pool-%u.log", nodes);
	(void)snprintf(path, sizeof(path), "%s", scratch_path(name));
	assert_int_equal(wal_create(path, owner), ST_OK);
	assert_int_equal(wal_open(&n->pool_log, &report, path, owner, NULL), ST_OK);
	n->frame = malloc(LIMIT_FRAME_BULK);
	n->answer = malloc(LIMIT_RESPONSE);
	n->asks = alloc_zero(1, sizeof(*n->asks));
	assert_true(n->frame != NULL && n->answer != NULL && n->asks != NULL);
	assert_int_equal(pool_new(&n->pool), ST_OK);
	assert_int_equal(intake_new(&n->intake), ST_OK);
	assert_int_equal(work_new(&n->work), ST_OK);
	n->manifest = h->t->m;
	n->election = cfg.election = h->state[self];
	cfg.pool = n->pool;
	cfg.work = n->work;
	cfg.store = n->store;
	assert_int_equal(branch_new(&n->branch, &cfg), ST_OK);
	for (unsigned int i = 0; i < CLUSTER_KIOSKS; i++)
		register_kiosk(n, &h->line[i]);
	return n;
}

struct cluster *cluster_new(struct town *t, const uint16_t number[static CLUSTER_KIOSKS])
{
	struct cluster *h = alloc_zero(1, sizeof(*h));
	struct params_device device;

	assert_non_null(h);
	log_setup("town", LOG_LEVEL_ERROR, LOG_STAMP_NONE);
	current = h;
	h->t = t;
	cluster_partition(h, CLUSTER_ALL);
	for (unsigned int i = 0; i < CLUSTER_KIOSKS; i++) {
		struct line *line = &h->line[i];

		assert_int_equal(election_device(t->e, number[i], &device), ST_OK);
		memcpy(line->key, device.curve_key, sizeof(line->key));
		line->number = number[i];
		line->reach = CLUSTER_ALL;
		line->port = (struct port){ .ctx = line, .nodes = t->n, .ask = line_ask,
		                            .poll = line_poll };
	}
	for (unsigned int i = 0; i < CLUSTER_NODES; i++) {
		assert_int_equal(election_new(&h->state[i], t->m), ST_OK);
		for (size_t k = 1; k < t->blocks; k++)
			apply_block(h->state[i], t, k);
		h->node[i] = node_new(h, i);
	}
	return h;
}

void cluster_free(struct cluster *h)
{
	for (unsigned int i = 0; i < CLUSTER_NODES; i++) {
		free(h->node[i]->answer);
		lone_free(h->node[i]);
		election_free(h->state[i]);
	}
	for (unsigned int i = 0; i < CLUSTER_KIOSKS; i++) {
		for (size_t k = 0; k < CLIENT_PENDING_MAX; k++)
			if (h->line[i].question[k].is_used)
				free(h->line[i].question[k].bytes);
		free(h->line[i].held);
	}
	free(h);
}
