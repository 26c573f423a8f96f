/*
 * test_consensus_disks.c: rule R16 of consensus.md: how Δ follows from the disks' times, and whole
 * committees on slow disks in the simulator.
 */
#include "tests/sim/sim.h"
#include "tests/unit/lib/test.h"

enum { DELTA_MS = 500, SILENCE_MS = 15000, NOW_MS = 100000 };

/* Node 0 of four, which has just heard from all its peers. */
static struct disk_times one_of_four(void)
{
	struct disk_times d = {
		.nodes = 4, .quorum = 3, .delta_ms = DELTA_MS, .silence_ms = SILENCE_MS
	};

	for (uint8_t peer = 1; peer < 4; peer++)
		disk_times_note_peer(&d, peer, NOW_MS);
	return d;
}

static void report(struct disk_times *d, uint8_t peer, uint16_t sync_ms, uint64_t now_ms)
{
	const uint8_t bytes[] = { 10, (uint8_t)(sync_ms >> 8), (uint8_t)sync_ms };

	disk_times_note_peer(d, peer, now_ms);
	assert_int_equal(disk_times_read_report(d, peer, bytes, sizeof(bytes), now_ms), ST_OK);
}

static void fast_disks_change_nothing_even_after_a_hiccup(void **state)
{
	struct disk_times d = one_of_four();
	uint8_t bytes[DISK_REPORT_BYTES];

	for (unsigned int i = 0; i < 20; i++) {
		disk_times_measure(&d, i % 8 == 3 ? 5000 : 125);
		assert_int_equal(disk_times_delta_ms(&d, NOW_MS), DELTA_MS);
		assert_int_equal(disk_times_delta_ms(&d, NOW_MS + SILENCE_MS), DELTA_MS); /* all dead */
		assert_false(disk_times_write_report(&d, bytes, NOW_MS));
	}
}

static void a_slow_disk_is_reported_until_it_is_fast_again(void **state)
{
	struct disk_times d = one_of_four();
	uint8_t bytes[DISK_REPORT_BYTES];

	disk_times_measure(&d, 500);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS), 2000);
	assert_true(disk_times_write_report(&d, bytes, NOW_MS));
	assert_memory_equal(bytes, "\x0a\x01\xf4", 3);
	assert_false(disk_times_write_report(&d, bytes, NOW_MS + DELTA_MS - 1));
	assert_true(disk_times_write_report(&d, bytes, NOW_MS + DELTA_MS));
	disk_times_measure(&d, UINT64_MAX);
	disk_times_measure(&d, 65536);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS), 8000);
	for (unsigned int i = 0; i < 7; i++)
		disk_times_measure(&d, 1);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS), DELTA_MS);
}

static void a_peer_counts_only_if_the_quorum_needs_it(void **state)
{
	struct disk_times d = one_of_four();

	report(&d, 1, UINT16_MAX, NOW_MS);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS), DELTA_MS);
	report(&d, 2, 300, NOW_MS);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS), 1200);
	/* Node 3 falls silent, so the slowest is needed.  Its word counts up to the bound. */
	report(&d, 1, UINT16_MAX, NOW_MS + 1000);
	report(&d, 2, 300, NOW_MS + 1000);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS + SILENCE_MS - 1), 1200);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS + SILENCE_MS), 8000);
	/* Reports that are not repeated expire. */
	disk_times_note_peer(&d, 1, NOW_MS + SILENCE_MS);
	disk_times_note_peer(&d, 2, NOW_MS + SILENCE_MS);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS + SILENCE_MS + 1000), DELTA_MS);
}

static void invalid_reports_are_refused(void **state)
{
	struct disk_times d = one_of_four();
	const uint8_t bytes[] = { 10, 1, 0, 0 };

	for (uint8_t peer = 1; peer < 4; peer++) {
		assert_int_equal(disk_times_read_report(&d, peer, bytes, 2, NOW_MS), ST_FORMAT);
		assert_int_equal(disk_times_read_report(&d, peer, bytes, 4, NOW_MS), ST_FORMAT);
	}
	assert_int_equal(disk_times_read_report(&d, 0, bytes, 3, NOW_MS), ST_ROLE);
	assert_int_equal(disk_times_read_report(&d, 4, bytes, 3, NOW_MS), ST_ROLE);
	assert_int_equal(disk_times_delta_ms(&d, NOW_MS), DELTA_MS);
}

/* Forty items come in a minute, and then ten one by one.  A sync takes as long as the configured
 * Δ, as one of 500 ms does in an election. */
static struct sim_result run(unsigned int n, unsigned int slow_nodes, bool is_last_dead)
{
	struct sim_options o = { .n = n,
		                     .expect_liveness = true,
		                     .gossip_again = true,
		                     .delay_max_ms = 5,
		                     .items = 40,
		                     .batch_min = 1,
		                     .batch_wait_ms = 20,
		                     .chaos_ms = 60000,
		                     .sync_ms = SIM_DELTA_MS,
		                     .slow_nodes = slow_nodes };
	struct sim_result r;

	o.kind[n - 1] = is_last_dead ? SIM_SILENT : SIM_HONEST;
	sim_run(&r, &o, 1, NULL);
	print_message("%u nodes, slow %x: %u of %u views nullified, %u blocks\n", n, slow_nodes,
	              (unsigned int)r.nullified, (unsigned int)r.view, (unsigned int)r.height);
	assert_false(r.failed);
	return r;
}

static void no_view_is_lost_to_disks_that_the_quorum_needs(void **state)
{
	static const unsigned int CASES[][2] = { { 1, 0x1 }, { 3, 0x7 }, { 3, 0x1 },
		                                     { 4, 0xf }, { 4, 0x3 }, { 13, 0x1fff } };

	/* Nothing has been measured before the first view. */
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		assert_in_range(run(CASES[i][0], CASES[i][1], false).nullified, 0, 1);
}

static void one_slow_or_dead_node_costs_only_its_own_views(void **state)
{
	struct sim_result r = run(4, 0x1, false);

	assert_in_range(r.nullified, 0, r.view / 4 + 2);
	r = run(4, 0x1, true);
	assert_in_range(r.nullified, 0, r.view / 4 + 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(fast_disks_change_nothing_even_after_a_hiccup),
		cmocka_unit_test(a_slow_disk_is_reported_until_it_is_fast_again),
		cmocka_unit_test(a_peer_counts_only_if_the_quorum_needs_it),
		cmocka_unit_test(invalid_reports_are_refused),
		cmocka_unit_test(no_view_is_lost_to_disks_that_the_quorum_needs),
		cmocka_unit_test(one_slow_or_dead_node_costs_only_its_own_views),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
