/*
 * test_verify_once.c: the tests' cache of valid inputs (tests/testlib/verify_once.c) changes no
 * verdict. Each case caches a valid input, and then offers altered ones twice.
 */
#include "crypto/mem.h"
#include "crypto/proof/pok.h"
#include "crypto/rng.h"
#include "crypto/sign.h"
#include "tests/unit/lib/test.h"

static const struct signable YES = { .purpose = "test", .body = "yes", .body_len = 3 };
static const struct signable NO = { .purpose = "test", .body = "no", .body_len = 2 };

static uint8_t key[2][SIGN_KEY_BYTES], sig[2][SIGN_BYTES];

static int setup(void **state)
{
	struct sign_secret secret;

	assert_int_equal(crypto_init(), ST_OK);
	for (size_t i = 0; i < 2; i++) {
		sign_keygen(&secret, key[i]);
		sign_message(&secret, sig[i], &YES);
	}
	return 0;
}

static void an_invalid_key_stays_invalid(void **state)
{
	static const uint8_t identity[SIGN_KEY_BYTES] = { 1 };

	for (int pass = 0; pass < 2; pass++) {
		assert_int_equal(sign_key_check(key[0]), ST_OK);
		assert_int_not_equal(sign_key_check(identity), ST_OK);
	}
}

static void a_cached_signature_fits_only_its_key_and_message(void **state)
{
	for (int pass = 0; pass < 2; pass++) {
		assert_int_equal(sign_verify(key[0], sig[0], &YES), ST_OK);
		assert_int_not_equal(sign_verify(key[1], sig[0], &YES), ST_OK);
		assert_int_not_equal(sign_verify(key[0], sig[1], &YES), ST_OK);
		assert_int_not_equal(sign_verify(key[0], sig[0], &NO), ST_OK);
	}
}

static void a_cached_signature_does_not_excuse_the_next_in_a_batch(void **state)
{
	const uint8_t *const keys[] = { key[0], key[1] };
	const uint8_t *const valid[] = { sig[0], sig[1] }, *const repeated[] = { sig[0], sig[0] };

	for (int pass = 0; pass < 2; pass++) {
		assert_int_equal(sign_verify_all(keys, valid, 2, &YES), ST_OK);
		assert_int_not_equal(sign_verify_all(keys, repeated, 2, &YES), ST_OK);
		assert_int_not_equal(sign_verify_all(keys, valid, 2, &NO), ST_OK);
	}
}

static void a_cached_proof_fits_only_its_statement(void **state)
{
	static const uint8_t context[POK_CONTEXT_BYTES] = { 1 }, other[POK_CONTEXT_BYTES] = { 2 };
	const struct group *g = group_ristretto255();
	const size_t len = pok_len(g);
	uint8_t proof[POK_BYTES_MAX];
	struct element element, another;
	struct scalar secret;

	rng_scalar(g, &secret);
	group_mul_base(g, &element, &secret);
	group_mul(g, &another, &element, &secret);
	assert_int_equal(pok_prove(g, proof, "card", context, NULL, &secret), ST_OK);
	for (int pass = 0; pass < 2; pass++) {
		assert_int_equal(pok_verify(g, proof, len, "card", context, NULL, &element), ST_OK);
		assert_int_equal(pok_verify(g, proof, len, "card", other, NULL, &element), ST_PROOF);
		assert_int_equal(pok_verify(g, proof, len, "card", context, NULL, &another), ST_PROOF);
		assert_int_equal(pok_verify(g, proof, len, "card", context, &another, &element), ST_PROOF);
		assert_int_equal(pok_verify(g, proof, len, "test", context, NULL, &element), ST_PROOF);
		proof[0] ^= 1;
		assert_int_not_equal(pok_verify(g, proof, len, "card", context, NULL, &element), ST_OK);
		proof[0] ^= 1;
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_invalid_key_stays_invalid),
		cmocka_unit_test(a_cached_signature_fits_only_its_key_and_message),
		cmocka_unit_test(a_cached_signature_does_not_excuse_the_next_in_a_batch),
		cmocka_unit_test(a_cached_proof_fits_only_its_statement),
	};
	return cmocka_run_group_tests(tests, setup, NULL);
}
