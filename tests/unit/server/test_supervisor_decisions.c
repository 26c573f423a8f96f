/*
 * test_supervisor_decisions.c: who may log in, when mail may be sent, and when a service must run.
 */
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/mail/mail_provider.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/records.h"
#include "tally-server/hosted/supervisor/settings.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char KIM[] = "kim@example.org";
static uint64_t now_s;
static struct dir home;
static struct store store;
static char owner[MAIL_ADDRESS_BYTES], token[TOKENS_TEXT_BYTES];

uint64_t __wrap_clock_unix_s(void);
uint64_t __wrap_clock_unix_s(void)
{
	return now_s;
}

uint64_t __wrap_clock_unix_min(void);
uint64_t __wrap_clock_unix_min(void)
{
	return now_s / 60;
}

static int set_up(void **state)
{
	(void)state;
	now_s = 1800000000;
	home = (struct dir){ "/tmp/kalpis-supervisor-XXXXXX" };
	return mkdtemp(home.path) == NULL || store_connect(&store, &home, NULL) != ST_OK;
}

/* A failed store finds nothing, which must not pass for a refusal. */
static int tear_down(void **state)
{
	(void)state;
	store_disconnect(&store);
	dir_empty(&home, ".");
	return rmdir(home.path) != 0 || store.st != ST_OK;
}

static void a_login_link_works_once_and_for_15_minutes(void **state)
{
	char late[TOKENS_TEXT_BYTES];

	(void)state;
	assert_true(tokens_issue(&store, token, TOKENS_LINK, KIM, TOKENS_LINK_S));
	assert_true(tokens_issue(&store, late, TOKENS_LINK, KIM, TOKENS_LINK_S));
	now_s += 899;
	assert_false(tokens_find(&store, owner, token));   /* a link is not a session */
	assert_true(tokens_redeem(&store, owner, token));
	assert_string_equal(owner, KIM);
	assert_false(tokens_redeem(&store, owner, token));
	now_s++;
	assert_false(tokens_redeem(&store, owner, late));
}

static void a_session_lasts_a_day_and_cannot_renew_itself(void **state)
{
	(void)state;
	assert_true(tokens_issue(&store, token, TOKENS_SESSION, KIM, TOKENS_SESSION_S));
	assert_false(tokens_redeem(&store, owner, token));
	assert_false(tokens_find(&store, owner, ""));
	now_s += 86399;
	tokens_sweep(&store);
	assert_true(tokens_find(&store, owner, token));
	now_s++;
	assert_false(tokens_find(&store, owner, token));
}

static void revoking_an_address_leaves_other_people_logged_in(void **state)
{
	char other[TOKENS_TEXT_BYTES];

	(void)state;
	assert_true(tokens_issue(&store, token, TOKENS_SCRIPT, KIM, 60));
	assert_true(tokens_issue(&store, other, TOKENS_SESSION, "lea@example.org", 60));
	assert_int_equal(tokens_revoke(&store, 0, KIM), 1);
	assert_false(tokens_find(&store, owner, token));
	assert_true(tokens_find(&store, owner, other));
	tokens_forget(&store, other);
	assert_false(tokens_find(&store, owner, other));
}

static void refused_attempts_do_not_prolong_a_login_limit(void **state)
{
	(void)state;
	assert_true(tokens_allow(&store, "address", KIM, 1));
	now_s += TOKENS_LINK_S - 1;
	assert_false(tokens_allow(&store, "address", KIM, 1));
	assert_true(tokens_allow(&store, "address", "lea@example.org", 1));
	assert_true(tokens_allow(&store, "client", KIM, 1));
	now_s++;
	assert_true(tokens_allow(&store, "address", KIM, 1));
}

static void only_listed_addresses_and_domains_may_organise(void **state)
{
	const struct settings s = { .organisers = "@Example.org, lea@example.net" };

	(void)state;
	assert_true(settings_lists(&s, KIM));
	assert_true(settings_lists(&s, "lea@example.net"));
	assert_false(settings_lists(&s, "clea@example.net"));
	assert_false(settings_lists(&s, "kim@sub.example.org"));
	assert_false(settings_lists(&s, "kim@example.org.example.net"));
	assert_false(tokens_address(owner, "eve%example.net@example.org"));
	assert_true(tokens_address(owner, "Kim@Example.ORG"));
	assert_string_equal(owner, KIM);
}

static void shared_mail_limits_count_only_what_was_sent(void **state)
{
	const struct throttle_limits limits = { .per_minute = 1, .per_hour = 2 };

	(void)state;
	assert_int_equal(throttle_take(&home, &limits, true, NULL), ST_OK);
	assert_int_equal(throttle_take(&home, &limits, true, NULL), ST_QUOTA);
	assert_int_equal(throttle_give_back(&home, NULL), ST_OK);
	assert_int_equal(throttle_take(&home, &limits, true, NULL), ST_OK);
	now_s += 60;
	assert_int_equal(throttle_take(&home, &limits, true, NULL), ST_OK);
	now_s += 3540;
	assert_int_equal(throttle_take(&home, &limits, true, NULL), ST_QUOTA);
	now_s += 60;
	assert_int_equal(throttle_take(&home, &limits, true, NULL), ST_OK);
}

static void settings_are_compared_with_the_providers_limits(void **state)
{
	static const struct {
		const char *server;
		struct throttle_limits limits;
		unsigned int connections;
		bool is_allowed;
	} CASES[] = {
		{ "smtp.office365.com", { 30, 500, 10000 }, 3, true },
		{ "smtp.office365.com", { 30, 0, 10000 }, 3, false },
		{ "smtp.office365.com", { 31, 500, 10000 }, 3, false },
		{ "smtp.office365.com", { 30, 500, 10000 }, 0, false },
		{ "SMTP.gmail.com:465", { 60, 0, 2001 }, 0, false },
		{ "smtp-relay.gmail.com", { 60, 0, 2001 }, 0, true },
		{ "smtp.gmail.com.example.org", { 60, 0, 0 }, 0, true },
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		assert_int_equal(mail_provider_allows(mail_provider_of(CASES[i].server, "vote@example.org"),
		                                      &CASES[i].limits, CASES[i].connections),
		                 CASES[i].is_allowed);
	assert_non_null(mail_provider_of("email-smtp.eu-west-1.amazonaws.com", "")->hosts);
	assert_int_equal(mail_provider_of("smtp.office365.com",
	                                  "Club <vote@Club.OnMicrosoft.com>")->limits.per_day, 100);
}

/* The file names are spelled out, because stored elections have them. */
static void a_service_runs_only_while_it_has_work(void **state)
{
	static const struct {
		const char *file;   /* created, or removed if it exists */
		enum hosted_need need;
		bool needs_ports;
	} STEPS[] = {
		{ "started", HOSTED_ALWAYS, true }, { "resting", HOSTED_DAILY, false },
		{ "ordered", HOSTED_ALWAYS, true }, { "ordered", HOSTED_DAILY, false },
		{ "restored", HOSTED_ALWAYS, true }, { "restored", HOSTED_DAILY, false },
		{ "tied", HOSTED_DAILY, true }, { "tied", HOSTED_DAILY, false },
		{ "started", HOSTED_NEVER, false }
	};
	struct election_dir dir;

	(void)state;
	layout_online(&dir, &home);
	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++) {
		if (!dir_remove(&dir.work, STEPS[i].file))
			assert_int_equal(dir_mark(&dir.work, NULL, STEPS[i].file), ST_OK);
		assert_int_equal(hosted_need(&dir), STEPS[i].need);
		assert_int_equal(hosted_needs_ports(&dir), STEPS[i].needs_ports);
	}
}

/* Two leases exist: one of release 0.5.0, and one from a setting whose ports do not line up. */
static void a_new_server_holds_250_elections_beside_older_ones(void **state)
{
	static const char INI[] = "[server]\ndomain = localhost\noperator = Club\n"
		"contact = kim@example.org\n[mail]\nfrom = kim@example.org\nserver = localhost\n";
	static struct settings s;

	(void)state;
	assert_int_equal(settings_parse(&s, &home, "server.ini", INI, strlen(INI), NULL), ST_OK);
	assert_int_equal(records_running_max(&s, 1024), 30);
	s.running_max = 0;   /* as the setup writes it */
	assert_int_equal(records_running_max(&s, 1023), 30);
	s.running_max = records_running_max(&s, 1024);   /* whatever memory this machine has */
	assert_int_equal(records_running_max(&s, 0), 250);
	store_run(&store, "PRAGMA synchronous = OFF", "");
	store_run(&store, "INSERT INTO elections (kind, creator, port, has_lease) VALUES "
	          "('election', '', 20448, 1), ('election', '', 22000, 2)", "");
	for (uint64_t id = 3; id <= 251; id++) {
		struct record r;

		store_run(&store, "INSERT INTO elections (kind, creator) VALUES ('election', ?)", "n", id);
		assert_true(records_load(&store, &r, id));
		assert_int_equal(records_lease(&store, &r, &s), id <= 250 ? ST_OK : ST_AGAIN);
		assert_true(abs((int)r.port - 20448) >= 224 && abs((int)r.port - 22000) >= 224);
	}
	assert_int_equal(store_number(&store, "SELECT count(DISTINCT port) FROM elections WHERE port "
	                              "BETWEEN 20000 AND 32767 - 223", ""), 250);
	settings_release(&s);
}

static void every_gap_counts_once_and_a_restart_is_no_lost_time(void **state)
{
	static const struct {
		struct lost_time_span span;
		bool is_lost;
		uint64_t gaps;
	} STEPS[] = {
		{ { 990, 999 }, false, 5 },     /* before the opening */
		{ { 1200, 1200 }, false, 6 },
		{ { 1200, 1201 }, false, 6 },   /* a second restart in that minute */
		{ { 1300, 1302 }, true, 8 },
		{ { 1300, 1304 }, true, 10 },   /* the same outage goes on */
		{ { 1998, 2005 }, false, 12 },
		{ { 2005, 2005 }, false, 12 },
	};
	const struct lost_time_span voting = { 1000, 2000 };
	struct lost_time t;

	(void)state;
	assert_int_equal(dir_put(&home, NULL, LOST_TIME_FILE, "5 1105 31 2005"), ST_OK);   /* 0.7.0 */
	t = lost_time_read(&home);
	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++) {
		lost_time_add(&t, STEPS[i].span, voting, STEPS[i].is_lost);
		assert_int_equal(lost_time_save(&t, &home), ST_OK);
		t = lost_time_read(&home);
		assert_int_equal(t.gaps, STEPS[i].gaps);
	}
	assert_int_equal(t.total, 9);
	assert_false(lost_time_is_stated(&t, voting));
}

static void lost_time_is_stated_above_one_percent_or_in_the_last_hour(void **state)
{
	static const struct {
		struct lost_time_span outage[2];
		uint64_t total, last_hour, offered;
		bool is_stated;
	} CASES[] = {
		{ { { 900, 1000 }, { 2000, 2100 } }, 0, 0, 0, false },
		{ { { 900, 1004 } }, 4, 0, 0, false },
		{ { { 1100, 1106 }, { 1100, 1110 } }, 10, 0, 10, false },
		{ { { 1100, 1106 }, { 1500, 1505 } }, 11, 0, 11, true },
		{ { { 1938, 1940 } }, 2, 0, 0, false },
		{ { { 1939, 1941 } }, 2, 1, 2, true },
		{ { { 1935, 1945 }, { 1996, 2030 } }, 14, 9, 14, true },
		{ { { 1, 9000 } }, 1000, 60, 1000, true },
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct lost_time_span voting = { 1000, 2000 };
		struct lost_time t = { 0 };

		for (size_t k = 0; k < 2; k++) {
			lost_time_add(&t, CASES[i].outage[k], voting, true);
			assert_int_equal(lost_time_save(&t, &home), ST_OK);
			t = lost_time_read(&home);
		}
		assert_int_equal(t.total, CASES[i].total);
		assert_int_equal(lost_time_in_last_hour(&t, voting.to), CASES[i].last_hour);
		assert_int_equal(lost_time_is_stated(&t, voting), CASES[i].is_stated);
		assert_int_equal(lost_time_to_make_up(&t, voting), CASES[i].offered);
		voting.to += t.total;
		assert_int_equal(lost_time_to_make_up(&t, voting), 0);
	}
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(a_login_link_works_once_and_for_15_minutes),
		CASE(a_session_lasts_a_day_and_cannot_renew_itself),
		CASE(revoking_an_address_leaves_other_people_logged_in),
		CASE(refused_attempts_do_not_prolong_a_login_limit),
		CASE(only_listed_addresses_and_domains_may_organise),
		CASE(shared_mail_limits_count_only_what_was_sent),
		CASE(settings_are_compared_with_the_providers_limits),
		CASE(a_service_runs_only_while_it_has_work),
		CASE(a_new_server_holds_250_elections_beside_older_ones),
		CASE(every_gap_counts_once_and_a_restart_is_no_lost_time),
		CASE(lost_time_is_stated_above_one_percent_or_in_the_last_hour),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
