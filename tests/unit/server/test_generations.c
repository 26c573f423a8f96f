/*
 * test_generations.c: which backup snapshots ("parts") are kept, and which one is restored.
 */
#include "tally-server/hosted/election/backup/generations.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { PARTS_MAX = 48, NAME_BYTES = 64, HOUR = 60, DAY = 24 * HOUR, MINUTES = 20 * DAY };

static const uint64_t START_S = 1803859200;   /* 2027-03-01T00:00Z */
static char storage[PARTS_MAX][NAME_BYTES], *names[PARTS_MAX];
static size_t count;
static struct prng random_bytes;

static uint64_t seconds(unsigned int minute)
{
	return START_S + 60ULL * minute + 30;
}

static void add(unsigned int minute, const char *label)
{
	assert_true(count < PARTS_MAX);
	names[count] = storage[count];
	(void)snprintf(storage[count++], NAME_BYTES, "7.%llu.5a5a%s.d1",
	               (unsigned long long)seconds(minute), label);
}

static void prune(size_t current, unsigned int minute, bool is_daily_only)
{
	bool keep[PARTS_MAX];
	size_t kept = 0;

	generations_plan(keep, names, count, names[current], seconds(minute), is_daily_only);
	for (size_t i = 0; i < count; i++)
		if (keep[i])
			memmove(storage[kept++], storage[i], NAME_BYTES);
	count = kept;
}

static bool has(unsigned int minute)
{
	for (size_t i = 0; i < count; i++)
		if (generations_parse(names[i]).unix_s == seconds(minute))
			return true;
	return false;
}

/* `add` fails if the number of parts is not bounded. */
static void the_state_of_each_recent_hour_and_day_is_kept(void **state)
{
	static unsigned int newest[MINUTES];

	count = 0;
	for (unsigned int now = 0; now < MINUTES; now++) {
		const bool has_changed = now == 0 ||
		                         prng_below(&random_bytes, now / DAY % 3 == 0 ? 400 : 2) == 0;

		newest[now] = has_changed ? now : newest[now - 1];
		if (has_changed)
			add(now, "-00000000-1");
		prune(count - 1, now, false);
		for (unsigned int at = HOUR; now % HOUR == HOUR - 1 && at <= now; at += HOUR)
			if (now - at < (at % DAY == 0 ? 14 * DAY : DAY))
				assert_true(has(newest[at - 1]));
	}
	prune(count - 1, MINUTES, true);
	assert_in_range(count, 12, 15);
	prune(count - 1, MINUTES + 400 * DAY, false);
	assert_int_equal(count, 1);
}

static void a_part_goes_when_something_in_it_was_erased(void **state)
{
	static const struct {
		const char *old, *current;   /* "-DIGEST-STAGE" (struct generations_part); "": no label */
		bool is_kept;
	} CASES[] = {
		{ "-00000000-1", "-00000000-1", true }, { "-00000000-0", "-00000000-1", false },
		{ "-00000000-1", "-00000000-2", false }, { "-00000000-2", "-00000000-3", false },
		{ "-c0dec0de-1", "-c0dec0de-1", true }, { "-c0dec0de-1", "-00000000-1", false },
		{ "-c0dec0de-1", "-0000c0de-1", false }, { "-00000000-1", "-c0dec0de-1", true },
		{ "", "-00000000-0", false }, { "-00000000-9", "-00000000-1", false },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		count = 0;
		add(0, CASES[i].old);
		add(DAY, CASES[i].current);
		prune(1, DAY, false);
		assert_int_equal(has(0), CASES[i].is_kept);
		assert_true(has(DAY));
	}
}

static void a_part_from_a_wrong_clock_does_not_hide_the_current_one(void **state)
{
	count = 0;
	add(5, "-00000000-1");
	add(30 * DAY, "-00000000-1");
	prune(0, 5, false);
	assert_int_equal(count, 1);
	assert_true(has(5));
}

static void a_time_selects_the_newest_part_up_to_that_minute(void **state)
{
	count = 0;
	add(5, "");
	add(HOUR, "");
	assert_int_equal(generations_find(names, 2, "2027-03-01T00:04Z"), 2);
	assert_int_equal(generations_find(names, 2, "2027-03-01T00:59Z"), 0);
	assert_int_equal(generations_find(names, 2, "2027-03-01T01:00Z"), 1);
	assert_int_equal(generations_span(names, 2), 2);
	storage[1][1] = '0';
	assert_int_equal(generations_span(names, 2), 1);
}

static void a_state_that_was_set_aside_stays_for_a_week_or_until_an_erasure(void **state)
{
	for (int is_erased = 0; is_erased <= 1; is_erased++) {
		count = 0;
		add(1, "-00000000-1a");
		add(1, is_erased ? "-00000000-2" : "-12345678-1");
		prune(1, 7 * DAY, true);
		assert_int_equal(count, is_erased ? 1 : 2);
		prune(count - 1, 7 * DAY + 1, false);
		assert_int_equal(count, 1);
	}
}

static void the_last_sound_part_stays_while_the_folder_is_damaged(void **state)
{
	count = 0;
	add(1, "-12345678-1");
	add(2, "-12345678-1");
	add(3, "-00000000-1d");
	add(4, "-00000000-1d");
	prune(3, 30 * DAY, false);
	assert_true(count == 2 && has(2) && has(4));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_state_of_each_recent_hour_and_day_is_kept),
		cmocka_unit_test(a_part_goes_when_something_in_it_was_erased),
		cmocka_unit_test(a_part_from_a_wrong_clock_does_not_hide_the_current_one),
		cmocka_unit_test(a_time_selects_the_newest_part_up_to_that_minute),
		cmocka_unit_test(a_state_that_was_set_aside_stays_for_a_week_or_until_an_erasure),
		cmocka_unit_test(the_last_sound_part_stays_while_the_folder_is_damaged),
	};

	prng_seed(&random_bytes, "test_generations");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
