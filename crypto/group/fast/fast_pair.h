/*
 * fast_pair.h: arithmetic modulo 2^255 - 19 on two numbers in parallel, with SSE2, for public data.
 *
 * A number has ten limbs of alternately 26 and 25 bits, each stored in 64 bits.  Two of them make
 * one limb of fast_field.h.  Only the lower 32 bits of a limb are multiplied.
 *
 * Invariant: a product has limbs below 2^26 + 2^14 and 2^25 + 2^14, which is called size 1.  Sizes
 * add under addition.  A subtrahend has size 1, and a difference has the minuend's size plus 2.
 * The first factor has a size of at most 10; the second factor, or a number that is squared, at
 * most 2.  Then 19 times the sum of an even and an odd limb of the second factor stays below 2^32,
 * and a column below 77 * 15 * 3 * 2^52 < 0.85 * 2^64.
 */
#ifndef KALPIS_GROUP_FAST_PAIR_H
#define KALPIS_GROUP_FAST_PAIR_H

#include "crypto/group/fast/fast_field.h"

#include <emmintrin.h>
#include <stddef.h>
#include <string.h>

#define PAIR_INLINE inline __attribute__((always_inline))

enum { PAIR = 2, PAIR_LIMBS = 10 };

struct pair {
	__m128i limb[PAIR_LIMBS];
};

static PAIR_INLINE __m128i pair_splat(uint64_t v)
{
	return _mm_set1_epi64x((long long)v);
}

/* Copies ten limbs.  Unrolled by hand, because a loop would make compilers keep them in memory. */
static PAIR_INLINE void pair_copy(__m128i *out, const __m128i *a)
{
	out[0] = a[0];
	out[1] = a[1];
	out[2] = a[2];
	out[3] = a[3];
	out[4] = a[4];
	out[5] = a[5];
	out[6] = a[6];
	out[7] = a[7];
	out[8] = a[8];
	out[9] = a[9];
}

/* --- products --------------------------------------------------------------------------------- */

/* *column += a * b.  The barrier keeps compilers from starting many products at once and spilling
 * registers. */
static PAIR_INLINE void pair_madd(__m128i *column, __m128i a, __m128i b)
{
	*column = _mm_add_epi64(*column, _mm_mul_epu32(a, b));
	__asm__("" : "+x"(*column));
}

/* Carries from limb i into limb i + 1. */
static PAIR_INLINE void pair_carry(__m128i c[PAIR_LIMBS], size_t i)
{
	const int bits = i % 2 == 0 ? 26 : 25;

	c[i + 1] = _mm_add_epi64(c[i + 1], _mm_srli_epi64(c[i], bits));
	c[i] = _mm_and_si128(c[i], pair_splat(((uint64_t)1 << bits) - 1));
}

/* Carries all limbs.  Three chains of carries are interleaved, to hide their latency. */
static PAIR_INLINE void pair_finish(struct pair *out, __m128i c[PAIR_LIMBS])
{
	__m128i above, times19;

	pair_carry(c, 8);
	pair_carry(c, 2);
	pair_carry(c, 5);
	above = _mm_srli_epi64(c[9], 25);
	c[9] = _mm_and_si128(c[9], pair_splat(((uint64_t)1 << 25) - 1));
	times19 = _mm_add_epi64(_mm_add_epi64(above, above), _mm_slli_epi64(above, 4));
	c[0] = _mm_add_epi64(c[0], _mm_add_epi64(above, times19));   /* 2^255 = 19 */
	pair_carry(c, 3);
	pair_carry(c, 6);
	pair_carry(c, 0);
	pair_carry(c, 4);
	pair_carry(c, 7);
	pair_carry(c, 1);
	pair_carry(c, 5);
	pair_carry(c, 8);
	pair_carry(c, 2);
	pair_copy(out->limb, c);
}

static PAIR_INLINE __m128i pair_times19(__m128i a)
{
	return _mm_mul_epu32(a, pair_splat(19));
}

/* c[k] += a * b[k], for k = 0..4. */
static PAIR_INLINE void pair_row(__m128i c[5], __m128i a, const __m128i *b)
{
	pair_madd(&c[0], a, b[0]);
	pair_madd(&c[1], a, b[1]);
	pair_madd(&c[2], a, b[2]);
	pair_madd(&c[3], a, b[3]);
	pair_madd(&c[4], a, b[4]);
}

/* The even or the odd limbs of a number.  Neighbours differ in weight by 2^51. */
struct pair_half {
	__m128i limb[5];
};

/* c = a * b modulo 2^255 - 19, in columns. */
static PAIR_INLINE void pair_mul_half(__m128i c[5], const struct pair_half *a,
                                      const struct pair_half *b)
{
	/* Column k gets limb i of a times limb k - i of b or, if k < i, times 19 * limb k - i + 5. */
	const __m128i all[10] = {
		_mm_setzero_si128(), pair_times19(b->limb[1]), pair_times19(b->limb[2]),
		pair_times19(b->limb[3]), pair_times19(b->limb[4]),
		b->limb[0], b->limb[1], b->limb[2], b->limb[3], b->limb[4],
	};

	c[0] = c[1] = c[2] = c[3] = c[4] = _mm_setzero_si128();
	pair_row(c, a->limb[0], &all[5]);
	pair_row(c, a->limb[1], &all[4]);
	pair_row(c, a->limb[2], &all[3]);
	pair_row(c, a->limb[3], &all[2]);
	pair_row(c, a->limb[4], &all[1]);
}

static PAIR_INLINE struct pair_half pair_even(const struct pair *a)
{
	return (struct pair_half){
		{ a->limb[0], a->limb[2], a->limb[4], a->limb[6], a->limb[8] },
	};
}

static PAIR_INLINE struct pair_half pair_odd(const struct pair *a)
{
	return (struct pair_half){
		{ a->limb[1], a->limb[3], a->limb[5], a->limb[7], a->limb[9] },
	};
}

static PAIR_INLINE struct pair_half pair_even_and_odd(const struct pair *a)
{
	return (struct pair_half){ {
		_mm_add_epi64(a->limb[0], a->limb[1]), _mm_add_epi64(a->limb[2], a->limb[3]),
		_mm_add_epi64(a->limb[4], a->limb[5]), _mm_add_epi64(a->limb[6], a->limb[7]),
		_mm_add_epi64(a->limb[8], a->limb[9]),
	} };
}

static PAIR_INLINE __m128i pair_middle(__m128i all, __m128i even, __m128i odd)
{
	return _mm_sub_epi64(_mm_sub_epi64(all, even), odd);
}

static PAIR_INLINE __m128i pair_twice(__m128i a)
{
	return _mm_add_epi64(a, a);
}

/* Combines Karatsuba's three products: of the even limbs, of the odd limbs, and of their sums.
 * A product of two odd limbs has the extra weight 2^52, so it counts twice in the next even
 * column. */
static PAIR_INLINE void pair_join_halves(struct pair *out, const __m128i even[5],
                                         const __m128i odd[5], const __m128i all[5])
{
	__m128i last = _mm_add_epi64(_mm_add_epi64(odd[4], pair_twice(odd[4])),
	                             _mm_slli_epi64(odd[4], 4));
	__m128i c[PAIR_LIMBS] = {
		_mm_add_epi64(even[0], pair_twice(last)), pair_middle(all[0], even[0], odd[0]),
		_mm_add_epi64(even[1], pair_twice(odd[0])), pair_middle(all[1], even[1], odd[1]),
		_mm_add_epi64(even[2], pair_twice(odd[1])), pair_middle(all[2], even[2], odd[2]),
		_mm_add_epi64(even[3], pair_twice(odd[2])), pair_middle(all[3], even[3], odd[3]),
		_mm_add_epi64(even[4], pair_twice(odd[3])), pair_middle(all[4], even[4], odd[4]),
	};

	pair_finish(out, c);
}

/* An optimisation barrier between two half products, which compilers would otherwise interleave
 * until they run out of registers. */
static PAIR_INLINE void pair_barrier(void)
{
	__asm__("" : : : "memory");
}

/* Karatsuba multiplication (1962): three half products instead of four. */
static PAIR_INLINE void pair_mul(struct pair *out, const struct pair *a, const struct pair *b)
{
	__m128i even[5], odd[5], all[5];
	struct pair_half x = pair_even(a), y = pair_even(b);

	pair_mul_half(even, &x, &y);
	pair_barrier();
	x = pair_odd(a);
	y = pair_odd(b);
	pair_mul_half(odd, &x, &y);
	pair_barrier();
	x = pair_even_and_odd(a);
	y = pair_even_and_odd(b);
	pair_mul_half(all, &x, &y);
	pair_join_halves(out, even, odd, all);
}

/* Squares the even limbs, the odd limbs or their sums, with the formulas of fast_sqr. */
static PAIR_INLINE void pair_sqr_half(__m128i c[5], const struct pair_half *half)
{
	const __m128i *a = half->limb;
	__m128i d0 = pair_twice(a[0]), d1 = pair_twice(a[1]), d2 = pair_twice(a[2]);
	__m128i d3 = pair_twice(a[3]), r3 = pair_times19(a[3]), r4 = pair_times19(a[4]);

	c[0] = c[1] = c[2] = c[3] = c[4] = _mm_setzero_si128();
	pair_madd(&c[0], a[0], a[0]);
	pair_madd(&c[1], d0, a[1]);
	pair_madd(&c[2], d0, a[2]);
	pair_madd(&c[3], d0, a[3]);
	pair_madd(&c[4], d0, a[4]);
	pair_madd(&c[2], a[1], a[1]);
	pair_madd(&c[3], d1, a[2]);
	pair_madd(&c[4], d1, a[3]);
	pair_madd(&c[0], d1, r4);
	pair_madd(&c[4], a[2], a[2]);
	pair_madd(&c[0], d2, r3);
	pair_madd(&c[1], d2, r4);
	pair_madd(&c[1], a[3], r3);
	pair_madd(&c[2], d3, r4);
	pair_madd(&c[3], a[4], r4);
}

static PAIR_INLINE void pair_sqr(struct pair *out, const struct pair *a)
{
	__m128i even[5], odd[5], all[5];
	struct pair_half x = pair_even(a);

	pair_sqr_half(even, &x);
	x = pair_odd(a);
	pair_sqr_half(odd, &x);
	x = pair_even_and_odd(a);
	pair_sqr_half(all, &x);
	pair_join_halves(out, even, odd, all);
}

/* Multiplies by k < 2^20. */
static PAIR_INLINE void pair_mul_small(struct pair *out, const struct pair *x, uint64_t k)
{
	const __m128i *a = x->limb, b = pair_splat(k);
	__m128i c[PAIR_LIMBS] = { 0 };

	pair_madd(&c[0], a[0], b);
	pair_madd(&c[1], a[1], b);
	pair_madd(&c[2], a[2], b);
	pair_madd(&c[3], a[3], b);
	pair_madd(&c[4], a[4], b);
	pair_madd(&c[5], a[5], b);
	pair_madd(&c[6], a[6], b);
	pair_madd(&c[7], a[7], b);
	pair_madd(&c[8], a[8], b);
	pair_madd(&c[9], a[9], b);
	pair_finish(out, c);
}

/* --- sums ------------------------------------------------------------------------------------- */

static PAIR_INLINE void pair_add(struct pair *out, const struct pair *a, const struct pair *b)
{
	out->limb[0] = _mm_add_epi64(a->limb[0], b->limb[0]);
	out->limb[1] = _mm_add_epi64(a->limb[1], b->limb[1]);
	out->limb[2] = _mm_add_epi64(a->limb[2], b->limb[2]);
	out->limb[3] = _mm_add_epi64(a->limb[3], b->limb[3]);
	out->limb[4] = _mm_add_epi64(a->limb[4], b->limb[4]);
	out->limb[5] = _mm_add_epi64(a->limb[5], b->limb[5]);
	out->limb[6] = _mm_add_epi64(a->limb[6], b->limb[6]);
	out->limb[7] = _mm_add_epi64(a->limb[7], b->limb[7]);
	out->limb[8] = _mm_add_epi64(a->limb[8], b->limb[8]);
	out->limb[9] = _mm_add_epi64(a->limb[9], b->limb[9]);
}

/* Returns a - b for limb i.  Limb i of 2p is added, so that the result does not fall below 0. */
static PAIR_INLINE __m128i pair_diff(__m128i a, __m128i b, size_t i)
{
	const uint64_t all = (uint64_t)1 << (i % 2 == 0 ? 26 : 25);

	return _mm_sub_epi64(_mm_add_epi64(a, pair_splat(2 * (all - (i == 0 ? 19 : 1)))), b);
}

static PAIR_INLINE void pair_sub(struct pair *out, const struct pair *a, const struct pair *b)
{
	out->limb[0] = pair_diff(a->limb[0], b->limb[0], 0);
	out->limb[1] = pair_diff(a->limb[1], b->limb[1], 1);
	out->limb[2] = pair_diff(a->limb[2], b->limb[2], 2);
	out->limb[3] = pair_diff(a->limb[3], b->limb[3], 3);
	out->limb[4] = pair_diff(a->limb[4], b->limb[4], 4);
	out->limb[5] = pair_diff(a->limb[5], b->limb[5], 5);
	out->limb[6] = pair_diff(a->limb[6], b->limb[6], 6);
	out->limb[7] = pair_diff(a->limb[7], b->limb[7], 7);
	out->limb[8] = pair_diff(a->limb[8], b->limb[8], 8);
	out->limb[9] = pair_diff(a->limb[9], b->limb[9], 9);
}

static PAIR_INLINE __m128i pair_rest(__m128i a, __m128i above, int bits)
{
	return _mm_add_epi64(_mm_and_si128(a, pair_splat(((uint64_t)1 << bits) - 1)), above);
}

/* One carry pass, which leaves size 1 apart from a small excess. */
static PAIR_INLINE void pair_tighten(struct pair *a)
{
	const struct pair was = *a;

	a->limb[0] = pair_rest(was.limb[0], pair_times19(_mm_srli_epi64(was.limb[9], 25)), 26);
	a->limb[1] = pair_rest(was.limb[1], _mm_srli_epi64(was.limb[0], 26), 25);
	a->limb[2] = pair_rest(was.limb[2], _mm_srli_epi64(was.limb[1], 25), 26);
	a->limb[3] = pair_rest(was.limb[3], _mm_srli_epi64(was.limb[2], 26), 25);
	a->limb[4] = pair_rest(was.limb[4], _mm_srli_epi64(was.limb[3], 25), 26);
	a->limb[5] = pair_rest(was.limb[5], _mm_srli_epi64(was.limb[4], 26), 25);
	a->limb[6] = pair_rest(was.limb[6], _mm_srli_epi64(was.limb[5], 25), 26);
	a->limb[7] = pair_rest(was.limb[7], _mm_srli_epi64(was.limb[6], 26), 25);
	a->limb[8] = pair_rest(was.limb[8], _mm_srli_epi64(was.limb[7], 25), 26);
	a->limb[9] = pair_rest(was.limb[9], _mm_srli_epi64(was.limb[8], 26), 25);
}

/* --- 51-bit limbs ----------------------------------------------------------------------------- */

/* Two numbers with the limbs of fast_field.h.  Loading and a first addition are done in this
 * form. */
struct pair_whole {
	__m128i limb[5];
};

static PAIR_INLINE __m128i pair_pack(uint64_t a, uint64_t b)
{
	return _mm_set_epi64x((long long)b, (long long)a);
}

static PAIR_INLINE void pair_take(struct pair_whole *out, const struct fast_number *a,
                                  const struct fast_number *b)
{
	out->limb[0] = pair_pack(a->limb[0], b->limb[0]);
	out->limb[1] = pair_pack(a->limb[1], b->limb[1]);
	out->limb[2] = pair_pack(a->limb[2], b->limb[2]);
	out->limb[3] = pair_pack(a->limb[3], b->limb[3]);
	out->limb[4] = pair_pack(a->limb[4], b->limb[4]);
}

static PAIR_INLINE void pair_whole_add(struct pair_whole *out, const struct pair_whole *a,
                                       const struct pair_whole *b)
{
	out->limb[0] = _mm_add_epi64(a->limb[0], b->limb[0]);
	out->limb[1] = _mm_add_epi64(a->limb[1], b->limb[1]);
	out->limb[2] = _mm_add_epi64(a->limb[2], b->limb[2]);
	out->limb[3] = _mm_add_epi64(a->limb[3], b->limb[3]);
	out->limb[4] = _mm_add_epi64(a->limb[4], b->limb[4]);
}

/* Returns twice_p - a where the mask is set, using ~a = -a - 1. */
static PAIR_INLINE __m128i pair_neg_if(__m128i a, __m128i mask, uint64_t twice_p)
{
	return _mm_add_epi64(_mm_xor_si128(a, mask),
	                     _mm_and_si128(mask, pair_splat(twice_p + 1)));
}

static PAIR_INLINE void pair_whole_neg_if(struct pair_whole *a, __m128i mask)
{
	a->limb[0] = pair_neg_if(a->limb[0], mask, 2 * (FAST_MASK - 18));
	a->limb[1] = pair_neg_if(a->limb[1], mask, 2 * FAST_MASK);
	a->limb[2] = pair_neg_if(a->limb[2], mask, 2 * FAST_MASK);
	a->limb[3] = pair_neg_if(a->limb[3], mask, 2 * FAST_MASK);
	a->limb[4] = pair_neg_if(a->limb[4], mask, 2 * FAST_MASK);
}

static PAIR_INLINE __m128i pair_whole_diff(__m128i a, __m128i b, uint64_t twice_p)
{
	return _mm_sub_epi64(_mm_add_epi64(a, pair_splat(twice_p)), b);
}

static PAIR_INLINE void pair_whole_sub(struct pair_whole *out, const struct pair_whole *a,
                                       const struct pair_whole *b)
{
	out->limb[0] = pair_whole_diff(a->limb[0], b->limb[0], 2 * (FAST_MASK - 18));
	out->limb[1] = pair_whole_diff(a->limb[1], b->limb[1], 2 * FAST_MASK);
	out->limb[2] = pair_whole_diff(a->limb[2], b->limb[2], 2 * FAST_MASK);
	out->limb[3] = pair_whole_diff(a->limb[3], b->limb[3], 2 * FAST_MASK);
	out->limb[4] = pair_whole_diff(a->limb[4], b->limb[4], 2 * FAST_MASK);
}

/* Splits 51-bit limbs into two each.  A product then has size 1, a sum 2 and a difference 3. */
static PAIR_INLINE void pair_split(struct pair *out, const struct pair_whole *a)
{
	const __m128i lower = pair_splat(((uint64_t)1 << 26) - 1);

	out->limb[0] = _mm_and_si128(a->limb[0], lower);
	out->limb[1] = _mm_srli_epi64(a->limb[0], 26);
	out->limb[2] = _mm_and_si128(a->limb[1], lower);
	out->limb[3] = _mm_srli_epi64(a->limb[1], 26);
	out->limb[4] = _mm_and_si128(a->limb[2], lower);
	out->limb[5] = _mm_srli_epi64(a->limb[2], 26);
	out->limb[6] = _mm_and_si128(a->limb[3], lower);
	out->limb[7] = _mm_srli_epi64(a->limb[3], 26);
	out->limb[8] = _mm_and_si128(a->limb[4], lower);
	out->limb[9] = _mm_srli_epi64(a->limb[4], 26);
}

static PAIR_INLINE void pair_load(struct pair *out, const struct fast_number *a,
                                  const struct fast_number *b)
{
	struct pair_whole both;

	pair_take(&both, a, b);
	pair_split(out, &both);
}

static PAIR_INLINE void pair_store_limb(struct fast_number *a, struct fast_number *b,
                                        const struct pair *from, size_t i)
{
	__m128i both = _mm_add_epi64(from->limb[2 * i], _mm_slli_epi64(from->limb[2 * i + 1], 26));
	__m128d bits = _mm_castsi128_pd(both);
	double upper = _mm_cvtsd_f64(_mm_unpackhi_pd(bits, bits));

	_mm_storel_epi64((__m128i *)(void *)&a->limb[i], both);
	memcpy(&b->limb[i], &upper, sizeof(upper));
}

/* Stores a product.  Its limbs are below 2^51 + 2^41, which fast_field.h accepts as a product. */
static PAIR_INLINE void pair_store(struct fast_number *a, struct fast_number *b,
                                   const struct pair *from)
{
	pair_store_limb(a, b, from, 0);
	pair_store_limb(a, b, from, 1);
	pair_store_limb(a, b, from, 2);
	pair_store_limb(a, b, from, 3);
	pair_store_limb(a, b, from, 4);
}

#endif
