/*
 * test_consensus_slow.c: rules R10 and R11 of consensus.md over slow links.
 *
 * In the first test, one replica catches up. Each peer has a limited uplink, sends chunks in order,
 * and drops requests while eight are waiting. A block counts as 256 KiB.
 *
 * The second test simulates whole committees with slow uplinks.
 */
#include "tests/sim/bench.h"

#include "crypto/mem.h"
#include "tests/unit/lib/test.h"

#include <string.h>

enum { BLOCKS = 120, BLOCK = 256 << 10, STEP_MS = 20, WAITING_MAX = 8, STATUS_MS = 5000 };

struct answer {
	uint64_t at;
	uint64_t height;
	uint64_t count;
};

/* What a peer still has to send. */
struct uplink {
	struct answer waiting[WAITING_MAX];
	unsigned int len;
	uint64_t free_at;
};

struct peers {
	struct uplink uplink[LIMIT_TRUSTEES];
	struct made chain[BLOCKS];   /* made: a block with its body */
	struct certificate newest;
	uint64_t block_ms;                    /* time to send one block */
	uint16_t signers;
};

static void chunk_send(struct bench *b, const struct peers *p, uint8_t from,
                       const struct answer *a)
{
	const struct made *first = &p->chain[a->height], *last = first + a->count - 1;
	struct certificate f = bench_cert(b, VOTE_FINALIZE, last->header.view, last, p->signers);
	static uint8_t bytes[65536];
	struct writer w;
	size_t at;

	writer_init(&w, bytes, sizeof(bytes));
	wire_sync_write(&w, &f);
	at = wire_count_begin(&w, 2);
	for (const struct made *m = first; m <= last; m++)
		wire_sync_block_write(&w, &m->header, m->body, m->body_len, true);
	wire_count_set(&w, at, 2, (unsigned int)a->count);
	(void)bench_message(b, from, bytes, w.pos);
}

static void uplinks_run(struct bench *b, struct peers *p)
{
	for (uint8_t i = 0; i + 1u < b->sim.committee.n; i++) {
		struct uplink *up = &p->uplink[i];

		while (up->len > 0 && up->waiting[0].at <= b->sim.now) {
			struct answer a = up->waiting[0];

			memmove(up->waiting, up->waiting + 1, --up->len * sizeof(a));
			chunk_send(b, p, i, &a);
		}
	}
}

/* Queues the answer to a SYNC_REQ, which has the replica's height and a limit in bytes. */
static void request_take(const struct bench *b, struct peers *p, const struct sent *s)
{
	struct uplink *up = &p->uplink[s->to];
	struct answer a = { 0 };
	struct reader r;
	struct wire_sync_req req;

	reader_init(&r, s->bytes + 1, s->len - 1);
	assert_int_equal(wire_sync_req_read(&r, &req), ST_OK);
	if (up->len == WAITING_MAX || req.height >= BLOCKS)
		return;
	a.height = req.height;
	a.count = req.bytes_max / (BLOCK + BLOCK_HEADER_BYTES + 5);
	a.count = a.count < 1 ? 1 : a.count;
	a.count = a.count > BLOCKS - a.height ? BLOCKS - a.height : a.count;
	up->free_at = (up->free_at > b->sim.now ? up->free_at : b->sim.now) + a.count * p->block_ms;
	a.at = up->free_at;
	up->waiting[up->len++] = a;
}

/* How long it takes, in hundredths of the time that one peer needs to send each block once. */
static uint64_t catch_up(unsigned int n, unsigned int mbit)
{
	struct bench *b = bench_new(n, (uint8_t)(n - 1));   /* bench: one replica under test */
	static struct peers p;
	uint64_t begun, least;

	memset(&p, 0, sizeof(p));
	bench_up(b);
	p.block_ms = (uint64_t)BLOCK * 8 / mbit / 1000;
	p.signers = (uint16_t)((1u << b->sim.committee.q) - 1);
	least = BLOCKS * p.block_ms;
	for (unsigned int i = 0; i < BLOCKS; i++)
		p.chain[i] = bench_block(b, i + 1, i > 0 ? &p.chain[i - 1] : NULL, (int)i);
	p.newest = bench_cert(b, VOTE_FINALIZE, BLOCKS, &p.chain[BLOCKS - 1], p.signers);
	begun = b->sim.now;
	while (bench_info(b).height < BLOCKS && b->sim.now - begun < 20 * least) {
		bench_clear(b);
		for (uint8_t i = 0; (b->sim.now - begun) % STATUS_MS < STEP_MS && i + 1u < n; i++)
			(void)bench_send_status(b, i, BLOCKS + 1, BLOCKS, &p.newest);
		bench_wait(b, STEP_MS);
		uplinks_run(b, &p);
		for (size_t i = 0; i < b->sent_len; i++)
			if (b->sent[i].kind == WIRE_SYNC_REQ)
				request_take(b, &p, &b->sent[i]);
	}
	least = (b->sim.now - begun) * 100 / least;
	bench_free(b);
	return least;
}

static void catching_up_is_as_fast_as_the_links_allow(void **state)
{
	static const unsigned int MBIT[] = { 50, 15, 10, 5, 2 };

	for (size_t i = 0; i < sizeof(MBIT) / sizeof(MBIT[0]); i++) {
		uint64_t four = catch_up(4, MBIT[i]), thirteen = catch_up(13, MBIT[i]);

		print_message("%u Mbit/s: %u %% and, with 13 nodes, %u %% of the time\n", MBIT[i],
		              (unsigned int)four, (unsigned int)thirteen);
		assert_in_range(four, 1, 150);
		assert_in_range(thirteen, 1, 150);
	}
}

/*
 * 240 items wait, 7.5 MiB, all nodes are honest and up, and each has an uplink of its own.  How
 * long it takes until all are final, in hundredths of the time that one uplink needs for them.
 */
static uint64_t order_all(unsigned int n, unsigned int mbit, struct sim_result *r)
{
	struct sim_options o = {
		.n = n, .expect_liveness = true, .gossip_again = true, .delay_max_ms = 8,
		.items = 240, .batch_min = 1, .batch_wait_ms = 100, .chaos_ms = 400,
		.uplink_kbit = 1000 * mbit,
	};
	uint64_t least = 240ull * 8 * SIM_BODY_SCALE * 8 * (n - 1) / o.uplink_kbit;

	sim_run(r, &o, 7, NULL);
	return r->healed_ms * 100 / least;
}

static void full_blocks_pass_slow_uplinks(void **state)
{
	static const unsigned int MBIT[] = { 1000, 100, 50, 25 };

	for (unsigned int n = 4; n <= 13; n += 9)
		for (size_t i = 0; i < sizeof(MBIT) / sizeof(MBIT[0]); i++) {
			struct sim_result r;
			uint64_t pct = order_all(n, MBIT[i], &r);

			print_message("%u nodes, %u Mbit/s: %u %% of the time, %u of %u views without a "
			              "block\n", n, MBIT[i], (unsigned int)pct,
			              (unsigned int)r.nullified, (unsigned int)r.view);
			assert_false(r.failed);
			assert_in_range(pct, 1, 110);
			assert_in_range(4 * r.nullified, 0, r.view);
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(catching_up_is_as_fast_as_the_links_allow),
		cmocka_unit_test(full_blocks_pass_slow_uplinks),
	};

	if (crypto_init() != ST_OK)
		return 70;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
