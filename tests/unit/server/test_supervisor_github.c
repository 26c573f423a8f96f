/*
 * test_supervisor_github.c: the profile for GitHub, its identifiers, and Elekto's lists. Nothing
 * here makes a request; tests/sign_in/test_sign_in_github has a mock.
 */
#include "tally-server/hosted/election/accounts/elekto.h"
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/supervisor/signin/profiles.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

uint64_t __wrap_clock_unix_s(void);
uint64_t __wrap_clock_unix_s(void)
{
	return 0;
}

uint64_t __wrap_clock_unix_min(void);
uint64_t __wrap_clock_unix_min(void)
{
	return 0;
}

static json_t *provider_with(const char *profile, const char *option, const char *value)
{
	json_t *p = profiles_new(profile);

	assert_int_equal(json_object_set_new(p, option, json_string(value)), 0);
	return p;
}

static struct identifier_rule rule_of(json_t *provider)
{
	json_t *described = providers_describe(provider);
	struct identifier_rule rule;

	assert_int_equal(identifier_rule_init(&rule, described, NULL), ST_OK);
	json_decref(described);
	json_decref(provider);
	return rule;
}

static void the_endpoints_and_checks_of_github_cannot_be_changed(void **state)
{
	static const char *const REFUSED[][2] = {
		{ "issuer", "https://login.example.org" }, { "issuer", "https://localhost" },
		{ "scope", "openid repo" }, { "require", "groups=staff" }, { "pkce", "no" },
		{ "claim", "email" }, { "acr", "high" }, { "parameters", "max_age=60" }
	};
	static const struct settings PUBLIC = { .is_local = false };
	struct fault fault;
	json_t *p;

	(void)state;
	for (size_t i = 0; i < sizeof(REFUSED) / sizeof(REFUSED[0]); i++) {
		p = provider_with("github", REFUSED[i][0], REFUSED[i][1]);
		assert_int_equal(profiles_check(p, &PUBLIC, &fault), ST_USAGE);
		assert_non_null(strstr(fault.what, REFUSED[i][0]));
		json_decref(p);
	}
	p = provider_with("github", "label", "Your GitHub account");
	assert_int_equal(profiles_check(p, &PUBLIC, &fault), ST_OK);
	assert_string_equal(json_text(p, "token_endpoint"),
	                    "https://github.com/login/oauth/access_token");
	assert_string_equal(json_text(p, "userinfo_endpoint"), "https://api.github.com/user");
	assert_string_equal(json_text(p, "hosts"), "github.com api.github.com");
	assert_string_equal(json_text(p, "exceptions"), "");
	json_decref(p);
}

static void accounts_are_read_as_people_write_them(void **state)
{
	static const char *const CASES[][2] = {
		{ "ANN", "ANN id:7" }, { "@ann", "ann id:7" }, { "https://github.com/Ann/", "Ann id:7" },
		{ "ID: 9", "id:9" }, { "old id:9", "old id:9" }, { "@42", "42 id:8" }, { "42", "" },
		{ "gone", "" }, { "github.com/ann/project", "" }, { "https://example.org/ann", "" },
		{ "../ann", "" }, { "ann@example.org", "" }, { "id:09", "" }, { "david:9", "" }, { "@", "" }
	};
	struct identifier_rule rule = rule_of(profiles_new("github"));
	json_t *accounts = json_pack("{si si si}", "ann", 7, "42", 8, "gone", 0);
	char out[IDENTIFIER_BYTES];

	(void)state;
	rule.accounts = accounts;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		assert_int_equal(identifier_check(out, &rule, CASES[i][0], NULL),
		                 CASES[i][1][0] == '\0' ? ST_FORMAT : ST_OK);
		assert_string_equal(out, CASES[i][1]);
	}
	assert_int_equal(identifier_check(out, &rule, "ben", NULL), ST_AGAIN);
	assert_string_equal(identifier_key(&rule, "old id:9"), "id:9");
	identifier_rule_free(&rule);
	json_decref(accounts);
}

static void other_providers_ignore_case_only_on_request(void **state)
{
	struct identifier_rule exact = rule_of(provider_with("generic", "claim", "sub"));
	struct identifier_rule folding = rule_of(provider_with("tara", "case", "ignore"));
	char out[IDENTIFIER_BYTES];

	(void)state;
	assert_int_equal(identifier_check(out, &exact, "Handle2 id:9", NULL), ST_OK);
	assert_string_equal(identifier_key(&exact, out), "Handle2 id:9");
	assert_int_equal(identifier_check(out, &folding, "Handle2", NULL), ST_OK);
	assert_string_equal(out, "handle2");
	identifier_rule_free(&exact);
	identifier_rule_free(&folding);
}

static void a_list_from_elekto_is_read_whole_or_refused_with_its_line(void **state)
{
	static const char *const CASES[][2] = {
		{ "# 2027\neligible_voters:\n- no\n-\n- '42' # new\n", "GitHub\n\n\"@no\"\n\n\"@42\"\n" },
		{ "a: eligible_voters\nb: [c]\neligible_voters: [d, e]", "GitHub\n\n\"@d\"\n\"@e\"\n" },
		{ "eligible_voters:\n- a\n  - b\n", "GitHub\n\"a - b\"\n" },
		{ "eligible_voters:\n- a\n-b\n- c\n", "line 3 " },
		{ "eligible_voters:\n- a\n- @b\n", "line 3 " },
		{ "eligible_voters:\n- a\n- b\x01\n", "line 3 " },
		{ "eligible_voters:\n- &x a\n- *x\n", "line 3 " },
		{ "eligible_voters:\n- a\n- name: b\n", "line 3 " },
		{ "eligible_voters: [a]\neligible_voters: [b]\n", "line 2 " },
		{ "eligible_voters: [a]\n---\n- b\n", "line 3 " },
		{ "a: [[[[[[[[[[[[[[[]]]]]]]]]]]]]]]\neligible_voters: [a]", "line 1 " },
		{ "eligible_voters: []", "no voters" }
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct fault fault;
		struct draft csv;
		enum status st;

		assert_true(elekto_is_list(CASES[i][0]));
		assert_int_equal(draft_open(&csv, NULL), ST_OK);
		st = elekto_to_csv(csv.f, CASES[i][0], strlen(CASES[i][0]), &fault);
		assert_int_equal(fclose(csv.f), 0);
		if (st == ST_OK)
			assert_string_equal(csv.text, CASES[i][1]);
		else if (st != ST_FORMAT || strstr(fault.what, CASES[i][1]) == NULL)
			fail_msg("case %zu: %s", i, fault.what);
		free(csv.text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_endpoints_and_checks_of_github_cannot_be_changed),
		cmocka_unit_test(accounts_are_read_as_people_write_them),
		cmocka_unit_test(other_providers_ignore_case_only_on_request),
		cmocka_unit_test(a_list_from_elekto_is_read_whole_or_refused_with_its_line),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
