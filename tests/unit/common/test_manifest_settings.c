/*
 * test_manifest_settings.c: the keys that format 2 adds get their defaults, and invalid values are
 * refused with their path (formats-files.md §2).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/old_formats.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct parties people;

/* Returns a copy of text without the first occurrence of `what`. The caller frees it. */
static char *without(const char *text, const char *what)
{
	const char *at = strstr(text, what);
	char *out = malloc(strlen(text) + 1);

	assert_non_null(at);
	assert_non_null(out);
	memcpy(out, text, (size_t)(at - text));
	memcpy(out + (at - text), at + strlen(what), strlen(at + strlen(what)) + 1);
	return out;
}

/* Compiles PARTIES_DEFINITION with extra JSON members, with `old` replaced by `new`, and with the
 * default waiting time. */
static enum status compile(struct manifest **m, struct refusal *why, const char *members,
                           const char *old, const char *new)
{
	struct card_source cards = parties_source(&people);
	char *first = without(PARTIES_DEFINITION, "\"format\": 1, ");
	char *base = without(first, "  \"dkg_min_minutes\": 0,\n");
	size_t cap = strlen(base) + strlen(members) + strlen(new) + 32;
	char *text = malloc(cap);
	const char *at = strstr(base, old);
	enum status st;

	assert_non_null(text);
	assert_non_null(at);
	(void)snprintf(text, cap, "{ \"format\": 2, %s%.*s%s%s", members,
	               (int)(at - base - 1), base + 1, new,
	               at + strlen(old));
	st = old_formats_compile(m, why, text, strlen(text), &cards);
	free(text);
	free(base);
	free(first);
	return st;
}

static void defaults_are_written_out(void **state)
{
	struct refusal why = { .line = 0 };
	struct manifest *m;

	assert_int_equal(compile(&m, &why, "", "}", "}"), ST_OK);
	assert_int_equal(m->format, MANIFEST_FORMAT_2);
	assert_true(manifest_has_rounds(m));
	assert_int_equal(m->publish_min, 10);
	assert_int_equal(m->dkg_min_minutes, 60);
	assert_int_equal(m->day.finish_minutes, 30);
	assert_int_equal(m->day.card_changes[CARD_LOST - 1], 100);
	assert_int_equal(m->day.card_changes[CARD_PROXY_GIVEN - 1], 0);
	assert_int_equal(m->day.opens, 0);
	assert_int_equal(m->day.closes, 0);
	assert_null(m->day.officer_deputy);
	assert_int_equal(m->contests[0].count, COUNT_HEADS);
	assert_false(m->contests[0].publish_small);
	assert_non_null(strstr((const char *)m->bytes, "\"engine\":\"kalpis\""));
	manifest_free(m);
}

/* Guards against tests for format == 2 where format >= 2 is meant. */
static void format_3_includes_format_2(void **state)
{
	static const char FORMAT[] = "{ \"format\": 2, ";
	struct card_source cards = parties_source(&people);
	struct refusal why = { .line = 0 };
	struct manifest *second, *third;
	char *text = without(PARTIES_DEFINITION, "\"dkg_min_minutes\": 0,\n");

	assert_memory_equal(text, "{ \"format\": 1, ", sizeof(FORMAT) - 1);
	text[sizeof(FORMAT) - 4] = '2';
	assert_int_equal(old_formats_compile(&second, &why, text, strlen(text), &cards), ST_OK);
	text[sizeof(FORMAT) - 4] = '3';
	assert_int_equal(old_formats_compile(&third, &why, text, strlen(text), &cards), ST_OK);
	assert_int_equal(third->format, MANIFEST_FORMAT_3);
	assert_non_null(strstr((const char *)third->bytes, "\"format\":\"kalpis/v3/manifest\""));
	assert_true(manifest_has_finish(second) && !manifest_keeps_hours(second));
	assert_true(manifest_has_finish(third) && manifest_keeps_hours(third));
	assert_true(manifest_has_rounds(third));
	assert_int_equal(third->day.finish_minutes, second->day.finish_minutes);
	assert_int_equal(third->dkg_min_minutes, 60);
	assert_int_equal(third->contests[0].count, COUNT_HEADS);
	manifest_free(second);
	manifest_free(third);
	free(text);
}

static void explicit_values_are_kept(void **state)
{
	struct refusal why = { .line = 0 };
	struct manifest *m;

	assert_int_equal(compile(&m, &why, "\"opens\": \"2026-11-03T08:00+01:00\","
	                         "\"closes\": 29895480,"
	                         "\"weights_reveal\": \"accepted\", \"archive_readers\": \"voters\",",
	                         "\"type\": \"score\",", "\"type\": \"score\", \"count\": \"both\","
	                         "\"too_small\": \"publish\", \"weight_decimals\": 1,"), ST_OK);
	assert_int_equal(m->day.opens, 29894820);
	assert_int_equal(m->day.closes, 29895480);
	assert_int_equal(m->day.archive_readers, READERS_VOTERS);
	assert_int_equal(m->contests[0].count, COUNT_WEIGHT);
	assert_int_equal(m->contests[1].count, COUNT_BOTH);
	assert_int_equal(m->contests[1].weight_decimals, 1);
	assert_true(m->contests[1].publish_small);
	assert_int_equal(manifest_slots(&m->contests[1]), 2 * m->contests[1].ciphertexts_len);
	manifest_free(m);
}

static void invalid_values_are_refused(void **state)
{
	static const struct {
		const char *members, *old, *new, *path, *reason;
		enum status st;
	} cases[] = {
		{ "\"engine\": \"other\",", "}", "}", "engine", "engine \"other\"", ST_VERSION },
		{ "\"dkg_min_minutes\": 59,", "}", "}", "dkg_min_minutes", "at least 60", ST_DEFINITION },
		{ "\"opens\": \"tomorrow\",", "}", "}", "opens", "write the time", ST_DEFINITION },
		{ "\"opens\": 20, \"closes\": 20,", "}", "}", "closes", "before they open", ST_DEFINITION },
		{ "\"finish_minutes\": 1441,", "}", "}", "finish_minutes", "1440", ST_LIMIT },
		{ "\"card_changes\": {\"lost\": 1},", "}", "}", "card_changes", "is missing",
		  ST_DEFINITION },
		{ "\"archive_readers\": \"me\",", "}", "}", "archive_readers", "not allowed here",
		  ST_DEFINITION },
		{ "\"officer_deputy\": \"registrar.card\",", "}", "}", "officer_deputy.role",
		  "for the role", ST_ROLE },
		{ "\"officer_deputy\": \"officer.card\",", "}", "}", "officer_deputy.signing_key",
		  "also the",
		  ST_KEY },
		{ "", "\"each_max\": 5", "\"each_max\": 101", "contests[1].each_max", "at most 100",
		  ST_LIMIT },
		{ "", "\"type\": \"score\",", "\"type\": \"score\", \"count\": \"weight\",",
		  "contests[1].count", "not allow weights", ST_DEFINITION },
		{ "", "\"type\": \"score\",", "\"type\": \"score\", \"weight_decimals\": 1,",
		  "contests[1].weight_decimals", "is not weighted", ST_DEFINITION },
		{ "", ", \"merge_into\": \"south\"", "", "contests[0]", "never merge into one",
		  ST_DEFINITION },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct refusal why = { .line = 0 };
		struct manifest *m;
		enum status st = compile(&m, &why, cases[i].members, cases[i].old, cases[i].new);

		if (st != cases[i].st || strcmp(why.path, cases[i].path) != 0 ||
		    strstr(why.reason, cases[i].reason) == NULL)
			fail_msg("case %zu: %s, \"%s\": %s", i, status_name(st), why.path, why.reason);
	}
}

static void another_engine_needs_its_own_keys(void **state)
{
	static const char ENGINE[] = "\"engine\": \"cometbft\",";
	struct refusal why = { .line = 0 };
	struct sign_secret secret;
	struct manifest *m;

	assert_int_equal(compile(&m, &why, ENGINE, "}", "}"), ST_DEFINITION);
	assert_string_equal(why.path, "trustees[0]");
	assert_non_null(strstr(why.reason, "has no keys for the engine"));
	for (size_t i = 0; i < people.trustees; i++) {
		struct card *draft = &people.party[i].draft;

		draft->has_engine_keys = true;
		sign_keygen(&secret, draft->vote_key);
		sign_keygen(&secret, draft->peer_key);
		parties_remake(&people, i);
	}
	assert_int_equal(compile(&m, &why, ENGINE, "}", "}"), ST_OK);
	assert_string_equal(m->engine, "cometbft");
	manifest_free(m);
	assert_int_equal(compile(&m, &why, "", "}", "}"), ST_OK);
	assert_string_equal(m->engine, "kalpis");
	manifest_free(m);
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
		cmocka_unit_test(defaults_are_written_out),
		cmocka_unit_test(format_3_includes_format_2),
		cmocka_unit_test(explicit_values_are_kept),
		cmocka_unit_test(invalid_values_are_refused),
		cmocka_unit_test(another_engine_needs_its_own_keys),
	};

	return cmocka_run_group_tests(tests, make_people, NULL);
}
