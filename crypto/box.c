/*
 * box.c: encrypts a short secret to a public key, and decrypts it, with libsodium's sealed boxes.
 */
#include "crypto/box.h"

#include "crypto/mem.h"

#include <sodium.h>

_Static_assert((BOX_KEY_BYTES) == (crypto_box_SEEDBYTES), "a seed");
_Static_assert((BOX_KEY_BYTES) == (crypto_box_PUBLICKEYBYTES), "a public key");
_Static_assert((BOX_OVERHEAD_BYTES) == (crypto_box_SEALBYTES), "an ephemeral key and a tag");

void box_public_key(uint8_t out[static BOX_KEY_BYTES], const uint8_t seed[static BOX_KEY_BYTES])
{
	uint8_t secret[crypto_box_SECRETKEYBYTES];

	(void)crypto_box_seed_keypair(out, secret, seed);   /* every seed gives a valid key pair */
	mem_wipe(secret, sizeof(secret));
}

enum status box_seal(uint8_t *out, const uint8_t *plain, size_t len,
                     const uint8_t public_key[static BOX_KEY_BYTES])
{
	return crypto_box_seal(out, plain, len, public_key) == 0 ? ST_OK : ST_KEY;
}

enum status box_open(uint8_t *plain, const uint8_t *box, size_t len,
                     const uint8_t seed[static BOX_KEY_BYTES])
{
	uint8_t public_key[BOX_KEY_BYTES], secret[crypto_box_SECRETKEYBYTES];
	int result;

	(void)crypto_box_seed_keypair(public_key, secret, seed);   /* every seed gives a valid pair */
	result = crypto_box_seal_open(plain, box, len, public_key, secret);
	mem_wipe(secret, sizeof(secret));
	return result == 0 ? ST_OK : ST_SEAL;
}
