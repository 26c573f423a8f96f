/*
 * sign.c: see sign.h.  libsodium signs, and no signature leaves that was not made twice alike and
 * verified.
 *
 * Invariant: what holds is what protocol.md 5.2 says, by our own arithmetic.  Libraries differ, and
 * one differs from release to release, where a key or R has a part of small order: nodes that left
 * it to them could part.  sign_fast.h finds the same sooner for keys that come again; whatever it
 * does not find to hold is judged here.
 */
#include "crypto/sign.h"

#include "crypto/group/fast/fast_edwards.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/sign_fast.h"

#include <assert.h>
#include <sodium.h>
#include <string.h>

enum { SIGN_TRIES = 3 };

_Static_assert((int)SIGN_KEY_BYTES == (int)crypto_sign_PUBLICKEYBYTES, "keys are Ed25519's");
_Static_assert((int)SIGN_SEED_BYTES == (int)crypto_sign_SEEDBYTES, "so are seeds");
_Static_assert((int)SIGN_BYTES == (int)crypto_sign_BYTES, "and signatures");
_Static_assert(sizeof(struct sign_secret) == crypto_sign_SECRETKEYBYTES, "and secrets");

void sign_from_seed(struct sign_secret *secret, uint8_t key[static SIGN_KEY_BYTES],
                    const uint8_t seed[static SIGN_SEED_BYTES])
{
	int rc = crypto_sign_seed_keypair(key, secret->bytes, seed);

	assert(rc == 0);
	(void)rc;
}

void sign_keygen(struct sign_secret *secret, uint8_t key[static SIGN_KEY_BYTES])
{
	uint8_t seed[SIGN_SEED_BYTES];

	rng_bytes(seed, sizeof(seed));
	sign_from_seed(secret, key, seed);
	mem_wipe(seed, sizeof(seed));
}

void sign_secret_key(const struct sign_secret *secret, uint8_t key[static SIGN_KEY_BYTES])
{
	memcpy(key, secret->bytes + SIGN_SEED_BYTES, SIGN_KEY_BYTES);
}

void sign_secret_wipe(struct sign_secret *secret)
{
	if (secret != NULL)
		mem_wipe(secret, sizeof(*secret));
}

enum status sign_key_check(const uint8_t key[static SIGN_KEY_BYTES])
{
	struct fast_point point;

	return fast_edwards_decode(&point, key) && fast_edwards_has_prime_order(&point) ? ST_OK :
	                                                                                  ST_KEY;
}

static void make(const struct sign_secret *secret, uint8_t sig[static SIGN_BYTES], const void *p,
                 size_t len)
{
	int rc = crypto_sign_detached(sig, NULL, p, len, secret->bytes);

	assert(rc == 0);
	(void)rc;
}

/*
 * Two signatures of one message that differ, since memory or processor changed a bit, give the
 * secret away.  Where no sound one can be made the process ends.
 */
void sign_bytes(const struct sign_secret *secret, uint8_t sig[static SIGN_BYTES],
                const void *p, size_t len)
{
	uint8_t again[SIGN_BYTES];
	bool is_sound = false;

	for (int i = 0; i < SIGN_TRIES && !is_sound; i++) {
		make(secret, sig, p, len);
		make(secret, again, p, len);
		is_sound = sign_is_sound(secret->bytes + SIGN_SEED_BYTES, sig, again, p, len);
	}
	mem_wipe(again, sizeof(again));
	if (!is_sound)
		mem_wipe(sig, SIGN_BYTES);
	assert(is_sound);
}

bool sign_scalars(uint64_t s[static 4], uint64_t h[static 4],
                  const uint8_t key[static SIGN_KEY_BYTES], const uint8_t sig[static SIGN_BYTES],
                  const void *p, size_t len)
{
	uint8_t digest[HASH512_BYTES];
	struct hash hash;

	if (!fast_scalar_load(s, sig + SIGN_KEY_BYTES))
		return false;
	hash512_init(&hash);
	hash_update(&hash, sig, SIGN_KEY_BYTES);
	hash_update(&hash, key, SIGN_KEY_BYTES);
	hash_update(&hash, p, len);
	hash512_final(&hash, digest);
	fast_scalar_wide(h, digest);
	return true;
}

/* protocol.md 5.2, as it is written. */
static bool holds(const uint8_t key[static SIGN_KEY_BYTES], const uint8_t sig[static SIGN_BYTES],
                  const void *p, size_t len)
{
	uint8_t r[1][SIGN_KEY_BYTES];
	struct fast_point point, sum;
	uint64_t s[4], h[4];

	if (!sign_scalars(s, h, key, sig, p, len) || !fast_edwards_decode(&point, key) ||
	    fast_edwards_is_small(&point))
		return false;
	fast_edwards_mul_sub(&sum, s, h, &point);
	if (fast_edwards_is_small(&sum))
		return false;
	fast_edwards_write(r, &sum, 1);
	return mem_is_equal(r[0], sig, sizeof(r[0]));
}

enum status sign_verify_bytes(const uint8_t key[static SIGN_KEY_BYTES],
                              const uint8_t sig[static SIGN_BYTES], const void *p, size_t len)
{
	if (sign_fast_verify(&key, &sig, 1, p, len))
		return ST_OK;
	if (!holds(key, sig, p, len))
		return ST_SIGNATURE;
	sign_fast_note(key);
	return ST_OK;
}

void sign_digest(uint8_t out[static HASH512_BYTES], const struct signable *m)
{
	struct hash h;

	hash512_init(&h);
	signable_hash(&h, m);
	hash512_final(&h, out);
}

void sign_message(const struct sign_secret *secret, uint8_t sig[static SIGN_BYTES],
                  const struct signable *m)
{
	uint8_t d[HASH512_BYTES];

	sign_digest(d, m);
	sign_bytes(secret, sig, d, sizeof(d));
}

enum status sign_verify(const uint8_t key[static SIGN_KEY_BYTES],
                        const uint8_t sig[static SIGN_BYTES], const struct signable *m)
{
	uint8_t d[HASH512_BYTES];

	sign_digest(d, m);
	return sign_verify_bytes(key, sig, d, sizeof(d));
}

enum status sign_verify_all(const uint8_t *const keys[], const uint8_t *const sigs[], size_t count,
                            const struct signable *m)
{
	uint8_t d[HASH512_BYTES];
	enum status st = ST_OK;

	sign_digest(d, m);
	if (sign_fast_verify(keys, sigs, count, d, sizeof(d)))
		return ST_OK;
	for (size_t i = 0; i < count && st == ST_OK; i++)
		st = sign_verify_bytes(keys[i], sigs[i], d, sizeof(d));
	return st;
}

/* --- known answers ---------------------------------------------------------------------------- */

/*
 * What libraries judge in different ways (tests/reference/signature.py): a sound key, and the same
 * with a part of order 2; and two signatures by the first, of a byte 0: a sound one, and one whose
 * R has such a part.
 */
static const uint8_t KNOWN_KEY[2][SIGN_KEY_BYTES] = { {
	0x3d, 0x40, 0x17, 0xc3, 0xe8, 0x43, 0x89, 0x5a, 0x92, 0xb7, 0x0a, 0xa7, 0x4d, 0x1b, 0x7e, 0xbc,
	0x9c, 0x98, 0x2c, 0xcf, 0x2e, 0xc4, 0x96, 0x8c, 0xc0, 0xcd, 0x55, 0xf1, 0x2a, 0xf4, 0x66, 0x0c
}, {
	0xb0, 0xbf, 0xe8, 0x3c, 0x17, 0xbc, 0x76, 0xa5, 0x6d, 0x48, 0xf5, 0x58, 0xb2, 0xe4, 0x81, 0x43,
	0x63, 0x67, 0xd3, 0x30, 0xd1, 0x3b, 0x69, 0x73, 0x3f, 0x32, 0xaa, 0x0e, 0xd5, 0x0b, 0x99, 0xf3
} };
static const uint8_t KNOWN_SIG[2][SIGN_BYTES] = { {
	0xef, 0x4f, 0x62, 0xf8, 0x47, 0x97, 0x33, 0xad, 0x87, 0x9c, 0xfa, 0xce, 0xd3, 0xc8, 0x9a, 0x9c,
	0x39, 0xdd, 0x4f, 0xc7, 0x95, 0xef, 0x2e, 0xfa, 0x1c, 0x3e, 0xaf, 0xe4, 0xd7, 0x29, 0xa0, 0x81,
	0x9c, 0x46, 0xf3, 0xc3, 0xa4, 0x7d, 0x9f, 0x25, 0xc1, 0xd3, 0x9b, 0xc6, 0x3a, 0xfb, 0x40, 0x29,
	0x5f, 0x5e, 0x6b, 0xba, 0x5d, 0xb0, 0x62, 0x01, 0x08, 0xf1, 0x7c, 0x5c, 0x21, 0x02, 0xc3, 0x07
}, {
	0xfe, 0xaf, 0x9d, 0x07, 0xb8, 0x68, 0xcc, 0x52, 0x78, 0x63, 0x05, 0x31, 0x2c, 0x37, 0x65, 0x63,
	0xc6, 0x22, 0xb0, 0x38, 0x6a, 0x10, 0xd1, 0x05, 0xe3, 0xc1, 0x50, 0x1b, 0x28, 0xd6, 0x5f, 0x7e,
	0x21, 0xc6, 0x54, 0xd3, 0x02, 0x25, 0xf5, 0x48, 0xe4, 0x47, 0xe8, 0x6f, 0x8b, 0xc5, 0x78, 0x2b,
	0x4c, 0xeb, 0x21, 0x8c, 0x3d, 0xb0, 0x4d, 0xb6, 0x30, 0x94, 0x05, 0x9d, 0x9a, 0xbe, 0xaa, 0x0f
} };

enum status sign_known_answers(void)
{
	static const uint8_t message;

	return sign_key_check(KNOWN_KEY[0]) == ST_OK && sign_key_check(KNOWN_KEY[1]) == ST_KEY &&
	       holds(KNOWN_KEY[0], KNOWN_SIG[0], &message, 1) &&
	       !holds(KNOWN_KEY[0], KNOWN_SIG[1], &message, 1) ? ST_OK : ST_INTERNAL;
}
