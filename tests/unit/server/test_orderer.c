/*
 * test_orderer.c: our fake CometBFT (orderer.h) obeys the same protocol as the real one
 * (test_cometbft.c), even when it or its applications crash.
 */
#include "tests/unit/lib/orderer.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/toy_app.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NODES = 4, TURNS_MAX = 200000, RUNS = 10 };

static struct toy_app toy[NODES];
static struct orderer orderer;
static uint64_t now_ms;
static int folder[NODES];
static unsigned int runs;           /* varies the runs, even with a fixed SEED */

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
		memset(&toy[i], 0, sizeof(toy[i]));
		toy_app_start(&toy[i], folder[i], "app.sock");
	}
	prng_seed(&seed, what);
	seed.state += runs++;
	orderer_open(&orderer, seed, &genesis);
	for (size_t i = 0; i < n; i++)
		assert_true(orderer_start(&orderer, i, home_of(i)));
}

static void finish(void)
{
	for (size_t i = 0; i < orderer.n; i++)
		toy_app_stop(&toy[i]);
	orderer_close(&orderer);
}

/* Steps every party once, and advances the clock if all were idle. */
static void turn(void)
{
	bool any = false;

	for (size_t i = 0; i < orderer.n; i++) {
		if (toy[i].socket != NULL)
			any = toy_app_turn(&toy[i], 0) || any;
		if (toy[i].wrong != NULL)
			fail_msg("node %zu: %s", i, toy[i].wrong);
	}
	any = orderer_turn(&orderer, now_ms, 1000 + (int64_t)now_ms / 1000) || any;
	if (orderer.wrong != NULL)
		fail_msg("%s", orderer.wrong);
	now_ms += any ? 1 : 100;
}

static void want(uint32_t items)
{
	for (size_t i = 0; i < orderer.n; i++) {
		toy[i].wanted = items;
		orderer_wake(&orderer, i);
	}
}

/* Do all nodes have all items, at the same height and in the same order? */
static bool is_done(uint32_t items)
{
	for (size_t i = 0; i < orderer.n; i++)
		if (toy[i].items < items || toy[i].height != orderer.height)
			return false;
	for (size_t i = 1; i < orderer.n; i++)
		assert_memory_equal(toy[i].at, toy[0].at, sizeof(toy[0].at));
	return true;
}

static void run_until_done(uint32_t items)
{
	unsigned int turns = 0;

	want(items);
	while (!is_done(items)) {
		turn();
		assert_true(++turns < TURNS_MAX);
	}
}

/* --- tests ------------------------------------------------------------------------------------ */

static void all_nodes_get_the_same_order_and_go_idle(void **state)
{
	uint64_t height;

	begin("calm", NODES);
	run_until_done(20);
	height = orderer.height;
	assert_true(height <= 21 && orderer.rejected == 0);
	for (unsigned int i = 0; i < 1000; i++)
		turn();
	assert_int_equal(orderer.height, height);
	run_until_done(21);
	finish();
}

static void rounds_fail_and_proposals_come_again(void **state)
{
	begin("rounds", NODES);
	orderer.silent = 20;
	orderer.blind = 20;
	orderer.undecided = 40;
	run_until_done(100);
	assert_true(orderer.again > 0 && orderer.rounds > orderer.height + 10);
	finish();
}

static void random_failure(size_t i)
{
	switch (prng_below(&orderer.prng, 1000)) {
	case 0:
		orderer_stop(&orderer, i);
		break;
	case 1:
		toy_app_stop(&toy[i]);
		toy_app_start(&toy[i], folder[i], "app.sock");
		break;
	case 2:
		toy_app_stop(&toy[i]);
		toy_app_forget(&toy[i]);
		toy_app_start(&toy[i], folder[i], "app.sock");
		break;
	default:
		break;
	}
	if (orderer.node[i].stage == ORDERER_AWAY && prng_below(&orderer.prng, 20) == 0) {
		assert_true(orderer_start(&orderer, i, home_of(i)));
		orderer_wake(&orderer, i);
	}
}

/* Nodes are killed at random, with or without data loss, and restarted. */
static void random_crashes_duplicate_nothing(void **state)
{
	uint64_t ended = 0;

	for (unsigned int run = 0; run < RUNS; run++) {
		unsigned int turns = 0;

		begin("ends", run % 2 == 0 ? NODES : 1);
		orderer.undecided = 20;
		for (want(30); !is_done(30); turn()) {
			for (size_t i = 0; i < orderer.n; i++)
				random_failure(i);
			assert_true(++turns < TURNS_MAX);
		}
		for (size_t i = 0; i < orderer.n; i++)
			ended += orderer.node[i].ended;
		finish();
	}
	assert_true(ended > RUNS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_nodes_get_the_same_order_and_go_idle),
		cmocka_unit_test(rounds_fail_and_proposals_come_again),
		cmocka_unit_test(random_crashes_duplicate_nothing),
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
