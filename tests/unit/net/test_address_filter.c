/*
 * test_address_filter.c: which addresses the filter rejects, and that common/net/ applies it.  No
 * connection is made.
 */
#include "common/base/address_filter.h"
#include "common/net/resolve.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>

static bool allows(const char *exceptions, const char *address)
{
	struct lookup_result found[LOOKUP_MAX];

	assert_int_equal(lookup_number(found, address, "443"), 1);
	return address_filter_allows(exceptions, "a.example", (struct sockaddr *)&found[0].addr);
}

static void only_public_unicast_addresses_pass(void **state)
{
	static const char *const REJECTED[] = {
		"0.0.0.0", "10.255.255.255", "100.64.0.1", "127.9.9.9", "169.254.0.1", "172.16.0.0",
		"172.31.255.255", "192.168.1.1", "224.0.0.1", "255.255.255.255", "::", "::1", "fe80::1",
		"fd00::1", "ff02::1", "::ffff:127.0.0.1", "::10.0.0.1", "64:ff9b::10.0.0.1", "2002:a00:1::",
	};
	static const char *const PUBLIC[] = {
		"9.255.255.255", "11.0.0.0", "172.15.255.255", "172.32.0.0", "223.255.255.255", "2a00::1",
		"::ffff:11.0.0.0", "64:ff9b::11.0.0.0",
	};

	for (size_t i = 0; i < sizeof(REJECTED) / sizeof(REJECTED[0]); i++)
		assert_false(allows("", REJECTED[i]));
	for (size_t i = 0; i < sizeof(PUBLIC) / sizeof(PUBLIC[0]); i++)
		assert_true(allows("", PUBLIC[i]));
}

static void an_exception_allows_what_it_names_and_nothing_else(void **state)
{
	const char *list = "10.77.0.0/17, 127.0.0.1 fd00::/8,b.example";

	assert_true(address_filter_is_valid(list));
	assert_true(allows(list, "10.77.127.255"));
	assert_true(allows(list, "::ffff:127.0.0.1"));
	assert_true(allows(list, "fd12::1"));
	assert_false(allows(list, "10.77.128.0"));
	assert_false(allows(list, "127.0.0.2"));
	assert_true(allows("A.example", "127.0.0.2"));
}

static void a_malformed_exception_is_invalid_and_allows_nothing(void **state)
{
	static const char *const BAD[] = { "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0", "*" };

	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		assert_false(address_filter_is_valid(BAD[i]));
		assert_false(allows(BAD[i], "10.0.0.0"));
	}
}

static void a_rejected_address_is_never_handed_out_for_connecting(void **state)
{
	struct lookup_result known[LOOKUP_MAX];
	struct resolve *r;

	assert_int_equal(resolve_open(&r, "127.0.0.1", 7000), ST_OK);
	assert_int_equal(setenv(ADDRESS_FILTER_VARIABLE, "", 1), 0);
	assert_int_equal(resolve_get(r, known), 0);
	assert_int_equal(setenv(ADDRESS_FILTER_VARIABLE, "127.0.0.0/8", 1), 0);
	assert_int_equal(resolve_get(r, known), 1);
	assert_int_equal(unsetenv(ADDRESS_FILTER_VARIABLE), 0);
	assert_int_equal(resolve_get(r, known), 1);
	resolve_close(r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_public_unicast_addresses_pass),
		cmocka_unit_test(an_exception_allows_what_it_names_and_nothing_else),
		cmocka_unit_test(a_malformed_exception_is_invalid_and_allows_nothing),
		cmocka_unit_test(a_rejected_address_is_never_handed_out_for_connecting),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
