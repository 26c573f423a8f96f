/*
 * test_abci.c: our ABCI decoder and encoder agree with messages from CometBFT's own encoder
 * (tests/vectors/abci.go).
 */
#include "tally-server/engine/comet/abci.h"
#include "tally-server/engine/comet/abci_field.h"
#include "tests/unit/lib/hex.h"
#include "tests/unit/lib/test.h"
#include "tests/vectors/abci.h"

#include <string.h>

enum { FRAME = 512 };

static const uint8_t WHO[ABCI_ADDRESS_BYTES] = { 7, 7, 7, 7, 7, 7, 7, 7, 7, 7,
                                                 7, 7, 7, 7, 7, 7, 7, 7, 7, 7 };
static const int64_t WHEN = 1798761600;

static const char *const ASKED[] = {
	ASK_ECHO, ASK_FLUSH, ASK_INFO, ASK_INIT_CHAIN, ASK_QUERY, ASK_CHECK_TX, ASK_RECHECK_TX,
	ASK_COMMIT, ASK_OFFER_SNAPSHOT, ASK_PREPARE, ASK_PROCESS, ASK_FINALIZE,
};

enum { ASKED_COUNT = sizeof(ASKED) / sizeof(ASKED[0]) };

/* The frame, and where its message begins. */
static size_t message(uint8_t frame[static FRAME], size_t *len, const char *hex)
{
	size_t used, whole = hex_bytes(frame, FRAME, hex);

	assert_int_equal(abci_length_read(frame, whole, &used, len, FRAME), ST_OK);
	assert_int_equal(used + *len, whole);
	return used;
}

static struct abci_request read_request(const char *hex)
{
	static uint8_t frame[FRAME];
	struct abci_request r;
	size_t len, at = message(frame, &len, hex);

	assert_int_equal(abci_request_read(&r, frame + at, len), ST_OK);
	return r;
}

static void assert_bytes(const struct abci_bytes *b, const char *text)
{
	assert_int_equal(b->len, strlen(text));
	if (b->len > 0)
		assert_memory_equal(b->at, text, b->len);
}

/* --- requests --------------------------------------------------------------------------------- */

static void block_requests_are_decoded(void **state)
{
	static const struct {
		const char *hex, *tx;
		enum abci_kind kind;
		int64_t height, room;
		uint32_t txs;
	} CASES[] = {
		{ ASK_PREPARE, "bell", ABCI_PREPARE_PROPOSAL, 12, 2000000, 2 },
		{ ASK_PROCESS, "block", ABCI_PROCESS_PROPOSAL, 300, 0, 1 },
		{ ASK_FINALIZE, "", ABCI_FINALIZE_BLOCK, (int64_t)1 << 40, 0, 0 },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct abci_request r = read_request(CASES[i].hex);

		assert_int_equal(r.kind, CASES[i].kind);
		assert_int_equal(r.height, CASES[i].height);
		assert_int_equal(r.max_tx_bytes, CASES[i].room);
		assert_int_equal(r.txs, CASES[i].txs);
		assert_int_equal(r.time_s, WHEN);
		assert_bytes(&r.tx, CASES[i].tx);
		assert_int_equal(r.proposer.len, sizeof(WHO));
		assert_memory_equal(r.proposer.at, WHO, sizeof(WHO));
	}
}

static void init_chain_is_decoded_without_foreign_key_types(void **state)
{
	struct abci_request r = read_request(ASK_INIT_CHAIN);
	uint8_t key[ABCI_KEY_BYTES];

	assert_int_equal(r.kind, ABCI_INIT_CHAIN);
	assert_bytes(&r.text, "kalpis");
	assert_int_equal(r.height, 1);
	assert_int_equal(r.time_s, WHEN);
	assert_int_equal(r.validators, 2);
	memset(key, 0xaa, sizeof(key));
	assert_memory_equal(r.validator[0].key, key, sizeof(key));
	assert_int_equal(r.validator[0].power, 10);
	memset(key, 0, sizeof(key));
	assert_memory_equal(r.validator[1].key, key, sizeof(key));
	assert_int_equal(r.validator[1].power, 300);
}

static void short_requests_are_decoded(void **state)
{
	struct abci_request r = read_request(ASK_ECHO);

	assert_int_equal(r.kind, ABCI_ECHO);
	assert_bytes(&r.text, "hello");
	r = read_request(ASK_QUERY);
	assert_int_equal(r.kind, ABCI_QUERY);
	assert_bytes(&r.text, "/p2p/filter/id/0a0b");
	r = read_request(ASK_CHECK_TX);
	assert_int_equal(r.kind, ABCI_CHECK_TX);
	assert_bytes(&r.tx, "bell");
	assert_false(r.is_recheck);
	assert_true(read_request(ASK_RECHECK_TX).is_recheck);
	assert_int_equal(read_request(ASK_FLUSH).kind, ABCI_FLUSH);
	assert_int_equal(read_request(ASK_INFO).kind, ABCI_INFO);
	assert_int_equal(read_request(ASK_COMMIT).kind, ABCI_COMMIT);
	assert_int_equal(read_request(ASK_OFFER_SNAPSHOT).kind, ABCI_OFFER_SNAPSHOT);
}

static void truncated_or_extended_requests_are_refused(void **state)
{
	static const struct abci_request nothing;
	struct abci_request r;
	uint8_t frame[FRAME + 1];
	size_t len;

	for (size_t i = 0; i < ASKED_COUNT; i++) {
		size_t at = message(frame, &len, ASKED[i]);

		for (size_t cut = 0; cut < len; cut++) {
			assert_int_equal(abci_request_read(&r, frame + at, cut), ST_FORMAT);
			assert_memory_equal(&r, &nothing, sizeof(r));
		}
		frame[at + len] = 0;
		assert_int_equal(abci_request_read(&r, frame + at, len + 1), ST_FORMAT);
		assert_int_equal(abci_request_read(&r, frame + at, len), ST_OK);
	}
}

static void non_canonical_encodings_are_refused(void **state)
{
	static const char *const GOOD[] = {
		"42060a0462656c6c",       /* CHECK_TX with a tx */
		"42080a0462656c6c1001",   /* the same, RECHECK */
		"42090a0462656c6c980601", /* an unknown field, which is skipped */
		"9a0100",                 /* VERIFY_VOTE_EXTENSION, a key of two bytes */
	};
	static const char *const BAD[] = {
		"22020800",               /* no kind has the number 4 */
		"aa0100",                 /* nor 21 */
		"0200",                   /* nor 0 */
		"4001",                   /* CHECK_TX as a number */
		"42070a840062656c6c",     /* an overlong length */
		"42090a0462656c6c108100", /* an overlong number */
		"42080a0462656c6c1000",   /* a zero, written out */
		"42080a0462656c6c1002",   /* an unknown check type */
		"42080a0462656c6c1200",   /* the type as bytes */
		"42080a0462656c6c1a01",   /* bytes beyond the end */
		"420810010a0462656c6c",   /* fields in falling order */
		"420c0a0462656c6c0a0462656c6c",       /* a transaction twice */
		"420a0a0462656c6c10011001",           /* a type twice */
		"42070a0462656c6c0d",     /* a key without its field */
		"420b0a0462656c6c1d00000001",         /* a fixed-width field, unused in ABCI */
		"42020a00",               /* an empty text, written out */
		"42060862656c6c00",       /* a transaction as a number */
		"7a1028ffffffffffffffffffff01",       /* more than 64 bits */
		"82010b28ffffffffffffffffff01",       /* a height below zero */
		"82010b28ffffffffffffffffff7f",       /* and beyond 64 bits */
	};
	struct abci_request r;
	uint8_t bytes[FRAME];

	for (size_t i = 0; i < sizeof(GOOD) / sizeof(GOOD[0]); i++)
		assert_int_equal(abci_request_read(&r, bytes, hex_bytes(bytes, FRAME, GOOD[i])), ST_OK);
	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++)
		if (abci_request_read(&r, bytes, hex_bytes(bytes, FRAME, BAD[i])) != ST_FORMAT)
			fail_msg("accepted: %s", BAD[i]);
}

static void more_validators_than_there_is_room_for_are_counted(void **state)
{
	uint8_t bytes[FRAME];
	struct abci_request r;
	struct writer w;
	size_t begun;

	writer_init(&w, bytes, sizeof(bytes));
	begun = abci_begin(&w, ABCI_INIT_CHAIN);
	for (unsigned int i = 0; i < ABCI_VALIDATORS_MAX + 3; i++)
		abci_put_item(&w, 4, "\x10\x05", 2);
	abci_end(&w, begun);
	assert_int_equal(abci_request_read(&r, bytes, w.pos), ST_OK);
	assert_int_equal(r.validators, ABCI_VALIDATORS_MAX + 3);
	assert_int_equal(r.validator[ABCI_VALIDATORS_MAX - 1].power, 5);
}

static void a_length_prefix_is_awaited_and_bounded(void **state)
{
	static const uint8_t bytes[] = { 0x80, 0x01, 0x80, 0x00 };
	size_t used = 0, len = 0;

	assert_int_equal(abci_length_read(bytes, 0, &used, &len, 128), ST_AGAIN);
	assert_int_equal(abci_length_read(bytes, 1, &used, &len, 128), ST_AGAIN);
	assert_int_equal(abci_length_read(bytes, 4, &used, &len, 127), ST_FORMAT);
	assert_int_equal(abci_length_read(bytes + 2, 2, &used, &len, 128), ST_FORMAT);
	assert_int_equal(used + len, 0);
	assert_int_equal(abci_length_read(bytes, 4, &used, &len, 128), ST_OK);
	assert_int_equal(used, 2);
	assert_int_equal(len, 128);
}

/* --- responses -------------------------------------------------------------------------------- */

static void assert_written(const struct abci_response *r, const char *hex)
{
	uint8_t right[FRAME], frame[FRAME];
	size_t len = 0, right_len = hex_bytes(right, sizeof(right), hex);

	for (size_t cap = 0; cap < right_len; cap++)
		assert_int_equal(abci_response_write(frame, cap, &len, r), ST_LIMIT);
	assert_int_equal(abci_response_write(frame, right_len, &len, r), ST_OK);
	assert_int_equal(len, right_len);
	assert_memory_equal(frame, right, len);
}

static void every_answer_is_what_cometbft_itself_would_write(void **state)
{
	uint8_t block[200];
	const struct abci_bytes hash = { (const uint8_t *)"hash", 4 };
	const struct {
		const char *hex;
		struct abci_response r;
	} CASES[] = {
		{ SAY_ERROR, { .kind = ABCI_COMMIT, .error = "why" } },
		{ SAY_ECHO, { .kind = ABCI_ECHO, .text = { (const uint8_t *)"hello", 5 } } },
		{ SAY_FLUSH, { .kind = ABCI_FLUSH } },
		{ SAY_INFO, { .kind = ABCI_INFO, .height = 300, .app_hash = hash } },
		{ SAY_INIT_CHAIN, { .kind = ABCI_INIT_CHAIN, .app_hash = hash } },
		{ SAY_QUERY, { .kind = ABCI_QUERY, .code = 1 } },
		{ SAY_CHECK_TX, { .kind = ABCI_CHECK_TX, .code = 2 } },
		{ SAY_COMMIT, { .kind = ABCI_COMMIT } },
		{ SAY_LIST_SNAPSHOTS, { .kind = ABCI_LIST_SNAPSHOTS } },
		{ SAY_OFFER_SNAPSHOT, { .kind = ABCI_OFFER_SNAPSHOT } },
		{ SAY_LOAD_SNAPSHOT_CHUNK, { .kind = ABCI_LOAD_SNAPSHOT_CHUNK } },
		{ SAY_APPLY_SNAPSHOT_CHUNK, { .kind = ABCI_APPLY_SNAPSHOT_CHUNK } },
		{ SAY_PREPARE, { .kind = ABCI_PREPARE_PROPOSAL, .tx = { block, sizeof(block) } } },
		{ SAY_PREPARE_EMPTY, { .kind = ABCI_PREPARE_PROPOSAL } },
		{ SAY_ACCEPT, { .kind = ABCI_PROCESS_PROPOSAL, .accept = true } },
		{ SAY_REJECT, { .kind = ABCI_PROCESS_PROPOSAL } },
		{ SAY_EXTEND_VOTE, { .kind = ABCI_EXTEND_VOTE } },
		{ SAY_VERIFY_VOTE, { .kind = ABCI_VERIFY_VOTE_EXTENSION } },
		{ SAY_FINALIZE, { .kind = ABCI_FINALIZE_BLOCK, .txs = 2, .app_hash = hash } },
	};

	memset(block, 0xbb, sizeof(block));
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		assert_written(&CASES[i].r, CASES[i].hex);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(block_requests_are_decoded),
		cmocka_unit_test(init_chain_is_decoded_without_foreign_key_types),
		cmocka_unit_test(short_requests_are_decoded),
		cmocka_unit_test(truncated_or_extended_requests_are_refused),
		cmocka_unit_test(non_canonical_encodings_are_refused),
		cmocka_unit_test(more_validators_than_there_is_room_for_are_counted),
		cmocka_unit_test(a_length_prefix_is_awaited_and_bounded),
		cmocka_unit_test(every_answer_is_what_cometbft_itself_would_write),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
