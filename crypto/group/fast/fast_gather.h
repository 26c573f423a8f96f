/*
 * fast_gather.h: gathers any four points from memory into lanes (fast_four.h), and scatters them
 * back.
 */
#ifndef KALPIS_GROUP_FAST_GATHER_H
#define KALPIS_GROUP_FAST_GATHER_H

#include "crypto/group/fast/fast_four.h"

/* One point in memory.  limb[i] holds limb i of x, y, z and t. */
struct four_row {
	double limb[5][4];
};

static LANES_INLINE void four_transpose(__m256d *a, __m256d *b, __m256d *c, __m256d *d)
{
	__m256d ab0 = _mm256_unpacklo_pd(*a, *b), ab1 = _mm256_unpackhi_pd(*a, *b);
	__m256d cd0 = _mm256_unpacklo_pd(*c, *d), cd1 = _mm256_unpackhi_pd(*c, *d);

	*a = _mm256_permute2f128_pd(ab0, cd0, 0x20);
	*b = _mm256_permute2f128_pd(ab1, cd1, 0x20);
	*c = _mm256_permute2f128_pd(ab0, cd0, 0x31);
	*d = _mm256_permute2f128_pd(ab1, cd1, 0x31);
}

static LANES_INLINE void four_load_limb(struct four_points *p, struct four_row *const from[LANES],
                                        size_t i)
{
	p->x.limb[i] = _mm256_loadu_pd(from[0]->limb[i]);
	p->y.limb[i] = _mm256_loadu_pd(from[1]->limb[i]);
	p->z.limb[i] = _mm256_loadu_pd(from[2]->limb[i]);
	p->t.limb[i] = _mm256_loadu_pd(from[3]->limb[i]);
	four_transpose(&p->x.limb[i], &p->y.limb[i], &p->z.limb[i], &p->t.limb[i]);
}

static LANES_INLINE void four_store_limb(struct four_row *const to[LANES],
                                         const struct four_points *p, size_t i)
{
	__m256d a = p->x.limb[i], b = p->y.limb[i], c = p->z.limb[i], d = p->t.limb[i];

	four_transpose(&a, &b, &c, &d);
	_mm256_storeu_pd(to[0]->limb[i], a);
	_mm256_storeu_pd(to[1]->limb[i], b);
	_mm256_storeu_pd(to[2]->limb[i], c);
	_mm256_storeu_pd(to[3]->limb[i], d);
}

static LANES_INLINE void four_load(struct four_points *p, struct four_row *const from[LANES])
{
	four_load_limb(p, from, 0);
	four_load_limb(p, from, 1);
	four_load_limb(p, from, 2);
	four_load_limb(p, from, 3);
	four_load_limb(p, from, 4);
}

static LANES_INLINE void four_store(struct four_row *const to[LANES], const struct four_points *p)
{
	four_store_limb(to, p, 0);
	four_store_limb(to, p, 1);
	four_store_limb(to, p, 2);
	four_store_limb(to, p, 3);
	four_store_limb(to, p, 4);
}

/* Converts from libdecaf's layout. */
static LANES_CODE inline void four_import(struct four_points *out, const struct fast_point a[LANES])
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

/* Converts to libdecaf's layout. */
static LANES_CODE inline void four_export(struct fast_point out[LANES], const struct four_points *p)
{
	struct fast_number x[LANES], y[LANES], z[LANES], t[LANES];

	lanes_store(x, &p->x);
	lanes_store(y, &p->y);
	lanes_store(z, &p->z);
	lanes_store(t, &p->t);
	for (size_t k = 0; k < LANES; k++)
		out[k] = (struct fast_point){ .x.n = x[k], .y.n = y[k], .z.n = z[k], .t.n = t[k] };
}

#endif
