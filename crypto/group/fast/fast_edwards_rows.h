/*
 * fast_edwards_rows.h: adds four pairs of Ed25519 points in parallel (fast_edwards.h).
 *
 * The limb bounds are those of fast_four.h.
 */
#ifndef KALPIS_GROUP_FAST_EDWARDS_ROWS_H
#define KALPIS_GROUP_FAST_EDWARDS_ROWS_H

#include "crypto/group/fast/fast_edwards.h"
#include "crypto/group/fast/fast_four.h"

/* p += q, where q's four fields hold y - x, y + x, 2z and 2dt. */
static LANES_INLINE void edwards_add_row(struct four_points *p, const struct four_points *q)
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
static LANES_INLINE void edwards_add_signed_row(struct four_points *p, const struct four_points *q,
                                                __m256d mask)
{
	struct four_points row;

	lanes_pick(&row.x, &q->x, &q->y, mask);
	lanes_pick(&row.y, &q->y, &q->x, mask);
	row.z = q->z;
	mask = _mm256_and_pd(mask, _mm256_set1_pd(-0.0));
	for (size_t i = 0; i < 5; i++)
		row.t.limb[i] = _mm256_xor_pd(q->t.limb[i], mask);
	edwards_add_row(p, &row);
}

static LANES_CODE inline void edwards_load(struct four_points *out,
                                           const struct fast_point a[LANES])
{
	const struct fast_number x[LANES] = { a[0].x.n, a[1].x.n, a[2].x.n, a[3].x.n };
	const struct fast_number y[LANES] = { a[0].y.n, a[1].y.n, a[2].y.n, a[3].y.n };
	const struct fast_number z[LANES] = { a[0].z.n, a[1].z.n, a[2].z.n, a[3].z.n };
	const struct fast_number t[LANES] = { a[0].t.n, a[1].t.n, a[2].t.n, a[3].t.n };

	lanes_load(&out->x, x);
	lanes_load(&out->y, y);
	lanes_load(&out->z, z);
	lanes_load(&out->t, t);
}

/* Converts p to the form that edwards_add_row takes as q. */
static LANES_INLINE void edwards_row(struct four_points *row, const struct four_points *p)
{
	struct lanes twice_d;

	lanes_splat(&twice_d, &EDWARDS_TWICE_D);
	lanes_sub(&row->x, &p->y, &p->x);
	lanes_tighten(&row->x);
	lanes_add(&row->y, &p->y, &p->x);
	lanes_tighten(&row->y);
	lanes_add(&row->z, &p->z, &p->z);
	lanes_tighten(&row->z);
	lanes_mul(&row->t, &p->t, &twice_d);
}

#endif
