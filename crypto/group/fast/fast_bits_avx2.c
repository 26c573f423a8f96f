/*
 * fast_bits_avx2.c: adds each point to one of two sums, as a secret bit selects (fast.h).
 *
 * Constant time: both sums get an addition for every point, and one of them adds the identity.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_four.h"
#include "crypto/mem.h"

/* Loads one coordinate into the four lanes, as a, a, b, b. */
static LANES_CODE void load(struct lanes *out, const struct fast_number *a,
                            const struct fast_number *b)
{
	struct fast_number four[LANES] = { *a, *a, *b, *b };

	lanes_load(out, four);
	mem_wipe(four, sizeof(four));
}

static LANES_INLINE void keep(struct lanes *a, __m256d mask)
{
	for (size_t l = 0; l < 5; l++)
		a->limb[l] = _mm256_and_pd(a->limb[l], mask);
}

/* Loads a, a, b, b.  Lanes whose mask is clear get the identity: x = t = 0, y = z = 1. */
static LANES_CODE void load_points(struct four_points *out, const struct fast_point *a,
                                   const struct fast_point *b, __m256d mask)
{
	__m256d one = _mm256_andnot_pd(mask, _mm256_set1_pd(1));

	load(&out->x, &a->x.n, &b->x.n);
	load(&out->y, &a->y.n, &b->y.n);
	load(&out->z, &a->z.n, &b->z.n);
	load(&out->t, &a->t.n, &b->t.n);
	keep(&out->x, mask);
	keep(&out->y, mask);
	keep(&out->z, mask);
	keep(&out->t, mask);
	out->y.limb[0] = _mm256_or_pd(out->y.limb[0], one);
	out->z.limb[0] = _mm256_or_pd(out->z.limb[0], one);
}

LANES_CODE void fast_sum_by_bit_avx2(struct fast_point sums[4], const struct fast_point *a,
                               const struct fast_point *b, const uint8_t *bits, size_t len)
{
	const __m256i ones = _mm256_set_epi64x(0, 1, 0, 1);
	struct fast_number four[4][LANES];
	struct four_points sum, next;

	four_identities(&sum);
	for (size_t i = 0; i < len; i++) {
		__m256i mask = _mm256_cmpeq_epi64(lanes_all(bits[i]), ones);

		load_points(&next, &a[i], &b[i], _mm256_castsi256_pd(mask));
		four_add(&sum, &next);
	}
	lanes_store(four[0], &sum.x);
	lanes_store(four[1], &sum.y);
	lanes_store(four[2], &sum.z);
	lanes_store(four[3], &sum.t);
	for (size_t k = 0; k < LANES; k++) {
		sums[k].x.n = four[0][k];
		sums[k].y.n = four[1][k];
		sums[k].z.n = four[2][k];
		sums[k].t.n = four[3][k];
	}
	mem_wipe(four, sizeof(four));
	mem_wipe(&sum, sizeof(sum));
	mem_wipe(&next, sizeof(next));
}

#endif
