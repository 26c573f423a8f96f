/*
 * test_presence.c: the monitor's record of node availability, and the live turnout.
 */
#include "voter-client/observer/follow/presence.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { ROUND_MS = 10000, LIMIT_MS = 38000, NOON = 1770000000 };

/* Simulates polling rounds in which the nodes in the bit set `heard` answer. */
static void watch(struct presence *p, uint64_t *ms, int rounds, uint32_t heard)
{
	for (int i = 0; i < rounds; i++) {
		*ms += ROUND_MS;
		presence_round(p, heard, *ms, NOON + *ms / 1000, LIMIT_MS);
	}
}

static void an_outage_has_a_start_and_a_length(void **state)
{
	struct presence p = { .nodes = 2 };
	uint64_t ms = 0;

	watch(&p, &ms, 11, 3);
	watch(&p, &ms, 6, 1);
	watch(&p, &ms, 10, 3);
	watch(&p, &ms, 4, 1);
	watch(&p, &ms, 10, 3);
	assert_int_equal(p.node[0].heard_ms, 400000);
	assert_int_equal(p.node[0].silences, 0);
	assert_int_equal(presence_share(&p.node[0]), 1000);
	assert_int_equal(p.node[1].heard_ms, 300000);
	assert_int_equal(p.node[1].silent_ms, 100000);
	assert_int_equal(p.node[1].silences, 2);
	assert_int_equal(p.node[1].longest_ms, 60000);
	assert_int_equal(p.node[1].longest_from, NOON + 110);
	assert_int_equal(presence_share(&p.node[1]), 750);
}

static void unmonitored_time_is_ignored(void **state)
{
	struct presence p = { .nodes = 1 };
	uint64_t ms = 0;

	watch(&p, &ms, 2, 1);
	ms += UINT64_C(8) * 3600 * 1000;       /* the laptop slept */
	watch(&p, &ms, 2, 0);
	assert_int_equal(p.node[0].heard_ms, 10000);
	assert_int_equal(p.node[0].silent_ms, 10000);
}

static void the_record_survives_a_restart(void **state)
{
	struct presence p = { .nodes = 2 }, q;
	char path[] = "/tmp/kalpis-presence-XXXXXX";
	int fd = mkstemp(path);
	uint64_t ms = 0;
	FILE *f;

	assert_true(fd >= 0);
	(void)close(fd);
	(void)unlink(path);
	assert_int_equal(presence_load(&q, path, 2), ST_OK);
	assert_int_equal(q.node[1].heard_ms, 0);
	watch(&p, &ms, 5, 1);
	p.turnout = 12;
	assert_int_equal(presence_save(&p, path), ST_OK);
	assert_int_equal(presence_load(&q, path, 2), ST_OK);
	assert_int_equal(q.node[0].heard_ms, 40000);
	assert_int_equal(q.node[1].longest_ms, 40000);
	assert_int_equal(q.turnout, 12);
	assert_int_equal(q.asked_ms, 0);
	/* A file for another number of nodes is refused, and so is a truncated one. */
	assert_int_equal(presence_load(&q, path, 3), ST_FORMAT);
	assert_int_equal(presence_load(&q, path, 1), ST_FORMAT);
	f = fopen(path, "we");
	assert_non_null(f);
	(void)fputs("kalpis-presence-1 12", f);
	(void)fclose(f);
	assert_int_equal(presence_load(&q, path, 2), ST_FORMAT);
	assert_int_equal(q.turnout, 0);
	(void)unlink(path);
}

static void turnout_moves_in_steps_until_the_end(void **state)
{
	struct presence p = { .nodes = 1 };
	uint64_t now = NOON;

	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 4, 5, now), 0);
	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 5, 5, now), 5);
	/* An update needs both enough time and enough new ballots. */
	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 90, 5, now + PRESENCE_STEP_S - 1), 5);
	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 9, 5, now + PRESENCE_STEP_S), 5);
	assert_int_equal(presence_turnout(&p, PHASE_CLOSED, 9, 5, now + PRESENCE_STEP_S), 5);
	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 10, 5, now + PRESENCE_STEP_S), 10);
	assert_int_equal(presence_turnout(&p, PHASE_ENDED, 11, 5, now + PRESENCE_STEP_S), 11);
}

static void turnout_moves_again_after_a_clock_was_set_right(void **state)
{
	enum { HOUR = 3600 };
	struct presence p = { .nodes = 1 };

	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 100, 5, NOON + 8 * HOUR), 100);
	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 200, 5, NOON), 100);
	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 200, 5, NOON + PRESENCE_STEP_S - 1), 100);
	assert_int_equal(presence_turnout(&p, PHASE_OPEN, 200, 5, NOON + PRESENCE_STEP_S), 200);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_outage_has_a_start_and_a_length),
		cmocka_unit_test(unmonitored_time_is_ignored),
		cmocka_unit_test(the_record_survives_a_restart),
		cmocka_unit_test(turnout_moves_in_steps_until_the_end),
		cmocka_unit_test(turnout_moves_again_after_a_clock_was_set_right),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
