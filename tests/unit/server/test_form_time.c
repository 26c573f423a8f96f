/*
 * test_form_time.c: parsing dates and times as people write them. Ambiguous ones are refused.
 */
#include "common/base/clock.h"
#include "tally-server/officer/form/form.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>

static char text[FORM_MOMENT];

static void all_date_formats_are_read(void **state)
{
	static const char *const DAYS[] = {
		"2027-05-14", "2027/05/14", "14.5.2027", "14/5/2027", "5/14/2027", "14/05/27",
		"14 May 2027", "Friday, May 14th, 2027", "vendredi 14 mai 2027", "14 de mayo de 2027",
		"14. Mai 2027", "14 mai 2027, mardi", "martes 14 de mayo de 2027", "14 maggio 2027",
	};

	for (size_t i = 0; i < sizeof(DAYS) / sizeof(DAYS[0]); i++) {
		assert_int_equal(form_moment(text, DAYS[i], "8:00", "2"), ST_OK);
		assert_string_equal(text, "2027-05-14T08:00+02:00");
	}
	assert_int_equal(form_moment(text, "mardi 2 mars 2027", "8:00", "1"), ST_OK);
	assert_string_equal(text, "2027-03-02T08:00+01:00");
	assert_int_equal(form_moment(text, "1er juillet 2027", "8:00", "2"), ST_OK);
	assert_string_equal(text, "2027-07-01T08:00+02:00");
}

static void ambiguous_dates_are_refused(void **state)
{
	static const char *const NONE[] = {
		"3/5/2027", "May 2027", "14 5 2027", "31.2.2027", "soon", ""
	};

	for (size_t i = 0; i < sizeof(NONE) / sizeof(NONE[0]); i++)
		assert_int_equal(form_moment(text, NONE[i], "8:00", "2"), ST_FORMAT);
	assert_int_equal(form_moment(text, "5/5/2027", "8:00", "2"), ST_OK);
}

static void all_time_formats_are_read(void **state)
{
	static const char *const TIMES[] = {
		"19:30", "19.30", "19h30", "7:30 pm", "7.30 p.m.", "7:30PM", "19:30 Uhr", "19:30:00",
		"19.3", "19,3", "19 h 30",   /* a spreadsheet drops the zero */
	};
	static const char *const NONE[] = {
		"25:00", "13 pm", "0 am", "7:30 soon", "noon", "8:75", "24:01", "8 30", "8.5"
	};

	for (size_t i = 0; i < sizeof(TIMES) / sizeof(TIMES[0]); i++) {
		assert_int_equal(form_moment(text, "2027-05-14", TIMES[i], "UTC-5"), ST_OK);
		assert_string_equal(text, "2027-05-14T19:30-05:00");
	}
	for (size_t i = 0; i < sizeof(NONE) / sizeof(NONE[0]); i++)
		assert_int_equal(form_moment(text, "2027-05-14", NONE[i], "2"), ST_FORMAT);
	assert_int_equal(form_moment(text, "2027-05-14", "12 am", "0"), ST_OK);
	assert_string_equal(text, "2027-05-14T00:00+00:00");
	assert_int_equal(form_moment(text, "2027-12-31", "24:00", "1"), ST_OK);
	assert_string_equal(text, "2028-01-01T00:00+01:00");
}

static void the_default_zone_is_the_local_one(void **state)
{
	assert_int_equal(setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1), 0);
	clock_find_zone();
	assert_int_equal(form_moment(text, "2027-05-14", "8 am", ""), ST_OK);
	assert_string_equal(text, "2027-05-14T08:00+02:00");
	assert_int_equal(form_moment(text, "2027-01-14", "8 am", ""), ST_OK);
	assert_string_equal(text, "2027-01-14T08:00+01:00");
}

/* On the day when daylight saving changes, the offset must be taken at the local time, not at the
 * same hour in UTC. */
static void daylight_saving_applies_by_the_hour(void **state)
{
	static const struct {
		const char *zone, *day, *time, *is;
	} of[] = {
		{ "PST8PDT,M3.2.0,M11.1.0", "2027-11-07", "8:00", "2027-11-07T08:00-08:00" },
		{ "PST8PDT,M3.2.0,M11.1.0", "2027-03-14", "8:00", "2027-03-14T08:00-07:00" },
		{ "AEST-10AEDT,M10.1.0,M4.1.0/3", "2027-04-03", "18:00", "2027-04-03T18:00+11:00" },
		{ "AEST-10AEDT,M10.1.0,M4.1.0/3", "2027-10-02", "18:00", "2027-10-02T18:00+10:00" },
		{ "CET-1CEST,M3.5.0,M10.5.0/3", "2027-03-28", "8:00", "2027-03-28T08:00+02:00" },
	};

	for (size_t i = 0; i < sizeof(of) / sizeof(of[0]); i++) {
		assert_int_equal(setenv("TZ", of[i].zone, 1), 0);
		clock_find_zone();
		assert_int_equal(form_moment(text, of[i].day, of[i].time, ""), ST_OK);
		assert_string_equal(text, of[i].is);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_date_formats_are_read),
		cmocka_unit_test(ambiguous_dates_are_refused),
		cmocka_unit_test(all_time_formats_are_read),
		cmocka_unit_test(the_default_zone_is_the_local_one),
		cmocka_unit_test(daylight_saving_applies_by_the_hour),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
