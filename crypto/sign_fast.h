/*
 * sign_fast.h: faster verification for Ed25519 public keys that are used repeatedly
 * (fast_edwards.h), for sign.c and sign_many.c.  A few keys have a precomputed table each, in a
 * cache that all threads share without blocking.  Tables need the AVX2 or AVX-512 backend.
 *
 * Not constant time: keys, signatures and messages are public.
 */
#ifndef KALPIS_CRYPTO_SIGN_FAST_H
#define KALPIS_CRYPTO_SIGN_FAST_H

#include "crypto/group/fast/fast.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { SIGN_FAST_MAX = 16 };

/*
 * Verifies `count` signatures of one message, each by its own key.  True: all are valid.  False
 * says nothing, and the caller must verify them individually.  The result is false if a key has no
 * table, or if count exceeds SIGN_FAST_MAX.
 */
bool sign_fast_verify(const uint8_t *const keys[], const uint8_t *const sigs[], size_t count,
                      const void *p, size_t len);
/* Computes s * B - h * key, where B is the generator.  False if no table is available for the key,
 * or the result has small order. */
bool sign_fast_sum(struct fast_point *out, const uint8_t key[static 32], const uint64_t s[static 4],
                   const uint64_t h[static 4]);
/* Fault check before releasing a signature: it must equal a second computation, and verify. */
bool sign_is_sound(const uint8_t key[static 32], const uint8_t sig[static 64],
                   const uint8_t again[static 64], const void *p, size_t len);
/* Records that a signature by this key was valid.  A second call builds the key's table, if the key
 * is still in the cache and no other thread is using its entry. */
void sign_fast_note(const uint8_t key[static 32]);

#endif
