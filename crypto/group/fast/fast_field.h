/*
 * fast_field.h: arithmetic modulo p = 2^255 - 19 for public data, in five limbs of 51 bits.
 *
 * Invariant: a product has limbs below 2^51 + 2^18.  Factors may have limbs up to 2^54, so two
 * additions or subtractions may come between multiplications.  A subtrahend has limbs below
 * 2^52 - 38.
 */
#ifndef KALPIS_GROUP_FAST_FIELD_H
#define KALPIS_GROUP_FAST_FIELD_H

#include <stdbool.h>
#include <stdint.h>

__extension__ typedef unsigned __int128 fast_wide;

struct fast_number {
	uint64_t limb[5];
};

#define FAST_MASK (((uint64_t)1 << 51) - 1)

static const struct fast_number FAST_ONE = { { 1, 0, 0, 0, 0 } };
/* FAST_ROOT = sqrt(-1).  FAST_MAGIC = sqrt(-121666), which the ristretto255 encoding needs. */
static const struct fast_number FAST_ROOT = { {
	0x61b274a0ea0b0, 0x0d5a5fc8f189d, 0x7ef5e9cbd0c60, 0x78595a6804c9e, 0x2b8324804fc1d } };
static const struct fast_number FAST_MAGIC = { {
	0x702557fa2bf03, 0x514b7d1a82cc6, 0x7f89efd8b43a7, 0x1aef49ec23700, 0x079376fa30500 } };

static inline fast_wide fast_wide_mul(uint64_t a, uint64_t b)
{
	return (fast_wide)a * b;
}

/* c / 2^51, without the double shift that is slow on many processors. */
static inline uint64_t fast_high(fast_wide c)
{
	return ((uint64_t)(c >> 64) << 13) + ((uint64_t)c >> 51);
}

/* Carries the five columns of a product in two passes.  The carries within a pass are independent,
 * so the processor can overlap them. */
static inline void fast_carry(struct fast_number *out, fast_wide c0, fast_wide c1, fast_wide c2,
                              fast_wide c3, fast_wide c4)
{
	uint64_t s0 = ((uint64_t)c0 & FAST_MASK) + 19 * fast_high(c4);
	uint64_t s1 = ((uint64_t)c1 & FAST_MASK) + fast_high(c0);
	uint64_t s2 = ((uint64_t)c2 & FAST_MASK) + fast_high(c1);
	uint64_t s3 = ((uint64_t)c3 & FAST_MASK) + fast_high(c2);
	uint64_t s4 = ((uint64_t)c4 & FAST_MASK) + fast_high(c3);

	out->limb[0] = (s0 & FAST_MASK) + 19 * (s4 >> 51);
	out->limb[1] = (s1 & FAST_MASK) + (s0 >> 51);
	out->limb[2] = (s2 & FAST_MASK) + (s1 >> 51);
	out->limb[3] = (s3 & FAST_MASK) + (s2 >> 51);
	out->limb[4] = (s4 & FAST_MASK) + (s3 >> 51);
}

__attribute__((always_inline))
static inline void fast_mul(struct fast_number *out, const struct fast_number *a,
                            const struct fast_number *b)
{
	uint64_t a0 = a->limb[0], a1 = a->limb[1], a2 = a->limb[2], a3 = a->limb[3], a4 = a->limb[4];
	uint64_t b0 = b->limb[0], b1 = b->limb[1], b2 = b->limb[2], b3 = b->limb[3], b4 = b->limb[4];
	uint64_t r1 = 19 * b1, r2 = 19 * b2, r3 = 19 * b3, r4 = 19 * b4;   /* 2^255 = 19 modulo p */

	fast_carry(out,
	           fast_wide_mul(a0, b0) + fast_wide_mul(a1, r4) + fast_wide_mul(a2, r3) +
	           fast_wide_mul(a3, r2) + fast_wide_mul(a4, r1),
	           fast_wide_mul(a0, b1) + fast_wide_mul(a1, b0) + fast_wide_mul(a2, r4) +
	           fast_wide_mul(a3, r3) + fast_wide_mul(a4, r2),
	           fast_wide_mul(a0, b2) + fast_wide_mul(a1, b1) + fast_wide_mul(a2, b0) +
	           fast_wide_mul(a3, r4) + fast_wide_mul(a4, r3),
	           fast_wide_mul(a0, b3) + fast_wide_mul(a1, b2) + fast_wide_mul(a2, b1) +
	           fast_wide_mul(a3, b0) + fast_wide_mul(a4, r4),
	           fast_wide_mul(a0, b4) + fast_wide_mul(a1, b3) + fast_wide_mul(a2, b2) +
	           fast_wide_mul(a3, b1) + fast_wide_mul(a4, b0));
}

static inline void fast_sqr(struct fast_number *out, const struct fast_number *a)
{
	uint64_t a0 = a->limb[0], a1 = a->limb[1], a2 = a->limb[2], a3 = a->limb[3], a4 = a->limb[4];
	uint64_t d0 = 2 * a0, d1 = 2 * a1, d2 = 2 * a2, r3 = 19 * a3, r4 = 19 * a4, s4 = 2 * r4;

	fast_carry(out,
	           fast_wide_mul(a0, a0) + fast_wide_mul(a1, s4) + fast_wide_mul(d2, r3),
	           fast_wide_mul(d0, a1) + fast_wide_mul(a2, s4) + fast_wide_mul(a3, r3),
	           fast_wide_mul(d0, a2) + fast_wide_mul(a1, a1) + fast_wide_mul(a3, s4),
	           fast_wide_mul(d0, a3) + fast_wide_mul(d1, a2) + fast_wide_mul(a4, r4),
	           fast_wide_mul(d0, a4) + fast_wide_mul(d1, a3) + fast_wide_mul(a2, a2));
}

/* Multiplies by k < 2^20. */
static inline void fast_mul_small(struct fast_number *out, const struct fast_number *a, uint64_t k)
{
	fast_carry(out, fast_wide_mul(a->limb[0], k), fast_wide_mul(a->limb[1], k),
	           fast_wide_mul(a->limb[2], k), fast_wide_mul(a->limb[3], k),
	           fast_wide_mul(a->limb[4], k));
}

static inline void fast_add(struct fast_number *out, const struct fast_number *a,
                            const struct fast_number *b)
{
	out->limb[0] = a->limb[0] + b->limb[0];
	out->limb[1] = a->limb[1] + b->limb[1];
	out->limb[2] = a->limb[2] + b->limb[2];
	out->limb[3] = a->limb[3] + b->limb[3];
	out->limb[4] = a->limb[4] + b->limb[4];
}

/* out = a - b.  2p is added, so that no limb falls below 0. */
static inline void fast_sub(struct fast_number *out, const struct fast_number *a,
                            const struct fast_number *b)
{
	const uint64_t low = 2 * (FAST_MASK - 18), high = 2 * FAST_MASK;

	out->limb[0] = a->limb[0] + low - b->limb[0];
	out->limb[1] = a->limb[1] + high - b->limb[1];
	out->limb[2] = a->limb[2] + high - b->limb[2];
	out->limb[3] = a->limb[3] + high - b->limb[3];
	out->limb[4] = a->limb[4] + high - b->limb[4];
}

/* Reduces to the canonical representative, below p. */
static inline void fast_reduce(struct fast_number *a)
{
	uint64_t carry;

	fast_carry(a, a->limb[0], a->limb[1], a->limb[2], a->limb[3], a->limb[4]);
	/* The value is now below 2p.  It is at least p exactly if adding 19 reaches 2^255. */
	carry = 19;
	for (int i = 0; i < 5; i++)
		carry = (a->limb[i] + carry) >> 51;
	carry *= 19;
	for (int i = 0; i < 5; i++) {
		carry += a->limb[i];
		a->limb[i] = carry & FAST_MASK;
		carry >>= 51;
	}
}

/* Are the limbs identical?  Equal values may have different limbs. */
static inline bool fast_has_limbs(const struct fast_number *a, const struct fast_number *b)
{
	return ((a->limb[0] ^ b->limb[0]) | (a->limb[1] ^ b->limb[1]) | (a->limb[2] ^ b->limb[2]) |
	        (a->limb[3] ^ b->limb[3]) | (a->limb[4] ^ b->limb[4])) == 0;
}

static inline bool fast_is_zero(const struct fast_number *a)
{
	struct fast_number r = *a;

	fast_reduce(&r);
	return (r.limb[0] | r.limb[1] | r.limb[2] | r.limb[3] | r.limb[4]) == 0;
}

static inline bool fast_is_equal(const struct fast_number *a, const struct fast_number *b)
{
	struct fast_number d;

	fast_sub(&d, a, b);
	return fast_is_zero(&d);
}

static inline bool fast_is_odd(const struct fast_number *a)
{
	struct fast_number r = *a;

	fast_reduce(&r);
	return r.limb[0] & 1;
}

/* Reads a little-endian word.  Compilers turn this pattern into a single load. */
static inline uint64_t fast_word(const uint8_t *p)
{
	return (uint64_t)p[0] | (uint64_t)p[1] << 8 | (uint64_t)p[2] << 16 | (uint64_t)p[3] << 24 |
	       (uint64_t)p[4] << 32 | (uint64_t)p[5] << 40 | (uint64_t)p[6] << 48 |
	       (uint64_t)p[7] << 56;
}

/* Loads the low 255 bits.  True if the 32 bytes are below p and even, as a ristretto255 encoding
 * must be. */
static inline bool fast_load(struct fast_number *out, const uint8_t *bytes)
{
	uint64_t w0 = fast_word(bytes), w1 = fast_word(bytes + 8);
	uint64_t w2 = fast_word(bytes + 16), w3 = fast_word(bytes + 24);
	struct fast_number r;

	out->limb[0] = w0 & FAST_MASK;
	out->limb[1] = (w0 >> 51 | w1 << 13) & FAST_MASK;
	out->limb[2] = (w1 >> 38 | w2 << 26) & FAST_MASK;
	out->limb[3] = (w2 >> 25 | w3 << 39) & FAST_MASK;
	out->limb[4] = w3 >> 12 & FAST_MASK;
	r = *out;
	fast_reduce(&r);
	return (w3 >> 63 | (w0 & 1)) == 0 && fast_has_limbs(&r, out);
}

#endif
