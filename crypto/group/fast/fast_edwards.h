/*
 * fast_edwards.h: the curve arithmetic that verifies Ed25519 signatures (RFC 8032, 5.1).  This is a
 * different curve from that of fast.h.  There is portable code for single points, and AVX2 code for
 * public keys that are used repeatedly and for batches of signatures.
 *
 * Not constant time: public data only.
 */
#ifndef KALPIS_GROUP_FAST_EDWARDS_H
#define KALPIS_GROUP_FAST_EDWARDS_H

#include "crypto/group/fast/fast.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	FAST_EDWARDS_DIGITS = 52,      /* 5-bit digits of a scalar */
	FAST_EDWARDS_MULTIPLES = 17    /* 0..16 */
};

/* --- single points, portable (fast_edwards.c) ------------------------------------------------- */

/* d = -121665/121666 (RFC 8032, 5.1), and 2d. */
static const struct fast_number EDWARDS_D = { {
	0x34dca135978a3, 0x1a8283b156ebd, 0x5e7a26001c029, 0x739c663a03cbb, 0x52036cee2b6ff } };
static const struct fast_number EDWARDS_TWICE_D = { {
	0x69b9426b2f159, 0x35050762add7a, 0x3cf44c0038052, 0x6738cc7407977, 0x2406d9dc56dff } };

/* False unless the bytes are the canonical encoding of a point.  The result has z = 1. */
bool fast_edwards_decode(struct fast_point *out, const uint8_t bytes[static 32]);
/* Encodes len points.  It overwrites their t coordinates. */
void fast_edwards_write(uint8_t (*out)[32], struct fast_point *a, size_t len);
/* p += q */
void fast_edwards_add(struct fast_point *p, const struct fast_point *q);
/* Is 8 * p the identity? */
bool fast_edwards_is_small(const struct fast_point *p);
/* Is p in the prime-order subgroup, and not the identity? */
bool fast_edwards_has_prime_order(const struct fast_point *p);
/* *out = s * generator - h * a, for s and h below 2^253.  The scalars are not reduced, so the
 * result is exact for a point of any order. */
void fast_edwards_mul_sub(struct fast_point *out, const uint64_t s[4], const uint64_t h[4],
                          const struct fast_point *a);

/* Stores a scalar below 2^253 in the form that fast_digits reads. */
static inline struct fast_term fast_edwards_digits(const uint64_t k[4])
{
	struct fast_term t;

	t.twice[0] = k[0] << 1;
	for (size_t i = 1; i < 4; i++)
		t.twice[i] = k[i] << 1 | k[i - 1] >> 63;
	t.twice[4] = k[3] >> 63;
	return t;
}

/* --- repeatedly used public keys (fast_edwards_avx2.c) ---------------------------------------- */

/* limb[i][m] is m * 2^(5 i) times the point, as limbs of y - x, y + x, 2z and 2dt. */
struct fast_edwards {
	double limb[FAST_EDWARDS_DIGITS][FAST_EDWARDS_MULTIPLES][5][4];
};

/* Builds the generator's table and runs a known-answer test; false if the test fails.  It needs
 * AVX2 and FMA, and fast_trial.c calls it when it selects such a backend.  Use the functions below
 * only if fast_base() is not NULL, which implies that the test has passed. */
bool fast_edwards_init(void);
/* Builds the table for an encoded public key.  False if fast_edwards_decode rejects the bytes. */
bool fast_edwards_make(struct fast_edwards *out, const uint8_t bytes[static 32]);
/* As fast_edwards_mul_sub, for the table's point.  False if the result has small order. */
bool fast_edwards_sum(struct fast_point *out, const uint64_t s[4], const uint64_t h[4],
                      struct fast_edwards *table);

/* --- batches (fast_subsets_avx2.c) ------------------------------------------------------------ */

enum {
	FAST_WEIGHT_BYTES = 16,
	FAST_SUBSETS_DOUBLES = 4 * 256 * 20    /* size of the workspace */
};

/* An affine point in Niels form: y - x, y + x, 2dt. */
struct fast_edwards_niels {
	double limb[3][5];
};

/* Decodes at most 8 points.  False if one of them is invalid, is not canonical, or has x = 0. */
bool fast_edwards_read(struct fast_edwards_niels *out, const uint8_t (*bytes)[32], size_t len);
/*
 * *out = the sum of the points, each multiplied by its little-endian weight.  It also checks
 * subgroup membership: for each of the 128 bits of the weights, it adds the points whose weight has
 * that bit set, and returns false if such a sum is outside the prime-order subgroup.  With random
 * weights, a point outside the subgroup goes unnoticed with probability 2^-128.
 */
bool fast_edwards_sum_many(struct fast_point *out, const struct fast_edwards_niels *points,
                           const uint8_t (*weights)[FAST_WEIGHT_BYTES], size_t len,
                           double work[static FAST_SUBSETS_DOUBLES]);

#endif
