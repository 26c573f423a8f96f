/*
 * test_ed25519_differential.c: compares our prime-order edwards25519 group, built on libdecaf, with
 * libsodium's independent implementation, including which points are rejected.
 */
#include "crypto/belenios/spelling.h"
#include "crypto/group/group.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tests/unit/lib/test.h"

#include <string.h>
#include <sodium.h>

enum { LEN = crypto_core_ed25519_BYTES, ROUNDS = 300 };

/* One random scalar in libsodium's encoding and in ours, which is big-endian. */
static void random_scalar(uint8_t theirs[static LEN], struct scalar *ours)
{
	uint8_t big[LEN];

	crypto_core_ed25519_scalar_random(theirs);
	for (size_t i = 0; i < LEN; i++)
		big[i] = theirs[LEN - 1 - i];
	assert_int_equal(group_scalar_decode(group_ed25519(), ours, big), ST_OK);
}

static void assert_point(const struct element *e, const uint8_t want[static LEN])
{
	uint8_t bytes[LEN];

	group_encode(group_ed25519(), bytes, e);
	assert_memory_equal(bytes, want, LEN);
}

static void sums_and_multiples_match_libsodium(void **state)
{
	const struct group *g = group_ed25519();

	for (int i = 0; i < ROUNDS; i++) {
		uint8_t j[LEN], k[LEN], p[LEN], q[LEN], sum[LEN], product[LEN];
		struct scalar ours_j, ours_k;
		struct element a, b, x;

		random_scalar(j, &ours_j);
		random_scalar(k, &ours_k);
		assert_int_equal(crypto_scalarmult_ed25519_base_noclamp(p, j), 0);
		assert_int_equal(crypto_scalarmult_ed25519_base_noclamp(q, k), 0);
		assert_int_equal(crypto_core_ed25519_add(sum, p, q), 0);
		assert_int_equal(crypto_scalarmult_ed25519_noclamp(product, k, p), 0);
		group_mul_base(g, &a, &ours_j);
		assert_point(&a, p);
		assert_int_equal(group_decode_var(g, &b, q), ST_OK);
		group_add(g, &x, &a, &b);
		assert_point(&x, sum);
		group_sub(g, &x, &x, &b);
		assert_point(&x, p);
		group_mul(g, &x, &a, &ours_k);
		assert_point(&x, product);
	}
}

/* All points of order 1, 2, 4 and 8. libsodium can add them to a subgroup member. */
static const uint8_t SMALL[][LEN] = {
	{1},
	{0xec, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
	 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
	 0xff, 0xff, 0xff, 0x7f},
	{0},
	{[31] = 0x80},
	{0x26, 0xe8, 0x95, 0x8f, 0xc2, 0xb2, 0x27, 0xb0, 0x45, 0xc3, 0xf4, 0x89, 0xf2, 0xef,
	 0x98, 0xf0, 0xd5, 0xdf, 0xac, 0x05, 0xd3, 0xc6, 0x33, 0x39, 0xb1, 0x38, 0x02, 0x88,
	 0x6d, 0x53, 0xfc, 0x05},
	{0x26, 0xe8, 0x95, 0x8f, 0xc2, 0xb2, 0x27, 0xb0, 0x45, 0xc3, 0xf4, 0x89, 0xf2, 0xef,
	 0x98, 0xf0, 0xd5, 0xdf, 0xac, 0x05, 0xd3, 0xc6, 0x33, 0x39, 0xb1, 0x38, 0x02, 0x88,
	 0x6d, 0x53, 0xfc, 0x85},
	{0xc7, 0x17, 0x6a, 0x70, 0x3d, 0x4d, 0xd8, 0x4f, 0xba, 0x3c, 0x0b, 0x76, 0x0d, 0x10,
	 0x67, 0x0f, 0x2a, 0x20, 0x53, 0xfa, 0x2c, 0x39, 0xcc, 0xc6, 0x4e, 0xc7, 0xfd, 0x77,
	 0x92, 0xac, 0x03, 0x7a},
	{0xc7, 0x17, 0x6a, 0x70, 0x3d, 0x4d, 0xd8, 0x4f, 0xba, 0x3c, 0x0b, 0x76, 0x0d, 0x10,
	 0x67, 0x0f, 0x2a, 0x20, 0x53, 0xfa, 0x2c, 0x39, 0xcc, 0xc6, 0x4e, 0xc7, 0xfd, 0x77,
	 0x92, 0xac, 0x03, 0xfa},
};

static void points_outside_the_subgroup_are_rejected(void **state)
{
	const struct group *g = group_ed25519();
	const size_t count = sizeof(SMALL) / sizeof(SMALL[0]);

	for (size_t i = 0; i < count; i++) {
		uint8_t k[LEN], p[LEN], moved[LEN];
		struct scalar ignored;
		struct element e;

		assert_int_equal(group_decode_var(g, &e, SMALL[i]), i == 0 ? ST_OK : ST_ELEMENT);
		assert_true(group_is_identity(g, &e));
		random_scalar(k, &ignored);
		assert_int_equal(crypto_scalarmult_ed25519_base_noclamp(p, k), 0);
		assert_int_equal(crypto_core_ed25519_add(moved, p, SMALL[i]), 0);
		assert_int_equal(group_decode_var(g, &e, p), ST_OK);
		assert_int_equal(group_decode_var(g, &e, moved), i == 0 ? ST_OK : ST_ELEMENT);
	}
}

static void membership_matches_libsodium(void **state)
{
	const struct group *g = group_ed25519();
	int members = 0;

	for (int i = 0; i < 10 * ROUNDS; i++) {
		uint8_t bytes[LEN];
		struct element e;
		bool is_member;

		rng_bytes(bytes, sizeof(bytes));
		is_member = crypto_core_ed25519_is_valid_point(bytes) == 1;
		members += is_member;
		assert_int_equal(group_decode_var(g, &e, bytes), is_member ? ST_OK : ST_ELEMENT);
	}
	assert_true(members > 0);   /* one in sixteen */
}

/* Non-canonical encodings of the identity: with a negative zero, and with y = p + 1. */
static void non_canonical_encodings_are_refused(void **state)
{
	static const uint8_t SIGN[LEN] = {1, [31] = 0x80};
	uint8_t large[LEN];
	struct element e;

	memset(large, 0xff, sizeof(large));
	large[0] = 0xee;
	large[31] = 0x7f;
	assert_int_equal(group_decode_var(group_ed25519(), &e, SIGN), ST_ELEMENT);
	assert_int_equal(group_decode_var(group_ed25519(), &e, large), ST_ELEMENT);
}

/* RFC 8032 §5.1 has the generator: y = 4/5, x even. */
static void a_point_is_spelled_as_a_number_in_hexadecimal(void **state)
{
	static const char *const WRONG[] = {
		"666666666666666666666666666666666666666666666666666666666666665",
		"66666666666666666666666666666666666666666666666666666666666666580",
		"666666666666666666666666666666666666666666666666666666666666665g",
		"CAB7C8B0AB1D9ED9A0A2F0C8D9F6A3F4B7D6E8C9A1B2C3D4E5F60718293A4B5C", "",
	};
	const struct group *g = group_ed25519();
	struct element e, generator;
	char text[DECIMAL_TEXT];

	group_generator(g, &generator);
	assert_int_equal(spelling_write_var(g, text, &generator), 64);
	assert_string_equal(text, "6666666666666666666666666666666666666666666666666666666666666658");
	assert_int_equal(spelling_read_var(g, &e, text, 64), ST_OK);
	assert_true(group_is_equal(g, &e, &generator));
	for (size_t i = 0; i < sizeof(WRONG) / sizeof(WRONG[0]); i++)
		assert_int_equal(spelling_read_var(g, &e, WRONG[i], strlen(WRONG[i])), ST_FORMAT);
	memset(text, '0', 64);   /* of order 4 */
	assert_int_equal(spelling_candidate_read_var(g, &e, text, 64), ST_ELEMENT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(sums_and_multiples_match_libsodium),
		cmocka_unit_test(points_outside_the_subgroup_are_rejected),
		cmocka_unit_test(membership_matches_libsodium),
		cmocka_unit_test(non_canonical_encodings_are_refused),
		cmocka_unit_test(a_point_is_spelled_as_a_number_in_hexadecimal),
	};

	return crypto_init() == ST_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
