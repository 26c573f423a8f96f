/*
 * test_pasted_text.c: links and trustees' lines, as mail and chat programs deliver them.
 */
#include "tests/unit/lib/test.h"

#include "common/http/url.h"
#include "common/office/trustee_lines.h"

#include <string.h>

static void rewritten_links_are_recovered(void **state)
{
	static const char *const LINKS[] = {
		" <HTTPS://Vote.Example.org/#AB.CD>.\r", "vote.example.org?from=mail#AB.CD",
		"https://vote.example.org/%23AB.CD", "https://vote.example.org/#AB.CD).",
		"https://vote.example.org/#AB.CD?utm_source=a.b", "https://vote.example.org/#AB.CD&id=1",
		"https://safe.example/?url=https%3A%2F%2Fvote.example.org%2F%23AB.CD&data=1",
		"https://safe.example/url?q=https://vote.example.org/&source=mail#AB.CD",
		"https://safe.example/v2/url?u=https-3A__vote.example.org_-23AB.CD&d=x",
		"https://safe.example/v3/__https://vote.example.org/*AB.CD__;Iw!!x$",
		"> https://vote.exam\r\n> ple.org/#A \n  B.CD\n\nKim", "vote.example.org/#AB.CD\nThank you",
	};
	static struct url u;

	for (size_t i = 0; i < sizeof(LINKS) / sizeof(LINKS[0]); i++) {
		assert_int_equal(url_parse(&u, LINKS[i], NULL), ST_OK);
		assert_string_equal(u.origin, "https://vote.example.org");
		assert_string_equal(u.fragment, "AB.CD");
	}
	assert_int_equal(url_fingerprint((uint8_t[32]){ 0 }, &u, NULL), ST_FORMAT);
	assert_int_equal(url_parse(&u, "a.example/t#token=1&server=https://b.example", NULL), ST_OK);
	assert_string_equal(u.fragment, "token=1&server=https://b.example");
}

static void an_ipv6_address_is_a_host(void **state)
{
	static struct url u;

	assert_int_equal(url_parse(&u, "http://[fd77::3]:4030/wall.html", NULL), ST_OK);
	assert_string_equal(u.origin, "http://[fd77::3]:4030");
	assert_string_equal(u.path, "/wall.html");
}

static void other_text_is_no_link(void **state)
{
	static const char *const TEXTS[] = { "",
		                                 "MT7K-4KYP",
		                                 "https://",
		                                 "a.example@b.example/",
		                                 "http://[fd77::3",
		                                 "http://[::1]@a.example",
		                                 "[::1]:x" };
	static char longest[URL_BYTES + 1] = "a.example/#";
	static struct url u;

	for (size_t i = 0; i < sizeof(TEXTS) / sizeof(TEXTS[0]); i++)
		assert_int_equal(url_parse(&u, TEXTS[i], NULL), ST_FORMAT);
	memset(longest + strlen(longest), '%', URL_BYTES - strlen(longest));
	assert_int_equal(url_parse(&u, longest, NULL), ST_FORMAT);
	longest[URL_BYTES - 1] = '\0';
	assert_int_equal(url_parse(&u, longest, NULL), ST_OK);
}

#define HALF "0123456789abcdef0123456789abcdef"
#define OURS HALF HALF
#define OLD HALF "0123456789abcdef0123456789abcde0"
#define OTHER HALF "0123456789abcdef0123456789abcde1"

static void every_line_of_a_conversation_counts(void **state)
{
	static const struct {
		const char *pasted;
		enum trustee_lines_outcome outcome;
	} CASES[] = {
		{ "Jun: KALPIS\u2011tot\u200bals-\n2\u00a0" HALF "\n> " HALF " ok?", LINES_SAME },
		{ "kalpis-totals-2 " OLD " kalpis-totals-2 " HALF " kalpis-totals-2 " OURS, LINES_SAME },
		{ "kalpis-totals-2 " OURS "\n\n.\nkalpis-totals-99999999999 " OTHER, LINES_DIFFERENT },
		{ "kalpis-totals-2 " OURS " kalpis-totals-3 " HALF, LINES_DAMAGED },
		{ "kalpis-totals-1 " OURS " kalpis-election-2 " OURS " kalpis", LINES_MISSING },
	};
	const struct trustee_lines ours = { "totals", OURS, OLD "\n", 1u << 2 };
	uint32_t missing;

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		assert_int_equal(trustee_lines_compare(&ours, &missing, CASES[i].pasted), CASES[i].outcome);
	assert_int_equal(missing, ours.required);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rewritten_links_are_recovered),
		cmocka_unit_test(an_ipv6_address_is_a_host),
		cmocka_unit_test(other_text_is_no_link),
		cmocka_unit_test(every_line_of_a_conversation_counts),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
