/*
 * test_mail.c: email addresses, and the limits and pauses of an online election's mail.
 */
#include "tally-server/hosted/election/mail/throttle.h"
#include "common/base/punycode.h"
#include "tally-server/officer/mail/message.h"
#include "tests/unit/lib/test.h"

enum { START = 30000000, HOUR = 60, DAY = 24 * HOUR };

static void damaged_addresses_are_cleaned_or_refused(void **state)
{
	static const char *const CLEANED[] = {
		"\xe2\x80\x8e" "ada@example.org", "'ada@example.org'", "'ada@example.org",
		"ada@example.org;", "\xe2\x80\x9c" "ada@example.org\xe2\x80\x9d",
		"ada@exam\xe2\x80\x8bple.org\xc2\xa0", "\"Lovelace, Ada\" <'ada@example.org'>,",
		"mailto:ada@example.org"
	};
	static const char *const REFUSED[] = {
		"dino@example", "ada@example.org, ben@example.org", "'';", "<>", "ada@\xff.org",
		"ada@example.org\nBcc: x@example.org", "'|ada@example.org"
	};
	char address[MAIL_ADDRESS_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof(CLEANED) / sizeof(CLEANED[0]); i++) {
		assert_true(mail_address(address, CLEANED[i]));
		assert_string_equal(address, "ada@example.org");
	}
	for (size_t i = 0; i < sizeof(REFUSED) / sizeof(REFUSED[0]); i++)
		assert_false(mail_address(address, REFUSED[i]));
	assert_true(mail_address(address, "o'brien@example.org"));
	assert_string_equal(address, "o'brien@example.org");
	assert_true(mail_any_address(address, "root@localhost"));
}

/* The expected values are those of Python's codec "idna", except that UTS 46 keeps "ß". */
static void domains_become_punycode(void **state)
{
	static const char *const PAIRS[][2] = { { "a@Example.org", "a@Example.org" },
		                                    { "a@BÜCHER.example", "a@xn--bcher-kva.example" },
		                                    { "jürgen@пример.рф", "jürgen@xn--e1afmkfd.xn--p1ai" },
		                                    { "a@3年b組金八先生.jp",
		                                      "a@xn--3b-ww4c5e180e575a65lsy2b.jp" },
		                                    { "a@bu\u0308cher.example", "a@xn--bcher-kva.example" },
		                                    { "a@ｅｘａｍｐｌｅ。org", "a@example.org" },
		                                    { "a@\ufb01sch.example", "a@fisch.example" },
		                                    { "a@straße.example", "a@xn--strae-oqa.example" },
		                                    { "a@☃.example", "a@xn--n3h.example" } };
	char out[MAIL_ADDRESS_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof(PAIRS) / sizeof(PAIRS[0]); i++) {
		assert_true(punycode_address(out, sizeof(out), PAIRS[i][0]));
		assert_string_equal(out, PAIRS[i][1]);
	}
	assert_false(punycode_address(out, sizeof(out), "a@x＠example.org"));
	assert_false(punycode_address(out, sizeof(out), "a@\u00ad.example"));
	assert_false(punycode_address(out, sizeof("a@xn--bcher-kva.example") - 1, "a@bücher.example"));
	assert_false(punycode_address(out, sizeof(out),
	                              "a@üabcdefghijklmnopqrstuvwxyz"
	                              "abcdefghijklmnopqrstuvwxyzabcde.org"));
}

/* Sends as fast as allowed, and returns the minutes that it took. */
static uint64_t send_all(struct throttle *t, const struct throttle_limits *limits, uint64_t count)
{
	uint64_t minutes = 0;

	for (; count > 0 && minutes < 30 * (uint64_t)DAY; minutes++) {
		throttle_advance(t, START + minutes);
		for (; count > 0 && t->sent[0] < limits->per_minute && throttle_allows(t, limits, true);
		     count--)
			t->sent[0]++;
	}
	return minutes;
}

static void the_estimate_is_the_time_that_sending_takes(void **state)
{
	static const struct throttle_limits LIMITS[] = {
		{ 60, 0, 0 }, { 60, 250, 0 }, { 60, 0, 500 }, { 60, 100, 450 }, { 1, 250, 0 },
		{ 60, 5, 500 }
	};

	(void)state;
	for (size_t i = 0; i < sizeof(LIMITS) / sizeof(LIMITS[0]); i++)
		assert_int_equal(send_all(&(struct throttle){ .now = START }, &LIMITS[i], 600),
		                 throttle_estimate(&LIMITS[i], 600));
}

static void members_leave_room_for_officials(void **state)
{
	const struct throttle_limits limits = { .per_day = 200 };
	struct throttle t = { .now = START, .sent = { 190 } };

	(void)state;
	assert_false(throttle_allows(&t, &limits, true));
	assert_true(throttle_allows(&t, &limits, false));
	t.sent[0] = 200;
	throttle_advance(&t, START + DAY);
	assert_false(throttle_allows(&t, &limits, false));
	throttle_advance(&t, START + DAY + 1);
	assert_true(throttle_allows(&t, &limits, true));
}

static void pauses_grow_to_an_hour(void **state)
{
	static const uint64_t WAITS[] = { 0, 0, 5, 10, 20, 40, 60, 60 };
	const struct throttle_limits none = { .per_minute = 0 };
	struct throttle t = { .now = START };

	(void)state;
	for (size_t i = 0; i < sizeof(WAITS) / sizeof(WAITS[0]); i++) {
		throttle_fail(&t);
		for (uint64_t minute = 0; minute < WAITS[i]; minute++) {
			assert_false(throttle_allows(&t, &none, false));
			throttle_advance(&t, t.now + 1);
		}
		assert_true(throttle_allows(&t, &none, false));
	}
	throttle_fail(&t);
	throttle_advance(&t, t.now - DAY);   /* the clock is set back */
	assert_true(throttle_allows(&t, &none, false));
}

static void a_large_mailing_leaves_room_for_others(void **state)
{
	const struct throttle_limits limits = { .per_day = 100 };
	struct throttle large = { .now = START }, small = large, all = large;

	(void)state;
	assert_int_equal(throttle_forecast(&large, &all, &limits, 90, 0), 1);
	assert_int_equal(throttle_forecast(&large, &all, &limits, 91, 0), DAY + 2);
	assert_int_equal(throttle_forecast(&large, &all, &limits, 900, 0) / DAY, 9);
	while (all.sent[0] < 100 &&
	       throttle_is_fair(&large, &all, &limits, (struct throttle_demand){ .own = 600 }))
		all.sent[0] = ++large.sent[0];
	assert_int_equal(large.sent[0], 68);
	assert_int_equal(throttle_forecast(&small, &all, &limits, 17, 532), 1);
	assert_int_equal(throttle_forecast(&small, &all, &limits, 18, 532), DAY + 2);
	assert_int_equal(throttle_forecast(&small, &all, &limits, 80, 0), DAY + 2);
	assert_int_equal(throttle_forecast(&small, &all, &limits, 80, 532), 2 * DAY + 3);
	all.sent[0] = 90;
	assert_false(throttle_is_fair(&small, &all, &limits, (struct throttle_demand){ .own = 1 }));
	assert_true(throttle_spares_logins(&all, &limits, false));
	all.sent[0] = 95;
	assert_false(throttle_spares_logins(&all, &limits, false));
	assert_true(throttle_allows(&all, &limits, false));   /* a login link */
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(damaged_addresses_are_cleaned_or_refused),
		cmocka_unit_test(domains_become_punycode),
		cmocka_unit_test(the_estimate_is_the_time_that_sending_takes),
		cmocka_unit_test(members_leave_room_for_officials),
		cmocka_unit_test(a_large_mailing_leaves_room_for_others),
		cmocka_unit_test(pauses_grow_to_an_hour),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
