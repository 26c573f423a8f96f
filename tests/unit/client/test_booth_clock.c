/*
 * test_booth_clock.c: a kiosk whose clock is hours off serves voters exactly while the polls are
 * open, and warns the poll worker.
 */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/test.h"

enum { CLOSES = 29000100, A_MINUTE_MS = 60000 };

static struct booths b;

/* Somebody votes at another kiosk, which produces a block with the current time. */
static void another_votes(uint32_t voter)
{
	const uint32_t mayor[4] = { 0, 1, 0, 0 };

	town_block_one(&b.town, town_ballot(&b.town, voter, 1, mayor, 4));
	booths_run(&b, 10000);
}

static void begin(const char *name, uint32_t minutes_left, int32_t ahead)
{
	booths_make_with(&b, name, "\"closes\":29000100,\"finish_minutes\":5,", PHASE_OPEN);
	b.town.minutes = CLOSES - minutes_left;
	booths_minutes = (uint64_t)((int64_t)b.town.minutes + ahead);
	booths_up(&b);
	booths_run(&b, 10000);
}

static void pass_minutes(uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		b.town.minutes++;
		booths_minutes++;
		booths_run(&b, A_MINUTE_MS);
	}
}

static void assert_clock(uint32_t behind, uint32_t ahead)
{
	struct booth_health h;

	booth_health(b.booth, &h);
	assert_int_equal(h.behind_min, behind);
	assert_int_equal(h.ahead_min, ahead);
}

static void a_fast_clock_sends_nobody_away(void **state)
{
	begin("fast", 10, 120);
	another_votes(1);
	assert_clock(0, 120);
	assert_int_equal(booths_session(&b)->service, SERVICE_READY);
	pass_minutes(9);
	assert_int_equal(booths_session(&b)->service, SERVICE_READY);
	pass_minutes(2);
	assert_int_equal(booths_session(&b)->service, SERVICE_CLOSED);
	booths_free(&b);
}

static void a_slow_clock_serves_nobody_too_late(void **state)
{
	begin("slow", 10, -120);
	another_votes(1);
	assert_clock(120, 0);
	assert_int_equal(booths_session(&b)->service, SERVICE_READY);
	pass_minutes(11);
	assert_int_equal(booths_session(&b)->service, SERVICE_CLOSED);
	booths_free(&b);
}

/* Setting the clock invalidates the offset that was measured before. */
static void a_corrected_clock_is_trusted(void **state)
{
	begin("set", 10, 120);
	another_votes(1);
	assert_clock(0, 120);
	booths_minutes = b.town.minutes;
	booths_run(&b, 1000);
	assert_clock(0, 0);
	another_votes(3);
	assert_clock(0, 0);
	assert_int_equal(booths_session(&b)->service, SERVICE_READY);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fast_clock_sends_nobody_away),
		cmocka_unit_test(a_slow_clock_serves_nobody_too_late),
		cmocka_unit_test(a_corrected_clock_is_trusted),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
