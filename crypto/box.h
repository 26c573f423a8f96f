/*
 * box.h: encrypts a short secret to a public key, as a libsodium sealed box (X25519 and
 * XSalsa20-Poly1305).
 *
 * A box names neither its sender nor its recipient.  Anybody who knows the public key can make one.
 */
#ifndef KALPIS_CRYPTO_BOX_H
#define KALPIS_CRYPTO_BOX_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

enum { BOX_KEY_BYTES = 32, BOX_OVERHEAD_BYTES = 48 };

/* The public key of the pair that is derived from this secret seed. */
void box_public_key(uint8_t out[static BOX_KEY_BYTES], const uint8_t seed[static BOX_KEY_BYTES]);
/* Encrypts len bytes to the public key.  out has len + BOX_OVERHEAD_BYTES bytes.  ST_KEY: the
 * public key has low order. */
MUST_USE enum status box_seal(uint8_t *out, const uint8_t *plain, size_t len,
                              const uint8_t public_key[static BOX_KEY_BYTES]);
/* Decrypts a box of len bytes with the key pair derived from the seed.  plain has len -
 * BOX_OVERHEAD_BYTES bytes; the caller wipes it.  ST_SEAL: the box is for another key, is too
 * short, or was altered. */
MUST_USE enum status box_open(uint8_t *plain, const uint8_t *box, size_t len,
                              const uint8_t seed[static BOX_KEY_BYTES]);

#endif
