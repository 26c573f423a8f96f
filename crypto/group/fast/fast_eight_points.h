/*
 * fast_eight_points.h: adds eight pairs of points in parallel (fast_eight.h), by the formulas of
 * fast_points.c, and gathers and scatters any eight points in memory.
 *
 * A point is held as y - x, y + x, z and t.  An addition starts from these values, so x and y never
 * need a carry pass of their own.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_POINTS_H
#define KALPIS_GROUP_FAST_EIGHT_POINTS_H

#include "crypto/group/fast/fast.h"
#include "crypto/group/fast/fast_eight.h"

struct eight_points {
	struct eight minus, plus, z, t;
};

/* Eight affine points in Niels form: y - x, y + x, 2dt. */
struct eight_niels {
	struct eight minus, plus, t;
};

/* --- addition --------------------------------------------------------------------------------- */

static WORDS_CODE inline void eight_identities(struct eight_points *p)
{
	const struct fast_number zero = { { 0 } };

	eight_splat(&p->minus, &FAST_ONE);
	eight_splat(&p->t, &zero);
	p->plus = p->z = p->minus;
}

/* x = ef, y = gh, z = fg, t = eh */
static WORDS_INLINE void eight_finish(struct eight_points *p, const struct eight *e,
                                      const struct eight *f, const struct eight *g,
                                      const struct eight *h)
{
	struct columns x, y, c;

	eight_times(&x, e, f);
	eight_times(&y, g, h);
	eight_difference(&c, &y, &x);
	eight_carry(&p->minus, &c);
	eight_sum(&c, &y, &x);
	eight_carry(&p->plus, &c);
	eight_mul(&p->z, f, g);
	eight_mul(&p->t, e, h);
}

/* Completes an addition from a = (y - x)(y' - x'), b = (y + x)(y' + x'), c = 2dtt' and d = 2zz'. */
static WORDS_INLINE void eight_join(struct eight_points *p, const struct columns *a,
                                    const struct columns *b, const struct columns *c,
                                    const struct columns *d)
{
	struct eight e, f, g, h;
	struct columns sum;

	eight_difference(&sum, b, a);
	eight_carry(&e, &sum);
	eight_difference(&sum, d, c);
	eight_carry(&f, &sum);
	eight_sum(&sum, d, c);
	eight_carry(&g, &sum);
	eight_sum(&sum, b, a);
	eight_carry(&h, &sum);
	eight_finish(p, &e, &f, &g, &h);
}

/* p += q.  q->t is negated in the lanes whose bit of is_negative is set. */
static WORDS_INLINE void eight_add_niels(struct eight_points *p, const struct eight_niels *q,
                                         uint8_t is_negative)
{
	struct columns a, b, c, d = eight_columns(&p->z);

	eight_times(&a, &p->minus, &q->minus);
	eight_times(&b, &p->plus, &q->plus);
	eight_times(&c, &p->t, &q->t);
	eight_negate(&c, is_negative);
	eight_sum(&d, &d, &d);
	eight_join(p, &a, &b, &c, &d);
}

/* p += q */
static WORDS_CODE inline void eight_add_points(struct eight_points *p, const struct eight_points *q)
{
	const struct fast_number factor = { { (uint64_t)2 * FAST_D } };
	struct columns a, b, c, d;
	struct eight t;

	eight_splat(&t, &factor);
	eight_mul(&t, &t, &p->t);
	eight_times(&a, &p->minus, &q->minus);
	eight_times(&b, &p->plus, &q->plus);
	eight_times(&c, &t, &q->t);
	eight_times(&d, &p->z, &q->z);
	eight_sum(&d, &d, &d);
	eight_join(p, &a, &b, &c, &d);
}

/* p += p */
static WORDS_CODE inline void eight_double(struct eight_points *p)
{
	struct columns a, b, c, d;
	struct eight e, f, g, h;

	eight_square(&a, &p->minus);
	eight_square(&b, &p->plus);
	eight_times(&c, &p->minus, &p->plus);
	eight_square(&d, &p->z);
	eight_sum(&c, &c, &c);
	eight_sum(&d, &d, &d);
	eight_sum(&d, &d, &d);
	eight_difference(&d, &d, &c);
	eight_carry(&f, &d);           /* 4z^2 - g */
	eight_carry(&g, &c);           /* 2(y^2 - x^2) */
	eight_difference(&c, &b, &a);
	eight_carry(&e, &c);           /* 4xy */
	eight_sum(&c, &b, &a);
	eight_carry(&h, &c);           /* 2(x^2 + y^2) */
	eight_finish(p, &e, &f, &g, &h);
}

/* --- memory ----------------------------------------------------------------------------------- */

/* One point in memory.  limb[i] holds limb i of y - x, y + x, z and t. */
struct eight_row {
	uint64_t limb[5][4];
};

static WORDS_INLINE void eight_load_limb(struct eight_points *p,
                                         struct eight_row *const from[EIGHT], size_t i)
{
	struct words r02 = words_load_two(from[0]->limb[i], from[2]->limb[i]);
	struct words r13 = words_load_two(from[1]->limb[i], from[3]->limb[i]);
	struct words r46 = words_load_two(from[4]->limb[i], from[6]->limb[i]);
	struct words r57 = words_load_two(from[5]->limb[i], from[7]->limb[i]);
	struct words low_even = words_even(r02, r13), low_odd = words_odd(r02, r13);
	struct words high_even = words_even(r46, r57), high_odd = words_odd(r46, r57);

	p->minus.limb[i] = words_even_pairs(low_even, high_even);
	p->plus.limb[i] = words_even_pairs(low_odd, high_odd);
	p->z.limb[i] = words_odd_pairs(low_even, high_even);
	p->t.limb[i] = words_odd_pairs(low_odd, high_odd);
}

static WORDS_INLINE void eight_store_limb(struct eight_row *const to[EIGHT],
                                          const struct eight_points *p, size_t i)
{
	struct words xy_even = words_even(p->minus.limb[i], p->plus.limb[i]);
	struct words xy_odd = words_odd(p->minus.limb[i], p->plus.limb[i]);
	struct words zt_even = words_even(p->z.limb[i], p->t.limb[i]);
	struct words zt_odd = words_odd(p->z.limb[i], p->t.limb[i]);

	words_store_two(to[0]->limb[i], to[2]->limb[i], words_lower_pairs(xy_even, zt_even));
	words_store_two(to[1]->limb[i], to[3]->limb[i], words_lower_pairs(xy_odd, zt_odd));
	words_store_two(to[4]->limb[i], to[6]->limb[i], words_upper_pairs(xy_even, zt_even));
	words_store_two(to[5]->limb[i], to[7]->limb[i], words_upper_pairs(xy_odd, zt_odd));
}

static WORDS_INLINE void eight_load_points(struct eight_points *p,
                                           struct eight_row *const from[EIGHT])
{
	eight_load_limb(p, from, 0);
	eight_load_limb(p, from, 1);
	eight_load_limb(p, from, 2);
	eight_load_limb(p, from, 3);
	eight_load_limb(p, from, 4);
}

static WORDS_INLINE void eight_store_points(struct eight_row *const to[EIGHT],
                                            const struct eight_points *p)
{
	eight_store_limb(to, p, 0);
	eight_store_limb(to, p, 1);
	eight_store_limb(to, p, 2);
	eight_store_limb(to, p, 3);
	eight_store_limb(to, p, 4);
}

/* Converts to libdecaf's layout.  The coordinates come out as 2x, 2y, 2z, 2t, which is the same
 * projective point. */
static WORDS_CODE inline void eight_export(struct fast_point out[EIGHT],
                                           const struct eight_points *p)
{
	struct fast_number x[EIGHT], y[EIGHT], z[EIGHT], t[EIGHT];
	struct eight twice;

	eight_sub(&twice, &p->plus, &p->minus);
	eight_store(x, &twice);
	eight_add(&twice, &p->plus, &p->minus);
	eight_store(y, &twice);
	eight_add(&twice, &p->z, &p->z);
	eight_store(z, &twice);
	eight_add(&twice, &p->t, &p->t);
	eight_store(t, &twice);
	for (size_t k = 0; k < EIGHT; k++)
		out[k] = (struct fast_point){ .x.n = x[k], .y.n = y[k], .z.n = z[k], .t.n = t[k] };
}

#endif
