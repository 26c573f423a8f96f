/*
 * sign_fast.h: faster verification for Ed25519 keys that recur (fast_edwards.h), used only by
 * sign.c and sign_many.c.  A few keys have a table each, in a cache that all threads share without
 * blocking.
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
 * Verifies signatures of one message, each by its own key.  True: all are valid.  False says
 * nothing, and the caller must verify them individually; it is always false for more than
 * SIGN_FAST_MAX.
 */
bool sign_fast_hold(const uint8_t *const keys[], const uint8_t *const sigs[], size_t count,
                    const void *p, size_t len);
/* Computes s * B - h * key.  False if the key has no table, or the result has small order. */
bool sign_fast_sum(struct fast_point *out, const uint8_t key[static 32], const uint64_t s[static 4],
                   const uint64_t h[static 4]);
/* Fault check before releasing a signature: it must equal a second computation, and verify. */
bool sign_is_sound(const uint8_t key[static 32], const uint8_t sig[static 64],
                   const uint8_t again[static 64], const void *p, size_t len);
/* Records that a signature by this key was valid.  The second call builds the key's table. */
void sign_fast_note(const uint8_t key[static 32]);

#endif
