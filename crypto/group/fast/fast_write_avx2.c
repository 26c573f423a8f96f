/*
 * fast_write_avx2.c: encodes four ristretto255 points in parallel (fast.h; RFC 9496, 4.3.2).
 *
 * Constant time: signs and rotations are applied with masks.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_lanes.h"
#include "crypto/mem.h"

#include <string.h>

enum { BYTES = 32 };

/* *root = 1 / sqrt(w) for a square w, and 0 for w = 0. */
static LANES_CODE void find_root(struct lanes *root, const struct lanes *w)
{
	struct chains power = { .at = { *w }, .has_second = false };
	struct lanes check, other, one;

	fast_power_avx2(&power);
	*root = power.at[0];
	lanes_sqr(&check, root);
	lanes_mul(&check, &check, w);
	lanes_splat(&other, &FAST_ROOT);
	lanes_mul(&other, &other, root);
	lanes_splat(&one, &FAST_ONE);
	lanes_add(&check, &check, &one);
	lanes_pick(root, root, &other, lanes_are_zero(&check));
}

struct points {
	struct lanes x, y, z, t;
};

/* num = z^2 - y^2, den = xy, and *root = 1 / sqrt(-121666 num den^2) */
static LANES_CODE void begin(struct lanes *num, struct lanes *den, struct lanes *root,
                             const struct points *p)
{
	const struct lanes zero = { 0 };
	struct lanes t, w;

	lanes_add(&t, &p->z, &p->y);
	lanes_tighten(&t);
	lanes_sub(&w, &p->z, &p->y);
	lanes_mul(num, &w, &t);
	lanes_mul(den, &p->x, &p->y);
	lanes_sqr(&t, den);
	lanes_mul(&w, &t, num);
	lanes_mul_small(&w, &w, FAST_D + 1);
	lanes_sub(&w, &zero, &w);
	find_root(root, &w);
}

/*
 * Of the points that represent one element, the encoding uses the one with the prescribed signs.
 * That is p, or p plus a point of order 4; in the second case sqrt(-1) * x replaces y, and a and b
 * swap roles.
 */
static LANES_CODE void encode(struct lanes *s, const struct points *p)
{
	struct lanes num, den, root, a, b, t, magic, other, one;
	__m256d is_rotated, is_negative;

	begin(&num, &den, &root, p);
	lanes_splat(&magic, &FAST_MAGIC);
	lanes_mul(&a, &num, &root);
	lanes_mul(&b, &den, &root);
	lanes_mul(&b, &b, &magic);
	lanes_splat(&other, &FAST_ROOT);
	lanes_mul(&magic, &magic, &other);
	lanes_mul(&other, &other, &p->x);          /* sqrt(-1) * x */
	lanes_mul(&t, &a, &b);
	lanes_splat(&one, &FAST_ROOT);
	lanes_mul(&t, &t, &one);
	lanes_mul(&t, &t, &p->t);
	lanes_mul(&t, &t, &p->t);
	lanes_mul_small(&t, &t, FAST_D + 1);
	is_rotated = lanes_are_odd(&t);
	lanes_pick(&t, &a, &b, is_rotated);
	lanes_pick(&b, &b, &a, is_rotated);
	lanes_pick(&other, &p->y, &other, is_rotated);
	lanes_mul(&a, &t, &magic);
	lanes_mul(&a, &a, &p->t);
	is_negative = lanes_are_odd(&a);
	lanes_negate_if(&t, &t, _mm256_xor_pd(is_rotated, is_negative));
	lanes_mul(&t, &t, &p->z);
	lanes_splat(&one, &FAST_ONE);
	lanes_add(&t, &t, &one);
	lanes_mul(&t, &t, &other);
	lanes_mul(&b, &b, &magic);
	lanes_mul(s, &t, &b);
	lanes_negate_if(s, s, lanes_are_odd(s));
}

static void put_number(uint8_t out[static BYTES], const uint64_t v[5])
{
	const uint64_t words[4] = { v[0] | v[1] << 51, v[1] >> 13 | v[2] << 38,
	                            v[2] >> 26 | v[3] << 25, v[3] >> 39 | v[4] << 12 };

	memcpy(out, words, BYTES);   /* the processor is little-endian */
}

static LANES_CODE void load(struct lanes *out, const struct fast_number *const a[LANES])
{
	struct fast_number four[LANES];

	for (size_t k = 0; k < LANES; k++)
		four[k] = *a[k];
	lanes_load(out, four);
	mem_wipe(four, sizeof(four));
}

static LANES_CODE void write_four(uint8_t *bytes, const struct fast_point *a, size_t len)
{
	const struct fast_number *x[LANES], *y[LANES], *z[LANES], *t[LANES];
	uint64_t limb[5][LANES], number[5];
	struct points p;
	struct lanes s;
	__m256i v[5];

	for (size_t k = 0; k < LANES; k++) {
		const struct fast_point *one = &a[k < len ? k : 0];

		x[k] = &one->x.n;
		y[k] = &one->y.n;
		z[k] = &one->z.n;
		t[k] = &one->t.n;
	}
	load(&p.x, x);
	load(&p.y, y);
	load(&p.z, z);
	load(&p.t, t);
	encode(&s, &p);
	lanes_reduce(v, &s);
	for (size_t i = 0; i < 5; i++)
		_mm256_storeu_si256((__m256i *)(void *)limb[i], v[i]);
	for (size_t k = 0; k < len; k++) {
		for (size_t i = 0; i < 5; i++)
			number[i] = limb[i][k];
		put_number(bytes + k * BYTES, number);
	}
	mem_wipe(&p, sizeof(p));
	mem_wipe(&s, sizeof(s));
	mem_wipe(limb, sizeof(limb));
	mem_wipe(number, sizeof(number));
}

static void write_points(uint8_t *bytes, const struct fast_point *a, size_t len)
{
	for (size_t i = 0; i < len; i += LANES)
		write_four(bytes + i * BYTES, a + i, len - i < LANES ? len - i : LANES);
}

const struct fast_secret *fast_secret_of(const struct fast_backend *backend)
{
	static const struct fast_secret avx2 = { .write_all = write_points,
		                                 .sum_by_bit = fast_sum_by_bit_avx2 };

	return backend->comb_mul != NULL ? &avx2 : NULL;
}

#else

const struct fast_secret *fast_secret_of(const struct fast_backend *backend)
{
	(void)backend;
	return NULL;
}

#endif
