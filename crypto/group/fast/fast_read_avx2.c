/*
 * fast_read_avx2.c: decodes up to eight ristretto255 points in parallel (fast.h), with the
 * algorithm of fast_read.c.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_lanes.h"

/* The intermediate values of four decodings. */
struct reading {
	struct lanes s, u, den, num, w;
};

static LANES_CODE void begin(struct reading *r)
{
	struct lanes t, one;

	lanes_splat(&one, &FAST_ONE);
	lanes_sqr(&r->u, &r->s);
	lanes_add(&r->den, &one, &r->u);
	lanes_sqr(&t, &r->den);
	lanes_mul_small(&r->num, &r->u, 4 * FAST_D);
	lanes_add(&r->num, &r->num, &t);
	lanes_mul(&r->w, &r->num, &t);
}

/* On entry *root is w^((p - 5) / 8).  On return it is 1 / sqrt(w) in the lanes where w is a square,
 * which the returned mask marks. */
static LANES_CODE __m256d find_roots(struct lanes *root, const struct reading *r)
{
	struct lanes one, check, other;
	__m256d is_root, is_other;

	lanes_splat(&one, &FAST_ONE);
	lanes_splat(&other, &FAST_ROOT);
	lanes_sqr(&check, root);
	lanes_mul(&check, &check, &r->w);
	lanes_mul(&other, &other, root);
	lanes_add(&one, &check, &one);
	is_other = lanes_are_zero(&one);
	lanes_splat(&one, &FAST_ONE);
	lanes_sub(&one, &check, &one);
	is_root = lanes_are_zero(&one);
	lanes_pick(root, root, &other, is_other);
	return _mm256_or_pd(is_root, is_other);
}

static LANES_CODE void negate_if(struct lanes *a, __m256d mask)
{
	const struct lanes zero = { 0 };
	struct lanes minus;

	lanes_sub(&minus, &zero, a);
	lanes_pick(a, a, &minus, mask);
}

struct affine {
	struct lanes x, y, t;
};

/* Completes the decoding.  Bit k of the result is set if lane k is a valid point. */
static LANES_CODE uint32_t end(struct affine *out, const struct reading *r, struct lanes *root)
{
	struct lanes inverse, x, y, sign, factor, constant;
	__m256d good = find_roots(root, r), odd;

	lanes_mul(&factor, root, &r->den);        /* 1 / sqrt(num) */
	lanes_mul(&inverse, root, &factor);
	lanes_mul(&inverse, &inverse, &r->num);    /* 1 / den */
	lanes_splat(&constant, &FAST_ONE);
	lanes_sub(&y, &constant, &r->u);
	lanes_add(&x, &r->s, &r->s);
	lanes_mul(&sign, &x, &factor);
	lanes_splat(&constant, &FAST_MAGIC);
	lanes_mul(&sign, &sign, &constant);
	lanes_splat(&constant, &FAST_ROOT);
	lanes_mul(&x, &x, &constant);
	odd = lanes_are_odd(&sign);
	negate_if(&x, odd);
	negate_if(&sign, odd);
	lanes_mul(&out->x, &x, &inverse);
	lanes_mul(&out->y, &y, &factor);
	lanes_mul(&out->t, &out->x, &out->y);
	lanes_mul(&y, &y, &inverse);
	lanes_mul(&sign, &sign, &y);
	good = _mm256_andnot_pd(lanes_are_odd(&sign), good);
	good = _mm256_andnot_pd(lanes_are_zero(&y), good);
	return (uint32_t)_mm256_movemask_pd(good);
}

/* Loads up to four encodings, and returns a bit for each that fast_load accepts.  Unused lanes
 * repeat the first encoding. */
static LANES_CODE uint32_t load(struct lanes *out, const uint8_t *const bytes[], size_t len)
{
	struct fast_number s[LANES];
	uint32_t good = 0;

	for (size_t k = 0; k < LANES; k++)
		good |= (uint32_t)fast_load(&s[k], bytes[k < len ? k : 0]) << k;
	lanes_load(out, s);
	return good & (((uint32_t)1 << len) - 1);
}

static LANES_CODE void store(struct fast_point *const out[], const struct affine *points,
                             size_t len)
{
	struct fast_number x[LANES], y[LANES], t[LANES];

	lanes_store(x, &points->x);
	lanes_store(y, &points->y);
	lanes_store(t, &points->t);
	for (size_t k = 0; k < len; k++) {
		out[k]->x.n = x[k];
		out[k]->y.n = y[k];
		out[k]->z.n = FAST_ONE;
		out[k]->t.n = t[k];
	}
}

LANES_CODE uint32_t fast_read_avx2(struct fast_point *const out[], const uint8_t *const bytes[],
                                   size_t len)
{
	const size_t lens[2] = { len < LANES ? len : LANES, len < LANES ? 0 : len - LANES };
	struct chains roots = { .has_second = lens[1] > 0 };
	struct affine points;
	struct reading r[2];
	uint32_t good[2] = { 0 };

	for (size_t i = 0; i < 2 && lens[i] > 0; i++) {
		good[i] = load(&r[i].s, &bytes[i * LANES], lens[i]);
		begin(&r[i]);
		roots.at[i] = r[i].w;
	}
	fast_power_avx2(&roots);
	for (size_t i = 0; i < 2 && lens[i] > 0; i++) {
		good[i] &= end(&points, &r[i], &roots.at[i]);
		store(&out[i * LANES], &points, lens[i]);
	}
	return good[0] | good[1] << LANES;
}

#endif
