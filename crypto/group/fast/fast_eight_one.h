/*
 * fast_eight_one.h: doubles one point repeatedly, by the formulas of fast_points.c.  Its four
 * coordinates are processed in parallel, in four of the lanes of fast_eight.h.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_ONE_H
#define KALPIS_GROUP_FAST_EIGHT_ONE_H

#include "crypto/group/fast/fast.h"
#include "crypto/group/fast/fast_eight.h"

/* Lane k of out is lane from[k] of a if mask bit k is set, and 0 otherwise. */
static WORDS_INLINE void eight_permute(struct columns *out, const struct columns *a,
                                       const uint64_t from[EIGHT], uint8_t mask)
{
	const struct words zero = words_splat(0);

	out->at[0] = words_pick(zero, words_permute(a->at[0], from), mask);
	out->at[1] = words_pick(zero, words_permute(a->at[1], from), mask);
	out->at[2] = words_pick(zero, words_permute(a->at[2], from), mask);
	out->at[3] = words_pick(zero, words_permute(a->at[3], from), mask);
	out->at[4] = words_pick(zero, words_permute(a->at[4], from), mask);
}

/* Turns the lanes (x, y, z, t) into (x, y, z, x + y). */
static WORDS_INLINE void eight_one_begin(struct eight *out, const struct columns *p)
{
	static const uint64_t XYZX[EIGHT] = { 0, 1, 2, 0 }, Y[EIGHT] = { 1, 1, 1, 1 };
	struct columns sum, y;

	eight_permute(&sum, p, XYZX, 0x0f);
	eight_permute(&y, p, Y, 0x08);
	eight_sum(&sum, &sum, &y);
	eight_carry(out, &sum);
}

/* Turns the lanes (x^2, y^2, z^2, (x + y)^2) into (e, g, f, h), with e = 2xy, g = y^2 - x^2, f =
 * 2z^2 - g and h = y^2 + x^2. */
static WORDS_INLINE void eight_one_middle(struct eight *out, const struct columns *squares)
{
	static const uint64_t FIRST[EIGHT] = { 3, 1, 2, 1 }, Z[EIGHT] = { 2, 2, 2, 2 };
	static const uint64_t X[EIGHT] = { 0 }, Y[EIGHT] = { 1, 1, 1, 1 };
	struct columns sum, less, part;

	eight_permute(&sum, squares, FIRST, 0x0f);
	eight_permute(&part, squares, Z, 0x04);
	eight_sum(&sum, &sum, &part);
	eight_permute(&part, squares, X, 0x0c);
	eight_sum(&sum, &sum, &part);
	eight_permute(&less, squares, X, 0x03);
	eight_permute(&part, squares, Y, 0x05);
	eight_sum(&less, &less, &part);
	eight_difference(&sum, &sum, &less);
	eight_carry(out, &sum);
}

/* *p = 2^times * *p, for times > 0 */
static WORDS_CODE inline void eight_double_one(struct fast_point *p, size_t times)
{
	static const uint64_t FHGE[EIGHT] = { 2, 3, 1, 0 };
	struct fast_number number[EIGHT] = { p->x.n, p->y.n, p->z.n, p->t.n };
	struct eight one, other;
	struct columns c, d;

	eight_load(&one, number);
	c = eight_columns(&one);
	for (size_t i = 0; i < times; i++) {
		eight_one_begin(&one, &c);
		eight_square(&c, &one);
		eight_one_middle(&one, &c);
		d = eight_columns(&one);
		eight_permute(&d, &d, FHGE, 0x0f);
		other = (struct eight){ { d.at[0], d.at[1], d.at[2], d.at[3], d.at[4] } };
		eight_times(&c, &one, &other);
	}
	eight_carry(&one, &c);
	eight_store(number, &one);
	*p = (struct fast_point){ .x.n = number[0], .y.n = number[1], .z.n = number[2],
		                  .t.n = number[3] };
}

#endif
