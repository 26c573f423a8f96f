/*
 * test_supervisor_names.c: the fixed list of host names, and who gets which of them.
 */
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/site_check.h"
#include "tests/unit/lib/test.h"

#include <netdb.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct settings settings;
static struct store store;

static int set_up(void **state)
{
	(void)state;
	settings = (struct settings){ .home = { "/tmp/kalpis-names-XXXXXX" },
		                          .name_max = 12,
		                          .names = "vote1..2",
		                          .has_names = true,
		                          .host = "example.org",
		                          .exceptions = "" };
	return mkdtemp(settings.home.path) == NULL ||
	       store_connect(&store, &settings.home, NULL) != ST_OK;
}

static int tear_down(void **state)
{
	(void)state;
	store_disconnect(&store);
	dir_empty(&settings.home, ".");
	return rmdir(settings.home.path) != 0 || store.st != ST_OK;
}

static struct record add_draft(const char *title)
{
	struct record r = { .id = store_number(&store,
		                                   "INSERT INTO elections (kind, creator) VALUES "
		                                   "('election', 'kim') RETURNING id",
		                                   "") };

	names_derive(&store, &r, title, settings.name_max);
	return r;
}

static void change(const struct record *r, const char *columns)
{
	store_run(&store, FORMAT("UPDATE elections SET %s WHERE id = ?", columns), "n", r->id);
}

static void a_malformed_list_is_refused(void **state)
{
	static const char *const WRONG[] = { "Vote1",
		                                 "vote1.example.org",
		                                 "vote1.",
		                                 "vote1..",
		                                 "..3",
		                                 "vote..3",
		                                 "vote3..1",
		                                 "vote1...3",
		                                 "vote1..vote3",
		                                 "vote01..09",
		                                 "vote1..3 vote2",
		                                 "a www",
		                                 "console",
		                                 "test-ballot",
		                                 "thirteen-long",
		                                 "elevenlong-8..10",
		                                 "a1..1001",
		                                 "a1..99999999999",
		                                 "*" };

	(void)state;
	for (size_t i = 0; i < sizeof(WRONG) / sizeof(WRONG[0]); i++) {
		settings.names = WRONG[i];
		if (names_list_is_valid(&settings))
			fail_msg("%s", WRONG[i]);
	}
	settings.names = "a1..1000";
	assert_true(names_list_is_valid(&settings));
}

static void the_certificate_needs_the_servers_own_names_and_the_list(void **state)
{
	char name[SETTINGS_NAME_BYTES], all[256] = "";
	size_t len = 0;

	(void)state;
	settings.names = " board, v2-9..11 agm0..0,";
	assert_true(names_list_is_valid(&settings));
	for (size_t i = 0; names_list_get(name, &settings, i); i++)
		len += (size_t)snprintf(all + len, sizeof(all) - len, "%s ", name);
	assert_string_equal(all, "console signin test-ballot board v2-9 v2-10 v2-11 agm0 ");
}

static void a_name_is_never_used_again_and_drafts_use_up_none(void **state)
{
	struct record untitled = add_draft(""), first = add_draft("A"), second = add_draft("B");

	(void)state;
	assert_string_equal(untitled.name, "vote1");
	assert_int_equal(names_list_free(&store, &settings), 2);
	assert_true(names_list_take(&store, &first, &settings));
	assert_string_equal(first.name, "vote1");
	change(&first, "is_changing = 1"); /* its start is in progress */
	assert_true(names_list_take(&store, &second, &settings));
	assert_string_equal(second.name, "vote2");
	change(&first, "is_changing = 0, is_started = 1");
	change(&second, "is_started = 1");
	assert_int_equal(names_list_free(&store, &settings), 0);
	assert_false(names_list_take(&store, &untitled, &settings));
	settings.names = "vote1..3";
	assert_true(names_list_take(&store, &untitled, &settings));
	assert_string_equal(untitled.name, "vote3");
}

static void one_draft_at_a_time_has_the_name_for_test_ballots(void **state)
{
	struct record first = add_draft("A"), second = add_draft("B");

	(void)state;
	assert_true(names_take_shared(&store, &first));
	change(&first, "service = 2");
	assert_false(names_take_shared(&store, &second));
	assert_true(names_take_shared(&store, &first));
	change(&first, "service = 0");
	assert_true(names_take_shared(&store, &second));
	assert_string_equal(second.name, "test-ballot");
}

static void the_list_must_have_the_running_elections(void **state)
{
	const struct record running = add_draft("Board"), finished = add_draft("Old");
	struct fault fault = { 0 };

	(void)state;
	change(&running, "is_started = 1, service = 2");
	change(&finished, "is_started = 1");
	assert_int_equal(names_list_check(&settings, &fault), ST_CONFIG);
	assert_non_null(strstr(fault.what, "board"));
	settings.names = "board vote1..2";
	assert_int_equal(names_list_check(&settings, &fault), ST_OK);
}

/* The DNS has only the console's name. */
int __wrap_getaddrinfo(const char *name, const char *port, const struct addrinfo *hints,
                       struct addrinfo **found);
int __wrap_getaddrinfo(const char *name, const char *port, const struct addrinfo *hints,
                       struct addrinfo **found)
{
	*found = NULL;
	return strcmp(name, "console.example.org") == 0 ? 0 : EAI_NONAME;
}

static void the_setup_names_every_missing_dns_record(void **state)
{
	struct fault fault = { 0 };

	settings.domain = "example.org";
	assert_int_equal(site_check_dns(&settings, &fault), ST_CONFIG);
	assert_non_null(strstr(fault.what, "test-ballot, vote1, vote2"));
	assert_null(strstr(fault.what, "console"));
	settings.names = "vote1..40";
	assert_int_equal(site_check_dns(&settings, &fault), ST_CONFIG);
	assert_non_null(strstr(fault.why, "more names are missing"));
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(a_malformed_list_is_refused),
		CASE(the_certificate_needs_the_servers_own_names_and_the_list),
		CASE(a_name_is_never_used_again_and_drafts_use_up_none),
		CASE(one_draft_at_a_time_has_the_name_for_test_ballots),
		CASE(the_list_must_have_the_running_elections),
		CASE(the_setup_names_every_missing_dns_record),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
