/*
 * test_fast_pair.c: two-lane field arithmetic agrees with the scalar code, even with the largest
 * limbs that fast_pair.h allows. So do sums of points.
 */
#include "crypto/group/fast/fast.h"
#include "crypto/group/group_impl.h"
#include "crypto/mem.h"
#include "tests/unit/lib/prng.h"

#include <stdlib.h>
#include <string.h>

#if defined(__x86_64__)

#include "crypto/group/fast/fast_pair.h"
#include "tests/unit/lib/test.h"

enum { ROUNDS = 20000, FIRST_FACTOR_SIZE = 10, SECOND_FACTOR_SIZE = 2, TERMS = 300 };

static struct prng prng;

/* Each limb is random, zero or the maximum for `size`. Sometimes all are the maximum. */
static void any_pair(struct pair *out, uint64_t size)
{
	size_t kinds = prng_below(&prng, 4) == 0 ? 1 : 4;

	for (size_t i = 0; i < PAIR_LIMBS; i++) {
		uint64_t below = (i % 2 == 0 ? 1u << 26 : 1u << 25) + (1u << 14);
		uint64_t most = size * (below - 1);
		uint64_t v[PAIR];

		for (size_t k = 0; k < PAIR; k++) {
			size_t kind = prng_below(&prng, kinds);

			v[k] = kind == 0 ? most : kind == 1 ? 0 : prng_below(&prng, most + 1);
		}
		out->limb[i] = _mm_set_epi64x((long long)v[1], (long long)v[0]);
	}
}

/* Extracts both numbers, fully reduced. */
static void numbers(struct fast_number out[PAIR], const struct pair *a)
{
	pair_store(&out[0], &out[1], a);
	fast_reduce(&out[0]);
	fast_reduce(&out[1]);
}

/* Asserts that the limbs are small enough for another multiplication. */
static void assert_is_product(const struct pair *a)
{
	for (size_t i = 0; i < PAIR_LIMBS; i++) {
		uint64_t v[PAIR];

		_mm_storeu_si128((__m128i *)(void *)v, a->limb[i]);
		for (size_t k = 0; k < PAIR; k++)
			assert_true(v[k] < (i % 2 == 0 ? 1u << 26 : 1u << 25) + (1u << 14));
	}
}

static void assert_same(const struct pair *ours, const struct fast_number want[PAIR])
{
	struct fast_number got[PAIR], other;

	assert_is_product(ours);
	numbers(got, ours);
	for (size_t k = 0; k < PAIR; k++) {
		other = want[k];
		fast_reduce(&other);
		assert_true(fast_has_limbs(&got[k], &other));
	}
}

static void products_are_the_same(void **state)
{
	for (size_t round = 0; round < ROUNDS; round++) {
		struct fast_number x[PAIR], y[PAIR], want[PAIR];
		struct pair a, b, c;

		any_pair(&a, FIRST_FACTOR_SIZE);
		any_pair(&b, SECOND_FACTOR_SIZE);
		numbers(x, &a);
		numbers(y, &b);
		for (size_t k = 0; k < PAIR; k++)
			fast_mul(&want[k], &x[k], &y[k]);
		pair_mul(&c, &a, &b);
		assert_same(&c, want);
		for (size_t k = 0; k < PAIR; k++)
			fast_sqr(&want[k], &y[k]);
		pair_sqr(&c, &b);
		assert_same(&c, want);
	}
}

static void long_powers_are_the_same(void **state)
{
	for (size_t len = 0; len <= FAST_LANES; len++) {
		struct fast_number a[FAST_LANES + 2], alone[FAST_LANES];
		struct pair any;

		for (size_t i = 0; i < len; i += PAIR) {
			any_pair(&any, 1);
			pair_store(&a[i], &a[i + 1], &any);
		}
		for (size_t i = 0; i < len; i++) {
			alone[i] = a[i];
			fast_power(&alone[i]);
		}
		fast_power_many(a, len);
		for (size_t i = 0; i < len; i++)
			assert_true(fast_is_equal(&a[i], &alone[i]));
	}
}

/* Uses the limb sizes that sums and differences produce. */
static void sums_are_the_same(void **state)
{
	for (size_t round = 0; round < ROUNDS; round++) {
		struct fast_number x[PAIR], y[PAIR], want[PAIR];
		struct pair_whole both, other;
		struct pair a, b, c;

		any_pair(&a, 1);
		any_pair(&b, 1);
		pair_store(&x[0], &x[1], &a);
		pair_store(&y[0], &y[1], &b);
		for (size_t k = 0; k < PAIR; k++)
			fast_sub(&want[k], &x[k], &y[k]);
		pair_sub(&c, &a, &b);
		pair_tighten(&c);   /* one carry pass */
		assert_same(&c, want);
		pair_take(&both, &x[0], &x[1]);
		pair_take(&other, &y[0], &y[1]);
		pair_whole_sub(&both, &both, &other);
		pair_split(&c, &both);
		pair_tighten(&c);
		assert_same(&c, want);
		/* Negate only one lane. */
		pair_whole_neg_if(&other, _mm_set_epi64x(0, -1));
		pair_split(&c, &other);
		pair_tighten(&c);
		fast_sub(&want[0], &(struct fast_number){ 0 }, &y[0]);
		want[1] = y[1];
		assert_same(&c, want);
		for (size_t k = 0; k < PAIR; k++)
			fast_mul_small(&want[k], &x[k], (uint64_t)2 * FAST_D);
		pair_mul_small(&c, &a, (uint64_t)2 * FAST_D);
		assert_same(&c, want);
	}
}

static void sums_of_points_are_the_same(void **state)
{
	static const struct fast_backend PLAIN = {
		.name = "plain", .lanes = 1, .prepare = fast_prepare_plain,
		.windows = fast_windows_plain,
	};
	static struct fast_point a[TERMS];
	static uint64_t k[TERMS][4];
	const struct group *g = group_ristretto255();
	const size_t bytes = (fast_sum_bytes(&fast_portable, TERMS) + 63) / 64 * 64;
	const size_t plain_bytes = (fast_sum_bytes(&PLAIN, TERMS) + 63) / 64 * 64;
	void *work = aligned_alloc(64, bytes), *plain_work = aligned_alloc(64, plain_bytes);
	struct element ours, theirs;

	assert_non_null(work);
	assert_non_null(plain_work);
	g->generator(g, &ours);
	for (size_t i = 0; i < TERMS; i++) {
		memcpy(&a[i], &ours, sizeof(a[i]));
		g->add(g, &ours, &ours, &ours);
		prng_bytes(&prng, k[i], i % 3 == 0 ? 16 : 31);
	}
	for (size_t len = 1; len <= TERMS; len += 1 + len / 2) {
		assert_true(fast_sum(&fast_portable, (struct fast_point *)(void *)&ours, k[0], 4, a,
		                     len, work, bytes));
		assert_true(fast_sum(&PLAIN, (struct fast_point *)(void *)&theirs, k[0], 4, a, len,
		                     plain_work, plain_bytes));
		assert_true(g->is_equal(g, &ours, &theirs));
	}
	free(work);
	free(plain_work);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(products_are_the_same),
		cmocka_unit_test(sums_are_the_same),
		cmocka_unit_test(sums_of_points_are_the_same),
		cmocka_unit_test(long_powers_are_the_same),
	};

	if (crypto_init() != ST_OK)
		return 1;
	prng_seed(&prng, "test_fast_pair");
	return cmocka_run_group_tests_name("test_fast_pair", tests, NULL, NULL);
}

#else

int main(void)
{
	return 0;
}

#endif
