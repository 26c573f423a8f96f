/* test_dialect.c: a definition of a Belenios suite becomes the Belenios election that it says, and
 * what Belenios cannot do is refused by name. */
#include "common/define/dialect.h"
#include "common/define/roll.h"
#include "crypto/mem.h"
#include "tests/unit/lib/old_formats.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct parties people;

struct mutation {
	const char *old;      /* stands once in PARTIES_BELENIOS */
	const char *new;
	enum status st;
	const char *path;
	const char *reason;   /* a part of it */
};

#define KEY "\"belenios\": {\"administrator\": \"Town hall\",\n" \
            "    \"credential_authority\": \"Registrar's office\"},"
#define TOWN "{\"id\": \"town\", \"name\": {\"en\": \"Town\", \"fr\": \"Ville\"}}"
#define ALL "{\"id\": \"all\", \"unit\": \"town\", \"contests\": [\"mayor\", \"parks\"]}"

static const struct mutation REFUSED[] = {
	{ KEY, "", ST_DEFINITION, "", "the key \"belenios\" is missing" },
	{ KEY, "\"belenios\": true,", ST_FORMAT, "belenios", "this must be an object" },
	{ KEY, "\"belenios\": {\"administrator\": \"a\"},", ST_DEFINITION, "belenios",
	  "the key \"credential_authority\" is missing" },
	{ KEY, "\"belenios\": {\"credential_authority\": \"a\"},", ST_DEFINITION, "belenios",
	  "the key \"administrator\" is missing" },
	{ "{\"administrator\": \"Town hall\",", "{\"administrator\": \"Town hall\", \"uuid\": \"x\",",
	  ST_DEFINITION, "belenios.uuid", "unknown key \"uuid\"" },
	{ "\"Town hall\"", "\"\"", ST_DEFINITION, "belenios.administrator", "this text is empty" },
	{ "\"Town hall\"", "\"Town\\nhall\"", ST_DEFINITION, "belenios.administrator", "control" },
	{ "\"Registrar's office\"", "7", ST_FORMAT, "belenios.credential_authority",
	  "this must be a string" },
	{ TOWN, TOWN ", {\"id\": \"far\", \"name\": {\"en\": \"Far\", \"fr\": \"Loin\"}}",
	  ST_DEFINITION, "units", "a Belenios election has only one unit" },
	{ ALL, ALL ", {\"id\": \"few\", \"unit\": \"town\", \"contests\": [\"mayor\"]}",
	  ST_DEFINITION, "styles", "a Belenios election has one ballot style" },
	{ "\"publish_min\": 1", "\"publish_min\": 2", ST_DEFINITION, "publish_min",
	  "a Belenios election publishes every count" },
	{ "\"parks\", \"type\": \"choose\",", "\"parks\", \"type\": \"score\", \"each_max\": 1,",
	  ST_DEFINITION, "contests[1].type", "has only \"choose\" contests" },
};

static char *mutate(const char *old, const char *new)
{
	const char *at = strstr(PARTIES_BELENIOS, old);
	size_t before;
	char *out;

	if (at == NULL || strstr(at + 1, old) != NULL)
		fail_msg("\"%s\" does not stand in the definition exactly once", old);
	before = (size_t)(at - PARTIES_BELENIOS);
	out = malloc(strlen(PARTIES_BELENIOS) + strlen(new) + 1);
	assert_non_null(out);
	memcpy(out, PARTIES_BELENIOS, before);
	memcpy(out + before, new, strlen(new));
	memcpy(out + before + strlen(new), at + strlen(old), strlen(at + strlen(old)) + 1);
	return out;
}

static enum status compile(struct manifest **m, struct refusal *why, const char *text)
{
	struct card_source cards = parties_source(&people);

	return old_formats_compile(m, why, text, strlen(text), &cards);
}

static void what_belenios_cannot_do_is_refused_by_name(void **state)
{
	struct manifest *m;

	for (size_t i = 0; i < sizeof(REFUSED) / sizeof(REFUSED[0]); i++) {
		const struct mutation *mu = &REFUSED[i];
		struct refusal why = { .line = 0 };
		char *text = mutate(mu->old, mu->new);
		enum status st = compile(&m, &why, text);

		if (st != mu->st || strcmp(why.path, mu->path) != 0 ||
		    strstr(why.reason, mu->reason) == NULL)
			fail_msg("mutation %zu (%s): %s, \"%s\": %s", i, mu->new, status_name(st), why.path,
			         why.reason);
		assert_null(m);
		free(text);
	}
	assert_int_equal(compile(&m, NULL, PARTIES_BELENIOS), ST_OK);
	assert_true(manifest_is_belenios(m));
	manifest_free(m);
}

/* The definition with so many contests of 64 options in place of its own. */
static char *many_questions(size_t contests)
{
	const char *style = strstr(PARTIES_BELENIOS, "[\"mayor\", \"parks\"]");
	const char *list = strstr(PARTIES_BELENIOS, "  \"contests\": [");
	const char *more = strchr(style, ']') + 1;
	char *text = NULL;
	size_t len;
	FILE *f = open_memstream(&text, &len);

	assert_non_null(f);
	fprintf(f, "%.*s[", (int)(style - PARTIES_BELENIOS), PARTIES_BELENIOS);
	for (size_t c = 0; c < contests; c++)
		fprintf(f, "%s\"c%zu\"", c > 0 ? ", " : "", c);
	fprintf(f, "]%.*s  \"contests\": [", (int)(list - more), more);
	for (size_t c = 0; c < contests; c++) {
		fprintf(f, "%s{\"id\": \"c%zu\", \"type\": \"choose\", \"max\": 64, "
		        "\"title\": {\"en\": \"c\", \"fr\": \"c\"}, \"options\": [",
		        c > 0 ? ", " : "", c);
		for (size_t o = 0; o < 64; o++)
			fprintf(f, "%s{\"id\": \"o%zu\", \"name\": {\"en\": \"o\", \"fr\": \"o\"}}",
			        o > 0 ? ", " : "", o);
		fprintf(f, "]}");
	}
	fprintf(f, "]}");
	assert_int_equal(fclose(f), 0);
	return text;
}

static void a_ballot_too_long_for_a_transaction_is_refused(void **state)
{
	struct refusal why = { .line = 0 };
	size_t fitting = 0;
	struct manifest *m;

	for (size_t contests = 1; contests <= 16; contests++) {
		char *text = many_questions(contests);
		enum status st = compile(&m, &why, text);

		free(text);
		if (st != ST_OK) {
			assert_int_equal(st, ST_LIMIT);
			assert_string_equal(why.path, "contests");
			assert_non_null(strstr(why.reason, "in Belenios's format, but the limit is 900000"));
			assert_int_equal(fitting, contests - 1);
			break;
		}
		assert_true(dialect_ballot_max(m) <= MANIFEST_BALLOT_TEXT_MAX);
		fitting = contests;
		manifest_free(m);
	}
	assert_in_range(fitting, 4, 10);
}

/* By another program: base58 of the number, 44 digits, the first 22. */
static void the_uuid_is_a_prefix_of_the_election_in_base_58(void **state)
{
	static const struct {
		uint8_t first, step;
		const char *uuid;
	} known[] = {
		{ 0, 0, "1111111111111111111111" },
		{ 255, 0, "JEKNVnkbo3jma5nREBBJCD" },
		{ 1, 1, "14wBqpZM9xaSheZzJSMawU" },
		{ 200, 37, "EXLCycobQbwor1ooTLBpv1" },
	};

	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		char uuid[MANIFEST_UUID_CHARS + 1];
		uint8_t id[32];

		for (size_t k = 0; k < sizeof(id); k++)
			id[k] = (uint8_t)(known[i].first + k * known[i].step);
		dialect_uuid(uuid, id);
		assert_string_equal(uuid, known[i].uuid);
	}
}

static void the_election_is_what_the_definition_says_in_its_first_language(void **state)
{
	static const char BEFORE[] =
		"{\"version\":1,\"description\":\"\",\"name\":\"Town council\","
		"\"group\":\"BELENIOS-2048\",\"public_key\":\"";
	static const char MIDDLE[] =
		"\",\"questions\":[{\"answers\":[\"Ada \\\"L\\\"\",\"Alan\",\"B\\\\b\"],\"blank\":true,"
		"\"min\":1,\"max\":1,\"question\":\"Mayor\"},{\"answers\":[\"Ch\xc3\xaane\",\"Elm\"],"
		"\"min\":1,\"max\":2,\"question\":\"Parks\"}],\"uuid\":\"";
	static const char AFTER[] =
		"\",\"administrator\":\"Town hall\",\"credential_authority\":\"Registrar's office\"}";
	struct manifest *m = parties_manifest(&people, PARTIES_BELENIOS);
	char digits[DECIMAL_TEXT], want[4096], print[BELENIOS_HASH_TEXT];
	struct bel_election *e;
	struct element y;
	struct scalar x;
	uint8_t *bytes;
	size_t len;

	group_identity(m->suite, &y);
	assert_int_equal(dialect_election(&e, m, &y), ST_IDENTITY);
	assert_null(e);
	group_scalar_u64(m->suite, &x, 271828);
	group_mul_base(m->suite, &y, &x);
	(void)decimal_element_write_var(m->suite, digits, &y);
	(void)snprintf(want, sizeof(want), "%s%s%s%s%s", BEFORE, digits, MIDDLE, m->belenios.uuid,
	               AFTER);
	assert_int_equal(dialect_election_encode(&bytes, &len, m, &y), ST_OK);
	assert_int_equal(len, strlen(want));
	assert_memory_equal(bytes, want, len);
	belenios_hash(print, bytes, len);
	assert_int_equal(dialect_election(&e, m, &y), ST_OK);
	assert_string_equal(e->fingerprint, print);
	assert_int_equal(e->choices, m->styles[0].ciphertexts_len);
	assert_int_equal(e->skipped, 0);
	assert_true(group_is_equal(m->suite, &e->y, &y));
	for (uint16_t i = 0; i < 2; i++)
		assert_int_equal(e->questions[i].first, m->styles[0].contests[i].first);
	bel_election_free(e);
	free(bytes);
	manifest_free(m);
}

static void weights_beyond_what_is_counted_are_refused(void **state)
{
	struct manifest *m = parties_manifest(&people, PARTIES_BELENIOS);
	struct refusal why;

	assert_int_equal(roll_weights_check(m, &why, (UINT64_C(1) << 32) + 1, false), ST_LIMIT);
	assert_non_null(strstr(why.reason, "in a Belenios election they make at most 2^32"));
	assert_int_equal(roll_weights_check(m, &why, UINT64_C(1) << 32, true), ST_DEFINITION);
	assert_int_equal(roll_weights_check(m, &why, UINT64_C(1) << 32, false), ST_OK);
	manifest_free(m);
}

static int start(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	parties_make_of(&people, 3, 1, group_belenios2048());
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_belenios_cannot_do_is_refused_by_name),
		cmocka_unit_test(a_ballot_too_long_for_a_transaction_is_refused),
		cmocka_unit_test(weights_beyond_what_is_counted_are_refused),
		cmocka_unit_test(the_uuid_is_a_prefix_of_the_election_in_base_58),
		cmocka_unit_test(the_election_is_what_the_definition_says_in_its_first_language),
	};

	return cmocka_run_group_tests(tests, start, NULL);
}
