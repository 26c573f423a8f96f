/*
 * fast_four.h: adds four pairs of points in parallel (fast_lanes.h), by the formulas of
 * fast_points.c.
 *
 * Invariant: x, y, z and t have size 1, as fast_lanes.h defines it.  No branch or memory address
 * depends on the data.
 */
#ifndef KALPIS_GROUP_FAST_FOUR_H
#define KALPIS_GROUP_FAST_FOUR_H

#include "crypto/group/fast/fast.h"
#include "crypto/group/fast/fast_lanes.h"

struct four_points {
	struct lanes x, y, z, t;
};

/* Four affine points in Niels form: y - x, y + x, 2dt. */
struct four_niels {
	struct lanes minus, plus, t;
};

static LANES_CODE inline void four_identities(struct four_points *p)
{
	const struct lanes zero = { 0 };

	*p = (struct four_points){ zero, zero, zero, zero };
	p->y.limb[0] = p->z.limb[0] = _mm256_set1_pd(1);
}

/* Completes an addition from a = (y - x)(y' - x'), b = (y + x)(y' + x'), c = 2dtt' and d = 2zz'. */
static LANES_INLINE void four_finish(struct four_points *p, const struct lanes *a,
                                     const struct lanes *b, const struct lanes *c,
                                     const struct lanes *d)
{
	struct lanes e, f, g, h;

	lanes_sub(&e, b, a);
	lanes_sub(&f, d, c);
	lanes_tighten(&f);
	lanes_add(&g, d, c);
	lanes_add(&h, b, a);
	lanes_tighten(&h);
	lanes_mul(&p->x, &e, &f);
	lanes_mul(&p->y, &g, &h);
	lanes_mul(&p->z, &g, &f);
	lanes_mul(&p->t, &e, &h);
}

/* p += q */
static LANES_INLINE void four_add_niels(struct four_points *p, const struct four_niels *q)
{
	struct lanes a, b, c, d;

	lanes_sub(&a, &p->y, &p->x);
	lanes_mul(&a, &a, &q->minus);
	lanes_add(&b, &p->y, &p->x);
	lanes_mul(&b, &b, &q->plus);
	lanes_mul(&c, &p->t, &q->t);
	lanes_add(&d, &p->z, &p->z);
	four_finish(p, &a, &b, &c, &d);
}

static LANES_INLINE void four_to_row_xyz(struct four_points *row, const struct four_points *p)
{
	lanes_sub(&row->x, &p->y, &p->x);
	lanes_tighten(&row->x);
	lanes_add(&row->y, &p->y, &p->x);
	lanes_tighten(&row->y);
	lanes_add(&row->z, &p->z, &p->z);
	lanes_tighten(&row->z);
}

/* Converts p to a "row", whose four fields hold y - x, y + x, 2z and 2dt. */
static LANES_INLINE void four_to_row(struct four_points *row, const struct four_points *p)
{
	four_to_row_xyz(row, p);
	lanes_mul_small(&row->t, &p->t, 2 * FAST_D);
}

/* p += q, where q is a row. */
static LANES_INLINE void four_add_row(struct four_points *p, const struct four_points *q)
{
	struct lanes a, b, c, d;

	lanes_sub(&a, &p->y, &p->x);
	lanes_mul(&a, &a, &q->x);
	lanes_add(&b, &p->y, &p->x);
	lanes_mul(&b, &b, &q->y);
	lanes_mul(&c, &p->t, &q->t);
	lanes_mul(&d, &p->z, &q->z);
	four_finish(p, &a, &b, &c, &d);
}

/* The same, but p -= q in the lanes whose mask is all ones. */
static LANES_INLINE void four_add_signed_row(struct four_points *p, const struct four_points *q,
                                             __m256d mask)
{
	struct four_points row;

	lanes_pick(&row.x, &q->x, &q->y, mask);
	lanes_pick(&row.y, &q->y, &q->x, mask);
	row.z = q->z;
	lanes_negate_if(&row.t, &q->t, mask);
	four_add_row(p, &row);
}

/* p += q */
static LANES_CODE inline void four_add(struct four_points *p, const struct four_points *q)
{
	struct lanes a, b, c, d, other;

	lanes_sub(&a, &p->y, &p->x);
	lanes_sub(&other, &q->y, &q->x);
	lanes_tighten(&other);
	lanes_mul(&a, &a, &other);
	lanes_add(&b, &p->y, &p->x);
	lanes_add(&other, &q->y, &q->x);
	lanes_tighten(&other);
	lanes_mul(&b, &b, &other);
	lanes_mul_small(&c, &p->t, 2 * FAST_D);
	lanes_mul(&c, &c, &q->t);
	lanes_mul(&d, &p->z, &q->z);
	lanes_add(&d, &d, &d);
	four_finish(p, &a, &b, &c, &d);
}

/* p = 2^times * p, for times > 0.  Doubling does not read t, so only the last step computes it. */
static LANES_CODE inline void four_double(struct four_points *p, size_t times)
{
	struct lanes a, b, c, e, f, g, h;

	do {
		lanes_add(&e, &p->x, &p->y);
		lanes_tighten(&e);
		lanes_sqr(&e, &e);
		lanes_sqr(&a, &p->x);
		lanes_sqr(&b, &p->y);
		lanes_sqr(&c, &p->z);
		lanes_add(&h, &a, &b);
		lanes_sub(&e, &e, &h);         /* 2xy */
		lanes_sub(&g, &b, &a);
		lanes_add(&f, &c, &c);
		lanes_sub(&f, &f, &g);         /* 2z^2 - g */
		lanes_tighten(&f);
		lanes_tighten(&h);
		lanes_mul(&p->x, &e, &f);
		lanes_mul(&p->y, &g, &h);
		lanes_mul(&p->z, &g, &f);
	} while (--times > 0);
	lanes_mul(&p->t, &e, &h);
}

#endif
