/*
 * test_ranked.c: ranked contests: their definition, the numbering of rankings, and their encoding
 * in a ballot (docs/spec/ranked.md).
 */
#include "common/count/ranking.h"
#include "crypto/mem.h"
#include "tests/unit/lib/old_formats.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

static const char THIRD[] = "\"format\": 3,";
static struct parties people;

/* Compiles an election with one contest, whose options are named from "a" onwards. */
static enum status define(struct manifest **m, struct refusal *why, const char *head,
                          const char *rule, unsigned int options)
{
	static const char frame[] =
		"{ %s \"title\": {\"en\": \"T\"}, \"languages\": [\"en\"], \"threshold\": 3,"
		"\"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
		"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
		"\"units\": [{\"id\": \"u\", \"name\": {\"en\": \"U\"}}],"
		"\"styles\": [{\"id\": \"s\", \"unit\": \"u\", \"contests\": [\"c\"]}],"
		"\"contests\": [{\"id\": \"c\", \"title\": {\"en\": \"C\"}, \"type\": \"ranked\", %s"
		"\"options\": [";
	struct card_source cards = parties_source(&people);
	char text[8192];
	size_t len = (size_t)snprintf(text, sizeof(text), frame, head, rule);

	for (unsigned int i = 0; i < options; i++)
		len += (size_t)snprintf(text + len, sizeof(text) - len,
		                        "%s{\"id\": \"%s%c\", \"name\": {\"en\": \"%c\"}}", i == 0 ? "" :
		                        ",", i < 26 ? "" : "z", 'a' + (int)i % 26, 'A' + (int)i % 26);
	len += (size_t)snprintf(text + len, sizeof(text) - len, "]}]}");
	assert_in_range(len, 1, sizeof(text) - 1);
	return old_formats_compile(m, why, text, len, &cards);
}

static void every_ranking_has_a_number_of_its_own(void **state)
{
	for (unsigned int n = 1; n <= 6; n++) {
		for (unsigned int k = 1; k <= n; k++) {
			struct ranking r = { .len = 0 }, before;
			uint32_t count = ranking_count(n, k);

			for (uint32_t i = 0; i < count; i++) {
				before = r;
				ranking_read(&r, i, n, k);
				assert_in_range(r.len, i == 0 ? 0 : 1, k);
				assert_int_equal(ranking_number(&r, n, k), i);
				assert_true(i == 0 || memcmp(&r, &before, sizeof(r)) != 0);
			}
		}
	}
	assert_int_equal(ranking_count(4, 3), 41);
	assert_int_equal(ranking_count(5, 3), 86);
	assert_int_equal(ranking_count(40, 16), RANKING_MANY);
}

static void a_ballot_holds_one_ranking_or_is_blank(void **state)
{
	const struct manifest_contest *c;
	struct refusal why;
	struct manifest *m;

	assert_int_equal(define(&m, &why, "", "\"rule\": \"stv\",", 6), ST_OK);
	assert_int_equal(m->contests[0].max, 5);
	manifest_free(m);
	assert_int_equal(define(&m, &why, "", "\"rule\": \"stv\",", 4), ST_OK);
	assert_non_null(strstr((const char *)m->bytes, "\"ranks\":3,\"rule\":\"stv\",\"seats\":1,"));
	c = &m->contests[0];
	assert_int_equal(c->max, 3);
	assert_int_equal(c->outcome.seats, 1);
	assert_int_equal(c->ciphertexts_len, 41);
	assert_int_equal(m->styles[0].ciphertexts_len, 41);
	assert_int_equal(m->styles[0].layout->constraints[0].sum, 1);
	assert_null(manifest_slot_option(c, 0));
	assert_string_equal(manifest_slot_option(c, 1)->id, "a");
	assert_string_equal(manifest_slot_option(c, 40)->id, "d>c>b");
	assert_string_equal(manifest_slot_option(c, 40)->name.in[0], "1 D, 2 C, 3 B");
	manifest_free(m);
}

static bool warns(const struct manifest *m, enum manifest_warning w)
{
	enum manifest_warning all[WARNING_COUNT];
	size_t len = manifest_warnings(m, all);

	for (size_t i = 0; i < len; i++)
		if (all[i] == w)
			return true;
	return false;
}

/* Also checks the warning about vote buying, with few ranks and with many. */
static void a_mixed_ballot_holds_a_ranking_number(void **state)
{
	static const char *const rules[] = {
		"\"rule\": \"stv\",", "\"rule\": \"stv\", \"ranks\": 9,"
	};
	static const uint32_t rankings[] = { 2381, 867292805 };
	struct refusal why;
	struct manifest *m;

	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(define(&m, &why, THIRD, rules[i], 14), ST_OK);
		assert_int_equal(m->contests[0].rankings, rankings[i]);
		assert_int_equal(m->styles[0].ciphertexts_len, 1);
		assert_int_equal(m->styles[0].layout->groups[0].rule.each_max, rankings[i] - 1);
		assert_int_equal(warns(m, WARNING_ORDERS), i == 0);
		assert_int_equal(warns(m, WARNING_PATTERNS), i == 1);
		manifest_free(m);
	}
}

static void a_pairwise_ballot_compares_each_pair(void **state)
{
	const struct manifest_contest *c;
	struct refusal why;
	struct manifest *m;

	assert_int_equal(define(&m, &why, "", "\"rule\": \"borda\",", 16), ST_OK);
	assert_non_null(strstr((const char *)m->bytes, "\"ranks\":15,\"rule\":\"borda\",\"seats\":1,"));
	c = &m->contests[0];
	assert_true(manifest_is_compared(c));
	assert_int_equal(c->ciphertexts_len, 241);
	assert_int_equal(m->styles[0].ciphertexts_len, 241);
	assert_int_equal(m->styles[0].constraints_len, 241);
	assert_null(manifest_slot_option(c, 0));
	assert_string_equal(manifest_slot_option(c, 1)->id, "a>b");
	assert_string_equal(manifest_slot_option(c, 240)->id, "p>o");
	assert_string_equal(manifest_slot_option(c, 1 + manifest_pair(c, 3, 1))->name.in[0], "D > B");
	manifest_free(m);
}

static void unsupported_rules_are_refused(void **state)
{
	static const struct {
		const char *head, *rule;
		unsigned int options;
		const char *path, *reason;
		enum status st;
	} cases[] = {
		{ "", "\"ranks\": 2,", 4, "contests[0]", "\"rule\" is missing", ST_DEFINITION },
		{ "", "\"rule\": \"coin\",", 4, "contests[0].rule", "\"stv\"", ST_VERSION },
		{ "", "\"rule\": \"stv\", \"ranks\": 4,", 4, "contests[0].ranks", "at most 3", ST_LIMIT },
		{ "", "\"rule\": \"borda\", \"ranks\": 2,", 4, "contests[0].ranks", "rank every option",
		  ST_DEFINITION },
		{ "", "\"rule\": \"stv\", \"ranks\": 0,", 4, "contests[0].ranks", "at least 1",
		  ST_DEFINITION },
		{ THIRD, "\"rule\": \"stv\", \"ranks\": 10,", 14, "contests[0].ranks", "fewer ranks",
		  ST_LIMIT },
		{ "", "\"rule\": \"stv\", \"seats\": 41,", 4, "contests[0].seats", "at most 40", ST_LIMIT },
		{ "", "\"rule\": \"stv\",", 1, "contests[0].options", "at least two", ST_DEFINITION },
		{ "", "\"rule\": \"stv\", \"ranks\": 1,", 41, "contests[0].options", "at most 40",
		  ST_LIMIT },
		{ "", "\"rule\": \"schulze\",", 17, "contests[0].options", "at most 16", ST_LIMIT },
		{ "", "\"rule\": \"stv\", \"max\": 2,", 4, "contests[0].max", "unknown key",
		  ST_DEFINITION },
		{ "", "\"rule\": \"stv\", \"needed\": \"most\",", 4, "contests[0].needed", "unknown key",
		  ST_DEFINITION },
		{ "\"weights_reveal\": \"accepted\",", "\"rule\": \"stv\", \"count\": \"weight\",", 4,
		  "contests[0].count", "heads", ST_DEFINITION },
		{ "\"format\": 2,", "\"rule\": \"stv\",", 4, "contests[0].type", "in this format",
		  ST_VERSION },
		{ "\"format\": 1,", "\"rule\": \"stv\",", 4, "contests[0].type", "format 3",
		  ST_DEFINITION },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct refusal why = { .line = 0 };
		struct manifest *m;
		enum status st = define(&m, &why, cases[i].head, cases[i].rule, cases[i].options);

		if (st != cases[i].st || strcmp(why.path, cases[i].path) != 0 ||
		    strstr(why.reason, cases[i].reason) == NULL)
			fail_msg("case %zu: %s, \"%s\": %s", i, status_name(st), why.path, why.reason);
	}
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
		cmocka_unit_test(every_ranking_has_a_number_of_its_own),
		cmocka_unit_test(a_ballot_holds_one_ranking_or_is_blank),
		cmocka_unit_test(a_mixed_ballot_holds_a_ranking_number),
		cmocka_unit_test(a_pairwise_ballot_compares_each_pair),
		cmocka_unit_test(unsupported_rules_are_refused),
	};

	return cmocka_run_group_tests(tests, make_people, NULL);
}
