/*
 * fast_eight.h: arithmetic modulo 2^255 - 19 on eight numbers in parallel.
 *
 * A number has five limbs of 51 bits.  A product of limbs comes in two halves of 52 bits, and the
 * upper half counts twice in the next column, since 2^52 = 2 * 2^51.
 *
 * A struct eight has limbs below 2^51 + 2^18, so it can be multiplied.  A struct columns is a
 * product, sum or difference whose carries have not been propagated, so that a chain of additions
 * needs only one carry pass.  Its columns are below 2^63.
 *
 * A struct words is an AVX-512 vector.  It is emulated in plain C if FAST_WORDS_ARE_PLAIN is
 * defined, and on other architectures.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_H
#define KALPIS_GROUP_FAST_EIGHT_H

#include "crypto/group/fast/fast_field.h"

#if defined(__x86_64__) && !defined(FAST_WORDS_ARE_PLAIN)
#include "crypto/group/fast/fast_words_ifma.h"
#else
#include "crypto/group/fast/fast_words_plain.h"
#endif

#include <stddef.h>

enum { EIGHT = 8 };

struct eight {
	struct words limb[5];
};

struct columns {
	struct words at[5];
};

/* --- carries ---------------------------------------------------------------------------------- */

static WORDS_INLINE struct words eight_low51(struct words column)
{
	return words_and(column, words_splat(FAST_MASK));
}

static WORDS_INLINE struct words eight_excess(struct words column)
{
	return words_shr(column, 51);
}

/* Moves each carry up one limb, all independently.  The top carry wraps around, as 2^255 = 19. */
static WORDS_INLINE void eight_carry(struct eight *out, const struct columns *c)
{
	struct words v0 = c->at[0], v1 = c->at[1], v2 = c->at[2], v3 = c->at[3], v4 = c->at[4];

	out->limb[0] = words_low(eight_low51(v0), eight_excess(v4), words_splat(19));
	out->limb[1] = words_add(eight_low51(v1), eight_excess(v0));
	out->limb[2] = words_add(eight_low51(v2), eight_excess(v1));
	out->limb[3] = words_add(eight_low51(v3), eight_excess(v2));
	out->limb[4] = words_add(eight_low51(v4), eight_excess(v3));
}

/* --- products --------------------------------------------------------------------------------- */

static WORDS_INLINE struct words eight_twice(struct words a)
{
	return words_add(a, a);
}

/* 2a + b */
static WORDS_INLINE struct words eight_twice_plus(struct words a, struct words b)
{
	return words_add(eight_twice(a), b);
}

/* Returns 2a + 19 * above, computed as 2 (a + 9 * above) + above.  `above` has the weight 2^255 =
 * 19. */
static WORDS_INLINE struct words eight_fold(struct words a, struct words above)
{
	struct words nine = words_add(words_shl(above, 3), above);

	return eight_twice_plus(words_add(a, nine), above);
}

/* Adds to sum the lower halves of the products a[i] * b[place - i], for i >= from. */
static WORDS_INLINE struct words eight_lows(struct words sum, const struct eight *x,
                                            const struct eight *y, size_t from, size_t place)
{
	const struct words *a = x->limb, *b = y->limb;
	const size_t to = place < 5 ? place : 4;

	sum = words_low(sum, a[from], b[place - from]);
	if (from + 1 <= to)
		sum = words_low(sum, a[from + 1], b[place - from - 1]);
	if (from + 2 <= to)
		sum = words_low(sum, a[from + 2], b[place - from - 2]);
	if (from + 3 <= to)
		sum = words_low(sum, a[from + 3], b[place - from - 3]);
	if (from + 4 <= to)
		sum = words_low(sum, a[from + 4], b[place - from - 4]);
	return sum;
}

/* Like eight_lows, for the upper halves and starting from 0. */
static WORDS_INLINE struct words eight_highs(const struct eight *x, const struct eight *y,
                                             size_t from, size_t place)
{
	const struct words *a = x->limb, *b = y->limb;
	const size_t to = place < 5 ? place : 4;
	struct words sum = words_high(words_splat(0), a[from], b[place - from]);

	if (from + 1 <= to)
		sum = words_high(sum, a[from + 1], b[place - from - 1]);
	if (from + 2 <= to)
		sum = words_high(sum, a[from + 2], b[place - from - 2]);
	if (from + 3 <= to)
		sum = words_high(sum, a[from + 3], b[place - from - 3]);
	if (from + 4 <= to)
		sum = words_high(sum, a[from + 4], b[place - from - 4]);
	return sum;
}

/* Multiplies without carrying.  Each column includes twice the upper halves of the column below,
 * and stays below 125 * 2^52 < 2^59. */
static WORDS_INLINE void eight_times(struct columns *out, const struct eight *a,
                                     const struct eight *b)
{
	struct words c5 = eight_lows(eight_twice(eight_highs(a, b, 0, 4)), a, b, 1, 5);
	struct words c6 = eight_lows(eight_twice(eight_highs(a, b, 1, 5)), a, b, 2, 6);
	struct words c7 = eight_lows(eight_twice(eight_highs(a, b, 2, 6)), a, b, 3, 7);
	struct words c8 = eight_lows(eight_twice(eight_highs(a, b, 3, 7)), a, b, 4, 8);
	struct words c9 = eight_twice(eight_highs(a, b, 4, 8));

	out->at[0] = eight_lows(eight_fold(words_splat(0), c5), a, b, 0, 0);
	out->at[1] = eight_lows(eight_fold(eight_highs(a, b, 0, 0), c6), a, b, 0, 1);
	out->at[2] = eight_lows(eight_fold(eight_highs(a, b, 0, 1), c7), a, b, 0, 2);
	out->at[3] = eight_lows(eight_fold(eight_highs(a, b, 0, 2), c8), a, b, 0, 3);
	out->at[4] = eight_lows(eight_fold(eight_highs(a, b, 0, 3), c9), a, b, 0, 4);
}

static WORDS_INLINE struct words eight_high(struct words a, struct words b)
{
	return words_high(words_splat(0), a, b);
}

/* Returns 2 * four + 9 * above: the initial value of the part of a column that is doubled later.
 * The column then has 4 * four + 18 * above. */
static WORDS_INLINE struct words eight_two(struct words four, struct words above)
{
	return eight_twice_plus(words_add(four, words_shl(above, 2)), above);
}

/*
 * Squares without carrying.  Products of different limbs count twice, and their upper halves four
 * times; the upper halves of squares count twice.  The variables two* and four* collect the terms
 * with these factors.  Columns 5 to 9 wrap around with the factor 19, as in eight_fold.
 */
static WORDS_INLINE void eight_square(struct columns *out, const struct eight *x)
{
	const struct words *a = x->limb;
	struct words four3 = words_high(eight_high(a[0], a[3]), a[1], a[2]);
	struct words four5 = words_high(eight_high(a[0], a[4]), a[1], a[3]);
	struct words four6 = words_high(eight_high(a[1], a[4]), a[2], a[3]);
	struct words two5 = words_low(words_low(eight_twice(four5), a[1], a[4]), a[2], a[3]);
	struct words two6 = words_low(eight_twice(four6), a[2], a[4]);
	struct words two7 = words_low(eight_twice(eight_high(a[2], a[4])), a[3], a[4]);
	struct words c5 = eight_twice(words_high(two5, a[2], a[2]));
	struct words c6 = words_low(eight_twice(two6), a[3], a[3]);
	struct words c7 = eight_twice(words_high(two7, a[3], a[3]));
	struct words c8 = words_low(words_shl(eight_high(a[3], a[4]), 2), a[4], a[4]);
	struct words c9 = eight_twice(eight_high(a[4], a[4]));
	struct words two1 = words_low(eight_high(a[0], a[0]), a[0], a[1]);
	struct words two2 = words_low(eight_two(eight_high(a[0], a[1]), c7), a[0], a[2]);
	struct words two3 = words_low(eight_two(eight_high(a[0], a[2]), c8), a[0], a[3]);
	struct words two4 = words_low(eight_two(four3, c9), a[0], a[4]);

	two3 = words_high(words_low(two3, a[1], a[2]), a[1], a[1]);
	two4 = words_low(two4, a[1], a[3]);
	out->at[0] = words_low(eight_fold(words_splat(0), c5), a[0], a[0]);
	out->at[1] = eight_fold(two1, c6);
	out->at[2] = words_low(eight_twice_plus(two2, c7), a[1], a[1]);
	out->at[3] = eight_twice_plus(two3, c8);
	out->at[4] = words_low(eight_twice_plus(two4, c9), a[2], a[2]);
}

static WORDS_INLINE void eight_mul(struct eight *out, const struct eight *a, const struct eight *b)
{
	struct columns c;

	eight_times(&c, a, b);
	eight_carry(out, &c);
}

static WORDS_INLINE void eight_sqr(struct eight *out, const struct eight *a)
{
	struct columns c;

	eight_square(&c, a);
	eight_carry(out, &c);
}

/* --- sums ------------------------------------------------------------------------------------- */

static WORDS_INLINE void eight_sum(struct columns *out, const struct columns *a,
                                   const struct columns *b)
{
	out->at[0] = words_add(a->at[0], b->at[0]);
	out->at[1] = words_add(a->at[1], b->at[1]);
	out->at[2] = words_add(a->at[2], b->at[2]);
	out->at[3] = words_add(a->at[3], b->at[3]);
	out->at[4] = words_add(a->at[4], b->at[4]);
}

/* a - b, for columns of b below 2^61 - 2^15.  Adding 2^10 * p keeps every column non-negative. */
static WORDS_INLINE void eight_difference(struct columns *out, const struct columns *a,
                                          const struct columns *b)
{
	const struct words low = words_splat((FAST_MASK - 18) << 10),
					   high = words_splat(FAST_MASK << 10);

	out->at[0] = words_add(a->at[0], words_sub(low, b->at[0]));
	out->at[1] = words_add(a->at[1], words_sub(high, b->at[1]));
	out->at[2] = words_add(a->at[2], words_sub(high, b->at[2]));
	out->at[3] = words_add(a->at[3], words_sub(high, b->at[3]));
	out->at[4] = words_add(a->at[4], words_sub(high, b->at[4]));
}

/* Converts a number to columns, without changing its limbs. */
static WORDS_INLINE struct columns eight_columns(const struct eight *a)
{
	return (struct columns){ { a->limb[0], a->limb[1], a->limb[2], a->limb[3], a->limb[4] } };
}

static WORDS_INLINE void eight_add(struct eight *out, const struct eight *a, const struct eight *b)
{
	struct columns x = eight_columns(a), y = eight_columns(b);

	eight_sum(&x, &x, &y);
	eight_carry(out, &x);
}

static WORDS_INLINE void eight_sub(struct eight *out, const struct eight *a, const struct eight *b)
{
	struct columns x = eight_columns(a), y = eight_columns(b);

	eight_difference(&x, &x, &y);
	eight_carry(out, &x);
}

/* Negates the lanes whose mask bit is set.  a has the same bound as b in eight_difference. */
static WORDS_INLINE void eight_negate(struct columns *a, uint8_t mask)
{
	const struct columns zero = { 0 };
	struct columns minus;

	eight_difference(&minus, &zero, a);
	a->at[0] = words_pick(a->at[0], minus.at[0], mask);
	a->at[1] = words_pick(a->at[1], minus.at[1], mask);
	a->at[2] = words_pick(a->at[2], minus.at[2], mask);
	a->at[3] = words_pick(a->at[3], minus.at[3], mask);
	a->at[4] = words_pick(a->at[4], minus.at[4], mask);
}

/* Selects b in the lanes whose mask bit is set, and a in the others. */
static WORDS_INLINE void eight_pick(struct eight *out, const struct eight *a, const struct eight *b,
                                    uint8_t mask)
{
	out->limb[0] = words_pick(a->limb[0], b->limb[0], mask);
	out->limb[1] = words_pick(a->limb[1], b->limb[1], mask);
	out->limb[2] = words_pick(a->limb[2], b->limb[2], mask);
	out->limb[3] = words_pick(a->limb[3], b->limb[3], mask);
	out->limb[4] = words_pick(a->limb[4], b->limb[4], mask);
}

/* --- canonical form --------------------------------------------------------------------------- */

/* Reduces a number below 2p.  It is at least p exactly if adding 19 reaches 2^255. */
static WORDS_CODE inline void eight_reduce(struct eight *a)
{
	struct words carry = words_splat(19);

	for (size_t i = 0; i < 5; i++)
		carry = eight_excess(words_add(a->limb[i], carry));
	carry = words_low(words_splat(0), carry, words_splat(19));
	for (size_t i = 0; i < 5; i++) {
		carry = words_add(carry, a->limb[i]);
		a->limb[i] = eight_low51(carry);
		carry = eight_excess(carry);
	}
}

static WORDS_CODE inline uint8_t eight_are_odd(const struct eight *a)
{
	struct eight r = *a;

	eight_reduce(&r);
	return words_are_odd(r.limb[0]);
}

static WORDS_CODE inline uint8_t eight_are_zero(const struct eight *a)
{
	struct eight r = *a;

	eight_reduce(&r);
	return words_are_zero(words_or(words_or(r.limb[0], r.limb[1]),
	                               words_or(words_or(r.limb[2], r.limb[3]), r.limb[4])));
}

/* --- loading and storing ---------------------------------------------------------------------- */

/* Loads eight numbers, one per lane, and carries their limbs. */
static WORDS_CODE inline void eight_load(struct eight *out, const struct fast_number a[EIGHT])
{
	uint64_t limb[EIGHT];
	struct columns c;

	for (size_t i = 0; i < 5; i++) {
		for (size_t k = 0; k < EIGHT; k++)
			limb[k] = a[k].limb[i];
		c.at[i] = words_load(limb);
	}
	eight_carry(out, &c);
}

static WORDS_INLINE void eight_splat(struct eight *out, const struct fast_number *a)
{
	out->limb[0] = words_splat(a->limb[0]);
	out->limb[1] = words_splat(a->limb[1]);
	out->limb[2] = words_splat(a->limb[2]);
	out->limb[3] = words_splat(a->limb[3]);
	out->limb[4] = words_splat(a->limb[4]);
}

static WORDS_CODE inline void eight_store(struct fast_number out[EIGHT], const struct eight *a)
{
	uint64_t limb[EIGHT];

	for (size_t i = 0; i < 5; i++) {
		words_store(limb, a->limb[i]);
		for (size_t k = 0; k < EIGHT; k++)
			out[k].limb[i] = limb[k];
	}
}

#endif
