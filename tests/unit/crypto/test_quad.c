/*
 * test_quad.c: four-lane modular multiplication (quad.h) agrees with GMP, for any numbers below p
 * and any order of queued operations.
 */
#include "crypto/group/quad.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tests/unit/lib/test.h"

#include <string.h>

enum { GROUPS = 2, NUMBERS = 9, STEPS = 4000, ROUNDS = 60 };

static const struct group *group_at(size_t i)
{
	return i == 0 ? group_belenios2048() : group_rfc3526_2048();
}

static void assert_value(struct quad *q, const struct group *g, const struct quad_number *a,
                         const struct element *want)
{
	struct quad_number copy, *const from = &copy;
	struct element have, *const to = &have;

	quad_copy(q, &copy, a);
	quad_write(q, &to, &from, 1);
	assert_true(group_is_equal(g, &have, want));
}

/* 1, 2, p - 1, p - 2, runs of ones and of zeros that end at limbs, and random numbers. */
static void make_operand(const struct group *g, struct element *out, unsigned int kind)
{
	uint64_t x[MODP_LIMBS] = {kind + 1};

	if (kind >= 2) {
		memcpy(x, g->modp->p, sizeof(x));
		x[0] -= kind - 1;
	}
	if (kind >= 4) {
		rng_bytes(x, sizeof(x));
		x[MODP_LIMBS - 1] >>= 1;
	}
	for (size_t bit = 0; kind >= 4 && kind < 12 && bit < 50 * (size_t)kind; bit++) {
		uint64_t mask = (uint64_t)1 << bit % 64;

		x[bit / 64] = kind % 2 == 0 ? x[bit / 64] | mask : x[bit / 64] & ~mask;
	}
	modp_element_set(g, out, x);
}

static void products_match_gmp(void **state)
{
	for (size_t n = 0; n < GROUPS; n++) {
		const struct group *g = group_at(n);
		const struct quad_prime *prime = quad_prime_of(g);
		struct quad q;

		if (prime == NULL)
			skip();
		quad_begin(&q, prime);
		for (unsigned int i = 0; i < ROUNDS * ROUNDS; i++) {
			struct quad_number x, y;
			struct element a, b, want;

			make_operand(g, &a, i % ROUNDS);
			make_operand(g, &b, i / ROUNDS);
			quad_read(&q, &x, &a);
			assert_value(&q, g, &x, &a);
			quad_read(&q, &y, &b);
			quad_mul(&q, &y, &x, &y);
			quad_mul(&q, &x, &x, &x);
			group_add(g, &want, &a, &b);
			assert_value(&q, g, &y, &want);
			group_add(g, &want, &a, &a);
			assert_value(&q, g, &x, &want);
		}
	}
}

/* A queued product is computed before its result is read or one of its factors is overwritten. */
static void order_is_kept(void **state)
{
	for (size_t n = 0; n < GROUPS; n++) {
		const struct group *g = group_at(n);
		const struct quad_prime *prime = quad_prime_of(g);
		struct quad_number have[NUMBERS];
		struct element want[NUMBERS];
		struct quad q;

		if (prime == NULL)
			skip();
		quad_begin(&q, prime);
		for (unsigned int i = 0; i < NUMBERS; i++) {
			make_operand(g, &want[i], i);
			quad_read(&q, &have[i], &want[i]);
		}
		for (int step = 0; step < STEPS; step++) {
			uint8_t r[4];

			rng_bytes(r, sizeof(r));
			for (size_t i = 0; i < 3; i++)
				r[i] %= NUMBERS;
			if (r[3] % 8 == 0) {
				quad_copy(&q, &have[r[0]], &have[r[1]]);
				want[r[0]] = want[r[1]];
			} else if (r[3] % 8 == 1) {
				quad_read(&q, &have[r[0]], &want[r[1]]);
				want[r[0]] = want[r[1]];
			} else {
				quad_mul(&q, &have[r[0]], &have[r[1]], &have[r[2]]);
				group_add(g, &want[r[0]], &want[r[1]], &want[r[2]]);
			}
		}
		for (size_t i = 0; i < NUMBERS; i++)
			assert_value(&q, g, &have[i], &want[i]);
	}
}

/* Where IFMA is the default, the cases above have not run the AVX2 kernel. */
static void every_kernel_of_this_processor_works(void **state)
{
	if (group_arithmetic_choose("ifma") == ST_OK) {
		const struct quad_prime *prime = quad_prime_of(group_belenios2048());

		assert_true(prime != NULL && prime->is_ifma);
	}
	if (group_arithmetic_choose("avx2") != ST_OK)
		skip();
	products_match_gmp(state);
	order_is_kept(state);
}

/* KALPIS_ARITHMETIC and group_arithmetic_choose decide here, too. */
static void it_follows_the_selected_backend(void **state)
{
	if (quad_prime_of(group_belenios2048()) == NULL)
		skip();
	assert_null(quad_prime_of(group_ristretto255()));
	assert_null(quad_prime_of(group_tiny()));
	assert_int_equal(group_arithmetic_choose("portable"), ST_OK);
	assert_null(quad_prime_of(group_belenios2048()));
	assert_int_equal(group_arithmetic_choose("library"), ST_OK);
	assert_null(quad_prime_of(group_rfc3526_2048()));
	assert_int_equal(group_arithmetic_choose("avx2"), ST_OK);
	assert_non_null(quad_prime_of(group_rfc3526_2048()));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(products_match_gmp),
		cmocka_unit_test(order_is_kept),
		cmocka_unit_test(every_kernel_of_this_processor_works),
		cmocka_unit_test(it_follows_the_selected_backend),
	};

	return crypto_init() == ST_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
