/*
 * test_consensus_comet.c: with the CometBFT engine, nodes agree on one chain that holds every item,
 * and never vote twice in a view, whatever data they lose.
 */
#include "common/base/crash.h"
#include "tests/sim/council.h"   /* council: a simulated group of nodes */
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { TURNS_MAX = 100000, HOUR_MS = 3600000, RUNS = 3, CRASH_TURNS = 3000 };

static struct council *council;

static void begin(const char *what, size_t n)
{
	static unsigned int runs;

	council = council_new(what, n, runs++);
	for (size_t i = 0; i < n; i++)
		council_start(council, i);
}

static void turn(void)
{
	council_turn(council);
	if (council->result.failed)
		fail_msg("%s", council->result.failure);
}

static void some_turns(size_t most)
{
	for (size_t i = prng_below(&council->sim.rng, most); i > 0; i--)
		turn();
}

static void settle(void)
{
	unsigned int turns = 0;

	while (!council_is_done(council)) {
		turn();
		if (++turns == TURNS_MAX)
			fail_msg("no progress; height %llu",
			         (unsigned long long)council->orderer.height);
	}
}

static void order(unsigned int items)
{
	for (; items > 0; items--) {
		council_submit(council);
		some_turns(20);
	}
}

/* --- tests ------------------------------------------------------------------------------------ */

static void pending_items_become_final_and_nodes_go_idle(void **state)
{
	static const size_t SIZES[] = { 1, 4, 7 };

	for (size_t i = 0; i < (is_full_effort() ? sizeof(SIZES) / sizeof(SIZES[0]) : 2); i++) {
		uint64_t height;

		begin("calm", SIZES[i]);
		order(20);
		settle();
		some_turns(1000);
		height = council->orderer.height;
		for (unsigned int k = 0; k < 2000; k++)
			turn();
		assert_int_equal(council->orderer.height, height);
		council_free(council);
	}
}

static void a_block_after_an_idle_hour_has_the_current_time(void **state)
{
	const struct replica *r;

	begin("idle", 4);
	order(1);
	settle();
	council->sim.now += HOUR_MS;
	order(1);
	settle();
	r = council->node[0].replica;
	assert_true(r->chain[r->chain_len - 1].header.time_min + 1 >= replica_minutes(r));
	council_free(council);
}

static void rounds_that_fail_lose_nothing(void **state)
{
	begin("rounds", 4);
	council->orderer.silent = council->orderer.blind = 15;
	council->orderer.undecided = 30;
	order(60);
	settle();
	assert_true(council->orderer.again > 0);
	council_free(council);
}

/* A node is killed under load, and loses any subset of its three stores. After its restart, another
 * node stops, so that the quorum depends on it. */
static void a_node_recovers_from_any_data_loss(void **state)
{
	for (unsigned int lost = 0; lost < COUNCIL_MEMORIES; lost++) {   /* each subset of the stores */
		size_t who, other;

		begin("memories", 4);
		who = prng_below(&council->sim.rng, 4);
		other = (who + 1 + prng_below(&council->sim.rng, 3)) % 4;
		order(10);
		council_stop(council, who);
		council_lose(council, who, lost);
		order((unsigned int)prng_below(&council->sim.rng, 5));
		some_turns(200);
		council_start(council, who);
		order(5);
		settle();
		council_stop(council, other);
		order(5);
		settle();
		council_start(council, other);
		settle();
		council_free(council);
	}
}

static bool has_random_key(size_t who)
{
	char path[COUNCIL_PATH + 32];

	(void)snprintf(path, sizeof(path), "%s/cometbft/stranger", council->node[who].folder);
	return access(path, F_OK) == 0;
}

/* Crashes the node's start after this many file writes. Returns false if it had finished by
 * then. */
static bool is_cut_off_in_start(size_t who, unsigned int files)
{
	pid_t child = fork();
	char point[32];
	int how;

	assert_true(child >= 0);
	if (child == 0) {
		(void)snprintf(point, sizeof(point), "file-named:%u", files);
		(void)setenv("KALPIS_CRASH_AT", point, 1);
		if (crash_arm())
			council_start(council, who);
		_exit(0);
	}
	assert_int_equal(waitpid(child, &how, 0), child);
	return WEXITSTATUS(how) != 0;
}

/* With its real key, CometBFT could contradict the votes that its outdated folder lacks. */
static void an_outdated_folder_is_detected_despite_a_crash_at_start(void **state)
{
	bool again = true;

	for (unsigned int files = 1; again; files++) {
		begin("older", 4);
		order(3);
		settle();
		council_stop(council, 0);
		council->node[0].log_opened += 5;   /* as the signer remembers */
		again = is_cut_off_in_start(0, files);
		council_start(council, 0);
		assert_true(has_random_key(0));
		settle();
		assert_false(has_random_key(0));
		council_free(council);
	}
}

/* Somebody has put chain.db onto a new disk, and nothing else. */
static void a_chain_without_vote_logs_is_not_a_first_start(void **state)
{
	begin("chain", 4);
	order(3);
	settle();
	council_stop(council, 0);
	council_lose(council, 0, COUNCIL_ENGINE | COUNCIL_VOTES);
	council->node[0].is_known = false;
	council->node[0].log_opened = council->node[0].votes_opened = 0;
	council_start(council, 0);
	assert_true(has_random_key(0));
	settle();
	assert_false(has_random_key(0));
	council_free(council);
}

static void the_log_of_cometbft_stays_small_while_it_runs(void **state)
{
	enum { LARGE_LOG_BYTES = 17 << 20 };
	char path[COUNCIL_PATH + 32];
	struct stat info;
	FILE *log;

	begin("log", 4);
	(void)snprintf(path, sizeof(path), "%s/cometbft/cometbft.log", council->node[0].folder);
	log = fopen(path, "ae");
	assert_non_null(log);
	for (unsigned int i = 0; i < 2; i++) {
		assert_int_equal(ftruncate(fileno(log), LARGE_LOG_BYTES), 0);
		assert_int_equal(engine_tidy(council->node[0].engine, false), ST_OK);
		assert_int_equal(stat(path, &info), 0);
		assert_int_equal(info.st_size, 0);
	}
	assert_int_equal(fclose(log), 0);
	council_free(council);
}

/* The disk is briefly full while idle. Failing to save the height only costs a longer replay. */
static void an_unwritable_height_file_stops_no_node(void **state)
{
	char path[COUNCIL_PATH + 32];

	begin("note", 4);
	(void)snprintf(path, sizeof(path), "%s/cometbft/noted.new", council->node[0].folder);
	assert_int_equal(mkdir(path, 0700), 0);
	order(3);
	settle();
	assert_int_equal(engine_tidy(council->node[0].engine, false), ST_OK);
	assert_int_equal(rmdir(path), 0);
	council_stop(council, 0);
	council_start(council, 0);
	order(3);
	settle();
	council_free(council);
}

/* Is a node still recovering from data loss? If so, no other node may lose data. */
static bool is_one_guarded(void)
{
	struct engine_info info;

	for (size_t i = 0; i < council->n; i++) {
		if (council->node[i].engine == NULL)
			return true;
		engine_info(council->node[i].engine, &info);
		if (info.guarded)
			return true;
	}
	return false;
}

static void random_failure(size_t i)
{
	struct prng *rng = &council->sim.rng;

	if (council->node[i].engine == NULL) {
		if (prng_below(rng, 100) == 0)
			council_start(council, i);
	} else if (prng_below(rng, 300) == 0) {
		unsigned int lost = is_one_guarded() ? 0 : (unsigned int)prng_below(rng, 24);

		council_stop(council, i);
		if (lost < COUNCIL_MEMORIES)
			council_lose(council, i, lost);
	} else if (prng_below(rng, 200) == 0) {
		orderer_stop(&council->orderer, i);   /* CometBFT alone */
	}
}

static void nodes_survive_repeated_random_crashes(void **state)
{
	for (unsigned int run = 0; run < effort(1, RUNS); run++) {
		begin("ends", 4);
		council->orderer.undecided = 20;
		for (unsigned int i = 0; i < CRASH_TURNS; i++) {
			if (i % (CRASH_TURNS / 100) == 0)
				council_submit(council);
			for (size_t k = 0; k < council->n; k++)
				random_failure(k);
			turn();
		}
		for (size_t k = 0; k < council->n; k++)
			if (council->node[k].engine == NULL)
				council_start(council, k);
		settle();
		council_free(council);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pending_items_become_final_and_nodes_go_idle),
		cmocka_unit_test(a_block_after_an_idle_hour_has_the_current_time),
		cmocka_unit_test(rounds_that_fail_lose_nothing),
		cmocka_unit_test(a_node_recovers_from_any_data_loss),
		cmocka_unit_test(an_outdated_folder_is_detected_despite_a_crash_at_start),
		cmocka_unit_test(a_chain_without_vote_logs_is_not_a_first_start),
		cmocka_unit_test(the_log_of_cometbft_stays_small_while_it_runs),
		cmocka_unit_test(an_unwritable_height_file_stops_no_node),
		cmocka_unit_test(nodes_survive_repeated_random_crashes),
	};

	/* Use a RAM disk for speed. */
	if (access("/dev/shm", W_OK) == 0)
		assert_int_equal(setenv("TMPDIR", "/dev/shm", 1), 0);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
