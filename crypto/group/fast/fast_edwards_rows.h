/*
 * fast_edwards_rows.h: prepares four Ed25519 points for additions (fast_edwards.h).
 *
 * The limb bounds are those of fast_four.h.
 */
#ifndef KALPIS_GROUP_FAST_EDWARDS_ROWS_H
#define KALPIS_GROUP_FAST_EDWARDS_ROWS_H

#include "crypto/group/fast/fast_edwards.h"
#include "crypto/group/fast/fast_gather.h"

/* As four_to_row, but with Ed25519's constant d. */
static LANES_INLINE void edwards_row(struct four_points *row, const struct four_points *p)
{
	struct lanes twice_d;

	four_to_row_xyz(row, p);
	lanes_splat(&twice_d, &EDWARDS_TWICE_D);
	lanes_mul(&row->t, &p->t, &twice_d);
}

#endif
