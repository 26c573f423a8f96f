/*
 * field_fused.h: arithmetic modulo p = 2^255 - 19 on two SIMD lanes, using fused multiply-add (FMA)
 * on doubles. It needs relaxed SIMD and a CPU with true FMA, which fe_is_exact() tests.
 *
 * An element has five signed 51-bit limbs, each an integer stored in a double. The product of two
 * limbs has up to 102 bits. One FMA adds it to 3 * 2^102, which rounds it to a multiple of 2^51:
 * the upper half. A second FMA gives the exact remainder: the lower half. The halves are
 * accumulated per column by adding their bit patterns as integers.
 *
 * Bounds, in absolute value: after a multiplication, limbs are at most 2^50 + 2^9. Call that size
 * 1. Addition adds sizes. Two elements may be multiplied if the product of their sizes is at most
 * 3. Limb products are then at most 2^102, so the first FMA's result lies between 2^103 and 2^104,
 * where doubles are multiples of 2^51. Lower halves are at most 2^50, and upper halves slightly
 * over 3 * 2^49. The largest column is the first, with one lower half plus 19 times (4 lower and 5
 * upper halves), which is at most 2^58.
 */
#ifndef KALPIS_PAGE_FIELD_FUSED_H
#define KALPIS_PAGE_FIELD_FUSED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { LANES = 2, LIMBS = 5, BITS = 51 };

typedef double doubles __attribute__((vector_size(16)));
typedef uint64_t integers __attribute__((vector_size(16)));
typedef uint16_t shorts __attribute__((vector_size(16)));

typedef double limb;

/* One field element, as stored in memory. */
struct number {
	limb v[LIMBS];
};

/* One field element per lane, as used in computations. */
struct fe {
	doubles v[LIMBS];
};

#define FIELD_INLINE static inline __attribute__((always_inline))

#define SPLIT 0x1.8p103                 /* its unit in the last place is 2^51 */
#define WHOLE 0x1.8p52                  /* its unit in the last place is 1 */
#define SPLIT_BITS ((uint64_t)0x4668 << 48)   /* SPLIT's IEEE 754 bit pattern */
#define WHOLE_BITS ((uint64_t)0x4338 << 48)
#define LIMB_MASK (((uint64_t)1 << BITS) - 1)

FIELD_INLINE doubles all(double x)   /* x in both lanes */
{
	return (doubles){ x, x };
}

/* fused(a, b, c) is a * b + c. */
#if !defined(__wasm_relaxed_simd__)
FIELD_INLINE doubles fused(doubles a, doubles b, doubles c)
{
	return (doubles){ __builtin_fma(a[0], b[0], c[0]), __builtin_fma(a[1], b[1], c[1]) };
}
#elif __has_builtin(__builtin_wasm_relaxed_madd_f64x2)
#define fused __builtin_wasm_relaxed_madd_f64x2
#else                                   /* the builtin's name in clang 14 */
#define fused __builtin_wasm_fma_f64x2
#endif

FIELD_INLINE struct fe fe_gather(const struct number *const from[static LANES])
{
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] = (doubles){ from[0]->v[i], from[1]->v[i] };
	return r;
}

FIELD_INLINE void fe_scatter(struct number *const to[static LANES], const struct fe *a)
{
	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++) {
		to[0]->v[i] = a->v[i][0];
		to[1]->v[i] = a->v[i][1];
	}
}

FIELD_INLINE struct fe fe_add(const struct fe *a, const struct fe *b)
{
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] = a->v[i] + b->v[i];
	return r;
}

FIELD_INLINE struct fe fe_sub(const struct fe *a, const struct fe *b)
{
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] = a->v[i] - b->v[i];
	return r;
}

/* Propagates carries, which reduces an element of size at most 4 to size 1. */
FIELD_INLINE struct fe fe_tight(const struct fe *a)
{
	doubles over[LIMBS];
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		over[i] = (a->v[i] + all(SPLIT)) - all(SPLIT);
	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] = fused(over[(i + 4) % LIMBS], all(i == 0 ? 19 * 0x1p-51 : 0x1p-51),
		               a->v[i] - over[i]);
	return r;
}

/* Selects b in the lanes whose bit is set in `which`, and a in the others. */
FIELD_INLINE struct fe fe_pick(unsigned which, const struct fe *a, const struct fe *b)
{
	const integers mask = { -(uint64_t)(which & 1), -(uint64_t)(which >> 1) };
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] = (doubles)(((integers)a->v[i] & ~mask) | ((integers)b->v[i] & mask));
	return r;
}

/* The number of limb products in column k. A square computes each symmetric pair only once. */
FIELD_INLINE uint64_t products(int k, bool is_square)
{
	int count = k < 0 || k > 8 ? 0 : k < LIMBS ? k + 1 : 9 - k;

	return (uint64_t)(is_square ? (count + 1) / 2 : count);
}

/* The total offset that the bit patterns of SPLIT and WHOLE add to column k. */
FIELD_INLINE uint64_t excess(int k, bool is_square)
{
	return products(k, is_square) * WHOLE_BITS + products(k - 1, is_square) * SPLIT_BITS;
}

/* Adds the lower half of a * b to column[0], and its upper half to column[1]. */
FIELD_INLINE void add_product(integers *column, doubles a, doubles b)
{
	doubles upper = fused(a, b, all(SPLIT));

	column[0] += (integers)fused(a, b, all(SPLIT + WHOLE) - upper);
	column[1] += (integers)upper;
}

/* Reduces ten columns to five limbs, using 2^255 = 19 (mod p). A bias of 2^58 keeps the sums
 * positive, and is removed from each carry as 2^7. A bias of 2^50 centres the limbs on 0. */
FIELD_INLINE struct fe limbs_of(const integers column[static 10], bool is_square)
{
	integers sum[LIMBS];
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++) {
		integers above = column[i + 5];

		sum[i] = column[i] + above + (above << 1) + (above << 4) +
		         (((uint64_t)1 << 58) + ((uint64_t)1 << 50) - excess(i, is_square) -
		          19 * excess(i + 5, is_square));
	}
	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++) {
		integers carry = sum[(i + 4) % LIMBS] >> BITS;

		if (i == 0)                     /* the carry has 9 bits, so a 16-bit multiply is enough */
			carry = (integers)((shorts)carry * 19);
		carry += WHOLE_BITS - ((uint64_t)1 << 50) - ((uint64_t)(i == 0 ? 19 : 1) << 7);
		r.v[i] = (doubles)((sum[i] & LIMB_MASK) + carry) - all(WHOLE);
	}
	return r;
}

FIELD_INLINE struct fe product(const struct fe *a, const struct fe *b)
{
	integers column[10] = { { 0 } };

	#pragma clang loop unroll(full)
	for (int k = 0; k < 9; k++)
		#pragma clang loop unroll(full)
		for (int i = 0; i < LIMBS; i++)
			if (i <= k && k - i < LIMBS)
				add_product(&column[k], a->v[i], b->v[k - i]);
	return limbs_of(column, false);
}

FIELD_INLINE struct fe square(const struct fe *a)
{
	integers column[10] = { { 0 } };
	struct fe twice = fe_add(a, a);

	#pragma clang loop unroll(full)
	for (int k = 0; k < 9; k++)
		#pragma clang loop unroll(full)
		for (int i = 0; i < LIMBS; i++)
			if (i <= k - i && k - i < LIMBS)
				add_product(&column[k], i == k - i ? a->v[i] : twice.v[i], a->v[k - i]);
	return limbs_of(column, true);
}

/* Whether a lane is negative. An element of size 1 lies between -p and p, and has the sign of its
 * most significant nonzero limb. */
FIELD_INLINE bool is_below_0(const struct fe *tight, int lane)
{
	int i = LIMBS - 1;

	while (i > 0 && tight->v[i][lane] == 0)
		i--;
	return tight->v[i][lane] < 0;
}

/* This and fe_is_odd() return the mask of lanes whose value modulo p is zero or odd,
 * respectively. */
static inline unsigned fe_is_zero(const struct fe *a)
{
	struct fe tight = fe_tight(a);
	integers any = { 0 };

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		any |= (integers)(tight.v[i] != all(0));
	return (any[0] == 0) | (unsigned)(any[1] == 0) << 1;
}

static inline unsigned fe_is_odd(const struct fe *a)
{
	struct fe tight = fe_tight(a);
	integers first = (integers)(tight.v[0] + all(WHOLE));

	return ((unsigned)(first[0] & 1) ^ is_below_0(&tight, 0)) |
	       ((unsigned)(first[1] & 1) ^ is_below_0(&tight, 1)) << 1;
}

/* Writes the canonical value of one lane, from 0 to p - 1, as non-negative limbs. */
static inline void fe_reduce(int64_t t[static LIMBS], const struct fe *a, int lane)
{
	struct fe tight = fe_tight(a);
	bool is_below = is_below_0(&tight, lane);
	int64_t carry = is_below ? -19 : 0;

	for (int i = 0; i < LIMBS; i++) {
		carry += (int64_t)tight.v[i][lane];
		t[i] = carry & (int64_t)LIMB_MASK;
		carry >>= BITS;
	}
}

/* Whether fused() rounds only once. (2^50 - 1)^2 is 2^100 - 2^51 + 1, and the final 1 is lost if
 * the product is rounded before the addition. */
static inline bool fe_is_exact(void)
{
	doubles a = all(0x1p50 - 1), rest = fused(a, a, all(0x1p51 - 0x1p100));

	return rest[0] == 1 && rest[1] == 1;
}

#endif
