/*
 * test_engine_start.c: the embedded engine starts with its log ahead of the store. An unwritable
 * store is a transient error, and must not be mistaken for lost data ("amnesia").
 */
#include "tally-server/consensus/consensus.h"
#include "tally-server/engine/engine_impl.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <string.h>
#include <unistd.h>

static const struct block_header genesis = { .version = BLOCK_VERSION };
static struct committee committee;
static enum status store_says;
static bool has_forgotten;

/* --- signer and store ------------------------------------------------------------------------- */

static enum status past(void *ctx, struct engine_past *out, struct fault *fault)
{
	(void)ctx;
	(void)fault;
	*out = (struct engine_past){ .known = true, .log_instance = 1 };
	return ST_OK;
}

static enum status open_votes(void *ctx, bool create, uint64_t log_instance, struct fault *fault)
{
	(void)ctx;
	(void)create;
	(void)log_instance;
	(void)fault;
	return ST_OK;
}

static bool has_amnesia(void *ctx)
{
	(void)ctx;
	return has_forgotten;
}

/* Records the call, and fails so that the start goes no further. */
static enum status set_amnesia(void *ctx)
{
	(void)ctx;
	has_forgotten = true;
	return ST_IO;
}

static const struct block_header *tip(void *ctx)
{
	(void)ctx;
	return &genesis;
}

static enum status restore(void *ctx, const uint8_t id[static 32], const struct certificate *own,
                           struct fault *fault)
{
	(void)ctx;
	(void)id;
	(void)own;
	return fault_set(fault, store_says, "the store is in use");
}

/* --- the log ---------------------------------------------------------------------------------- */

static void owner_of(uint8_t owner[static WAL_OWNER_BYTES])
{
	wal_owner_node(owner, "wal.log", committee.election_id, 0);
}

/* Writes a log in which block 1 is final. */
static void write_log(void)
{
	uint8_t owner[WAL_OWNER_BYTES], commit[1 + 8 + 32 + 1] = { CONSENSUS_RECORD_COMMIT };
	struct wal_report report;
	struct wal *log;

	commit[8] = 1;
	owner_of(owner);
	must_ok(wal_create(scratch_path("wal.log"), owner));
	must_ok(wal_open(&log, &report, scratch_path("wal.log"), owner, NULL));
	must_ok(wal_append(log, ENGINE_RECORD, commit, sizeof(commit)));
	must_ok(wal_sync(log));
	wal_close(log);
}

static bool log_has_amnesia(void)
{
	uint8_t owner[WAL_OWNER_BYTES];
	struct wal_report report;
	struct wal *log;
	bool has;

	owner_of(owner);
	must_ok(wal_open(&log, &report, scratch_path("wal.log"), owner, NULL));
	has = wal_has_amnesia(log);
	wal_close(log);
	return has;
}

/* --- tests ------------------------------------------------------------------------------------ */

static void an_unwritable_store_is_not_amnesia(void **state)
{
	static const enum status TROUBLE[] = { ST_IO, ST_NO_MEMORY, ST_AGAIN, ST_DENIED };
	const struct engine_config cfg = {
		.kind = "kalpis", .folder = scratch_folder(), .committee = committee, .batch_min = 1,
		.views = CONSENSUS_VIEWS, .verify = vote_verify_ed25519,
		.signer = { .past = past, .open = open_votes, .has_amnesia = has_amnesia,
		            .set_amnesia = set_amnesia },
		.node = { .tip = tip, .restore = restore },
	};
	struct fault fault = { 0 };
	struct engine *e;

	write_log();
	for (size_t i = 0; i < sizeof(TROUBLE) / sizeof(TROUBLE[0]); i++) {
		store_says = TROUBLE[i];
		assert_int_equal(engine_open(&e, &cfg, &fault), store_says);
		assert_string_equal(fault.what, "the store is in use");
		assert_false(has_forgotten);
		assert_false(log_has_amnesia());
	}
	store_says = ST_PARENT;   /* not a transient error */
	assert_int_equal(engine_open(&e, &cfg, &fault), ST_IO);
	assert_true(has_forgotten);
	assert_true(log_has_amnesia());
}

/* --- one node alone --------------------------------------------------------------------------- */

static bool remembers(void *ctx)
{
	(void)ctx;
	return false;
}

static enum status has_vote(void *ctx, bool *has, const struct vote *v)
{
	(void)ctx;
	(void)v;
	*has = true;
	return ST_OK;
}

static enum status no_votes(void *ctx, engine_vote_fn *each, void *to)
{
	(void)ctx;
	(void)each;
	(void)to;
	return ST_OK;
}

static enum status no_block(void *ctx, struct block_header *header, const uint8_t **body,
                            size_t *body_len, const uint8_t id[static 32])
{
	(void)ctx;
	(void)header;
	(void)body;
	(void)body_len;
	(void)id;
	return ST_NOT_FOUND;
}

static void nothing_waits(void *ctx, struct consensus_pending *out, const uint8_t parent[static 32])
{
	(void)ctx;
	(void)parent;
	*out = (struct consensus_pending){ .count = 0 };
}

static enum status build_none(void *ctx, struct block_header *header, const uint8_t **body,
                              size_t *body_len, const struct block_header *parent,
                              const uint8_t parent_id[static 32],
                              const struct consensus_limits *limits)
{
	(void)ctx;
	(void)header;
	(void)body;
	(void)body_len;
	(void)parent;
	(void)parent_id;
	(void)limits;
	return ST_AGAIN;
}

static enum consensus_verdict check_none(void *ctx, enum status *why,
                                         const struct block_header *header,
                                         const uint8_t id[static 32], bool certified)
{
	(void)ctx;
	(void)why;
	(void)header;
	(void)id;
	(void)certified;
	return CONSENSUS_WAIT;
}

static enum status put_none(void *ctx, const struct block_header *header,
                            const uint8_t id[static 32], const uint8_t *body, size_t body_len)
{
	(void)ctx;
	(void)header;
	(void)id;
	(void)body;
	(void)body_len;
	return ST_OK;
}

static enum status not_committed(void *ctx, uint8_t id[static 32], uint64_t height)
{
	(void)ctx;
	(void)id;
	(void)height;
	return ST_NOT_FOUND;
}

static enum status no_certificate(void *ctx, uint64_t *height, struct certificate *cert,
                                  uint64_t from, uint64_t to)
{
	(void)ctx;
	(void)height;
	(void)cert;
	(void)from;
	(void)to;
	return ST_NOT_FOUND;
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

/* What is left of a log that was compacted: the newest block is final. */
static void write_compacted(uint64_t view)
{
	struct certificate cert = { .type = VOTE_FINALIZE, .view = view, .signers = 1, .block = { 3 } };
	uint8_t owner[WAL_OWNER_BYTES], record[1 + CERTIFICATE_BYTES_MAX];
	struct wal_report report;
	struct writer w;
	struct wal *log;

	writer_init(&w, record, sizeof(record));
	writer_u8(&w, CONSENSUS_RECORD_CERTIFICATE);
	certificate_write(&w, &cert);
	owner_of(owner);
	must_ok(wal_create(scratch_path("wal.log"), owner));
	must_ok(wal_open(&log, &report, scratch_path("wal.log"), owner, NULL));
	must_ok(wal_append(log, ENGINE_RECORD, record, w.pos));
	must_ok(wal_sync(log));
	wal_close(log);
}

/* Its chain.db was damaged and moved aside, and it has no peer to fetch the chain from. */
static void a_single_node_that_lost_final_blocks_does_not_start(void **state)
{
	static const uint8_t key[1][32] = { { 0 } };
	struct engine_config cfg = {
		.kind = "kalpis", .folder = scratch_folder(), .batch_min = 1, .views = CONSENSUS_VIEWS,
		.verify = accept_signature, .delta_ms = 100,
		.app = { .pending = nothing_waits, .build = build_none, .check = check_none,
		         .put = put_none, .get = no_block, .committed = not_committed,
		         .certified = no_certificate },
		.signer = { .past = past, .open = open_votes, .has_amnesia = remembers,
		            .set_amnesia = set_amnesia, .has = has_vote, .replay = no_votes },
		.node = { .tip = tip, .restore = restore },
	};
	struct fault fault = { 0 };
	struct engine *e;

	must_ok(committee_init(&cfg.committee, 1, genesis.election_id, NULL, key));
	(void)unlink(scratch_path("wal.log"));
	committee = cfg.committee;
	write_compacted(9);
	assert_int_equal(engine_open(&e, &cfg, &fault), ST_INCOMPLETE);
	assert_non_null(strstr(fault.why, "one node"));
}

int main(void)
{
	static const uint8_t keys[4][32] = { { 0 } };
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unwritable_store_is_not_amnesia),
		cmocka_unit_test(a_single_node_that_lost_final_blocks_does_not_start),
	};
	int failed;

	must_ok(committee_init(&committee, 4, (const uint8_t[32]){ 7 }, NULL, keys));
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	scratch_remove();
	return failed;
}
