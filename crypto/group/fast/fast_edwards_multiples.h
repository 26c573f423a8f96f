/*
 * fast_edwards_multiples.h: multiples of four Ed25519 points at once, with AVX2 (fast_edwards.h).
 * Call these only if fast_base() is not NULL.
 *
 * Scalars are below 2^253, and are not reduced, so the results are exact for points of any order.
 * Not constant time: public data only.
 */
#ifndef KALPIS_GROUP_FAST_EDWARDS_MULTIPLES_H
#define KALPIS_GROUP_FAST_EDWARDS_MULTIPLES_H

#include "crypto/group/fast/fast_edwards.h"

enum { FAST_EDWARDS_LANES = 4, FAST_EDWARDS_ROUNDS = 8 };

/* For each lane i: *to[i] += k[i] * that lane's point.  A lane whose k is NULL is unused. */
struct fast_edwards_round {
	const uint64_t *k[FAST_EDWARDS_LANES];
	struct fast_point *to[FAST_EDWARDS_LANES];
};

/* Carries out up to FAST_EDWARDS_ROUNDS rounds, which share the doublings of the points. */
void fast_edwards_add_multiples(const struct fast_edwards_round *rounds, size_t count,
                                const struct fast_point points[static FAST_EDWARDS_LANES]);
/* Carries out one round for points with tables.  An unused lane needs a table too. */
void fast_edwards_add_fixed(const struct fast_edwards_round *round,
                            const struct fast_edwards *const tables[static FAST_EDWARDS_LANES]);

#endif
