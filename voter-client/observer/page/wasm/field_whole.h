/*
 * field_whole.h: arithmetic modulo p = 2^255 - 19 on one lane, using 64-bit integers. It works in
 * every browser that has WebAssembly.
 *
 * An element has nine signed 29-bit limbs; 2^261 = 64 * 19 (mod p). After a multiplication, a
 * limb's absolute value is at most slightly over 2^28. Sums of up to three such elements may be
 * multiplied.
 */
#ifndef KALPIS_PAGE_FIELD_WHOLE_H
#define KALPIS_PAGE_FIELD_WHOLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { LANES = 1, LIMBS = 9, BITS = 29, FOLD = 1216 };   /* BITS per limb; FOLD = 2^261 mod p */

typedef int64_t limb;

/* One field element, as stored in memory. */
struct number {
	limb v[LIMBS];
};

/* One field element per lane, as used in computations. This implementation has one lane. */
struct fe {
	int64_t v[LIMBS];
};

#define FIELD_INLINE static inline __attribute__((always_inline))

FIELD_INLINE struct fe fe_gather(const struct number *const from[static LANES])
{
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] = from[0]->v[i];
	return r;
}

FIELD_INLINE void fe_scatter(struct number *const to[static LANES], const struct fe *a)
{
	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		to[0]->v[i] = a->v[i];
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

/* Does nothing: unlike in field_fused.h, the limbs have enough headroom without a carry pass. */
FIELD_INLINE struct fe fe_tight(const struct fe *a)
{
	return *a;
}

/* Selects b if the lane's bit is set in `which`, and a otherwise. */
FIELD_INLINE struct fe fe_pick(unsigned which, const struct fe *a, const struct fe *b)
{
	return which != 0 ? *b : *a;
}

/* Carries from limb i into the next. The carry of the last limb wraps to the first, times FOLD. */
FIELD_INLINE void carry(int64_t r[LIMBS], int i)
{
	int64_t over = (r[i] + ((int64_t)1 << (BITS - 1))) >> BITS;

	r[i] -= over * ((int64_t)1 << BITS);
	r[(i + 1) % LIMBS] += i == LIMBS - 1 ? FOLD * over : over;
}

/* Column k of the schoolbook product: the sum of a[i] * b[k - i]. */
FIELD_INLINE int64_t column(const struct fe *a, const struct fe *b, int k)
{
	int64_t sum = 0;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		sum += i <= k && k - i < LIMBS ? a->v[i] * b->v[k - i] : 0;
	return sum;
}

/* Column k of a square. Symmetric products are computed once and doubled. */
FIELD_INLINE int64_t square_column(const struct fe *a, int k)
{
	int64_t sum = 0;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		sum += i < k - i && k - i < LIMBS ? a->v[i] * a->v[k - i] : 0;
	return sum + sum + (k % 2 == 0 ? a->v[k / 2] * a->v[k / 2] : 0);
}

/* The contribution of the upper columns to limb i: FOLD times the sum of the low 29 bits of column
 * i + 9 (`upper`) and the high bits of column i + 8 (`before`). */
FIELD_INLINE int64_t fold(int64_t upper, int64_t before)
{
	return FOLD * ((upper & (((int64_t)1 << BITS) - 1)) + (before >> BITS));
}

/* Propagates all carries in two interleaved chains, which the CPU can run in parallel. */
FIELD_INLINE void carry_all(struct fe *r)
{
	static const int order[] = { 0, 4, 1, 5, 2, 6, 3, 7, 4, 8, 0 };

	#pragma clang loop unroll(full)
	for (int i = 0; i < 11; i++)
		carry(r->v, order[i]);
}

FIELD_INLINE struct fe product(const struct fe *a, const struct fe *b)
{
	int64_t before = 0, upper;
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++, before = upper) {
		upper = column(a, b, i + LIMBS);
		r.v[i] = fold(upper, before);
	}
	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] += column(a, b, i);
	carry_all(&r);
	return r;
}

FIELD_INLINE struct fe square(const struct fe *a)
{
	int64_t before = 0, upper;
	struct fe r;

	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++, before = upper) {
		upper = i < LIMBS - 1 ? square_column(a, i + LIMBS) : 0;
		r.v[i] = fold(upper, before);
	}
	#pragma clang loop unroll(full)
	for (int i = 0; i < LIMBS; i++)
		r.v[i] += square_column(a, i);
	carry_all(&r);
	return r;
}

/* Writes the canonical value, from 0 to p - 1, as non-negative limbs. */
static inline void fe_reduce(int64_t t[static LIMBS], const struct fe *a, int lane)
{
	int64_t top = 0;

	(void)lane;
	for (int i = 0; i < LIMBS; i++)
		t[i] = a->v[i];
	/* Three carry passes bring the value into [0, 2^255 + 19). The fourth adds 19, to find out
	 * whether p must be subtracted. */
	for (int round = 0; round < 4; round++) {
		t[0] += 19 * top + (round == 3 ? 19 : 0);
		for (int i = 0; i < LIMBS - 1; i++) {
			t[i + 1] += t[i] >> BITS;
			t[i] &= (1 << BITS) - 1;
		}
		top = t[LIMBS - 1] >> 23;
		t[LIMBS - 1] &= (1 << 23) - 1;
	}
	/* top is 1 if a + 19 reached 2^255, that is, if a >= p. Otherwise subtract the 19 again. */
	if (top == 0) {
		t[0] -= 19;
		for (int i = 0; i < LIMBS - 1; i++) {
			t[i + 1] += t[i] >> BITS;
			t[i] &= (1 << BITS) - 1;
		}
	}
}

/* This and fe_is_odd() return 1 if the value modulo p is zero or odd, respectively. */
static inline unsigned fe_is_zero(const struct fe *a)
{
	int64_t t[LIMBS], any = 0;

	fe_reduce(t, a, 0);
	for (int i = 0; i < LIMBS; i++)
		any |= t[i];
	return any == 0;
}

static inline unsigned fe_is_odd(const struct fe *a)
{
	int64_t t[LIMBS];

	fe_reduce(t, a, 0);
	return t[0] & 1;
}

static inline bool fe_is_exact(void)   /* only field_fused.h can be inexact */
{
	return true;
}

#endif
