/*
 * test_manifest_remote.c: which definitions become format 4, and what its election-level keys
 * accept (docs/spec/protocol.md C1, 7.18, 7.20, 7.22).
 */
#include "common/define/terms.h"
#include "common/ledger/transaction.h"
#include "crypto/mem.h"
#include "tests/unit/lib/old_formats.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

#define REMOTE(origins) \
	"\"remote\": {\"gateways\": [" origins "], \"help\": {\"en\": \"Ask Kim.\"}},"
#define ORIGIN "\"https://vote.example.org\""
#define CLOSES "\"closes\": \"2027-03-15T12:00+00:00\","
#define AUTOMATIC "\"closing\": \"automatic\","

static const char CHOOSE[] = "\"type\": \"choose\", \"max\": 1,";
static const char STV[] = "\"type\": \"ranked\", \"rule\": \"stv\",";

static struct parties people;
static struct refusal why;

static enum status define(struct manifest **m, const char *members, const char *contest)
{
	static const char frame[] =
		"{ %s \"title\": {\"en\": \"T\"}, \"languages\": [\"en\"], \"threshold\": 3,"
		"\"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
		"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
		"\"units\": [{\"id\": \"u\", \"name\": {\"en\": \"U\"}}],"
		"\"styles\": [{\"id\": \"s\", \"unit\": \"u\", \"contests\": [\"c\"]}],"
		"\"contests\": [{\"id\": \"c\", \"title\": {\"en\": \"C\"}, %s \"options\": ["
		"{\"id\": \"a\", \"name\": {\"en\": \"A\"}},"
		"{\"id\": \"b\", \"name\": {\"en\": \"B\"}}]}]}";
	struct card_source cards = parties_source(&people);
	char text[2048];
	int len = snprintf(text, sizeof(text), frame, members, contest);

	assert_in_range(len, 1, sizeof(text) - 1);
	return old_formats_compile(m, &why, text, (size_t)len, &cards);
}

static struct manifest *must_define(const char *members, const char *contest)
{
	struct manifest *m;

	if (define(&m, members, contest) != ST_OK)
		fail_msg("%s: %s: %s", members, why.path, why.reason);
	return m;
}

static bool warns(const struct manifest *m, enum manifest_warning w)
{
	enum manifest_warning all[WARNING_COUNT];
	size_t len = manifest_warnings(m, all);

	while (len > 0 && all[len - 1] != w)
		len--;
	return len > 0;
}

static void each_mistake_is_refused_with_its_path_and_reason(void **state)
{
	static const struct {
		const char *members, *path, *reason;
	} cases[] = {
		{ "\"format\": 11,", "format", "" },
		{ "\"format\": 3," REMOTE(ORIGIN), "remote", "needs format 4" },
		{ "\"format\": 2," CLOSES AUTOMATIC, "closing", "needs format 4" },
		{ "\"format\": 3, \"card_changes\": {\"added\": 1},", "card_changes.added", "format 4" },
		{ "\"suite\": \"belenios-2048\"," REMOTE(ORIGIN), "remote", "Belenios suite" },
		{ AUTOMATIC, "closing", "needs a closing time" },
		{ CLOSES "\"closing\": \"manual\",", "closing", "automatic" },
		{ "\"card_changes\": {\"added\": 10001},", "card_changes.added", "10000" },
		{ "\"revote\": \"last\"," REMOTE(ORIGIN), "revote", "votes once" },
		{ "\"remote\": {\"gateways\": [" ORIGIN "]},", "remote", "\"help\" is missing" },
		{ REMOTE(""), "remote.gateways", "at least 1" },
		{ REMOTE(ORIGIN "," ORIGIN), "remote.gateways[1]", "twice" },
		{ REMOTE("\"https://vote.example.org/\""), "remote.gateways[0]", "final slash" },
		{ REMOTE("\"vote.example.org\""), "remote.gateways[0]", "https://" },
		{ REMOTE("\"http://localhost\""), "remote.gateways[0]", "only a rehearsal" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct manifest *m;

		assert_int_not_equal(define(&m, cases[i].members, CHOOSE), ST_OK);
		if (strcmp(why.path, cases[i].path) != 0 || strstr(why.reason, cases[i].reason) == NULL)
			fail_msg("case %zu: %s: %s", i, why.path, why.reason);
	}
}

static void those_who_sign_are_shown_every_origin(void **state)
{
	struct manifest *m = must_define("\"rehearsal\": true,"
	                                 REMOTE(ORIGIN ", \"http://localhost:8080\""), CHOOSE);
	struct term terms[TERMS_MAX];
	size_t len = terms_make(terms, m, "en"), found = 0;

	for (size_t i = 0; i < len; i++)
		found += strcmp(terms[i].text, "https://vote.example.org") == 0 ||
		         strcmp(terms[i].text, "http://localhost:8080") == 0;
	assert_int_equal(found, 2);
	assert_string_equal(m->remote.help.in[0], "Ask Kim.");
	assert_true(warns(m, WARNING_REMOTE));
	manifest_free(m);
}

static void vacant_places_leave_the_other_limits_at_their_defaults(void **state)
{
	struct manifest *m = must_define("\"card_changes\": {\"added\": 50},", CHOOSE);

	assert_int_equal(manifest_vacant_count(m), 50);
	assert_int_equal(m->day.card_changes[CARD_LOST - 1], 100);
	for (size_t i = 0; i < 50; i++)
		assert_true(manifest_is_vacant_key(m, m->vacant_keys + i * MANIFEST_VACANT_KEY_BYTES));
	assert_false(manifest_is_vacant_key(m, m->election_id));
	assert_true(warns(m, WARNING_LATE_VOTERS));
	manifest_free(m);
}

static void voters_are_warned_of_weights_that_count(void **state)
{
	static const char WEIGHTS[] = "\"weights_reveal\": \"accepted\",";
	struct manifest *m = must_define(WEIGHTS, CHOOSE);
	char text[TERM_TEXT];

	assert_non_null(strstr(terms_disclosure(text, m, "en"), "different weights"));
	manifest_free(m);
	m = must_define(WEIGHTS, "\"type\": \"choose\", \"max\": 1, \"count\": \"heads\",");
	assert_string_equal(terms_disclosure(text, m, "en"), "");
	manifest_free(m);
}

static void stv_brings_a_warning_in_format_3_only(void **state)
{
	struct manifest *third = must_define("\"format\": 3,", STV);
	struct manifest *fourth = must_define("\"format\": 4,", STV);

	assert_true(warns(third, WARNING_STV_FORMAT));
	assert_false(warns(fourth, WARNING_STV_FORMAT));
	manifest_free(third);
	manifest_free(fourth);
}

static int make_people(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	parties_make(&people, 4, 1);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_mistake_is_refused_with_its_path_and_reason),
		cmocka_unit_test(those_who_sign_are_shown_every_origin),
		cmocka_unit_test(vacant_places_leave_the_other_limits_at_their_defaults),
		cmocka_unit_test(voters_are_warned_of_weights_that_count),
		cmocka_unit_test(stv_brings_a_warning_in_format_3_only),
	};

	return cmocka_run_group_tests(tests, make_people, NULL);
}
