/*
 * test_moment.c: dates become minutes and back, over leap years and time zones.
 */
#include "common/text/moment.h"
#include "crypto/status.h"
#include "tests/unit/lib/test.h"

static void known_moments_are_read(void **state)
{
	static const struct {
		const char *text;
		uint32_t minutes;
	} known[] = {
		{ "1970-01-01T00:00Z", 0 },
		{ "1972-02-29T00:00Z", 789 * 1440 },
		{ "2000-02-29 12:34Z", 15863794 },
		{ "2026-11-03T08:00+01:00", 29894820 },
		{ "2026-11-02T21:30-09:30", 29894820 },
		{ "2100-03-01T00:00Z", 47541 * 1440 },
	};
	uint32_t minutes;

	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		assert_int_equal(moment_read(&minutes, known[i].text), ST_OK);
		assert_int_equal(minutes, known[i].minutes);
	}
}

static void invalid_times_are_refused(void **state)
{
	static const char *const wrong[] = {
		"", "2026-11-03", "2026-11-03T08:00", "2026-13-03T08:00Z", "2026-02-29T08:00Z",
		"2100-02-29T08:00Z", "2026-11-31T08:00Z", "2026-11-03T24:00Z", "2026-11-03T08:60Z",
		"2026-11-03T08:00Z ", "2026-11-03T08:00+1:00", "1970-01-01T00:00+01:00",
		"1969-12-31T23:59Z", "6000-01-01T00:00Z", "2026-11-00T08:00Z", "03.11.2026 08:00",
	};
	uint32_t minutes;

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++)
		assert_int_equal(moment_read(&minutes, wrong[i]), ST_FORMAT);
}

static void every_day_round_trips(void **state)
{
	char text[MOMENT_TEXT];
	uint32_t again;

	for (uint32_t day = 0; day < 146097 * 2; day++) {   /* 800 years */
		moment_print(text, day * 1440 + day % 1440);
		assert_string_equal(text + 16, " UTC");
		text[16] = 'Z';
		text[17] = '\0';
		assert_int_equal(moment_read(&again, text), ST_OK);
		assert_int_equal(again, day * 1440 + day % 1440);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(known_moments_are_read),
		cmocka_unit_test(invalid_times_are_refused),
		cmocka_unit_test(every_day_round_trips),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
