/*
 * test_sign_fault.c: a signature that a hardware fault has corrupted is never returned (attacks.md
 * N97). The test wraps libsodium's signing function to inject faults.
 */
#include "crypto/mem.h"
#include "crypto/sign.h"
#include "tests/unit/lib/test.h"

#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <sodium.h>

/* The injected fault. `at` is a bit mask of the calls that it affects. */
static struct {
	unsigned int at;
	bool is_nonce;      /* another nonce: each such signature verifies */
	unsigned int bit;
	unsigned int calls;
} fault;

int __real_crypto_sign_detached(unsigned char *sig, unsigned long long *len,
                                const unsigned char *m, unsigned long long mlen,
                                const unsigned char *sk);
int __wrap_crypto_sign_detached(unsigned char *sig, unsigned long long *len,
                                const unsigned char *m, unsigned long long mlen,
                                const unsigned char *sk);

/* Ed25519 with a nonce of our own: R = rB, S = r + H(R, A, M) a. */
static void sign_with_nonce(unsigned char *sig, const unsigned char *m, unsigned long long mlen,
                            const unsigned char *sk)
{
	uint8_t wide[64] = { 7 }, nonce[32], hash[64], secret[32], product[32];
	crypto_hash_sha512_state h;

	crypto_core_ed25519_scalar_reduce(nonce, wide);
	assert_int_equal(crypto_scalarmult_ed25519_base_noclamp(sig, nonce), 0);
	crypto_hash_sha512_init(&h);
	crypto_hash_sha512_update(&h, sig, 32);
	crypto_hash_sha512_update(&h, sk + 32, 32);
	crypto_hash_sha512_update(&h, m, mlen);
	crypto_hash_sha512_final(&h, hash);
	crypto_core_ed25519_scalar_reduce(product, hash);
	crypto_hash_sha512(wide, sk, 32);
	wide[0] &= 248;
	wide[31] = (uint8_t)((wide[31] & 127) | 64);
	memset(wide + 32, 0, 32);
	crypto_core_ed25519_scalar_reduce(secret, wide);
	crypto_core_ed25519_scalar_mul(product, product, secret);
	crypto_core_ed25519_scalar_add(sig + 32, nonce, product);
}

int __wrap_crypto_sign_detached(unsigned char *sig, unsigned long long *len,
                                const unsigned char *m, unsigned long long mlen,
                                const unsigned char *sk)
{
	int rc = __real_crypto_sign_detached(sig, len, m, mlen, sk);

	if ((fault.at >> fault.calls++ & 1) == 0)
		return rc;
	if (fault.is_nonce)
		sign_with_nonce(sig, m, mlen, sk);
	else
		sig[fault.bit / 8] ^= (unsigned char)(1u << fault.bit % 8);
	return rc;
}

static struct sign_secret secret;
static uint8_t key[SIGN_KEY_BYTES], correct[SIGN_BYTES];

static void sign(uint8_t sig[static SIGN_BYTES])
{
	fault.calls = 0;
	sign_bytes(&secret, sig, "ballot", 6);
}

static int setup(void **state)
{
	assert_int_equal(crypto_init(), ST_OK);
	sign_keygen(&secret, key);
	sign(correct);
	assert_int_equal(sign_verify_bytes(key, correct, "ballot", 6), ST_OK);
	return 0;
}

static void a_flipped_bit_is_detected(void **state)
{
	uint8_t sig[SIGN_BYTES];

	for (fault.bit = 0; fault.bit < 8 * SIGN_BYTES; fault.bit++) {
		for (fault.at = 1; fault.at < 4; fault.at++) {   /* the first, the second, both alike */
			sign(sig);
			assert_memory_equal(sig, correct, sizeof(sig));
		}
	}
	fault.at = 0;
	fault.bit = 0;
}

/* Such a signature verifies, but together with a correct one it reveals the secret key. */
static void a_faulty_nonce_is_detected(void **state)
{
	uint8_t sig[SIGN_BYTES];

	sign_with_nonce(sig, (const unsigned char *)"ballot", 6, secret.bytes);
	assert_int_equal(sign_verify_bytes(key, sig, "ballot", 6), ST_OK);
	fault.is_nonce = true;
	for (fault.at = 1; fault.at < 3; fault.at++) {
		sign(sig);
		assert_memory_equal(sig, correct, sizeof(sig));
	}
	fault.is_nonce = false;
	fault.at = 0;
}

static void a_permanent_fault_gives_no_signature(void **state)
{
	uint8_t sig[SIGN_BYTES];
	int ended = 0;
	pid_t child = fork();

	if (child == 0) {
		(void)signal(SIGABRT, SIG_DFL);
		(void)close(STDERR_FILENO);
		fault.at = ~0u;
		sign(sig);
		_exit(0);
	}
	assert_int_equal(waitpid(child, &ended, 0), child);
	assert_true(WIFSIGNALED(ended));
	assert_int_equal(WTERMSIG(ended), SIGABRT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_flipped_bit_is_detected),
		cmocka_unit_test(a_faulty_nonce_is_detected),
		cmocka_unit_test(a_permanent_fault_gives_no_signature),
	};
	return cmocka_run_group_tests(tests, setup, NULL);
}
