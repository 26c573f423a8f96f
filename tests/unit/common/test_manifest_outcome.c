/*
 * test_manifest_outcome.c: the contest keys that format 3 adds get their defaults, and are refused
 * where they have no effect. A definition without a format gets one that supports it. Officials'
 * public keys must differ (formats-files.md 2.11 to 2.13, 3.1).
 */
#include "common/ledger/transaction.h"
#include "crypto/mem.h"
#include "tests/unit/lib/old_formats.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct parties people;
static struct parties others;   /* its registrar serves as our deputy */

static enum status read_card(void *ctx, const char *name, uint8_t *out, size_t cap, size_t *len)
{
	const struct party *deputy = &others.party[PARTIES_REGISTRAR];
	struct card_source cards = parties_source(ctx);

	if (strcmp(name, "deputy.card") != 0)
		return cards.read(cards.ctx, name, out, cap, len);
	assert_true(deputy->len <= cap);
	memcpy(out, deputy->bytes, deputy->len);
	*len = deputy->len;
	return ST_OK;
}

/* Compiles an election with two questions, and records what decided its format. */
static enum status define(struct manifest **m, struct refusal *why, const char *members,
                          const char *choose, const char *score)
{
	static const char frame[] =
		"{ %s \"title\": {\"en\": \"T\"}, \"languages\": [\"en\"], \"threshold\": 3,"
		"\"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
		"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
		"\"units\": [{\"id\": \"u\", \"name\": {\"en\": \"U\"}}],"
		"\"styles\": [{\"id\": \"s\", \"unit\": \"u\", \"contests\": [\"c\", \"p\"]}],"
		"\"contests\": [{\"id\": \"c\", \"title\": {\"en\": \"C\"}, \"max\": 1, %s \"options\": ["
		"{\"id\": \"a\", \"name\": {\"en\": \"A\"}}, {\"id\": \"b\", \"name\": {\"en\": \"B\"}}]},"
		"{\"id\": \"p\", \"title\": {\"en\": \"P\"}, \"type\": \"score\", %s \"options\": ["
		"{\"id\": \"a\", \"name\": {\"en\": \"A\"}},"
		"{\"id\": \"b\", \"name\": {\"en\": \"B\"}}]}]}";
	struct card_source cards = { .read = read_card, .ctx = &people };
	char text[4096];
	int len = snprintf(text, sizeof(text), frame, members, choose, score);

	assert_in_range(len, 1, sizeof(text) - 1);
	return old_formats_compile(m, why, text, (size_t)len, &cards);
}

static const char THIRD[] = "\"format\": 3,", CHOOSE[] = "\"type\": \"choose\",",
                  SCORE[] = "\"each_max\": 5,";

static void defaults_are_written_out(void **state)
{
	struct refusal why;
	struct manifest *m;

	assert_int_equal(define(&m, &why, THIRD, CHOOSE, "\"each_max\": 5, \"needed\": \"most\","),
	                 ST_OK);
	assert_non_null(strstr((const char *)m->bytes, "\"order\":\"fixed\""));
	assert_false(m->contests[0].has_outcome);
	assert_true(m->contests[1].has_outcome);
	assert_int_equal(m->contests[1].outcome.needed, NEEDED_MOST);
	assert_int_equal(m->contests[1].outcome.seats, 1);
	assert_null(strstr((const char *)m->bytes, "needed_of"));
	manifest_free(m);
	assert_int_equal(define(&m, &why, THIRD, "\"type\": \"choose\", \"min\": 1,"
	                        "\"needed\": \"two-thirds\",", SCORE), ST_OK);
	assert_non_null(strstr((const char *)m->bytes, "\"needed\":\"two-thirds\","
	                       "\"needed_of\":\"votes\""));
	assert_non_null(strstr((const char *)m->bytes, "\"seats\":1,\"tie\":\"again\""));
	assert_int_equal(m->contests[0].outcome.base, BASE_VOTES);
	assert_int_equal(m->contests[0].outcome.quorum, 0);
	assert_false(m->contests[0].is_tie_by_lot);
	manifest_free(m);
}

static void explicit_outcome_rules_are_kept(void **state)
{
	struct refusal why;
	struct manifest *m;

	assert_int_equal(define(&m, &why, THIRD, "\"type\": \"choose\", \"needed\": \"three-quarters\","
	                        "\"needed_of\": \"roll\", \"seats\": 2, \"tie\": \"lot\","
	                        "\"quorum\": 1000000, \"order\": \"fixed\",", SCORE), ST_OK);
	assert_int_equal(m->contests[0].outcome.needed, NEEDED_THREE_QUARTERS);
	assert_int_equal(m->contests[0].outcome.base, BASE_ROLL);
	assert_int_equal(m->contests[0].outcome.seats, 2);
	assert_true(m->contests[0].is_tie_by_lot);
	assert_int_equal(m->contests[0].outcome.quorum, 1000000);
	manifest_free(m);
}

static void useless_or_undecidable_rules_are_refused(void **state)
{
	static const struct {
		const char *members, *choose, *score, *path, *reason;
		enum status st;
	} cases[] = {
		{ THIRD, "\"type\": \"choose\", \"needed\": \"half\",", SCORE, "contests[0].needed_of",
		  "empty ballots cannot be counted", ST_DEFINITION },
		{ THIRD, CHOOSE, "\"each_max\": 5, \"needed\": \"half\",", "contests[1].needed",
		  "set to \"most\"", ST_DEFINITION },
		{ THIRD, "\"type\": \"choose\", \"seats\": 1,", SCORE, "contests[0].seats",
		  "also needs \"needed\"", ST_DEFINITION },
		{ THIRD, "\"type\": \"choose\", \"tie\": \"lot\",", SCORE, "contests[0].tie",
		  "also needs \"needed\"", ST_DEFINITION },
		{ THIRD, "\"type\": \"choose\", \"quorum\": 1,", SCORE, "contests[0].quorum",
		  "also needs \"needed\"", ST_DEFINITION },
		{ THIRD, "\"type\": \"choose\", \"needed\": \"most\", \"needed_of\": \"votes\",", SCORE,
		  "contests[0].needed_of", "has no meaning", ST_DEFINITION },
		{ THIRD, "\"type\": \"choose\", \"needed\": \"most\", \"seats\": 3,", SCORE,
		  "contests[0].seats", "at most 2", ST_LIMIT },
		{ THIRD, "\"type\": \"choose\", \"needed\": \"most\", \"quorum\": 0,", SCORE,
		  "contests[0].quorum", "at least 1", ST_DEFINITION },
		{ THIRD, "\"type\": \"choose\", \"needed\": \"third\",", SCORE, "contests[0].needed",
		  "not allowed here", ST_DEFINITION },
		{ THIRD, "\"type\": \"write-in\",", SCORE, "contests[0].type", "write-in candidates",
		  ST_DEFINITION },
		{ "\"format\": 2,", "\"type\": \"choose\", \"order\": \"fixed\",", SCORE,
		  "contests[0].order", "unknown key \"order\"", ST_DEFINITION },
		{ "\"format\": 11,", CHOOSE, SCORE, "format", "at most 10", ST_LIMIT },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct refusal why = { .line = 0 };
		struct manifest *m;
		enum status st = define(&m, &why, cases[i].members, cases[i].choose, cases[i].score);

		if (st != cases[i].st || strcmp(why.path, cases[i].path) != 0 ||
		    strstr(why.reason, cases[i].reason) == NULL)
			fail_msg("case %zu: %s, \"%s\": %s", i, status_name(st), why.path, why.reason);
	}
}

/* Loads the manifest with `old` replaced by `new`, which has the same length. */
static enum status load_changed(struct refusal *why, const struct manifest *m, const char *old,
                                const char *new)
{
	uint8_t *bytes = malloc(m->len), *at;
	struct manifest *changed;
	enum status st;

	assert_non_null(bytes);
	assert_int_equal(strlen(old), strlen(new));
	memcpy(bytes, m->bytes, m->len);
	assert_non_null(at = memmem(bytes, m->len, old, strlen(old)));
	memcpy(at, new, strlen(new));
	st = manifest_load(&changed, why, bytes, m->len);
	manifest_free(changed);
	free(bytes);
	return st;
}

static void the_loader_accepts_more_than_the_compiler(void **state)
{
	struct refusal why;
	struct manifest *m, *rotated;
	char *text, *at;

	assert_int_equal(define(&m, &why, THIRD, CHOOSE, SCORE), ST_OK);
	assert_non_null(text = calloc(1, m->len + 3));
	memcpy(text, m->bytes, m->len);
	assert_non_null(at = strstr(text, "\"fixed\""));
	memmove(at + strlen("\"rotated\""), at + strlen("\"fixed\""), strlen(at + strlen("\"fixed\"")));
	memcpy(at, "\"rotated\"", strlen("\"rotated\""));
	assert_int_equal(manifest_load(&rotated, &why, text, strlen(text)), ST_OK);
	assert_int_equal(rotated->contests[0].order, ORDER_ROTATED);
	assert_int_equal(rotated->contests[1].order, ORDER_FIXED);
	manifest_free(rotated);
	free(text);
	/* An unknown value is reported before any other error. */
	assert_int_equal(load_changed(&why, m, "\"type\":\"choose\"", "\"type\":\"graded\""),
	                 ST_VERSION);
	assert_string_equal(why.path, "contests[0].type");
	assert_int_equal(load_changed(&why, m, "kalpis/v3/manifest", "kalpis/v2/manifest"),
	                 ST_DEFINITION);
	assert_string_equal(why.path, "contests[0].order");
	manifest_free(m);
}

static void an_error_does_not_select_an_older_format(void **state)
{
	struct refusal why;
	struct manifest *m;

	assert_int_equal(define(&m, &why, "\"dkg_min_minutes\": 43201,", CHOOSE, SCORE), ST_LIMIT);
	assert_string_equal(why.path, "dkg_min_minutes");
	assert_int_equal(define(&m, &why, "\"dkg_min_minutes\": 0,", CHOOSE, SCORE), ST_DEFINITION);
	assert_string_equal(why.path, "dkg_min_minutes");
}

static void a_deputy_needs_a_distinct_key(void **state)
{
	static const char DEPUTY[] = "\"format\": 2, \"registrar_deputy\": \"deputy.card\",";
	struct card *draft = &people.party[0].draft;
	const struct card was = *draft;
	uint8_t key[CARD_KEY_BYTES];
	struct sign_secret secret;
	struct refusal why;
	struct manifest *m;

	sign_secret_key(&others.party[PARTIES_REGISTRAR].sign, key);
	assert_int_equal(define(&m, &why, DEPUTY, CHOOSE, SCORE), ST_OK);
	manifest_free(m);
	memcpy(draft->curve_key, key, sizeof(key));
	parties_remake(&people, 0);
	assert_int_equal(define(&m, &why, DEPUTY, CHOOSE, SCORE), ST_KEY);
	assert_string_equal(why.path, "registrar_deputy.signing_key");
	assert_non_null(strstr(why.reason, "also the curve_key of"));
	*draft = was;
	draft->has_engine_keys = true;
	sign_keygen(&secret, draft->vote_key);
	memcpy(draft->peer_key, key, sizeof(key));
	parties_remake(&people, 0);
	assert_int_equal(define(&m, &why, DEPUTY, CHOOSE, SCORE), ST_KEY);
	assert_non_null(strstr(why.reason, "also the cometbft_keys of"));
	*draft = was;
	parties_remake(&people, 0);
}

static void transaction_types_27_and_28_need_a_mixed_contest(void **state)
{
	static const uint8_t next[] = { 31, 0 };
	struct tx tx;

	assert_int_equal(tx_decode(&tx, next, sizeof(next)), ST_FORMAT);
	for (enum tx_type type = TX_MIXERS; type <= TX_MIX; type++) {
		assert_false(tx_is_of_format(type, MANIFEST_FORMAT_3));
		assert_true(tx_is_of_format(type, TX_FORMAT_MIXED));
	}
}

static int make_people(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	parties_make(&people, 4, 1);
	parties_make(&others, 1, 2);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(defaults_are_written_out),
		cmocka_unit_test(explicit_outcome_rules_are_kept),
		cmocka_unit_test(useless_or_undecidable_rules_are_refused),
		cmocka_unit_test(the_loader_accepts_more_than_the_compiler),
		cmocka_unit_test(an_error_does_not_select_an_older_format),
		cmocka_unit_test(a_deputy_needs_a_distinct_key),
		cmocka_unit_test(transaction_types_27_and_28_need_a_mixed_contest),
	};

	return cmocka_run_group_tests(tests, make_people, NULL);
}
