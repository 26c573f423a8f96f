/*
 * select_sum.h: constant-time sums in which a secret bit selects where each element is added.
 *
 * Invariant: time and memory access do not depend on the bits.
 */
#ifndef KALPIS_GROUP_SELECT_SUM_H
#define KALPIS_GROUP_SELECT_SUM_H

#include "crypto/group/group.h"

/* Computes four sums: of the a[i] whose bit is 1, of the other a[i], and the same two for b.  Each
 * bit is 0 or 1. */
void select_sum(const struct group *g, struct element sums[4], const struct element *a,
                const struct element *b, const uint8_t *bits, size_t len);

#endif
