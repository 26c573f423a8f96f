/*
 * test_sign_differential.c: verification with precomputed tables (sign_fast.h) accepts exactly the
 * signatures that libsodium accepts, for every kind of key and on many threads.
 *
 * EFFORT sets the number of cases.
 */
#include "crypto/group/fast/fast.h"
#include "crypto/group/group.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/sign.h"
#include "crypto/sign_fast.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/hex.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"
#include "tests/vectors/speccheck.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sodium.h>

enum { LEN = 32, TWICE = 2, KEYS = 8, MORE_KEYS = 40, THREADS = 4, TABLES = 32 };

static struct prng prng;
static size_t rounds;

struct signer {
	struct sign_secret secret;
	uint8_t key[SIGN_KEY_BYTES];
};

static void any_signer(struct signer *out)
{
	uint8_t seed[SIGN_SEED_BYTES];

	prng_bytes(&prng, seed, sizeof(seed));
	sign_from_seed(&out->secret, out->key, seed);
}

static bool sodium_accepts(const uint8_t key[static LEN], const uint8_t sig[static 2 * LEN],
                           const uint8_t *message, size_t len)
{
	return crypto_sign_verify_detached(sig, message, len, key) == 0;
}

static void give_table(const uint8_t key[static LEN])
{
	for (int i = 0; i < TWICE; i++)
		sign_fast_note(key);   /* counts a use; two earn the key a table */
}

static bool table_accepts(const uint8_t key[static LEN], const uint8_t sig[static 2 * LEN],
                          const void *message, size_t len)
{
	return sign_fast_verify(&key, &sig, 1, message, len);
}

static void assert_same(const uint8_t key[static LEN], const uint8_t sig[static 2 * LEN],
                        const uint8_t *message, size_t len)
{
	bool holds = sodium_accepts(key, sig, message, len);

	assert_int_equal(table_accepts(key, sig, message, len), holds);
	assert_int_equal(sign_verify_bytes(key, sig, message, len), holds ? ST_OK : ST_SIGNATURE);
}

/* --- valid keys ------------------------------------------------------------------------------- */

static void the_third_verification_uses_a_table(void **state)
{
	uint8_t sig[SIGN_BYTES], message = 1;
	struct signer s;

	any_signer(&s);
	sign_bytes(&s.secret, sig, &message, 1);   /* signing also verifies once */
	for (int i = 1; i < TWICE; i++) {
		assert_false(table_accepts(s.key, sig, &message, 1));
		message = 2;
		assert_int_equal(sign_verify_bytes(s.key, sig, &message, 1), ST_SIGNATURE);
		message = 1;
		assert_int_equal(sign_verify_bytes(s.key, sig, &message, 1), ST_OK);
	}
	assert_true(table_accepts(s.key, sig, &message, 1));
	assert_int_equal(group_arithmetic_choose("library"), ST_OK);
	assert_false(table_accepts(s.key, sig, &message, 1));
	assert_int_equal(sign_verify_bytes(s.key, sig, &message, 1), ST_OK);
	assert_int_equal(group_arithmetic_choose("avx2"), ST_OK);
	assert_true(table_accepts(s.key, sig, &message, 1));
}

/* All other keys are in frequent use, and the new table has not been used yet. */
static void a_new_table_is_not_evicted_first(void **state)
{
	static const uint8_t message = 1;
	struct signer busy[TABLES - 1], late[2];
	uint8_t sig[TABLES][SIGN_BYTES];

	any_signer(&late[0]);
	any_signer(&late[1]);
	sign_bytes(&late[0].secret, sig[TABLES - 1], &message, 1);
	for (size_t i = 0; i < (size_t)2 * TABLES; i++) {   /* evicts the entry that signing has made */
		any_signer(&busy[0]);
		sign_fast_note(busy[0].key);
	}
	for (size_t i = 0; i < TABLES - 1; i++) {
		any_signer(&busy[i]);
		sign_bytes(&busy[i].secret, sig[i], &message, 1);
	}
	for (size_t round = 0; round < 4; round++)
		for (size_t i = 0; i < TABLES - 1; i++)
			if (!table_accepts(busy[i].key, sig[i], &message, 1))
				give_table(busy[i].key);
	for (size_t i = 0; i < 2; i++) {
		give_table(late[i].key);
		for (size_t k = 0; k < TABLES - 1; k++)
			(void)table_accepts(busy[k].key, sig[k], &message, 1);
	}
	assert_true(table_accepts(late[0].key, sig[TABLES - 1], &message, 1));
}

/* Each byte of signature and message is changed, one after the other. */
static void signatures_and_their_mutants_are_judged_the_same(void **state)
{
	struct signer signers[KEYS];

	for (size_t i = 0; i < KEYS; i++) {
		any_signer(&signers[i]);
		give_table(signers[i].key);
	}
	for (size_t round = 0; round < rounds; round++) {
		const struct signer *s = &signers[round % KEYS];
		uint8_t all[SIGN_BYTES + 16], *message = all + SIGN_BYTES;
		size_t len = 1 + prng_below(&prng, 16);

		prng_bytes(&prng, message, len);
		sign_bytes(&s->secret, all, message, len);
		assert_true(table_accepts(s->key, all, message, len));
		for (size_t i = 0; i < SIGN_BYTES + len; i++) {
			uint8_t change = (uint8_t)(1 + prng_below(&prng, 255));

			all[i] ^= change;
			assert_same(s->key, all, message, len);
			all[i] ^= change;
		}
		assert_same(signers[(round + 1) % KEYS].key, all, message, len);
	}
}

/* Valid signatures, and the same with the group's order added to S. */
static void only_a_reduced_s_is_valid(void **state)
{
	static const uint8_t ORDER[LEN] = {
		0xed, 0xd3, 0xf5, 0x5c, 0x1a, 0x63, 0x12, 0x58, 0xd6, 0x9c, 0xf7, 0xa2, 0xde, 0xf9, 0xde,
		0x14, [LEN - 1] = 0x10 };
	struct signer s;

	any_signer(&s);
	give_table(s.key);
	for (uint32_t i = 0; i < 20 * rounds; i++) {
		uint8_t sig[SIGN_BYTES];

		sign_bytes(&s.secret, sig, &i, sizeof(i));
		assert_true(table_accepts(s.key, sig, &i, sizeof(i)));
		sodium_add(sig + LEN, ORDER, LEN);
		assert_false(table_accepts(s.key, sig, &i, sizeof(i)));
		assert_int_equal(sign_verify_bytes(s.key, sig, &i, sizeof(i)), ST_SIGNATURE);
	}
}

/* A batch fails if it has one invalid signature, or one key without a table. */
static void a_batch_is_valid_if_each_signature_is(void **state)
{
	static const struct signable m = { .purpose = "test", .body = "m", .body_len = 1 };
	const uint8_t *keys[KEYS], *sigs[KEYS];
	struct signer signers[KEYS];
	uint8_t sig[KEYS][SIGN_BYTES];

	for (size_t i = 0; i < KEYS; i++) {
		any_signer(&signers[i]);
		sign_message(&signers[i].secret, sig[i], &m);
		keys[i] = signers[i].key;
		sigs[i] = sig[i];
	}
	for (size_t count = 0; count <= KEYS; count++) {
		assert_int_equal(sign_verify_all(keys, sigs, count, &m), ST_OK);
		for (size_t i = 0; i < count; i++) {
			sig[i][i] ^= 1;
			assert_int_equal(sign_verify_all(keys, sigs, count, &m), ST_SIGNATURE);
			sig[i][i] ^= 1;
			sig[i][LEN + i] ^= 1;
			assert_int_equal(sign_verify_all(keys, sigs, count, &m), ST_SIGNATURE);
			sig[i][LEN + i] ^= 1;
		}
	}
}

/* --- keys and points of other orders ---------------------------------------------------------- */

/* Every encoding of a small-order point, except those with a negative zero. */
static const char *const SMALL[] = {
	"0100000000000000000000000000000000000000000000000000000000000000",
	"ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
	"0000000000000000000000000000000000000000000000000000000000000000",
	"0000000000000000000000000000000000000000000000000000000000000080",
	"c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
	"c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03fa",
	"26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
	"26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc85",
	"edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
	"edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
	"eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
};
enum { SMALL_LEN = sizeof(SMALL) / sizeof(SMALL[0]), SMALL_CANONICAL = 8 };

/* Sets S = r + h a, with h = SHA-512(R, key, message), even if R is not r B. */
static void forge(uint8_t sig[static 2 * LEN], const uint8_t key[static LEN],
                  const uint8_t a[static LEN], const uint8_t r[static LEN], uint32_t message)
{
	uint8_t digest[HASH512_BYTES], h[LEN];
	struct hash hash;

	hash512_init(&hash);
	hash_update(&hash, sig, LEN);
	hash_update(&hash, key, LEN);
	hash_update(&hash, &message, sizeof(message));
	hash512_final(&hash, digest);
	crypto_core_ed25519_scalar_reduce(h, digest);
	crypto_core_ed25519_scalar_mul(h, h, a);
	crypto_core_ed25519_scalar_add(sig + LEN, h, r);
}

/* The key is a B + T, with T of small order, and R is r B or of small order. Most equations are
 * then off by a small-order point, and some hold exactly. */
static void keys_and_points_with_torsion_are_judged_the_same(void **state)
{
	uint8_t a[LEN], r[LEN], key[LEN], small[LEN], point[LEN], sig[SIGN_BYTES];
	static const uint8_t zero[LEN];
	size_t held = 0, refused = 0;

	crypto_core_ed25519_scalar_random(a);
	crypto_core_ed25519_scalar_random(r);
	assert_int_equal(crypto_scalarmult_ed25519_base_noclamp(point, r), 0);
	for (size_t t = 0; t < SMALL_CANONICAL; t++) {
		assert_int_equal(crypto_scalarmult_ed25519_base_noclamp(key, a), 0);
		hex_exact(small, LEN, SMALL[t]);
		assert_int_equal(crypto_core_ed25519_add(key, key, small), 0);
		assert_int_equal(sign_key_check(key), t == 0 ? ST_OK : ST_KEY);
		give_table(key);
		for (uint32_t message = 0; message < 16 * (SMALL_LEN + 1); message++) {
			size_t which = message % (SMALL_LEN + 1);

			memcpy(sig, point, LEN);
			if (which < SMALL_LEN)
				hex_exact(sig, LEN, SMALL[which]);
			forge(sig, key, a, which < SMALL_LEN ? zero : r, message);
			assert_same(key, sig, (uint8_t *)&message, sizeof(message));
			held += sodium_accepts(key, sig, (uint8_t *)&message, sizeof(message));
			refused += !sodium_accepts(key, sig, (uint8_t *)&message, sizeof(message));
		}
	}
	assert_true(held >= 16 && refused > held);
}

static void edge_cases_are_judged_the_same_again_and_again(void **state)
{
	for (size_t i = 0; i < 4 * sizeof(speccheck) / sizeof(speccheck[0]); i++) {
		uint8_t message[64], key[SIGN_KEY_BYTES], sig[SIGN_BYTES];
		size_t len = hex_bytes(message, sizeof(message), speccheck[i / 4].message);

		hex_exact(key, sizeof(key), speccheck[i / 4].key);
		hex_exact(sig, sizeof(sig), speccheck[i / 4].sig);
		assert_int_equal(sign_verify_bytes(key, sig, message, len) == ST_OK,
		                 sodium_accepts(key, sig, message, len));
	}
}

/* --- threads ---------------------------------------------------------------------------------- */

struct crowd {
	struct signer signers[MORE_KEYS];
	uint8_t sig[MORE_KEYS][SIGN_BYTES];
	uint8_t corrupted[MORE_KEYS][SIGN_BYTES];
};

/* How many verdicts were wrong. */
static void *judge(void *arg)
{
	const struct crowd *c = arg;
	uintptr_t wrong = 0;

	for (uint32_t i = 0; i < 40 * rounds; i++) {
		/* A small working set of keys, which keeps changing. */
		size_t k = (i / 200 * 7 + i % 9) % MORE_KEYS;

		wrong += sign_verify_bytes(c->signers[k].key, c->sig[k], "m", 1) != ST_OK;
		if (i % 8 == 0)
			wrong += sign_verify_bytes(c->signers[k].key, c->corrupted[k], "m", 1) == ST_OK;
	}
	return (void *)wrong;
}

static void threads_get_the_right_answers_while_tables_change(void **state)
{
	static struct crowd crowd;
	pthread_t threads[THREADS];

	for (size_t k = 0; k < MORE_KEYS; k++) {
		any_signer(&crowd.signers[k]);
		sign_bytes(&crowd.signers[k].secret, crowd.sig[k], "m", 1);
		memcpy(crowd.corrupted[k], crowd.sig[k], SIGN_BYTES);
		crowd.corrupted[k][k] ^= 1;
	}
	for (size_t i = 0; i < THREADS; i++)
		assert_int_equal(pthread_create(&threads[i], NULL, judge, &crowd), 0);
	for (size_t i = 0; i < THREADS; i++) {
		void *wrong;

		assert_int_equal(pthread_join(threads[i], &wrong), 0);
		assert_null(wrong);
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_third_verification_uses_a_table),
		cmocka_unit_test(a_new_table_is_not_evicted_first),
		cmocka_unit_test(signatures_and_their_mutants_are_judged_the_same),
		cmocka_unit_test(only_a_reduced_s_is_valid),
		cmocka_unit_test(keys_and_points_with_torsion_are_judged_the_same),
		cmocka_unit_test(edge_cases_are_judged_the_same_again_and_again),
		cmocka_unit_test(threads_get_the_right_answers_while_tables_change),
		cmocka_unit_test(a_batch_is_valid_if_each_signature_is),
	};
	/* The first five need AVX2, and a cache whose state does not depend on the threads' order. */
	const size_t first = fast_avx2() == NULL ? 5 : 0;
	const size_t len = sizeof(tests) / sizeof(tests[0]) - first;

	if (crypto_init() != ST_OK)
		return 1;
	prng_seed(&prng, "test_sign_differential");
	rounds = effort(10, 40);
	return _cmocka_run_group_tests("test_sign_differential", tests + first, len, NULL, NULL);
}
