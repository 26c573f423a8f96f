/*
 * test_fast_eight.c: eight-lane field arithmetic (fast_eight.h) agrees with the scalar code, even
 * with the largest allowed limbs.
 */
#define FAST_WORDS_ARE_PLAIN

#include "crypto/group/fast/fast_eight.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

enum { ROUNDS = 4000 };

static const uint64_t LIMB_MAX = ((uint64_t)1 << 51) + ((uint64_t)1 << 18) - 1;

static struct prng prng;

/* A limb that is 0, 1, near FAST_MASK = 2^51 - 1, the maximum, or random. */
static uint64_t any_limb(void)
{
	const uint64_t edges[] = { 0, 1, FAST_MASK - 19, FAST_MASK - 18, FAST_MASK, FAST_MASK + 1,
		                   LIMB_MAX };
	uint64_t v;

	if (prng_below(&prng, 2) == 0)
		return edges[prng_below(&prng, sizeof(edges) / sizeof(edges[0]))];
	prng_bytes(&prng, (uint8_t *)&v, sizeof(v));
	return v & FAST_MASK;
}

static void any_eight(struct eight *out, struct fast_number single[EIGHT])
{
	uint64_t limb[EIGHT];

	for (size_t i = 0; i < 5; i++) {
		for (size_t k = 0; k < EIGHT; k++)
			single[k].limb[i] = limb[k] = any_limb();
		out->limb[i] = words_load(limb);
	}
}

/* Asserts equal values, and limbs that are small enough for another multiplication. */
static void assert_same(const struct eight *have, const struct fast_number want[EIGHT])
{
	struct fast_number single[EIGHT], right;

	eight_store(single, have);
	for (size_t k = 0; k < EIGHT; k++) {
		fast_mul_small(&right, &want[k], 1);   /* without carries */
		for (size_t i = 0; i < 5; i++)
			assert_true(single[k].limb[i] <= LIMB_MAX);
		assert_true(fast_is_equal(&single[k], &right));
	}
}

static void products_sums_and_differences_are_the_same(void **state)
{
	struct fast_number a[EIGHT], b[EIGHT], want[EIGHT];
	struct eight x, y, have;

	for (size_t round = 0; round < ROUNDS; round++) {
		any_eight(&x, a);
		any_eight(&y, b);
		for (size_t k = 0; k < EIGHT; k++)
			fast_mul(&want[k], &a[k], &b[k]);
		eight_mul(&have, &x, &y);
		assert_same(&have, want);
		for (size_t k = 0; k < EIGHT; k++)
			fast_sqr(&want[k], &a[k]);
		eight_sqr(&have, &x);
		assert_same(&have, want);
		for (size_t k = 0; k < EIGHT; k++)
			fast_add(&want[k], &a[k], &b[k]);
		eight_add(&have, &x, &y);
		assert_same(&have, want);
		for (size_t k = 0; k < EIGHT; k++)
			fast_sub(&want[k], &a[k], &b[k]);
		eight_sub(&have, &x, &y);
		assert_same(&have, want);
	}
}

/* Uses the largest uncarried values that point addition can produce. */
static void columns_do_not_overflow(void **state)
{
	struct fast_number a[EIGHT], b[EIGHT], want[EIGHT], other;
	struct columns c, d;
	struct eight x, y, have;

	for (size_t round = 0; round < ROUNDS; round++) {
		uint8_t mask = (uint8_t)prng_below(&prng, 256);

		any_eight(&x, a);
		any_eight(&y, b);
		eight_square(&c, &x);
		eight_sum(&c, &c, &c);
		eight_sum(&c, &c, &c);
		eight_times(&d, &x, &y);
		eight_sum(&d, &d, &d);
		eight_negate(&d, mask);
		eight_difference(&c, &c, &d);
		eight_carry(&have, &c);
		for (size_t k = 0; k < EIGHT; k++) {
			fast_sqr(&want[k], &a[k]);
			fast_mul_small(&want[k], &want[k], 4);
			fast_mul(&other, &a[k], &b[k]);
			fast_mul_small(&other, &other, 2);
			if (mask >> k & 1)
				fast_add(&want[k], &want[k], &other);
			else
				fast_sub(&want[k], &want[k], &other);
		}
		assert_same(&have, want);
	}
}

static void zero_and_odd_are_seen(void **state)
{
	/* 0, p, 1, p + 1, p - 1, 2^255 - 1, 2, p + 2 */
	static const struct fast_number a[EIGHT] = {
		{ { 0 } },
		{ { FAST_MASK - 18, FAST_MASK, FAST_MASK, FAST_MASK, FAST_MASK } },
		{ { 1 } },
		{ { FAST_MASK - 17, FAST_MASK, FAST_MASK, FAST_MASK, FAST_MASK } },
		{ { FAST_MASK - 19, FAST_MASK, FAST_MASK, FAST_MASK, FAST_MASK } },
		{ { FAST_MASK, FAST_MASK, FAST_MASK, FAST_MASK, FAST_MASK } },
		{ { 2 } },
		{ { FAST_MASK - 16, FAST_MASK, FAST_MASK, FAST_MASK, FAST_MASK } },
	};
	struct eight x;

	eight_load(&x, a);
	assert_int_equal(eight_are_zero(&x), 0x03);
	assert_int_equal(eight_are_odd(&x), 0x0c);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(products_sums_and_differences_are_the_same),
		cmocka_unit_test(columns_do_not_overflow),
		cmocka_unit_test(zero_and_odd_are_seen),
	};

	prng_seed(&prng, "test_fast_eight");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
