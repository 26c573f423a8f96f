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
