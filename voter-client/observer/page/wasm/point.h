/*
 * point.h: points on edwards25519, -x^2 + y^2 = 1 + d x^2 y^2. A struct point holds one point per
 * SIMD lane.
 */
#ifndef KALPIS_PAGE_POINT_H
#define KALPIS_PAGE_POINT_H

#include "voter-client/observer/page/wasm/number.h"

struct point {
	struct fe x, y, z, t;                   /* extended coordinates: x*y = z*t */
};

/* A single point, as stored in memory. */
struct stored_point {
	struct number x, y, z, t;
};

/* An affine point, precomputed for mixed addition: (y + x)/2, (y - x)/2 and d*x*y. */
struct summand {
	struct number sum, difference, product;
};

extern const struct stored_point IDENTITY;

struct point gather(const struct stored_point *const from[static LANES]);  /* from[i] into lane i */
void scatter(struct stored_point *const to[static LANES], const struct point *p);  /* the reverse */
/* Copies one point into all lanes. */
struct point broadcast(const struct stored_point *p);

void store_summands(struct summand *const to[static LANES], const struct fe *x, const struct fe *y,
                    const struct fe *xy);

/* Adds s to `to` in each lane, or subtracts it in the lanes whose bit is set in `is_minus`. The
 * formula is complete: it works for all points. */
void add(struct stored_point *const to[static LANES], const struct summand *const s[static LANES],
         unsigned is_minus);
void add_point(struct point *p, const struct point *q);   /* p += q */
void twice(struct point *p);   /* p = 2p */

#endif
