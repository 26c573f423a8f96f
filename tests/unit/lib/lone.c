/*
 * lone.c: builds a node without peers from production code, and proposes and finalises its blocks
 * in place of consensus.
 */
#include "tests/unit/lib/lone.h"

#include "common/base/alloc.h"
#include "tests/unit/lib/chainlet.h"   /* block stores and certificates for tests */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const uint8_t LONE_OWNER[WAL_OWNER_BYTES] = { 1 };
static struct town *town;        /* the newest node's election */
static unsigned int nodes;       /* a counter, for unique file names */

static uint64_t minutes(void)
{
	return town->minutes;
}

const char *lone_log_path(void)
{
	char name[32];

	(void)snprintf(name, sizeof(name), "pool-%u.log", nodes);
	return scratch_path(name);
}

struct node *lone_with(struct town *t, struct election *e, size_t blocks)
{
	struct node *n = alloc_zero(1, sizeof(*n));
	struct branch_config cfg = { .minutes = minutes, .manifest = t->m, .election = e,
	                             .tip = t->block[blocks - 1].header };
	struct wal_report report;
	char name[32];

	assert_non_null(n);
	town = t;
	(void)snprintf(name, sizeof(name), "chain-%u.db", ++nodes);
	n->store = chainlet_store(scratch_path(name), STORE_WRITE);
	assert_int_equal(store_begin(n->store), ST_OK);
	for (size_t i = 0; i < blocks; i++)
		assert_int_equal(town_put(town, n->store, i, NULL), ST_OK);
	assert_int_equal(store_commit(n->store), ST_OK);
	assert_int_equal(wal_create(lone_log_path(), LONE_OWNER), ST_OK);
	assert_int_equal(wal_open(&n->pool_log, &report, lone_log_path(), LONE_OWNER, NULL), ST_OK);
	n->frame = malloc(LIMIT_FRAME_BULK);
	assert_non_null(n->frame);
	assert_int_equal(pool_new(&n->pool), ST_OK);
	assert_int_equal(work_new(&n->work), ST_OK);
	n->asks = alloc_zero(1, sizeof(*n->asks));
	assert_non_null(n->asks);
	cfg.pool = n->pool;
	cfg.work = n->work;
	cfg.store = n->store;
	assert_int_equal(branch_new(&n->branch, &cfg), ST_OK);
	n->manifest = town->m;
	n->election = e;
	assert_int_equal(intake_new(&n->intake), ST_OK);
	return n;
}

struct node *lone_new(struct town *t)
{
	return lone_with(t, t->e, t->blocks);
}

void lone_free(struct node *n)
{
	branch_free(n->branch);
	wal_close(n->pool_log);
	intake_free(n->intake);
	free(n->frame);
	free(n->asks);
	work_free(n->work);
	pool_free(n->pool);
	store_close(n->store);
	free(n);
}

struct pool_entry *lone_put(struct node *n, struct town_tx t)
{
	struct pool_entry e = { .wire = t.wire, .wire_len = t.len }, *in;
	const struct election_params *p = election_params(town->e);
	struct facts f;

	assert_int_equal(facts_of(&f, town->m, t.wire, t.len), ST_OK);
	assert_int_equal(election_check(p, &f.tx, &e.verdict), ST_OK);
	params_unref(p);
	e.type = f.tx.type;
	memcpy(e.id, f.id, sizeof(e.id));
	memcpy(e.tracker, f.tracker, sizeof(e.tracker));
	e.has_tracker = f.has_tracker;
	e.voter = facts_voter(&f, election_roll(town->e));
	branch_learn(n->branch, &e.verdict, NULL);
	assert_int_equal(branch_try(n->branch, &f.tx, &e.verdict), ST_OK);
	assert_int_equal(pool_add(n->pool, &in, &e, 0), ST_OK);
	town_tx_free(&t);
	return in;
}

uint32_t lone_propose(struct node *n, uint8_t id[static 32])
{
	const struct consensus_limits limits = { .items = LIMIT_BLOCK_ITEMS,
	                                         .body_bytes = LIMIT_BLOCK_BYTES };
	struct consensus_app app = branch_app(n->branch);
	const struct block_header tip = *branch_tip(n->branch);
	struct block_header h = tip;
	const uint8_t *body;
	size_t len;

	block_id(h.parent, &tip);
	h.height++;
	h.parent_view = tip.view;
	h.view++;
	h.proposer = 0;
	assert_int_equal(app.build(app.ctx, &h, &body, &len, &tip, h.parent, &limits), ST_OK);
	block_id(id, &h);
	return h.n_items;
}

void lone_finalize(struct node *n, const uint8_t id[static 32])
{
	const struct branch_final final = { .id = id };

	assert_int_equal(store_begin(n->store), ST_OK);
	assert_int_equal(branch_deliver(n->branch, &final, NULL, NULL), ST_OK);
	assert_int_equal(store_commit(n->store), ST_OK);
	admit_review(n, NULL, 0, 0);
	pool_unpark(n->pool);   /* transactions that the rules refused may be valid now */
}

void lone_check_all(struct node *n)
{
	worker_pump(n);
	while (work_is_busy(n->work) || intake_count(n->intake) > 0) {
		(void)poll(NULL, 0, 5);
		worker_pump(n);
	}
}
