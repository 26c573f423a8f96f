/*
 * test_fast_differential.c: compares our ristretto255 backends with libdecaf and libsodium. They
 * must accept the same encodings and compute the same sums. EFFORT sets the number of cases.
 */
#include "crypto/group/fast/fast.h"
#include "crypto/group/group.h"
#include "crypto/group/select_sum.h"
#include "crypto/mem.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/eight.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <sodium.h>

enum { LANES = 8, LEN = 32, TERMS = 130, WORK = 1024 };

static struct prng prng;
static size_t rounds;

/* A small number or one near p = 2^255 - 19 or 2^255, little-endian. */
static void edge(uint8_t out[static LEN])
{
	size_t low = prng_below(&prng, 64);

	memset(out, 0, LEN);
	if (prng_below(&prng, 2) == 0) {
		memset(out, 0xff, LEN);
		out[LEN - 1] = 0x7f;
		low = 0xff - low;
	}
	out[0] = (uint8_t)low;
}

static void any_point(uint8_t out[static LEN])
{
	uint8_t uniform[64];

	prng_bytes(&prng, uniform, sizeof(uniform));
	assert_int_equal(crypto_core_ristretto255_from_hash(out, uniform), 0);
}

static void any_bytes(uint8_t out[static LEN])
{
	switch (prng_below(&prng, 8)) {
	case 0:
		edge(out);
		break;
	case 1:
		prng_bytes(&prng, out, LEN);
		break;
	case 2:   /* half of these pass the square test */
		prng_bytes(&prng, out, LEN);
		out[0] &= 0xfe;
		out[LEN - 1] &= 0x7f;
		break;
	default:
		any_point(out);
		if (prng_below(&prng, 8) == 0)
			out[prng_below(&prng, LEN)] ^= (uint8_t)(1u << prng_below(&prng, 8));
	}
}

/* libsodium ignores the highest bit. */
static bool is_point(const uint8_t *bytes)
{
	return sodium_is_zero(bytes, LEN) ||
	       (bytes[LEN - 1] < 0x80 && crypto_core_ristretto255_is_valid_point(bytes));
}

static void same_encodings_are_read(void **state)
{
	const struct group *g = group_ristretto255();
	uint8_t bytes[LANES][LEN], again[LEN];
	struct element read[LANES], *out[LANES];
	const uint8_t *in[LANES];
	size_t points = 0, others = 0;

	for (size_t round = 0; round < rounds; round++) {
		size_t len = 1 + prng_below(&prng, LANES);
		bool all = true;

		for (size_t i = 0; i < len; i++) {
			any_bytes(bytes[i]);
			in[i] = bytes[i];
			out[i] = &read[i];
			all = all && is_point(bytes[i]);
		}
		assert_int_equal(group_decode_many_var(g, out, in, len), all ? ST_OK : ST_ELEMENT);
		for (size_t i = 0; i < len; i++) {
			group_encode(g, again, &read[i]);
			if (is_point(bytes[i])) {
				assert_memory_equal(again, bytes[i], LEN);
				points++;
			} else {
				assert_true(group_is_identity(g, &read[i]));
				others++;
			}
		}
	}
	assert_true(points > rounds && others > rounds / 2);
}

/* Uses the unnormalised results of additions, and the identity. */
static void same_encodings_are_written(void **state)
{
	const struct group *g = group_ristretto255();
	uint8_t bytes[LANES][LEN], plain[LEN];
	struct element points[LANES];

	group_generator(g, &points[0]);
	for (size_t i = 1; i < LANES; i++)
		points[i] = points[0];
	for (size_t round = 0; round < rounds; round++) {
		size_t len = 1 + prng_below(&prng, LANES);

		for (size_t i = 0; i < len; i++) {
			any_point(plain);
			assert_int_equal(group_decode_var(g, &points[i], plain), ST_OK);
			if (prng_below(&prng, 4) > 0)
				group_add(g, &points[i], &points[i], &points[prng_below(&prng, LANES)]);
			if (prng_below(&prng, 16) == 0)
				group_sub(g, &points[i], &points[i], &points[i]);
		}
		group_encode_many(g, bytes[0], points, len);
		for (size_t i = 0; i < len; i++) {
			group_encode(g, plain, &points[i]);
			assert_memory_equal(bytes[i], plain, LEN);
		}
	}
}

/* Compares the backend's bit-selected sums with the library's plain ones. */
static void sums_by_bits_are_the_same(void **state)
{
	enum { MANY = 40 };
	static struct element a[MANY], b[MANY];
	const struct group *g = group_ristretto255();
	struct element ours[4], theirs[4];
	uint8_t bits[MANY], plain[LEN];

	for (size_t i = 0; i < MANY; i++) {
		any_point(plain);
		assert_int_equal(group_decode_var(g, &a[i], plain), ST_OK);
		group_add(g, &b[i], &a[i], &a[i / 2]);
	}
	for (size_t len = 0; len <= MANY; len++) {
		for (size_t i = 0; i < len; i++)
			bits[i] = (uint8_t)prng_below(&prng, 2);
		select_sum(g, ours, a, b, bits, len);
		assert_int_equal(group_arithmetic_choose("library"), ST_OK);
		select_sum(g, theirs, a, b, bits, len);
		for (size_t i = 0; i < 4; i++)
			assert_true(group_is_equal(g, &ours[i], &theirs[i]));
		assert_int_equal(group_arithmetic_choose(*state), ST_OK);
	}
}

/* Sometimes gives 0, 1 or the largest scalar. */
static void random_scalar(const struct group *g, struct scalar *k)
{
	uint8_t wide[64];

	if (prng_below(&prng, 8) == 0) {
		group_scalar_u64(g, k, prng_below(&prng, 2));
		if (prng_below(&prng, 2) == 0)
			group_scalar_neg(g, k, k);
		return;
	}
	prng_bytes(&prng, wide, sizeof(wide));
	if (prng_below(&prng, 4) == 0)
		memset(wide + 16, 0, sizeof(wide) - 16);
	group_scalar_wide(g, k, wide);
}

static void sums_are_the_same(void **state)
{
	static struct element a[TERMS], work[WORK];
	static struct scalar k[TERMS];
	const struct group *g = group_ristretto255();
	struct element sum, plain, term;

	for (size_t round = 0; round < 1 + rounds / 100; round++) {
		size_t len = 1 + prng_below(&prng, TERMS);

		group_identity(g, &plain);
		for (size_t i = 0; i < len; i++) {
			random_scalar(g, &k[i]);
			group_mul_base(g, &a[i], &k[i]);
			if (i > 0 && prng_below(&prng, 4) == 0)
				a[i] = a[i - 1];
			if (prng_below(&prng, 8) == 0)
				group_identity(g, &a[i]);
			group_mul(g, &term, &a[i], &k[i]);
			group_add(g, &plain, &plain, &term);
		}
		group_msm_var(g, &sum, k, a, len, work, prng_below(&prng, WORK + 1));
		assert_true(group_is_equal(g, &sum, &plain));
	}
}

/* A number near 0, the group's order, 2^252 or 2^256, or a random one. */
static void scalar_bytes(const struct group *g, uint8_t out[static LEN])
{
	struct scalar k;

	if (prng_below(&prng, 2) == 0) {
		prng_bytes(&prng, out, LEN);
		out[LEN - 1] &= 0x1f;
		return;
	}
	random_scalar(g, &k);
	group_scalar_encode(g, out, &k);
	if (prng_below(&prng, 4) == 0)
		memset(out, prng_below(&prng, 2) == 0 ? 0 : 0xff, LEN / 2 + prng_below(&prng, 17));
	out[0] = (uint8_t)(out[0] + prng_below(&prng, 5));
}

static void same_scalars_are_read(void **state)
{
	const struct group *g = group_ristretto255();
	uint8_t wide[2 * LEN];
	struct scalar ours, theirs;
	size_t refused = 0;

	for (size_t round = 0; round < 4 * rounds; round++) {
		enum status st;

		scalar_bytes(g, wide);
		st = group_scalar_decode(g, &theirs, wide);
		refused += st != ST_OK;
		assert_int_equal(group_scalar_decode_var(g, &ours, wide), st);
		assert_true(group_scalar_is_equal(g, &ours, &theirs));
		scalar_bytes(g, wide + LEN);
		if (prng_below(&prng, 8) == 0)
			memset(wide, 0xff, sizeof(wide));
		group_scalar_wide_var(g, &ours, wide);
		group_scalar_wide(g, &theirs, wide);
		assert_true(group_scalar_is_equal(g, &ours, &theirs));
	}
	assert_true(refused > rounds / 4 && refused < 3 * rounds);
}

/* Compares every scalar operation with libsodium. */
static void scalar_arithmetic_is_the_same(void **state)
{
	const struct group *g = group_ristretto255();
	uint8_t x[LEN], y[LEN], ours[LEN], theirs[LEN];
	struct scalar a, b, c;

	for (size_t round = 0; round < 4 * rounds; round++) {
		random_scalar(g, &a);
		random_scalar(g, &b);
		group_scalar_encode(g, x, &a);
		group_scalar_encode(g, y, &b);
		crypto_core_ristretto255_scalar_mul(theirs, x, y);
		group_scalar_mul(g, &c, &a, &b);
		group_scalar_encode(g, ours, &c);
		assert_memory_equal(ours, theirs, LEN);
		group_scalar_mul_var(g, &c, &a, &b);
		group_scalar_encode(g, ours, &c);
		assert_memory_equal(ours, theirs, LEN);
		crypto_core_ristretto255_scalar_add(theirs, x, y);
		group_scalar_add_var(g, &c, &a, &b);
		group_scalar_encode(g, ours, &c);
		assert_memory_equal(ours, theirs, LEN);
		crypto_core_ristretto255_scalar_sub(theirs, x, y);
		group_scalar_sub_var(g, &c, &a, &b);
		group_scalar_encode(g, ours, &c);
		assert_memory_equal(ours, theirs, LEN);
	}
}

/* Constant-time multiplication with our tables and with the library's. */
static void tables_give_the_same_multiples(void **state)
{
	static struct group_table table;
	const struct group *g = group_ristretto255();
	struct element base, ours, theirs;
	struct scalar k;

	random_scalar(g, &k);
	group_mul_base(g, &base, &k);
	group_table_init(g, &table, &base);
	for (size_t round = 0; round < rounds / 4; round++) {
		random_scalar(g, &k);
		group_table_mul(g, &ours, &table, &k);
		group_mul(g, &theirs, &base, &k);
		assert_true(group_is_equal(g, &ours, &theirs));
		group_mul_base(g, &ours, &k);
		group_generator(g, &theirs);
		group_mul(g, &theirs, &theirs, &k);
		assert_true(group_is_equal(g, &ours, &theirs));
	}
}

/* A scalar in which all 63 low digits are equal, so that each digit and every carry occurs. */
static void repeated_digit(const struct group *g, struct scalar *k, size_t digit)
{
	uint8_t bytes[LEN];

	memset(bytes, (int)(0x11 * digit), LEN);
	bytes[LEN - 1] &= 0x0f;
	assert_int_equal(group_scalar_decode(g, k, bytes), ST_OK);
}

/* Makes decoded points, unnormalised sums, the identity, and equal or opposite neighbours. */
static void any_element(const struct group *g, struct element *a, size_t i)
{
	const size_t kind = prng_below(&prng, i < 4 ? 2 : 8);
	uint8_t plain[LEN];

	any_point(plain);
	assert_int_equal(group_decode_var(g, &a[i], plain), ST_OK);
	if (kind == 1)
		group_identity(g, &a[i]);
	else if (kind == 2)
		a[i] = a[i - 4];
	else if (kind == 3)
		group_neg(g, &a[i], &a[i - 4]);
	else if (kind > 3)
		group_add(g, &a[i], &a[i], &a[i - 1]);
}

/* Compares separate multiples, one sum and two sums of every length with libdecaf's group_mul. */
static void secret_multiples_are_the_same(void **state)
{
	enum { MANY = 2 * FAST_SECRET_MAX + 5 };
	static struct element a[MANY], products[MANY];
	static struct scalar k[MANY];
	const struct group *g = group_ristretto255();
	struct element ours[3], theirs[3];
	struct group_multiple m[MANY];

	for (size_t len = 0; len <= MANY; len++) {
		for (size_t i = 0; i < 3; i++) {
			any_element(g, ours, i);
			theirs[i] = ours[i];
		}
		for (size_t i = 0; i < len; i++) {
			any_element(g, a, i);
			random_scalar(g, &k[i]);
			if (len % 8 == 0)
				repeated_digit(g, &k[i], (i + len / 8) % 16);
			m[i] = (struct group_multiple){ &k[i], &a[i] };
			group_mul(g, &products[i], &a[i], &k[i]);
			group_add(g, &theirs[i % 2], &theirs[i % 2], &products[i]);
			group_add(g, &theirs[2], &theirs[2], &products[i]);
		}
		group_add_multiples(g, ours, 2, m, len);
		group_add_multiples(g, &ours[2], 1, m, len);
		for (size_t i = 0; i < 3; i++)
			assert_true(group_is_equal(g, &ours[i], &theirs[i]));
		group_mul_many(g, a, m, len);
		for (size_t i = 0; i < len; i++)
			assert_true(group_is_equal(g, &a[i], &products[i]));
	}
}

/* The library multiplies, encodes and compares a point that our backend computed. */
static void points_pass_between_backends(void **state)
{
	const struct group *g = group_ristretto255();
	struct element a, twice, sum;
	struct scalar k, two;

	group_scalar_u64(g, &two, 2);
	group_generator(g, &a);
	for (size_t round = 0; round < rounds; round++) {
		random_scalar(g, &k);
		group_msm_var(g, &sum, &k, &a, 1, NULL, 0);
		group_mul(g, &twice, &sum, &two);
		group_add(g, &a, &sum, &sum);
		assert_true(group_is_equal(g, &a, &twice));
	}
}

static int choose(void **state)
{
	return group_arithmetic_choose(*state) != ST_OK;
}

static int choose_eight(void **state)
{
	return !fast_try_backend(&eight_plain);
}

/* As on a processor with IFMA: eight lanes for public points, and AVX2 for secrets. */
static struct fast_backend eight_with_avx2(void)
{
	struct fast_backend backend = eight_plain;

	backend.comb_make = fast_avx2()->comb_make;
	backend.comb_mul = fast_avx2()->comb_mul;
	backend.secret_sums = fast_avx2()->secret_sums;
	return backend;
}

static int choose_eight_with_avx2(void **state)
{
	static struct fast_backend backend;

	backend = eight_with_avx2();
	return !fast_try_backend(&backend);
}

static void the_fastest_is_chosen_and_sound(void **state)
{
	assert_true(group_arithmetic_is_sound());
	assert_string_equal(group_arithmetic(), fast_ifma() != NULL ? "ifma" :
	                                        fast_avx2() != NULL ? "avx2" : "portable");
	assert_int_equal(group_arithmetic_choose("abacus"), ST_NOT_FOUND);
	assert_string_equal(group_arithmetic(), "library");
}

static uint32_t read_nothing(struct fast_point *const out[], const uint8_t *const bytes[],
                             size_t len)
{
	(void)bytes;
	for (size_t i = 0; i < len; i++)
		fast_point_identity(out[i]);
	return ((uint32_t)1 << len) - 1;
}

static void sum_nothing(struct fast_point *out, const struct fast_term *terms, size_t len,
                        void *work)
{
	(void)terms;
	(void)len;
	(void)work;
	fast_point_identity(out);
}

static void fill_nothing(struct fast_point sums[FAST_WINDOWS], const struct fast_windows *w,
                         size_t first)
{
	(void)w;
	(void)first;
	for (size_t i = 0; i < FAST_WINDOWS; i++)
		fast_point_identity(&sums[i]);
}

/* A backend that fails any part of its self-test is skipped in favour of the next. */
static void a_faulty_backend_is_not_selected(void **state)
{
	struct fast_backend ways[3] = { eight_plain, eight_plain, eight_plain };

	ways[0].read = read_nothing;
	ways[1].few = sum_nothing;
	ways[2].windows = fill_nothing;
	for (size_t i = 0; i < 3; i++) {
		assert_false(fast_try_backend(&ways[i]));
		assert_string_equal(group_arithmetic(), "library");
		assert_false(group_arithmetic_is_sound());
		assert_true(fast_try_backend(&eight_plain));
		assert_string_equal(group_arithmetic(), eight_plain.name);
	}
}

static size_t faulty_lane;

static void sum_one_lane_wrongly(struct fast_point sums[4], const uint64_t *const k[],
                                 const struct fast_point *const a[], size_t len)
{
	fast_avx2()->secret_sums(sums, k, a, len);
	fast_point_dbl(&sums[faulty_lane], &sums[faulty_lane]);
}

static void a_fault_in_any_lane_of_secret_sums_is_found(void **state)
{
	struct fast_backend backend = eight_with_avx2();

	assert_true(fast_try_backend(&backend));
	backend.secret_sums = sum_one_lane_wrongly;
	for (faulty_lane = 0; faulty_lane < 4; faulty_lane++) {
		assert_false(fast_try_backend(&backend));
		assert_string_equal(group_arithmetic(), "library");
	}
}

/* Not const, because cmocka passes a test's argument as void *. */
static char library[] = "library", portable[] = "portable", avx2[] = "avx2";
static char ifma[] = "ifma";

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_fastest_is_chosen_and_sound),
		{ "same_encodings_are_read: library", same_encodings_are_read, choose, NULL, library },
		{ "sums_are_the_same: library", sums_are_the_same, choose, NULL, library },
		{ "same_scalars_are_read", same_scalars_are_read, choose, NULL, portable },
		{ "scalar_arithmetic_is_the_same", scalar_arithmetic_is_the_same, choose, NULL, portable },
		{ "points_pass_between_backends: library", points_pass_between_backends, choose,
		  NULL, library },
		{ "same_encodings_are_read: portable", same_encodings_are_read, choose, NULL, portable },
		{ "sums_are_the_same: portable", sums_are_the_same, choose, NULL, portable },
		{ "points_pass_between_backends: portable", points_pass_between_backends, choose,
		  NULL, portable },
		{ "same_encodings_are_read: eight", same_encodings_are_read, choose_eight, NULL, NULL },
		{ "sums_are_the_same: eight", sums_are_the_same, choose_eight, NULL, NULL },
		{ "points_pass_between_backends: eight", points_pass_between_backends,
		  choose_eight, NULL, NULL },
		{ "secret_multiples_are_the_same: library", secret_multiples_are_the_same, choose, NULL,
		  library },
		{ "secret_multiples_are_the_same: portable", secret_multiples_are_the_same, choose, NULL,
		  portable },
		cmocka_unit_test(a_faulty_backend_is_not_selected),
		cmocka_unit_test(a_fault_in_any_lane_of_secret_sums_is_found),
		{ "secret_multiples_are_the_same: avx2", secret_multiples_are_the_same, choose, NULL,
		  avx2 },
		{ "secret_multiples_are_the_same: eight", secret_multiples_are_the_same,
		  choose_eight_with_avx2, NULL, NULL },
		{ "tables_give_the_same_multiples: avx2", tables_give_the_same_multiples, choose, NULL,
		  avx2 },
		{ "sums_by_bits_are_the_same: avx2", sums_by_bits_are_the_same, choose, NULL, avx2 },
		{ "same_encodings_are_written: avx2", same_encodings_are_written, choose, NULL, avx2 },
		{ "same_encodings_are_read: avx2", same_encodings_are_read, choose, NULL, avx2 },
		{ "sums_are_the_same: avx2", sums_are_the_same, choose, NULL, avx2 },
		{ "points_pass_between_backends: avx2", points_pass_between_backends, choose,
		  NULL, avx2 },
		{ "secret_multiples_are_the_same: ifma", secret_multiples_are_the_same, choose, NULL,
		  ifma },
		{ "same_encodings_are_read: ifma", same_encodings_are_read, choose, NULL, ifma },
		{ "sums_are_the_same: ifma", sums_are_the_same, choose, NULL, ifma },
		{ "points_pass_between_backends: ifma", points_pass_between_backends, choose,
		  NULL, ifma },
	};
	size_t len = sizeof(tests) / sizeof(tests[0]) - (fast_ifma() == NULL ? 4 : 0) -
	             (fast_avx2() == NULL ? 9 : 0);

	if (crypto_init() != ST_OK)
		return 1;
	prng_seed(&prng, "test_fast_differential");
	rounds = effort(400, 1500);
	return _cmocka_run_group_tests("test_fast_differential", tests, len, NULL, NULL);
}
