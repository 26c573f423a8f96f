/*
 * test_edwards_differential.c: compares the verifiers' Ed25519 (group_edwards.h) with the library's
 * (group_ed25519), including which points are refused.  It is skipped without AVX2.
 */
#include "crypto/group/group_edwards.h"
#include "crypto/mem.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

enum { LEN = 32, ROUNDS = 100 };

/* Index 0 is the library's group, and index 1 the one under test. */
static const struct group *groups[2];
static struct prng rng = { 142 };

/* A point of order 8. */
static const uint8_t TORSION[LEN] = { 0x26, 0xe8, 0x95, 0x8f, 0xc2, 0xb2, 0x27, 0xb0,
	                                  0x45, 0xc3, 0xf4, 0x89, 0xf2, 0xef, 0x98, 0xf0,
	                                  0xd5, 0xdf, 0xac, 0x05, 0xd3, 0xc6, 0x33, 0x39,
	                                  0xb1, 0x38, 0x02, 0x88, 0x6d, 0x53, 0xfc, 0x05 };

static void need_avx2(void)
{
	groups[0] = group_ed25519();
	groups[1] = edwards_for_public_values(groups[0]);
	if (groups[1] == groups[0])
		skip();
}

/* One in four is 0, 1, -1 or -2. */
static struct scalar some_scalar(void)
{
	const size_t kind = prng_below(&rng, 16);
	uint8_t wide[64];
	struct scalar k;

	prng_bytes(&rng, wide, sizeof(wide));
	if (kind >= 4) {
		group_scalar_wide(groups[0], &k, wide);
		return k;
	}
	group_scalar_u64(groups[0], &k, kind < 2 ? kind : kind - 1);
	if (kind >= 2)
		group_scalar_neg(groups[0], &k, &k);
	return k;
}

static void some_point(uint8_t bytes[static LEN])
{
	const struct scalar k = some_scalar();
	struct element e;

	group_mul_base(groups[0], &e, &k);
	group_encode(groups[0], bytes, &e);
}

static void assert_same(const struct element *library, const struct element *ours)
{
	uint8_t want[LEN], got[LEN];

	group_encode(groups[0], want, library);
	group_encode(groups[1], got, ours);
	assert_memory_equal(got, want, LEN);
	assert_int_equal(group_is_identity(groups[1], ours), group_is_identity(groups[0], library));
}

static void single_operations_agree(void **state)
{
	need_avx2();
	for (int i = 0; i < ROUNDS; i++) {
		const struct scalar j = some_scalar(), k = some_scalar();
		struct element out[2][8], a, b;
		uint8_t p[LEN], q[LEN];

		some_point(p);
		some_point(q);
		for (size_t n = 0; n < 2; n++) {
			const struct group *g = groups[n];

			assert_int_equal(group_decode_var(g, &a, p), ST_OK);
			assert_int_equal(group_decode_var(g, &b, q), ST_OK);
			assert_int_equal(group_is_equal(g, &a, &b), memcmp(p, q, LEN) == 0);
			group_add(g, &out[n][0], &a, &b);
			group_sub(g, &out[n][1], &a, &b);
			group_neg(g, &out[n][2], &a);
			group_mul_var(g, &out[n][3], &out[n][0], &k);
			group_mul_base(g, &out[n][4], &k);
			group_mul_base_add_var(g, &out[n][5], &j, &out[n][1], &k);
			group_generator(g, &out[n][6]);
			group_mul(g, &a, &a, &j);
			out[n][7] = a;
		}
		for (size_t n = 0; n < 8; n++)
			assert_same(&out[0][n], &out[1][n]);
	}
}

struct side {
	struct element *storage, points[POWER_BASES_MAX];
	struct power_table tables[2];
	struct power_base bases[POWER_BASES_MAX];
	struct power_sum sums[POWER_SUMS_MAX];
};

/* Both sides draw the same from `rng`.  With one base, all sums share it. */
static void draw_sums(struct side *s, const struct group *g, size_t bases, size_t sums)
{
	static struct scalar k[POWER_SUMS_MAX];
	uint8_t bytes[LEN];

	for (size_t b = 0; b < bases; b++) {
		some_point(bytes);
		assert_int_equal(group_decode_var(g, &s->points[b], bytes), ST_OK);
		s->bases[b] = (struct power_base){ &s->points[b], prng_below(&rng, 2) == 0, false };
	}
	for (size_t i = 0; i < sums; i++) {
		k[i] = some_scalar();
		s->sums[i].k = &k[i];
		for (size_t n = 0; n < 2; n++) {
			const size_t base = prng_below(&rng, bases * (n + 1) + 1), table = prng_below(&rng, 3);

			s->sums[i].base[n] = base < bases ? base : POWER_NO_BASE;
			s->sums[i].table[n] = table < 2 ? &s->tables[table] : NULL;
			s->sums[i].by[n] = some_scalar();
		}
	}
	power_sums_var(g, s->bases, bases, s->sums, sums);
}

static void sums_of_every_shape_agree(void **state)
{
	static struct side side[2];
	uint8_t keys[2][LEN];

	need_avx2();
	crypto_core_ed25519_from_uniform(keys[0], TORSION);
	crypto_core_ed25519_from_uniform(keys[1], keys[0]);
	for (size_t n = 0; n < 2; n++) {
		const size_t len = power_table_len(groups[n]);

		side[n].storage = aligned_alloc(64, 2 * len * sizeof(struct element));
		assert_non_null(side[n].storage);
		for (size_t t = 0; t < 2; t++) {
			assert_int_equal(group_decode_var(groups[n], side[n].points, keys[t]), ST_OK);
			power_table_init(groups[n], &side[n].tables[t], side[n].storage + t * len,
			                 side[n].points);
		}
	}
	for (size_t bases = 0; bases <= POWER_BASES_MAX; bases++)
		for (size_t sums = bases % 3; sums <= POWER_SUMS_MAX; sums += 5 + bases / 4) {
			const struct prng before = rng;

			draw_sums(&side[0], groups[0], bases, sums);
			rng = before;
			draw_sums(&side[1], groups[1], bases, sums);
			for (size_t i = 0; i < sums; i++)
				assert_same(&side[0].sums[i].out, &side[1].sums[i].out);
			for (size_t b = 0; b < bases; b++)
				assert_true(side[1].bases[b].is_member);
		}
	free(side[0].storage);
	free(side[1].storage);
}

/* Reads the bytes at once, and as a candidate in this lane.  Returns whether they are accepted. */
static bool assert_same_verdict(const uint8_t bytes[static LEN], size_t lane)
{
	struct power_base bases[POWER_BASES_MAX];
	struct element e, generator;
	const enum status want = group_decode_var(groups[0], &e, bytes);
	bool is_point;

	assert_int_equal(group_decode_var(groups[1], &e, bytes), want);
	is_point = edwards_candidate_read_var(&e, bytes) == ST_OK;
	group_generator(groups[1], &generator);
	for (size_t b = 0; b <= lane + 1; b++)
		bases[b] = (struct power_base){ .at = b == lane ? &e : &generator, .ask_member = true };
	power_sums_var(groups[1], bases, lane + 2, NULL, 0);
	assert_int_equal(is_point && bases[lane].is_member, want == ST_OK);
	for (size_t b = 0; b <= lane + 1; b++)
		assert_true(b == lane || bases[b].is_member);
	return want == ST_OK;
}

static void every_coset_of_the_subgroup_is_refused_in_every_lane(void **state)
{
	need_avx2();
	for (size_t i = 0; i < 24; i++) {
		uint8_t p[LEN] = { 1 }; /* the identity, which leads to the points of small order */

		if (i >= 6)
			some_point(p);
		for (size_t coset = 0; coset < 8; coset++) {
			assert_int_equal(assert_same_verdict(p, i % 6), coset == 0);
			assert_int_equal(crypto_core_ed25519_add(p, p, TORSION), 0);
		}
	}
}

static void arbitrary_and_non_canonical_bytes_get_the_same_verdict(void **state)
{
	uint8_t bytes[LEN];
	unsigned int members = 0;

	need_avx2();
	for (size_t i = 0; i < (size_t)5 * ROUNDS; i++) {
		prng_bytes(&rng, bytes, LEN);
		members += assert_same_verdict(bytes, i % 4);
	}
	assert_true(members > 0); /* one in sixteen */
	/* Each y from p on, with either sign; then the identity with a negative zero. */
	memset(bytes, 0xff, LEN);
	for (unsigned int i = 0; i < 2 * 19; i++) {
		bytes[0] = (uint8_t)(0xed + i / 2);
		bytes[LEN - 1] = i % 2 == 0 ? 0x7f : 0xff;
		assert_false(assert_same_verdict(bytes, 0));
	}
	assert_false(assert_same_verdict((const uint8_t[LEN]){ 1, [LEN - 1] = 0x80 }, 0));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(single_operations_agree),
		cmocka_unit_test(sums_of_every_shape_agree),
		cmocka_unit_test(every_coset_of_the_subgroup_is_refused_in_every_lane),
		cmocka_unit_test(arbitrary_and_non_canonical_bytes_get_the_same_verdict),
	};

	return crypto_init() == ST_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
