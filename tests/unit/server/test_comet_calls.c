/*
 * test_comet_calls.c: the CometBFT engine's response to each ABCI call. It refuses invalid blocks,
 * unknown peers and another election's chain.
 *
 * The chain has only block 0. The application and the signer are stubs.
 */
#include "crypto/mem.h"
#include "tally-server/consensus/wire.h"
#include "tally-server/engine/comet/comet.h"
#include "tests/unit/lib/caller.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { NOW_MIN = 30000000, TURNS = 1000 };

static const char DEFINITION[] =
	"{\"format\": 2, \"title\": {\"en\": \"A\"}, \"languages\": [\"en\"], \"threshold\": 3,"
	" \"engine\": \"cometbft\", \"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
	" \"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
	" \"units\": [{\"id\": \"u\", \"name\": {\"en\": \"U\"}}],"
	" \"styles\": [{\"id\": \"s\", \"unit\": \"u\", \"contests\": [\"c\"]}],"
	" \"contests\": [{\"id\": \"c\", \"type\": \"choose\", \"max\": 1, \"title\": {\"en\": \"C\"},"
	" \"options\": [{\"id\": \"o\", \"name\": {\"en\": \"O\"}}]}]}";

static struct parties people;
static struct manifest *manifest;
static struct committee committee;
static struct block_header tip;
static struct engine *engine;
static struct caller caller;
static struct consensus_pending pending;
static enum consensus_verdict verdict;
static struct block_header next;              /* a valid block 1 */
static bool has_voted;                        /* this node has sent a vote */
static uint64_t clock_s = NOW_MIN * 60ULL;    /* of this node */
static bool has_forgotten;                    /* the signer lost its log, and waits for `guard` */
static bool has_guarded;

/* --- the node --------------------------------------------------------------------------------- */

static uint64_t now_ms(void *ctx)
{
	(void)ctx;
	return 1000;
}

static uint64_t wall_s(void *ctx)
{
	(void)ctx;
	return clock_s;
}

static void on_send(void *ctx, uint8_t to, bool bulk, const uint8_t *bytes, size_t len)
{
	(void)ctx;
	(void)to;
	(void)bulk;
	has_voted = has_voted || (len > 0 && bytes[0] == WIRE_VOTE);
}

static enum status deliver(void *ctx, const struct consensus_delivery *blocks, size_t count)
{
	(void)ctx;
	tip = blocks[count - 1].header;
	return ST_OK;
}

static const struct block_header *newest(void *ctx)
{
	(void)ctx;
	return &tip;
}

static enum status past(void *ctx, struct engine_past *out, struct fault *fault)
{
	(void)ctx;
	(void)fault;
	*out = (struct engine_past){ .known = false };
	return ST_OK;
}

static enum status open_votes(void *ctx, bool create, uint64_t instance, struct fault *fault)
{
	(void)ctx;
	(void)fault;
	return create && instance == 1 ? ST_OK : ST_INTERNAL;
}

static bool forgot(void *ctx)
{
	(void)ctx;
	return has_forgotten;
}

static enum status guard(void *ctx, uint64_t above)
{
	(void)ctx;
	(void)above;
	has_guarded = true;
	return ST_OK;
}

static enum status sign(void *ctx, struct vote *votes, enum status *each, size_t count)
{
	(void)ctx;
	(void)votes;
	for (size_t i = 0; i < count; i++)
		each[i] = ST_OK;
	return ST_OK;
}

static enum status accept_signature(const struct committee *c, unsigned int signer,
                                    const uint8_t body[static VOTE_BODY_BYTES],
                                    const uint8_t sig[static VOTE_SIG_BYTES])
{
	(void)c;
	(void)signer;
	(void)body;
	(void)sig;
	return ST_OK;
}

/* --- the application -------------------------------------------------------------------------- */

static void get_pending(void *ctx, struct consensus_pending *out, const uint8_t parent[static 32])
{
	(void)ctx;
	(void)parent;
	*out = pending;
}

static enum consensus_verdict check(void *ctx, enum status *why, const struct block_header *h,
                                    const uint8_t id[static 32], bool certified)
{
	(void)ctx;
	(void)h;
	(void)id;
	*why = ST_PROOF;
	assert_true(certified);
	return verdict;
}

static enum status put(void *ctx, const struct block_header *h, const uint8_t id[static 32],
                       const uint8_t *body, size_t len)
{
	(void)ctx;
	(void)h;
	(void)id;
	(void)body;
	(void)len;
	return ST_OK;
}

static enum status committed(void *ctx, uint8_t id[static 32], uint64_t height)
{
	(void)ctx;
	(void)id;
	(void)height;
	return ST_NOT_FOUND;
}

/* --- one call --------------------------------------------------------------------------------- */

static struct engine_config config(const char *program)
{
	static const uint8_t seeds[2 * COMET_SEED_BYTES] = { 1 };

	return (struct engine_config){
		/* amnesia: the vote log was lost. */
		.kind = "cometbft", .folder = scratch_folder(), .committee = committee, .delta_ms = 100,
		.batch_min = 1, .verify = accept_signature,
		.app = { .pending = get_pending, .check = check, .put = put, .committed = committed },
		.signer = { .past = past, .open = open_votes, .has_amnesia = forgot, .sign = sign,
		            .guard = guard },
		.node = {
			.now_ms = now_ms, .wall_s = wall_s, .send = on_send, .deliver = deliver, .tip = newest,
		},
		.outside = { .manifest = manifest, .program = program, .bind = "*", .secret = seeds },
	};
}

static enum status answered(struct abci_response *out, const struct abci_request *request)
{
	enum status st = ST_AGAIN;

	caller_ask(&caller, request);
	for (int i = 0; i < TURNS && st == ST_AGAIN; i++) {
		(void)!engine_tick(engine);
		st = caller_receive(&caller, out);
	}
	return st;
}

/* Is this block accepted, in a proposal of this minute? */
static bool accepts(const struct block_header *h, uint32_t minute)
{
	uint8_t bytes[BLOCK_HEADER_BYTES];
	struct abci_request r = {
		.kind = ABCI_PROCESS_PROPOSAL, .height = 2, .time_s = minute * 60LL, .txs = 1,
		.tx = { bytes, sizeof(bytes) },
	};
	struct abci_response answer;

	block_header_encode(bytes, h);
	assert_int_equal(answered(&answer, &r), ST_OK);
	return answer.accept;
}

/* --- tests ------------------------------------------------------------------------------------ */

static void a_proposal_ahead_of_the_clock_gets_no_vote(void **state)
{
	verdict = CONSENSUS_VALID;
	clock_s -= 61;
	assert_false(accepts(&next, NOW_MIN));
	clock_s += 1;
	assert_true(accepts(&next, NOW_MIN));
	clock_s += 60;
}

static void only_a_valid_block_is_accepted(void **state)
{
	struct block_header h = next;

	verdict = CONSENSUS_VALID;
	assert_true(accepts(&next, NOW_MIN));
	assert_false(accepts(&next, NOW_MIN + 1));
	h.proposer = (uint8_t)((h.proposer + 1) % committee.n);
	assert_false(accepts(&h, NOW_MIN));
	h = next;
	h.view = 2;
	h.proposer = committee_leader(&committee, h.view);
	assert_false(accepts(&h, NOW_MIN));
	h = next;
	h.parent[0] ^= 1;
	assert_false(accepts(&h, NOW_MIN));
	h = next;
	h.election_id[0] ^= 1;
	assert_false(accepts(&h, NOW_MIN));
	verdict = CONSENSUS_INVALID;
	assert_false(accepts(&next, NOW_MIN));
	verdict = CONSENSUS_VALID;
	assert_true(accepts(&next, NOW_MIN));
}

static void a_wakeup_is_accepted_while_work_is_pending(void **state)
{
	static const uint8_t wakeup[8];
	const struct abci_request r = { .kind = ABCI_CHECK_TX, .tx = { wakeup, sizeof(wakeup) } };
	struct abci_response answer;

	pending = (struct consensus_pending){ .count = 0 };
	assert_int_equal(answered(&answer, &r), ST_OK);
	assert_int_not_equal(answer.code, 0);
	pending = (struct consensus_pending){ .count = 1 };
	assert_int_equal(answered(&answer, &r), ST_OK);
	assert_int_equal(answer.code, 0);
}

static uint32_t filter(const char *id)
{
	char path[100];
	struct abci_request r = { .kind = ABCI_QUERY, .text = { (const uint8_t *)path, 0 } };
	struct abci_response answer;

	r.text.len = (size_t)snprintf(path, sizeof(path), "/p2p/filter/id/%s", id);
	assert_int_equal(answered(&answer, &r), ST_OK);
	return answer.code;
}

static void nodes_of_the_election_may_connect_and_nobody_else(void **state)
{
	char id[HOME_ID_CHARS];

	home_id(id, &manifest->trustees[2]);
	assert_int_equal(filter(id), 0);
	id[0] = id[0] == 'a' ? 'b' : 'a';
	assert_int_not_equal(filter(id), 0);
	assert_int_not_equal(filter(""), 0);
}

static void the_chain_of_another_election_ends_the_node(void **state)
{
	struct comet *c = comet_of(engine);
	struct abci_request r = { .kind = ABCI_INIT_CHAIN, .validators = committee.n, .height = 1 };
	struct abci_response answer;
	char chain[HOME_CHAIN_CHARS];

	home_chain(chain, c);
	r.text = (struct abci_bytes){ (const uint8_t *)chain, strlen(chain) };
	for (uint32_t i = 0; i < committee.n; i++) {
		r.validator[i].power = 1;
		memcpy(r.validator[i].key, manifest->trustees[i].vote_key, ABCI_KEY_BYTES);
	}
	assert_int_equal(answered(&answer, &r), ST_OK);
	r.validator[3].key[0] ^= 1;
	assert_int_not_equal(answered(&answer, &r), ST_OK);
	assert_int_equal(engine_tick(engine), ST_ELECTION);
}

static void receive_vote(uint8_t node, const struct block_header *h)
{
	struct vote v = { .type = VOTE_FINALIZE, .view = h->view, .signer = node };
	uint8_t bytes[2 + VOTE_BYTES];
	struct writer w;
	enum status use;
	size_t len;

	block_id(v.block, h);
	writer_init(&w, bytes, sizeof(bytes));
	wire_kind_write(&w, WIRE_VOTE);
	writer_u8(&w, 1);
	vote_write(&w, &v);
	must_ok(writer_end(&w, &len));
	must_ok(engine_message(engine, &use, node, bytes, len));
	assert_int_equal(use, ST_OK);
}

/* Other nodes may need the vote that made the block final here. */
static void the_deciding_vote_is_still_broadcast(void **state)
{
	const struct block_header before = tip;
	uint8_t bytes[BLOCK_HEADER_BYTES];
	struct abci_request r = {
		.kind = ABCI_FINALIZE_BLOCK, .height = 2, .time_s = NOW_MIN * 60LL, .txs = 1,
		.tx = { bytes, sizeof(bytes) },
	};
	struct abci_response answer;

	verdict = CONSENSUS_VALID;
	has_voted = false;
	receive_vote(1, &next);
	receive_vote(2, &next);
	block_header_encode(bytes, &next);
	assert_int_equal(answered(&answer, &r), ST_OK);
	r.kind = ABCI_COMMIT;
	assert_int_equal(answered(&answer, &r), ST_OK);
	assert_int_equal(tip.height, next.height);
	assert_true(has_voted);
	tip = before;
}

static void without_the_program_a_node_does_not_start(void **state)
{
	struct engine_config cfg = config("/nowhere/cometbft");
	struct engine *none;
	struct fault fault = { 0 };

	assert_int_equal(engine_open(&none, &cfg, &fault), ST_NOT_FOUND);
	assert_non_null(strstr(fault.what, "/nowhere/cometbft"));
	assert_null(none);
	cfg.kind = "other";
	assert_int_equal(engine_open(&none, &cfg, &fault), ST_VERSION);
}

/* --- setup and teardown ----------------------------------------------------------------------- */

static int begin(void **state)
{
	struct engine_config cfg = config(NULL);
	struct fault fault = { 0 };

	must_ok(engine_open(&engine, &cfg, &fault));
	must(caller_open(&caller, scratch_path("cometbft/app.sock")));
	return 0;
}

static int end(void **state)
{
	caller_close(&caller);
	engine_close(engine);
	scratch_remove();
	return 0;
}

/* A node that lost its votes starts at start_min, and its clock is then corrected. Does a block
 * that was decided at decided_min let it vote again? */
static bool ends_the_guard(uint64_t start_min, uint32_t decided_min)
{
	uint8_t bytes[BLOCK_HEADER_BYTES];
	struct abci_request r = {
		.kind = ABCI_FINALIZE_BLOCK, .height = 2, .time_s = decided_min * 60LL, .txs = 1,
		.tx = { bytes, sizeof(bytes) },
	};
	struct abci_response answer;
	void *state = NULL;

	has_forgotten = true;
	has_guarded = false;
	verdict = CONSENSUS_VALID;
	clock_s = start_min * 60;
	(void)begin(&state);
	clock_s = NOW_MIN * 60ULL;
	block_header_encode(bytes, &next);
	assert_int_equal(answered(&answer, &r), ST_OK);
	r.kind = ABCI_COMMIT;
	assert_int_equal(answered(&answer, &r), ST_OK);
	must_ok(engine_tick(engine));
	(void)end(&state);
	has_forgotten = false;
	return has_guarded;
}

static void a_clock_that_is_set_after_the_start_decides_nothing(void **state)
{
	static const uint64_t starts[] = { NOW_MIN - 720, NOW_MIN, NOW_MIN + 1440 };

	for (size_t i = 0; i < sizeof(starts) / sizeof(starts[0]); i++) {
		assert_false(ends_the_guard(starts[i], NOW_MIN - 60));
		assert_false(ends_the_guard(starts[i], NOW_MIN + 1));   /* within the clock tolerance */
		assert_true(ends_the_guard(starts[i], NOW_MIN + 5));
		assert_false(ends_the_guard(starts[i], NOW_MIN + 60));  /* the clock is wrong still */
	}
}

static void make_chain(void)
{
	struct sign_secret secret;

	parties_make(&people, 4, 1);
	for (size_t i = 0; i < 4; i++) {
		people.party[i].draft.has_engine_keys = true;
		sign_keygen(&secret, people.party[i].draft.vote_key);
		sign_keygen(&secret, people.party[i].draft.peer_key);
		parties_remake(&people, i);
	}
	manifest = parties_manifest(&people, DEFINITION);
	must_ok(manifest_committee(&committee, manifest));
	tip = (struct block_header){ .version = BLOCK_VERSION, .time_min = NOW_MIN - 5, .log_size = 1 };
	memcpy(tip.election_id, manifest->election_id, sizeof(tip.election_id));
	next = tip;
	next.height = next.view = 1;
	next.time_min = NOW_MIN;
	next.proposer = committee_leader(&committee, 1);
	block_id(next.parent, &tip);
	block_body_hash(next.body_hash, NULL, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(only_a_valid_block_is_accepted, begin, end),
		cmocka_unit_test_setup_teardown(a_proposal_ahead_of_the_clock_gets_no_vote, begin, end),
		cmocka_unit_test_setup_teardown(a_wakeup_is_accepted_while_work_is_pending, begin, end),
		cmocka_unit_test_setup_teardown(nodes_of_the_election_may_connect_and_nobody_else, begin,
		                                end),
		cmocka_unit_test_setup_teardown(the_chain_of_another_election_ends_the_node, begin, end),
		cmocka_unit_test(a_clock_that_is_set_after_the_start_decides_nothing),
		cmocka_unit_test_setup_teardown(the_deciding_vote_is_still_broadcast, begin,
		                                end),
		cmocka_unit_test(without_the_program_a_node_does_not_start),
	};
	int failed;

	must_ok(crypto_init());
	make_chain();
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	manifest_free(manifest);
	scratch_remove();
	return failed;
}
