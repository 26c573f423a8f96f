/*
 * fast_lanes.h: arithmetic modulo 2^255 - 19 on four numbers in parallel, with AVX2 and FMA.
 *
 * A number has five signed limbs of 51 bits, each an integer held in a double.  A product of two
 * limbs has 102 bits.  An FMA that adds 3 * 2^102 keeps its upper half, and a second FMA gives the
 * remainder exactly (Dekker 1971).  Both halves are then read from the doubles' bit patterns, and
 * accumulated as integers.
 *
 * Invariant: the limbs of a product are at most 2^50 + 2^12 in magnitude, which is called size 1.
 * Sizes add under addition.  The sizes of two factors, multiplied, must not exceed 3.
 */
#ifndef KALPIS_GROUP_FAST_LANES_H
#define KALPIS_GROUP_FAST_LANES_H

#include "crypto/group/fast/fast_field.h"

#include <immintrin.h>
#include <stddef.h>

/* The longest loop that uses this arithmetic barely fits into the micro-op cache.  Unless functions
 * are aligned to 64 bytes, that loop can run 50 % slower. */
#define LANES_CODE __attribute__((target("avx2,fma"), aligned(64)))
#define LANES_INLINE inline __attribute__((target("avx2,fma"), always_inline))

enum { LANES = 4 };

struct lanes {
	__m256d limb[5];
};

#define LANES_SPLIT 0x1.8p103   /* its unit in the last place is 2^51 */
#define LANES_WHOLE 0x1.8p52    /* its unit in the last place is 1 */
/* The bit patterns of these two doubles. */
#define LANES_SPLIT_BITS ((uint64_t)0x4668 << 48)
#define LANES_WHOLE_BITS ((uint64_t)0x4338 << 48)

static LANES_INLINE __m256i lanes_all(uint64_t v)
{
	return _mm256_set1_epi64x((long long)v);
}

/* --- products --------------------------------------------------------------------------------- */

/* The columns of a product.  c[k] has the weight 2^(51 k), and includes a constant offset that
 * lanes_take removes. */
struct lanes_columns {
	__m256i c[10];
};

static LANES_INLINE void lanes_halves(__m256i *low, __m256i *high, __m256d a, __m256d b)
{
	__m256d h = _mm256_fmadd_pd(a, b, _mm256_set1_pd(LANES_SPLIT));
	__m256d rest = _mm256_sub_pd(_mm256_set1_pd(LANES_SPLIT + LANES_WHOLE), h);

	*high = _mm256_castpd_si256(h);
	*low = _mm256_castpd_si256(_mm256_fmadd_pd(a, b, rest));
}

/* An optimisation barrier.  Without it, compilers start many products at once and spill
 * registers. */
static LANES_INLINE void lanes_barrier(struct lanes_columns *c, size_t k)
{
	__asm__("" : "+x"(c->c[k]), "+x"(c->c[k + 1]));
}

/* Adds the first product of column k, which also initialises column k + 1. */
static LANES_INLINE void lanes_begin(struct lanes_columns *c, size_t k, __m256d a, __m256d b)
{
	__m256i low;

	lanes_halves(&low, &c->c[k + 1], a, b);
	c->c[k] = k == 0 ? low : _mm256_add_epi64(c->c[k], low);
	lanes_barrier(c, k);
}

static LANES_INLINE void lanes_madd(struct lanes_columns *c, size_t k, __m256d a, __m256d b)
{
	__m256i low, high;

	lanes_halves(&low, &high, a, b);
	c->c[k] = _mm256_add_epi64(c->c[k], low);
	c->c[k + 1] = _mm256_add_epi64(c->c[k + 1], high);
	lanes_barrier(c, k);
}

/* The bits above the lowest 51.  For a result of lanes_take, which adds 2^61 to keep it positive,
 * this is 2^10 too large. */
static LANES_INLINE __m256i lanes_carry(__m256i v)
{
	return _mm256_srli_epi64(v, 51);
}

/* Returns column k + 19 * column k + 5, since 2^255 = 19.  The counts say how many low and high
 * halves the two columns hold, so that their offsets can be removed.  2^50 is added, so that the
 * final limb is centred on 0. */
static LANES_INLINE __m256i lanes_take(const struct lanes_columns *c, size_t k, uint64_t low,
                                       uint64_t high, uint64_t low_above, uint64_t high_above)
{
	const uint64_t excess = low * LANES_WHOLE_BITS + high * LANES_SPLIT_BITS +
	                        19 * (low_above * LANES_WHOLE_BITS + high_above * LANES_SPLIT_BITS);
	const uint64_t constant = ((uint64_t)1 << 61) + ((uint64_t)1 << 50) - excess;
	__m256i above = c->c[k + 5];
	__m256i three = _mm256_add_epi64(above, _mm256_slli_epi64(above, 1));
	__m256i times19 = _mm256_add_epi64(three, _mm256_slli_epi64(above, 4));

	return _mm256_add_epi64(_mm256_add_epi64(c->c[k], lanes_all(constant)), times19);
}

/* The final limb: the low 51 bits of v, centred on 0, plus the incoming carry.  That carry is too
 * large by times * 2^10. */
static LANES_INLINE __m256d lanes_put(__m256i v, __m256i carry, uint64_t times)
{
	const uint64_t constant = LANES_WHOLE_BITS - ((uint64_t)1 << 50) - (times << 10);
	__m256i low = _mm256_and_si256(v, lanes_all(FAST_MASK));
	__m256i bits = _mm256_add_epi64(_mm256_add_epi64(low, lanes_all(constant)), carry);

	return _mm256_sub_pd(_mm256_castsi256_pd(bits), _mm256_set1_pd(LANES_WHOLE));
}

static LANES_INLINE void lanes_finish(struct lanes *out, __m256i v0, __m256i v1, __m256i v2,
                                      __m256i v3, __m256i v4)
{
	out->limb[0] = lanes_put(v0, _mm256_mul_epu32(lanes_carry(v4), lanes_all(19)), 19);
	out->limb[1] = lanes_put(v1, lanes_carry(v0), 1);
	out->limb[2] = lanes_put(v2, lanes_carry(v1), 1);
	out->limb[3] = lanes_put(v3, lanes_carry(v2), 1);
	out->limb[4] = lanes_put(v4, lanes_carry(v3), 1);
}

static LANES_INLINE void lanes_mul(struct lanes *out, const struct lanes *x, const struct lanes *y)
{
	const __m256d *a = x->limb, *b = y->limb;
	struct lanes_columns c;

	lanes_begin(&c, 0, a[0], b[0]);
	lanes_begin(&c, 1, a[0], b[1]);
	lanes_madd(&c, 1, a[1], b[0]);
	lanes_begin(&c, 2, a[0], b[2]);
	lanes_madd(&c, 2, a[1], b[1]);
	lanes_madd(&c, 2, a[2], b[0]);
	lanes_begin(&c, 3, a[0], b[3]);
	lanes_madd(&c, 3, a[1], b[2]);
	lanes_madd(&c, 3, a[2], b[1]);
	lanes_madd(&c, 3, a[3], b[0]);
	lanes_begin(&c, 4, a[0], b[4]);
	lanes_madd(&c, 4, a[1], b[3]);
	lanes_madd(&c, 4, a[2], b[2]);
	lanes_madd(&c, 4, a[3], b[1]);
	lanes_madd(&c, 4, a[4], b[0]);
	lanes_begin(&c, 5, a[1], b[4]);
	lanes_madd(&c, 5, a[2], b[3]);
	lanes_madd(&c, 5, a[3], b[2]);
	lanes_madd(&c, 5, a[4], b[1]);
	lanes_begin(&c, 6, a[2], b[4]);
	lanes_madd(&c, 6, a[3], b[3]);
	lanes_madd(&c, 6, a[4], b[2]);
	lanes_begin(&c, 7, a[3], b[4]);
	lanes_madd(&c, 7, a[4], b[3]);
	lanes_begin(&c, 8, a[4], b[4]);
	lanes_finish(out, lanes_take(&c, 0, 1, 0, 4, 5), lanes_take(&c, 1, 2, 1, 3, 4),
	             lanes_take(&c, 2, 3, 2, 2, 3), lanes_take(&c, 3, 4, 3, 1, 2),
	             lanes_take(&c, 4, 5, 4, 0, 1));
}

static LANES_INLINE void lanes_sqr(struct lanes *out, const struct lanes *x)
{
	const __m256d *a = x->limb;
	__m256d d0 = _mm256_add_pd(a[0], a[0]), d1 = _mm256_add_pd(a[1], a[1]);
	__m256d d2 = _mm256_add_pd(a[2], a[2]), d3 = _mm256_add_pd(a[3], a[3]);
	struct lanes_columns c;

	lanes_begin(&c, 0, a[0], a[0]);
	lanes_begin(&c, 1, d0, a[1]);
	lanes_begin(&c, 2, d0, a[2]);
	lanes_madd(&c, 2, a[1], a[1]);
	lanes_begin(&c, 3, d0, a[3]);
	lanes_madd(&c, 3, d1, a[2]);
	lanes_begin(&c, 4, d0, a[4]);
	lanes_madd(&c, 4, d1, a[3]);
	lanes_madd(&c, 4, a[2], a[2]);
	lanes_begin(&c, 5, d1, a[4]);
	lanes_madd(&c, 5, d2, a[3]);
	lanes_begin(&c, 6, d2, a[4]);
	lanes_madd(&c, 6, a[3], a[3]);
	lanes_begin(&c, 7, d3, a[4]);
	lanes_begin(&c, 8, a[4], a[4]);
	lanes_finish(out, lanes_take(&c, 0, 1, 0, 2, 3), lanes_take(&c, 1, 1, 1, 2, 2),
	             lanes_take(&c, 2, 2, 1, 1, 2), lanes_take(&c, 3, 2, 2, 1, 1),
	             lanes_take(&c, 4, 3, 2, 0, 1));
}

/* Multiplies all lanes by k < 2^50. */
static LANES_INLINE void lanes_mul_small(struct lanes *out, const struct lanes *x, double k)
{
	const __m256d *a = x->limb, b = _mm256_set1_pd(k);
	struct lanes_columns c;

	lanes_begin(&c, 0, a[0], b);
	lanes_begin(&c, 1, a[1], b);
	lanes_begin(&c, 2, a[2], b);
	lanes_begin(&c, 3, a[3], b);
	lanes_begin(&c, 4, a[4], b);
	c.c[6] = c.c[7] = c.c[8] = c.c[9] = _mm256_setzero_si256();
	lanes_finish(out, lanes_take(&c, 0, 1, 0, 0, 1), lanes_take(&c, 1, 1, 1, 0, 0),
	             lanes_take(&c, 2, 1, 1, 0, 0), lanes_take(&c, 3, 1, 1, 0, 0),
	             lanes_take(&c, 4, 1, 1, 0, 0));
}

/* --- sums --------------------------------------------------------------------------------- */

static LANES_INLINE void lanes_add(struct lanes *out, const struct lanes *a, const struct lanes *b)
{
	out->limb[0] = _mm256_add_pd(a->limb[0], b->limb[0]);
	out->limb[1] = _mm256_add_pd(a->limb[1], b->limb[1]);
	out->limb[2] = _mm256_add_pd(a->limb[2], b->limb[2]);
	out->limb[3] = _mm256_add_pd(a->limb[3], b->limb[3]);
	out->limb[4] = _mm256_add_pd(a->limb[4], b->limb[4]);
}

static LANES_INLINE void lanes_sub(struct lanes *out, const struct lanes *a, const struct lanes *b)
{
	out->limb[0] = _mm256_sub_pd(a->limb[0], b->limb[0]);
	out->limb[1] = _mm256_sub_pd(a->limb[1], b->limb[1]);
	out->limb[2] = _mm256_sub_pd(a->limb[2], b->limb[2]);
	out->limb[3] = _mm256_sub_pd(a->limb[3], b->limb[3]);
	out->limb[4] = _mm256_sub_pd(a->limb[4], b->limb[4]);
}

/* The multiple of 2^51 that is nearest to a. */
static LANES_INLINE __m256d lanes_above(__m256d a)
{
	const __m256d split = _mm256_set1_pd(LANES_SPLIT);

	return _mm256_sub_pd(_mm256_add_pd(a, split), split);
}

static LANES_INLINE __m256d lanes_rest(__m256d a, __m256d above, __m256d carry, double weight)
{
	return _mm256_fmadd_pd(carry, _mm256_set1_pd(weight), _mm256_sub_pd(a, above));
}

/* Propagates the carries, so that the number has size 1. */
static LANES_INLINE void lanes_tighten(struct lanes *a)
{
	__m256d h0 = lanes_above(a->limb[0]), h1 = lanes_above(a->limb[1]);
	__m256d h2 = lanes_above(a->limb[2]), h3 = lanes_above(a->limb[3]);
	__m256d h4 = lanes_above(a->limb[4]);

	a->limb[0] = lanes_rest(a->limb[0], h0, h4, 19 * 0x1p-51);
	a->limb[1] = lanes_rest(a->limb[1], h1, h0, 0x1p-51);
	a->limb[2] = lanes_rest(a->limb[2], h2, h1, 0x1p-51);
	a->limb[3] = lanes_rest(a->limb[3], h3, h2, 0x1p-51);
	a->limb[4] = lanes_rest(a->limb[4], h4, h3, 0x1p-51);
}

/* Selects b in the lanes whose mask is all ones, and a in the others. */
static LANES_INLINE void lanes_pick(struct lanes *out, const struct lanes *a, const struct lanes *b,
                                    __m256d mask)
{
	out->limb[0] = _mm256_blendv_pd(a->limb[0], b->limb[0], mask);
	out->limb[1] = _mm256_blendv_pd(a->limb[1], b->limb[1], mask);
	out->limb[2] = _mm256_blendv_pd(a->limb[2], b->limb[2], mask);
	out->limb[3] = _mm256_blendv_pd(a->limb[3], b->limb[3], mask);
	out->limb[4] = _mm256_blendv_pd(a->limb[4], b->limb[4], mask);
}

/* Negates a in the lanes whose mask is all ones. */
static LANES_INLINE void lanes_negate_if(struct lanes *out, const struct lanes *a, __m256d mask)
{
	mask = _mm256_and_pd(mask, _mm256_set1_pd(-0.0));
	for (size_t i = 0; i < 5; i++)
		out->limb[i] = _mm256_xor_pd(a->limb[i], mask);
}

/* --- integers --------------------------------------------------------------------------------- */

/* Converts an integer limb below 2^55 to a centred double, and adds `times` times the carry of the
 * limb below. */
static LANES_INLINE __m256d lanes_balanced(__m256i v, __m256i below, uint64_t times)
{
	const __m256i half = lanes_all((uint64_t)1 << 50);
	__m256i carry = lanes_carry(_mm256_add_epi64(below, half));

	if (times > 1)
		carry = _mm256_mul_epu32(carry, lanes_all(times));
	return lanes_put(_mm256_add_epi64(v, half), carry, 0);
}

static LANES_INLINE void lanes_of_integers(struct lanes *out, const __m256i v[5])
{
	out->limb[0] = lanes_balanced(v[0], v[4], 19);
	out->limb[1] = lanes_balanced(v[1], v[0], 1);
	out->limb[2] = lanes_balanced(v[2], v[1], 1);
	out->limb[3] = lanes_balanced(v[3], v[2], 1);
	out->limb[4] = lanes_balanced(v[4], v[3], 1);
}

/* Converts a limb of size 1 to an integer.  `multiple` is that limb of 4p, which makes the result
 * non-negative. */
static LANES_INLINE __m256i lanes_integer(__m256d limb, uint64_t multiple)
{
	__m256i bits = _mm256_castpd_si256(_mm256_add_pd(limb, _mm256_set1_pd(LANES_WHOLE)));

	return _mm256_add_epi64(bits, lanes_all(multiple - LANES_WHOLE_BITS));
}

static LANES_INLINE __m256i lanes_low(__m256i v)
{
	return _mm256_and_si256(v, lanes_all(FAST_MASK));
}

/* Moves each limb's carry up one limb. */
static LANES_INLINE void lanes_carry_all(__m256i v[5])
{
	__m256i last = _mm256_mul_epu32(lanes_carry(v[4]), lanes_all(19));

	v[4] = _mm256_add_epi64(lanes_low(v[4]), lanes_carry(v[3]));
	v[3] = _mm256_add_epi64(lanes_low(v[3]), lanes_carry(v[2]));
	v[2] = _mm256_add_epi64(lanes_low(v[2]), lanes_carry(v[1]));
	v[1] = _mm256_add_epi64(lanes_low(v[1]), lanes_carry(v[0]));
	v[0] = _mm256_add_epi64(lanes_low(v[0]), last);
}

/* Converts to non-negative integer limbs below 2^51 + 2^8. */
static LANES_INLINE void lanes_integers(__m256i v[5], const struct lanes *a)
{
	v[0] = lanes_integer(a->limb[0], 4 * (FAST_MASK - 18));
	v[1] = lanes_integer(a->limb[1], 4 * FAST_MASK);
	v[2] = lanes_integer(a->limb[2], 4 * FAST_MASK);
	v[3] = lanes_integer(a->limb[3], 4 * FAST_MASK);
	v[4] = lanes_integer(a->limb[4], 4 * FAST_MASK);
	lanes_carry_all(v);
}

/* Reduces to the canonical representative, as fast_reduce does. */
static LANES_CODE inline void lanes_reduce(__m256i v[5], const struct lanes *a)
{
	__m256i carry = lanes_all(19);

	lanes_integers(v, a);
	lanes_carry_all(v);
	for (size_t i = 0; i < 5; i++)
		carry = lanes_carry(_mm256_add_epi64(v[i], carry));
	carry = _mm256_mul_epu32(carry, lanes_all(19));
	for (size_t i = 0; i < 5; i++) {
		carry = _mm256_add_epi64(carry, v[i]);
		v[i] = lanes_low(carry);
		carry = lanes_carry(carry);
	}
}

/* Returns a mask that is all ones in the lanes with an odd value. */
static LANES_CODE inline __m256d lanes_are_odd(const struct lanes *a)
{
	__m256i v[5];

	lanes_reduce(v, a);
	return _mm256_castsi256_pd(_mm256_sub_epi64(_mm256_setzero_si256(),
	                                            _mm256_and_si256(v[0], lanes_all(1))));
}

/* Returns a mask that is all ones in the lanes with the value 0.  a may have a size of up to 4. */
static LANES_CODE inline __m256d lanes_are_zero(const struct lanes *a)
{
	struct lanes tight = *a;
	__m256i v[5], any;

	lanes_tighten(&tight);
	lanes_reduce(v, &tight);
	any = _mm256_or_si256(_mm256_or_si256(v[0], v[1]), _mm256_or_si256(v[2], v[3]));
	any = _mm256_or_si256(any, v[4]);
	return _mm256_castsi256_pd(_mm256_cmpeq_epi64(any, _mm256_setzero_si256()));
}

/* Loads four numbers, one per lane. */
static LANES_CODE inline void lanes_load(struct lanes *out, const struct fast_number a[LANES])
{
	__m256i v[5];

	for (size_t i = 0; i < 5; i++)
		v[i] = _mm256_set_epi64x((long long)a[3].limb[i], (long long)a[2].limb[i],
		                         (long long)a[1].limb[i], (long long)a[0].limb[i]);
	lanes_of_integers(out, v);
}

static LANES_CODE inline void lanes_splat(struct lanes *out, const struct fast_number *a)
{
	__m256i v[5];

	for (size_t i = 0; i < 5; i++)
		v[i] = lanes_all(a->limb[i]);
	lanes_of_integers(out, v);
}

static LANES_CODE inline void lanes_store(struct fast_number out[LANES], const struct lanes *a)
{
	uint64_t limb[LANES];
	__m256i v[5];

	lanes_integers(v, a);
	for (size_t i = 0; i < 5; i++) {
		_mm256_storeu_si256((__m256i *)(void *)limb, v[i]);
		for (size_t k = 0; k < LANES; k++)
			out[k].limb[i] = limb[k];
	}
}

/* --- exponentiation --------------------------------------------------------------------------- */

/* Two vectors of four numbers.  Their squarings are interleaved, to hide each other's latency. */
struct chains {
	struct lanes at[2];
	bool has_second;   /* at[1] is in use */
};

/* a^((p - 5) / 8) */
void fast_power_avx2(struct chains *a);

#endif
