/*
 * test_branch.c: a node whose chain waits for finality for long: however many blocks were notarized
 * or lost meanwhile, it builds and judges the next one; and it says that the chain waits
 * (consensus.md R13).
 */
#include "tally-server/node/node.h"

#include "common/audit/audit.h"
#include "common/base/alloc.h"
#include "common/base/log.h"
#include "common/rules/chain.h"
#include "crypto/mem.h"
#include "tally-server/consensus/wire.h"
#include "tally-server/engine/engine_impl.h"
#include "tests/unit/lib/chainlet.h"
#include "tests/unit/lib/precinct.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"

#include <fcntl.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct town town;
static struct election *election;
static struct pool *pool;
static struct work *work;
static struct branch *branch;
static struct consensus_app app;
static struct block_header genesis;

static uint64_t minutes(void)
{
	return town.minutes;
}

/* The transaction of the town's block 1 waits in the pool, verified. */
static void fill_pool(void)
{
	struct pool_entry e = { .type = TX_DKG_COMMIT, .voter = POOL_NOBODY };
	const struct election_params *p = election_params(election);
	struct reader r;
	struct tx tx;

	reader_init(&r, town.block[1].body, town.block[1].header.body_len);
	assert_int_equal(block_item_next(&r, &e.wire, &e.wire_len), ST_OK);
	assert_int_equal(tx_decode(&tx, e.wire, e.wire_len), ST_OK);
	assert_int_equal(chain_tx_id(e.id, town.m, &tx), ST_OK);
	memcpy(e.verdict.id, e.id, sizeof(e.id));
	memcpy(e.verdict.params, p->hash, sizeof(p->hash));
	params_unref(p);
	branch_learn(branch, &e.verdict, NULL);
	assert_int_equal(pool_add(pool, NULL, &e, 0), ST_OK);
}

/* A node at block 0. */
static int begin(const char *definition)
{
	struct branch_config cfg = { .minutes = minutes };

	town_new(&town, 4, definition);
	town_block_one(&town, town_commit(&town, 1));
	assert_int_equal(election_new(&election, town.m), ST_OK);
	assert_int_equal(chain_genesis(&cfg.tip, election), ST_OK);
	genesis = cfg.tip;
	cfg.manifest = town.m;
	cfg.election = election;
	assert_int_equal(pool_new(&pool), ST_OK);
	cfg.pool = pool;
	assert_int_equal(work_new(&work), ST_OK);
	cfg.work = work;
	assert_int_equal(branch_new(&branch, &cfg), ST_OK);
	app = branch_app(branch);
	fill_pool();
	return 0;
}

static int setup(void **state)
{
	static char definition[PRECINCT_DEFINITION_BYTES];

	precinct_definition(definition, "never", 5);
	return begin(definition);
}

static int setup_belenios(void **state)
{
	static char definition[PRECINCT_DEFINITION_BYTES];

	precinct_belenios_definition(definition, "never", 5);
	return begin(definition);
}

static int teardown(void **state)
{
	branch_free(branch);
	work_free(work);
	pool_free(pool);
	election_free(election);
	town_free(&town);
	return 0;
}

static struct block_header lead_within(const struct block_header *parent, uint64_t view,
                                       struct consensus_limits limits)
{
	struct block_header h = *parent;
	const uint8_t *body;
	uint8_t id[BLOCK_ID_BYTES];
	size_t len;

	block_id(id, parent);
	memcpy(h.parent, id, sizeof(h.parent));
	h.height = parent->height + 1;
	h.parent_view = parent->view;
	h.view = view;
	h.proposer = 0;
	assert_int_equal(app.build(app.ctx, &h, &body, &len, parent, id, &limits), ST_OK);
	return h;
}

/* Lead this view: a block on parent with so many transactions. */
static struct block_header lead(const struct block_header *parent, uint64_t view, uint32_t items)
{
	const struct consensus_limits limits = { .items = items, .body_bytes = LIMIT_BLOCK_BYTES };
	struct block_header h = lead_within(parent, view, limits);

	assert_int_equal(h.n_items, items);
	return h;
}

static unsigned int waiting_after(const struct block_header *parent)
{
	struct consensus_pending p;
	uint8_t id[BLOCK_ID_BYTES];

	block_id(id, parent);
	app.pending(app.ctx, &p, id);
	return p.count;
}

static enum consensus_verdict judge(const struct block_header *h, const uint8_t *body)
{
	enum status why = ST_OK;
	uint8_t id[BLOCK_ID_BYTES];

	block_id(id, h);
	assert_int_equal(app.put(app.ctx, h, id, body, h->body_len), ST_OK);
	return app.check(app.ctx, &why, h, id, false);
}

static void blocks_that_nobody_notarized_keep_no_later_one_out(void **state)
{
	struct block_header next = town.block[1].header;

	for (uint64_t view = 1; view < CONSENSUS_VIEWS; view++)
		(void)lead(&genesis, view, 1);
	next.view = CONSENSUS_VIEWS;
	assert_int_equal(judge(&next, town.block[1].body), CONSENSUS_VALID);
}

/* A leader who cheats puts as many empty transactions into a block as it may have. */
static void of_a_false_block_little_is_kept(void **state)
{
	enum { BLOCKS = 16, ITEM = 5, KEPT = 64 << 10 };
	static uint8_t body[ITEM * LIMIT_BLOCK_ITEMS];
	struct block_header h = town.block[1].header;
	size_t before = 0;

	for (size_t i = 0; i < LIMIT_BLOCK_ITEMS; i++)
		memcpy(body + ITEM * i, (const uint8_t[ITEM]){ 0, 0, 0, 1, TX_DKG_COMMIT }, ITEM);
	h.n_items = LIMIT_BLOCK_ITEMS;
	h.body_len = sizeof(body);
	for (h.view = 1; h.view <= BLOCKS + 1; h.view++) {
		struct work_job *job;

		assert_int_equal(judge(&h, body), CONSENSUS_WAIT);
		assert_true(branch_fill(branch, work_job(work)));
		work_start(work);
		work_wait(work);
		job = work_take(work);
		assert_non_null(job);
		branch_judged(branch, job);
		assert_int_equal(judge(&h, body), CONSENSUS_INVALID);
		if (h.view == 1)
			before = mallinfo2().uordblks + mallinfo2().hblkhd;
	}
	assert_in_range(mallinfo2().uordblks + mallinfo2().hblkhd, 0, before + BLOCKS * KEPT);
}

static void a_chain_grows_as_long_as_the_window_bears(void **state)
{
	struct block_header top = lead(&genesis, 1, 1);

	for (uint64_t view = 2; view <= CONSENSUS_VIEWS; view++)
		top = lead(&top, view, 0);
	assert_int_equal(top.height, CONSENSUS_VIEWS);
	assert_int_equal(waiting_after(&top), 0);
}

/* Everybody keeps what is proposed in a stall: a large roll would fill their memory in a day. */
static void what_is_too_large_for_a_small_block_waits(void **state)
{
	const struct consensus_limits small = { .items = LIMIT_BLOCK_ITEMS, .body_bytes = 50,
	                                         .is_stalled = true };

	assert_int_equal(lead_within(&genesis, 1, small).body_len, 0);
	assert_int_equal(waiting_after(&genesis), 1);
	(void)lead(&genesis, 2, 1);
}

/* An engine whose round came to nothing asks once more, and nothing has changed since. */
static void a_block_that_nobody_took_can_be_built_again(void **state)
{
	struct block_header first = lead(&genesis, 1, 1), again = lead(&genesis, 1, 1);
	struct block_header next = lead(&again, 2, 0);

	assert_memory_equal(&first, &again, sizeof(first));
	assert_int_equal(next.height, 2);
}

static void what_stands_in_a_block_does_not_wait_after_it(void **state)
{
	struct block_header first = lead(&genesis, 1, 1), top;

	assert_int_equal(waiting_after(&genesis), 1);
	assert_int_equal(waiting_after(&first), 0);
	/* Nor when others have taken its place meanwhile, once a leader stands on it again. */
	for (uint64_t view = 2; view < 200; view++)
		(void)lead(&genesis, view, 1);
	top = lead(&first, 200, 0);
	assert_int_equal(waiting_after(&first), 0);
	assert_int_equal(waiting_after(&top), 0);
	assert_int_equal(waiting_after(&genesis), 1);
}

/* The worker says this of the one transaction in a block; what becomes of the block? */
static enum consensus_verdict judge_after(enum status result)
{
	struct block_header h = town.block[1].header;
	static struct work_job job = { .len = 1 };

	job.results[0] = result;
	h.view += (uint64_t)result;   /* a block of its own */
	block_id(job.block, &h);
	assert_int_equal(app.put(app.ctx, &h, job.block, town.block[1].body, h.body_len), ST_OK);
	branch_judged(branch, &job);
	return judge(&h, town.block[1].body);
}

/* Its leader would be named a cheat, and a node stops whose final block is invalid. */
static void what_could_not_be_checked_is_held_against_nobody(void **state)
{
	assert_int_equal(judge_after(ST_PROOF), CONSENSUS_INVALID);
	assert_int_equal(judge_after(ST_NO_MEMORY), CONSENSUS_VALID);
	assert_int_equal(judge_after(ST_INTERNAL), CONSENSUS_VALID);
}

/* --- the worker ------------------------------------------------------------------------------- */

/* A block of so many transactions that nobody has seen: how many does the worker get at a time? */
static size_t share_of(uint32_t items, size_t each)
{
	struct block_header h = town.block[1].header;
	struct work_job *job = work_job(work);
	static uint8_t body[1 << 20], item[64 << 10];
	uint8_t id[BLOCK_ID_BYTES];
	enum status why = ST_OK;
	struct writer w;
	size_t len;

	writer_init(&w, body, sizeof(body));
	item[0] = TX_INCIDENT;
	for (uint32_t i = 0; i < items; i++) {
		item[1] = (uint8_t)i;
		block_item_write(&w, item, each);
	}
	h.n_items = items;
	h.body_len = (uint32_t)w.pos;
	block_id(id, &h);
	assert_int_equal(app.put(app.ctx, &h, id, body, w.pos), ST_OK);
	assert_int_equal(app.check(app.ctx, &why, &h, id, false), CONSENSUS_WAIT);
	assert_true(branch_fill(branch, job));
	len = job->len;
	params_unref(job->params);
	job->params = NULL;
	return len;
}

static void many_proofs_that_add_up_are_checked_at_once(void **state)
{
	assert_int_equal(share_of(100, 2), 100);
}

/* 40 ms each: while a job lasts no block can be judged, and at times the loop stands. */
static void proofs_of_belenios_are_checked_a_few_at_a_time(void **state)
{
	assert_int_equal(share_of(100, 2), WORK_ALONE_MAX);
}

static void and_few_where_there_are_many_choices(void **state)
{
	assert_int_equal(share_of(10, WORK_ALONE_BYTES / 2), 2);
}

/* --- what it says ----------------------------------------------------------------------------- */

static uint64_t clock_at_zero(void *ctx)
{
	return 0;
}

/* Node 3 of four, which hears two others; of its engine there is what engine_info asks. */
static struct node *hearing_two(void)
{
	struct node *n = alloc_zero(1, sizeof(*n));
	struct kalpis *e = alloc_zero(1, sizeof(*e));
	struct consensus_config cfg;
	struct consensus_update up;

	assert_non_null(n);
	assert_non_null(e);
	e->base.kind = &engine_kalpis;
	e->cfg.node.now_ms = clock_at_zero;
	e->disks.quorum = 3;
	n->engine = &e->base;
	consensus_defaults(&cfg, 500);
	assert_int_equal(manifest_committee(&cfg.committee, town.m), ST_OK);
	cfg.self = 3;
	cfg.app = app;
	e->core_memory = aligned_alloc(64, consensus_bytes(&cfg));
	assert_non_null(e->core_memory);
	assert_int_equal(consensus_init(&e->core, e->core_memory, consensus_bytes(&cfg), &cfg,
	                                &genesis), ST_OK);
	consensus_start(e->core, &up, 0);
	n->committee = cfg.committee;
	n->peer[0].up = n->peer[1].up = true;
	return n;
}

/* At this time, when a peer may say something: what does the node log? */
static const char *said_at(struct node *n, uint64_t now_ms, const uint8_t *bytes, size_t len)
{
	const struct consensus_event ev = {
		.type = len > 0 ? CONSENSUS_MESSAGE : CONSENSUS_TICK, .bytes = bytes, .len = len,
	};
	static char text[4096];
	struct consensus_update up;
	int ends[2];
	ssize_t got;

	assert_int_equal(pipe2(ends, O_NONBLOCK | O_CLOEXEC), 0);
	log_setup("kalpis-test", LOG_LEVEL_INFO, LOG_STAMP_NONE);
	log_to(ends[1]);
	assert_int_equal(consensus_step(kalpis_of(n->engine)->core, &up, now_ms, &ev), ST_OK);
	n->peer[0].heard_ms = n->peer[1].heard_ms = now_ms;
	gossip_look(n, now_ms);
	log_to(STDERR_FILENO);
	got = read(ends[0], text, sizeof(text) - 1);
	text[got > 0 ? got : 0] = '\0';
	(void)close(ends[0]);
	(void)close(ends[1]);
	return text;
}

static void who_is_there_and_does_not_vote_stalls_the_chain(void **state)
{
	uint8_t bytes[2 + CERTIFICATE_BYTES_MAX];
	struct node *n = hearing_two();
	struct certificate final;
	struct writer w;

	assert_string_equal(said_at(n, 1000, NULL, 0), "");
	assert_string_equal(said_at(n, NODE_STALL_MS / 2, NULL, 0), "");
	assert_string_equal(said_at(n, 2 * NODE_STALL_MS, NULL, 0),
	                    "warn kalpis-test stalled here=3 needed=3\n");
	assert_string_equal(said_at(n, 3 * NODE_STALL_MS, NULL, 0), "");
	town_certify(&town, &final, 1, 3);
	writer_init(&w, bytes, sizeof(bytes));
	wire_kind_write(&w, WIRE_CERT);
	writer_u8(&w, 1);
	certificate_write(&w, &final);
	assert_string_equal(said_at(n, 4 * NODE_STALL_MS, bytes, w.pos),
	                    "info kalpis-test goes-on here=3 needed=3\n");
	engine_close(n->engine);
	free(n);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(blocks_that_nobody_notarized_keep_no_later_one_out,
		                                setup, teardown),
		cmocka_unit_test_setup_teardown(of_a_false_block_little_is_kept, setup, teardown),
		cmocka_unit_test_setup_teardown(what_could_not_be_checked_is_held_against_nobody,
		                                setup, teardown),
		cmocka_unit_test_setup_teardown(a_chain_grows_as_long_as_the_window_bears, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(what_is_too_large_for_a_small_block_waits, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(a_block_that_nobody_took_can_be_built_again, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(what_stands_in_a_block_does_not_wait_after_it, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(many_proofs_that_add_up_are_checked_at_once, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(proofs_of_belenios_are_checked_a_few_at_a_time,
		                                setup_belenios, teardown),
		cmocka_unit_test_setup_teardown(and_few_where_there_are_many_choices,
		                                setup_belenios, teardown),
		cmocka_unit_test_setup_teardown(who_is_there_and_does_not_vote_stalls_the_chain,
		                                setup, teardown),
	};

	if (crypto_init() != ST_OK)
		return 1;
	return cmocka_run_group_tests_name("branch", tests, NULL, NULL);
}
