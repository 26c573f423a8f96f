/*
 * sign_many.h: verifies hundreds of signatures by a few keys in one batch.  An archive has
 * signatures by the same nodes on every block.
 *
 * If the batch passes, sign.c would accept every signature, except with probability 2^-128.  If it
 * fails, nothing is known, and each signature must be verified individually.
 */
#ifndef KALPIS_CRYPTO_SIGN_MANY_H
#define KALPIS_CRYPTO_SIGN_MANY_H

#include "crypto/group/fast/fast_edwards.h"
#include "crypto/sign.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	SIGN_MANY_MIN = 384,       /* with fewer, individual checks are cheaper */
	SIGN_MANY_MAX = 3072,
	SIGN_MANY_KEYS = 16
};

/* A batch of signatures.  It is too large for the stack. */
struct sign_many {
	size_t len, keys_len;
	uint8_t key[SIGN_MANY_KEYS][SIGN_KEY_BYTES];
	uint64_t s[SIGN_MANY_KEYS][4], h[SIGN_MANY_KEYS][4];   /* weighted sums, per key */
	uint8_t weight[SIGN_MANY_MAX][FAST_WEIGHT_BYTES];      /* a random factor per signature */
	uint8_t r[SIGN_MANY_MAX][SIGN_BYTES / 2];              /* each signature's encoded point R */
	struct fast_edwards_niels point[SIGN_MANY_MAX];        /* the same points, decoded */
	double work[FAST_SUBSETS_DOUBLES];
};

void sign_many_begin(struct sign_many *m);
/* Adds signatures of one message, each by its own key.  False, with nothing added, if there is no
 * room, a signature is malformed, or the selected arithmetic backend has no batch method. */
MUST_USE bool sign_many_add(struct sign_many *m, const uint8_t *const keys[],
                            const uint8_t *const sigs[], size_t count, const struct signable *s);
/* Are all added signatures valid?  Also false if the batch method cannot be used, for example with
 * fewer than SIGN_MANY_MIN signatures or without AVX2. */
MUST_USE bool sign_many_verify(struct sign_many *m);

#endif
