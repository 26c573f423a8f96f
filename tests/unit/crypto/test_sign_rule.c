/*
 * test_sign_rule.c: protocol.md 5.2, not the library, decides which keys and signatures are valid.
 * The test wraps libsodium's verdicts to imitate any release of it. The cases are those of
 * tests/vectors/verify/signature.json.
 */
#include "crypto/group/fast/fast.h"
#include "crypto/sign.h"
#include "crypto/sign_many.h"
#include "tests/unit/lib/hex.h"
#include "tests/unit/lib/test.h"

#include <jansson.h>
#include <string.h>

enum { TRIES = 12 };

static json_t *cases;

/* The seed of the first case's valid key, and the name of a case whose key has order-2 torsion. */
static const char SEED[] = "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb";
static const char TWISTED[] = "the key and 4/8, where that is not seen";

static bool sodium_accepts_all;

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker's names */
int __wrap_crypto_core_ed25519_is_valid_point(const unsigned char *p);
int crypto_sign_detached(unsigned char *sig, unsigned long long *len, const unsigned char *m,
                         unsigned long long mlen, const unsigned char *sk);
int __wrap_crypto_sign_verify_detached(const unsigned char *sig, const unsigned char *m,
                                       unsigned long long len, const unsigned char *key);

int __wrap_crypto_core_ed25519_is_valid_point(const unsigned char *p)
{
	(void)p;
	return sodium_accepts_all;
}

int __wrap_crypto_sign_verify_detached(const unsigned char *sig, const unsigned char *m,
                                       unsigned long long len, const unsigned char *key)
{
	(void)sig;
	(void)m;
	(void)len;
	(void)key;
	return sodium_accepts_all ? 0 : -1;
}
/* NOLINTEND(bugprone-reserved-identifier) */

struct read_case {
	uint8_t key[SIGN_KEY_BYTES], sig[SIGN_BYTES], message[4];
	size_t len;
};

static const char *field(size_t i, const char *name)
{
	return json_string_value(json_object_get(json_array_get(cases, i), name));
}

static void read_case(struct read_case *out, size_t i)
{
	hex_exact(out->key, sizeof(out->key), field(i, "key"));
	hex_exact(out->sig, sizeof(out->sig), field(i, "signature"));
	out->len = hex_bytes(out->message, sizeof(out->message), field(i, "message"));
}

static const char *verdict(const struct read_case *c)
{
	if (sign_key_check(c->key) != ST_OK)
		return "key";
	return sign_verify_bytes(c->key, c->sig, c->message, c->len) == ST_OK ? "holds" : "signature";
}

/* Repeats each case, because the third verification may use a precomputed table. */
static void every_case_is_judged_by_the_rule_whatever_the_library_says(void **state)
{
	const size_t len = json_array_size(cases);
	struct read_case c;

	assert_true(len > 0);
	for (size_t i = 0; i < 6 * len; i++) {
		const char *want = field(i % len, "verdict");

		sodium_accepts_all = i / len % 2 == 0;
		read_case(&c, i % len);
		if (strcmp(verdict(&c), want) != 0)
			fail_msg("%s: %s, and not %s", field(i % len, "what"), verdict(&c), want);
	}
}

/* Batch-verifies many signatures by the first key, and one by the second at index `place`. */
static bool verify_batch(const struct signable *m, uint8_t key[2][SIGN_KEY_BYTES],
                         uint8_t sig[2][SIGN_BYTES], size_t place)
{
	static struct sign_many many;

	sign_many_begin(&many);
	for (size_t i = 0; i < SIGN_MANY_MIN; i++) {
		const uint8_t *by = key[i == place], *says = sig[i == place];

		if (!sign_many_add(&many, &by, &says, 1, m))
			return false;
	}
	return sign_many_verify(&many);
}

/* A signer adds a point of order 2 to their public key. Half of their signatures are then off by
 * that point, which random weights hide half of the time. */
static void a_key_outside_the_subgroup_fails_a_batch(void **state)
{
	uint8_t key[2][SIGN_KEY_BYTES], sig[2][SIGN_BYTES], seed[SIGN_SEED_BYTES], body = 0;
	struct signable m = { .purpose = "test", .body = &body, .body_len = 1 };
	uint8_t digest[HASH512_BYTES];
	struct sign_secret secret[2];
	struct read_case c;
	size_t twisted = 0;

	sodium_accepts_all = true;
	while (strcmp(field(twisted, "what"), TWISTED) != 0)
		assert_true(++twisted < json_array_size(cases));
	read_case(&c, twisted);
	hex_exact(key[0], sizeof(key[0]), field(0, "key"));
	hex_exact(seed, sizeof(seed), SEED);
	sign_from_seed(&secret[0], key[1], seed);
	assert_memory_equal(key[0], key[1], sizeof(key[0]));
	secret[1] = secret[0];
	memcpy(key[1], c.key, sizeof(key[1]));
	memcpy(secret[1].bytes + SIGN_SEED_BYTES, key[1], sizeof(key[1]));
	for (; body < TRIES; body++) {
		sign_digest(digest, &m);
		for (size_t i = 0; i < 2; i++)   /* sign_message would refuse the second */
			assert_int_equal(crypto_sign_detached(sig[i], NULL, digest, sizeof(digest),
			                                      secret[i].bytes), 0);
		assert_int_equal(verify_batch(&m, key, sig, SIGN_MANY_MIN), fast_base() != NULL);
		assert_false(verify_batch(&m, key, sig, 7));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_case_is_judged_by_the_rule_whatever_the_library_says),
		cmocka_unit_test(a_key_outside_the_subgroup_fails_a_batch),
	};

	int failed;

	cases = json_load_file("tests/vectors/verify/signature.json", 0, NULL);
	if (cases == NULL)
		return 1;
	failed = cmocka_run_group_tests(tests, test_start, NULL);
	json_decref(cases);
	return failed;
}
