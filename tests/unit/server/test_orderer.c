/*
 * test_orderer.c: our fake CometBFT (orderer.h) obeys the same protocol as the real one
 * (test_cometbft.c), even when it or its applications crash.
 */
#include "tests/unit/lib/orderer.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/scribe.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NODES = 4, TURNS_MAX = 200000, GAMES = 10 };

static struct scribe scribe[NODES];
static struct orderer orderer;
static uint64_t now_ms;
static int folder[NODES];
static unsigned int games;          /* varies the runs, even with a fixed SEED */

static const char *home_of(size_t i)
{
	static const char *const NAMES[NODES] = { "0", "1", "2", "3" };

	return scratch_path(NAMES[i]);
}

/* --- one run ---------------------------------------------------------------------------------- */

static void begin(const char *what, size_t n)
{
	struct abci_request genesis = { .validators = (uint32_t)n, .time_s = 1000 };
	struct prng seed;

	for (size_t i = 0; i < n; i++) {
		genesis.validator[i] = (struct abci_validator){ .key = { (uint8_t)i }, .power = 1 };
		memset(&scribe[i], 0, sizeof(scribe[i]));
		scribe_wake(&scribe[i], folder[i], "app.sock");
	}
	prng_seed(&seed, what);
	seed.state += games++;
	orderer_open(&orderer, seed, &genesis);
	for (size_t i = 0; i < n; i++)
		assert_true(orderer_start(&orderer, i, home_of(i)));
}

static void finish(void)
{
	for (size_t i = 0; i < orderer.n; i++)
		scribe_sleep(&scribe[i]);
	orderer_close(&orderer);
}

/* Steps every party once, and advances the clock if all were idle. */
static void turn(void)
{
	bool any = false;

	for (size_t i = 0; i < orderer.n; i++) {
		if (scribe[i].socket != NULL)
			any = scribe_turn(&scribe[i], 0) || any;
		if (scribe[i].wrong != NULL)
			fail_msg("node %zu: %s", i, scribe[i].wrong);
	}
	any = orderer_turn(&orderer, now_ms, 1000 + (int64_t)now_ms / 1000) || any;
	if (orderer.wrong != NULL)
		fail_msg("%s", orderer.wrong);
	now_ms += any ? 1 : 100;
}

static void want(uint32_t items)
{
	for (size_t i = 0; i < orderer.n; i++) {
		scribe[i].wanted = items;
		orderer_ring(&orderer, i);
	}
}

/* Do all nodes have all items, at the same height and in the same order? */
static bool is_done(uint32_t items)
{
	for (size_t i = 0; i < orderer.n; i++)
		if (scribe[i].items < items || scribe[i].height != orderer.height)
			return false;
	for (size_t i = 1; i < orderer.n; i++)
		assert_memory_equal(scribe[i].at, scribe[0].at, sizeof(scribe[0].at));
	return true;
}

static void go_on(uint32_t items)
{
	unsigned int turns = 0;

	want(items);
	while (!is_done(items)) {
		turn();
		assert_true(++turns < TURNS_MAX);
	}
}

/* --- tests ------------------------------------------------------------------------------------ */

static void all_nodes_hear_the_same_order_and_then_it_rests(void **state)
{
	uint64_t height;

	begin("calm", NODES);
	go_on(20);
	height = orderer.height;
	assert_true(height <= 21 && orderer.rejected == 0);
	for (unsigned int i = 0; i < 1000; i++)
		turn();
	assert_int_equal(orderer.height, height);
	go_on(21);
	finish();
}

static void rounds_fail_and_proposals_come_again(void **state)
{
	begin("rounds", NODES);
	orderer.silent = 20;
	orderer.blind = 20;
	orderer.undecided = 40;
	go_on(100);
	assert_true(orderer.again > 0 && orderer.rounds > orderer.height + 10);
	finish();
}

static void fate_of(size_t i)
{
	switch (prng_below(&orderer.prng, 1000)) {
	case 0:
		orderer_stop(&orderer, i);
		break;
	case 1:
		scribe_sleep(&scribe[i]);
		scribe_wake(&scribe[i], folder[i], "app.sock");
		break;
	case 2:
		scribe_sleep(&scribe[i]);
		scribe_forget(&scribe[i]);
		scribe_wake(&scribe[i], folder[i], "app.sock");
		break;
	default:
		break;
	}
	if (orderer.node[i].stage == ORDERER_AWAY && prng_below(&orderer.prng, 20) == 0) {
		assert_true(orderer_start(&orderer, i, home_of(i)));
		orderer_ring(&orderer, i);
	}
}

/* Nodes are killed at random, with or without data loss, and restarted. */
static void nodes_end_anywhere_and_nothing_is_said_twice(void **state)
{
	uint64_t ended = 0;

	for (unsigned int game = 0; game < GAMES; game++) {
		unsigned int turns = 0;

		begin("ends", game % 2 == 0 ? NODES : 1);
		orderer.undecided = 20;
		for (want(30); !is_done(30); turn()) {
			for (size_t i = 0; i < orderer.n; i++)
				fate_of(i);
			assert_true(++turns < TURNS_MAX);
		}
		for (size_t i = 0; i < orderer.n; i++)
			ended += orderer.node[i].ended;
		finish();
	}
	assert_true(ended > GAMES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_nodes_hear_the_same_order_and_then_it_rests),
		cmocka_unit_test(rounds_fail_and_proposals_come_again),
		cmocka_unit_test(nodes_end_anywhere_and_nothing_is_said_twice),
	};
	int failed;

	for (size_t i = 0; i < NODES; i++) {
		if (mkdir(home_of(i), 0700) != 0)
			return 1;
		folder[i] = open(home_of(i), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	}
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	for (size_t i = 0; i < NODES; i++)
		(void)close(folder[i]);
	scratch_remove();
	return failed;
}
