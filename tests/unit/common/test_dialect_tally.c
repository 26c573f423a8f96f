/*
 * test_dialect_tally.c: whole Belenios elections in memory, from the ceremony to the result: what
 * our chain counts is what Belenios's checks take (protocol-ceremony.md §14; Belenios 2.0
 * specification §4.16 to §4.19).
 */
#include "common/audit/audit.h"
#include "common/belenios/count.h"
#include "common/belenios/encode.h"
#include "common/rules/dialect_trustees.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"

#include <stdlib.h>
#include <string.h>

enum { CHOICES = 6, VOTERS = 4 };

#define NAMED(id) "{\"id\":\"" id "\",\"name\":{\"en\":\"" id "\"}}"
#define DEFINITION(suite, threshold, trustees) \
	"{ \"format\": 1, \"title\":{\"en\":\"Town\"},\"languages\":[\"en\"],\"suite\":\"" suite "\"," \
	"\"belenios\":{\"administrator\":\"A\",\"credential_authority\":\"R\"}," \
	"\"threshold\":" threshold ",\"trustees\":[" trustees "],\"weights_reveal\":\"accepted\"," \
	"\"registrar\":\"registrar.card\",\"officer\":\"officer.card\"," \
	"\"units\":[" NAMED("u") "]," \
	"\"styles\":[{\"id\":\"s\",\"unit\":\"u\",\"contests\":[\"mayor\",\"parks\"]}]," \
	"\"contests\":[{\"id\":\"mayor\",\"type\":\"choose\",\"min\":1,\"max\":1,\"blank\":true," \
	"\"title\":{\"en\":\"m\"},\"options\":[" NAMED("ada") "," NAMED("alan") "]}," \
	"{\"id\":\"parks\",\"type\":\"choose\",\"min\":0,\"max\":2,\"title\":{\"en\":\"p\"}," \
	"\"options\":[" NAMED("oak") "," NAMED("elm") "," NAMED("ash") "]}]}"
#define THREE "\"t1.card\",\"t2.card\",\"t3.card\""

static const struct {
	const char *definition;
	unsigned int n;
	trustee_set shares;   /* who decrypts */
} ELECTIONS[] = {
	{ DEFINITION("belenios-2048", "2", THREE), 3, 0x6 },
	{ DEFINITION("rfc3526-2048", "2", "\"t1.card\",\"t2.card\""), 2, 0x3 },
	{ DEFINITION("rfc3526-2048", "3", THREE ",\"t4.card\""), 4, 0xd },
};

static const uint32_t WEIGHTS[VOTERS] = { 1, 3, 2, 1 };
/* blank, ada, alan; oak, elm, ash */
static const uint32_t VOTES[VOTERS][CHOICES] = {
	{ 0, 1, 0, 1, 1, 0 }, { 0, 0, 1, 0, 1, 0 }, { 1, 0, 0, 0, 0, 0 }, { 0, 1, 0, 0, 0, 1 },
};

static struct town town;
static struct town *const t = &town;

static void begin(size_t which, uint32_t ballots)
{
	const trustee_set by = ELECTIONS[which].shares;

	town_new(t, ELECTIONS[which].n, ELECTIONS[which].definition);
	town_ceremony(t, town_everyone(t));
	town_enrol(t, NULL, WEIGHTS, VOTERS);
	town_open(t);
	for (uint32_t v = 0; v < ballots; v++)
		town_block_one(t, town_ballot(t, v, 0, VOTES[v], CHOICES));
	town_close_and_end(t);
	assert_int_equal(election_tally(t->e)->opened_len, CHOICES);
	for (unsigned int i = 1; i <= t->n; i++)
		if (trustee_in(by, i))
			town_block_one(t, town_share(t, i));
	town_block_one(t, town_result(t, town_everyone(t)));
	assert_int_equal(election_phase(t->e), PHASE_FINAL);
}

/* What the voters meant, added up. */
static void expect_counts(uint64_t *out, uint32_t ballots)
{
	memset(out, 0, CHOICES * sizeof(*out));
	for (uint32_t v = 0; v < ballots; v++)
		for (size_t k = 0; k < CHOICES; k++)
			out[k] += (uint64_t)VOTES[v][k] * WEIGHTS[v];
}

/* --- as Belenios reads it -------------------------------------------------------------------- */

/* Everything that its record needs, through its own texts. */
struct theirs {
	struct ciphertext sums[CHOICES];
	struct element factors[LIMIT_TRUSTEES][CHOICES];
	const struct element *have[LIMIT_BEL_TRUSTEES];
	struct belenios_proof proofs[CHOICES];
	uint64_t counts[CHOICES];
};

static void read_share(struct theirs *x, const struct bel_election *e, unsigned int i,
                       const struct bel_trustees *trustees)
{
	size_t room = bel_count_room(e), len;
	uint8_t *text = malloc(room);
	struct writer w;

	assert_non_null(text);
	assert_int_equal(dialect_share(t->e, i, x->factors[i - 1], x->proofs), ST_OK);
	writer_init(&w, text, room);
	bel_factors_encode(&w, e, x->factors[i - 1], x->proofs);
	assert_int_equal(writer_end(&w, &len), ST_OK);
	memset(x->factors[i - 1], 0, sizeof(x->factors[i - 1]));
	memset(x->proofs, 0, sizeof(x->proofs));
	assert_int_equal(bel_factors_decode(x->factors[i - 1], x->proofs, e, text, len), ST_OK);
	for (size_t k = 0; k < CHOICES; k++)
		assert_int_equal(belenios_factor_check_var(e->g, &trustees->keys[i - 1], e->fingerprint,
		                                           &x->sums[k].a, &x->factors[i - 1][k],
		                                           &x->proofs[k]), ST_OK);
	x->have[i - 1] = x->factors[i - 1];
	free(text);
}

static void read_sums_and_counts(struct theirs *x, const struct bel_election *e)
{
	size_t room = bel_count_room(e), len;
	uint8_t *text = malloc(room);
	const uint64_t *counts;
	uint32_t counts_len;
	struct writer w;

	assert_non_null(text);
	counts = election_result(t->e, &counts_len);
	assert_int_equal(counts_len, CHOICES);
	assert_int_equal(e->choices, CHOICES);
	writer_init(&w, text, room);
	bel_tally_encode(&w, e, election_tally(t->e)->opened);
	assert_int_equal(writer_end(&w, &len), ST_OK);
	assert_int_equal(bel_tally_decode(x->sums, e, text, len), ST_OK);
	writer_init(&w, text, room);
	bel_result_encode(&w, e, counts);
	assert_int_equal(writer_end(&w, &len), ST_OK);
	assert_int_equal(bel_result_decode(x->counts, e, text, len), ST_OK);
	free(text);
}

static void check_with_belenios(trustee_set by)
{
	static struct theirs x;
	const struct election_params *p = election_params(t->e);
	struct bel_trustees *trustees;
	struct element factor;
	size_t wrong;

	memset(&x, 0, sizeof(x));
	assert_int_equal(dialect_trustees(&trustees, t->e), ST_OK);
	assert_int_equal(bel_pedersen_check(trustees, p->belenios, &trustees->items[0], &wrong),
	                 ST_OK);
	assert_int_equal(bel_key_check(trustees, p->belenios), ST_OK);
	read_sums_and_counts(&x, p->belenios);
	for (unsigned int i = 1; i <= t->n; i++) {
		if (trustee_in(by, i))
			read_share(&x, p->belenios, i, trustees);
		else
			assert_int_equal(dialect_share(t->e, i, x.factors[0], x.proofs), ST_NOT_FOUND);
	}
	for (size_t k = 0; k < CHOICES; k++) {
		assert_int_equal(bel_combine(&factor, trustees, p->belenios, x.have, k), ST_OK);
		assert_int_equal(bel_count_check(p->belenios, &x.sums[k], &factor, x.counts[k]), ST_OK);
		assert_int_equal(bel_count_check(p->belenios, &x.sums[k], &factor, x.counts[k] + 1),
		                 ST_TALLY);
	}
	bel_trustees_free(trustees);
	params_unref(p);
}

static void check_audit(void)
{
	const struct audit_options o = { .fingerprint = t->m->election_id };
	struct audit a;
	FILE *f = tmpfile();

	assert_non_null(f);
	town_archive(t, f, t->n);
	rewind(f);
	assert_int_equal(audit_run(&a, f, &o), ST_OK);
	(void)fclose(f);
	assert_int_equal(a.verdict, AUDIT_GOOD);
	audit_free(&a);
}

/* At low effort, test_dialect_record has the count in the other group. */
static void what_we_count_is_what_belenios_counts(void **state)
{
	for (size_t i = 0; i < (is_full_effort() ? 3u : 1u); i++) {
		uint64_t want[CHOICES];
		const uint64_t *counts;
		uint32_t len;

		begin(i, VOTERS);
		expect_counts(want, VOTERS);
		counts = election_result(t->e, &len);
		assert_int_equal(len, CHOICES);
		assert_memory_equal(counts, want, sizeof(want));
		check_with_belenios(ELECTIONS[i].shares);
		check_audit();
		town_free(t);
	}
}

/* Belenios's record has a partial decryption of every ciphertext, of empty sums too. */
static void an_election_without_ballots_is_opened_all_the_same(void **state)
{
	static const uint64_t NOTHING[CHOICES];
	const uint64_t *counts;
	uint32_t len;

	begin(0, 0);
	counts = election_result(t->e, &len);
	assert_int_equal(len, CHOICES);
	assert_memory_equal(counts, NOTHING, sizeof(NOTHING));
	check_with_belenios(ELECTIONS[0].shares);
	check_audit();
	town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_we_count_is_what_belenios_counts),
		cmocka_unit_test(an_election_without_ballots_is_opened_all_the_same),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
