/*
 * fast_subsets_avx2.c: a randomly weighted sum of many Ed25519 points, which also checks that all
 * of them are in the prime-order subgroup (fast_edwards.h).
 *
 * A weight has 16 bytes.  For each byte, the point is added to one of 256 buckets; four bytes are
 * handled at a time, one per lane.  The upper half of the buckets adds up to the sum for the top
 * bit.  That half is then folded into the lower half, and so on for each bit.
 */
#include "crypto/group/fast/fast_edwards.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_edwards_rows.h"
#include "crypto/group/fast/fast_gather.h"

#include <string.h>

enum { BYTES = 32, BITS = 8, BUCKETS = 1 << BITS };

_Static_assert(FAST_WEIGHT_BYTES % LANES == 0, "four bytes at a time");

/* --- decoding --------------------------------------------------------------------------------- */

/* The intermediate values of four decodings, which solve x^2 = u / v (RFC 8032, 5.1.3). */
struct reading {
	struct lanes y, u, v, v3;
	__m256d is_odd;            /* the sign bit: x must be odd */
};

/* Starts to decode up to four points, and sets *power = u v^7.  Unused lanes repeat the first
 * encoding.  False if some y is not below p. */
static LANES_CODE bool begin(struct reading *r, struct lanes *power, const uint8_t (*bytes)[BYTES],
                             size_t len)
{
	struct fast_number y[LANES];
	int64_t odd[LANES];
	struct lanes one, d, t;

	for (size_t k = 0; k < LANES; k++) {
		const uint8_t *from = bytes[k < len ? k : 0];
		struct fast_number reduced;

		(void)fast_load(&y[k], from);      /* its check for an even value does not apply here */
		reduced = y[k];
		fast_reduce(&reduced);
		if (!fast_has_limbs(&reduced, &y[k]))
			return false;
		odd[k] = -(int64_t)(from[BYTES - 1] >> 7);
	}
	r->is_odd = _mm256_castsi256_pd(_mm256_loadu_si256((const __m256i *)(const void *)odd));
	lanes_load(&r->y, y);
	lanes_splat(&one, &FAST_ONE);
	lanes_splat(&d, &EDWARDS_D);
	lanes_sqr(&t, &r->y);
	lanes_sub(&r->u, &t, &one);
	lanes_tighten(&r->u);
	lanes_mul(&r->v, &t, &d);
	lanes_add(&r->v, &r->v, &one);
	lanes_tighten(&r->v);
	lanes_sqr(&t, &r->v);
	lanes_mul(&r->v3, &t, &r->v);
	lanes_sqr(&t, &r->v3);
	lanes_mul(&t, &t, &r->v);
	lanes_mul(power, &t, &r->u);           /* u v^7 */
	return true;
}

/* Computes the x coordinates from power = (u v^7)^((p - 5) / 8).  False if some encoding is not a
 * point, or has x = 0. */
static LANES_CODE bool find_x(struct lanes *x, const struct reading *r, const struct lanes *power)
{
	const struct lanes zero = { 0 };
	struct lanes check, other, minus;
	__m256d is_root, is_other;

	lanes_mul(x, &r->u, &r->v3);
	lanes_mul(x, x, power);
	lanes_sqr(&check, x);
	lanes_mul(&check, &check, &r->v);
	lanes_sub(&other, &check, &r->u);
	is_root = lanes_are_zero(&other);
	lanes_add(&other, &check, &r->u);
	is_other = lanes_are_zero(&other);
	lanes_splat(&other, &FAST_ROOT);
	lanes_mul(&other, &other, x);
	lanes_pick(x, x, &other, is_other);
	lanes_sub(&minus, &zero, x);
	lanes_pick(x, x, &minus, _mm256_xor_pd(lanes_are_odd(x), r->is_odd));
	is_root = _mm256_andnot_pd(lanes_are_zero(x), _mm256_or_pd(is_root, is_other));
	return _mm256_movemask_pd(is_root) == (1 << LANES) - 1;
}

static LANES_CODE void store(struct fast_edwards_niels *out, const struct lanes *x,
                             const struct lanes *y, size_t len)
{
	struct lanes niels[3], twice_d;
	double limb[LANES];

	lanes_sub(&niels[0], y, x);
	lanes_tighten(&niels[0]);
	lanes_add(&niels[1], y, x);
	lanes_tighten(&niels[1]);
	lanes_splat(&twice_d, &EDWARDS_TWICE_D);
	lanes_mul(&niels[2], x, y);
	lanes_mul(&niels[2], &niels[2], &twice_d);
	for (size_t i = 0; i < 15; i++) {
		_mm256_storeu_pd(limb, niels[i / 5].limb[i % 5]);
		for (size_t k = 0; k < len; k++)
			out[k].limb[i / 5][i % 5] = limb[k];
	}
}

LANES_CODE bool fast_edwards_read(struct fast_edwards_niels *out, const uint8_t (*bytes)[BYTES],
                                  size_t len)
{
	const size_t lens[2] = { len < LANES ? len : LANES, len < LANES ? 0 : len - LANES };
	struct chains powers = { .has_second = lens[1] > 0 };
	struct reading r[2];
	struct lanes x;

	for (size_t i = 0; i < 2 && lens[i] > 0; i++)
		if (!begin(&r[i], &powers.at[i], bytes + i * LANES, lens[i]))
			return false;
	fast_power_avx2(&powers);
	for (size_t i = 0; i < 2 && lens[i] > 0; i++) {
		if (!find_x(&x, &r[i], &powers.at[i]))
			return false;
		store(out + i * LANES, &x, &r[i].y, lens[i]);
	}
	return true;
}

/* --- buckets ---------------------------------------------------------------------------------- */

struct buckets {
	struct four_row row[LANES][BUCKETS];
};

_Static_assert(sizeof(struct buckets) == sizeof(double[FAST_SUBSETS_DOUBLES]), "workspace size");

static LANES_INLINE void broadcast(struct lanes *out, const double limb[5])
{
	out->limb[0] = _mm256_broadcast_sd(&limb[0]);
	out->limb[1] = _mm256_broadcast_sd(&limb[1]);
	out->limb[2] = _mm256_broadcast_sd(&limb[2]);
	out->limb[3] = _mm256_broadcast_sd(&limb[3]);
	out->limb[4] = _mm256_broadcast_sd(&limb[4]);
}

/* Fills the buckets for bytes first .. first + 3 of the weights. */
static LANES_CODE void fill(struct buckets *b, const struct fast_edwards_niels *points,
                            const uint8_t (*weights)[FAST_WEIGHT_BYTES], size_t len, size_t first)
{
	memset(b, 0, sizeof(*b));
	for (size_t i = 0; i < (size_t)LANES * BUCKETS; i++)
		b->row[i / BUCKETS][i % BUCKETS].limb[0][1] =
			b->row[i / BUCKETS][i % BUCKETS].limb[0][2] = 1;   /* y = z = 1 */
	for (size_t i = 0; i < len; i++) {
		const uint8_t *w = weights[i] + first;
		struct four_row *const to[LANES] = { &b->row[0][w[0]], &b->row[1][w[1]],
		                                     &b->row[2][w[2]], &b->row[3][w[3]] };
		struct four_niels niels;
		struct four_points p;

		broadcast(&niels.minus, points[i].limb[0]);
		broadcast(&niels.plus, points[i].limb[1]);
		broadcast(&niels.t, points[i].limb[2]);
		four_load(&p, to);
		four_add_niels(&p, &niels);
		four_store(to, &p);
	}
}

/* *sum = the sum of the points whose byte has this bit set, and the upper half of the buckets is
 * folded into the lower.  Call it for the bits from highest to lowest. */
static LANES_CODE void take_bit(struct four_points *sum, struct buckets *b, size_t bit)
{
	const size_t half = (size_t)1 << bit;
	struct four_points p, row;

	four_identities(sum);
	for (size_t i = 0; i < half; i++) {
		struct four_row *const from[LANES] = { &b->row[0][half + i], &b->row[1][half + i],
		                                       &b->row[2][half + i], &b->row[3][half + i] };
		struct four_row *const to[LANES] = { &b->row[0][i], &b->row[1][i], &b->row[2][i],
		                                     &b->row[3][i] };

		four_load(&p, from);
		edwards_row(&row, &p);
		four_add_row(sum, &row);
		if (i == 0)
			continue;              /* bucket 0 belongs to no bit */
		four_load(&p, to);
		four_add_row(&p, &row);
		four_store(to, &p);
	}
}

/* --- sums ------------------------------------------------------------------------------------- */

/* Are all four points in the prime-order subgroup?  It multiplies them by the group order. */
static LANES_CODE bool are_in_subgroup(const struct four_points *p)
{
	static const uint64_t ORDER[4] = { 0x5812631a5cf5d3ed, 0x14def9dea2f79cd6, 0,
		                               (uint64_t)1 << 60 };
	struct four_points sum = *p, row;
	struct lanes rest;

	edwards_row(&row, p);
	for (size_t bit = 252; bit-- > 0;) {
		four_double(&sum, 1);
		if ((ORDER[bit / 64] >> bit % 64 & 1) != 0)
			four_add_row(&sum, &row);
	}
	lanes_sub(&rest, &sum.y, &sum.z);
	return _mm256_movemask_pd(_mm256_and_pd(lanes_are_zero(&sum.x), lanes_are_zero(&rest))) ==
	       (1 << LANES) - 1;
}

LANES_CODE bool fast_edwards_sum_many(struct fast_point *out,
                                      const struct fast_edwards_niels *points,
                                      const uint8_t (*weights)[FAST_WEIGHT_BYTES], size_t len,
                                      double work[static FAST_SUBSETS_DOUBLES])
{
	struct buckets *b = (struct buckets *)(void *)work;
	struct fast_point part[LANES];

	fast_point_identity(out);
	for (size_t first = FAST_WEIGHT_BYTES; first > 0; first -= LANES) {
		struct four_points sum, of_bit, row;

		four_identities(&sum);
		fill(b, points, weights, len, first - LANES);
		for (size_t bit = BITS; bit-- > 0;) {
			take_bit(&of_bit, b, bit);
			if (!are_in_subgroup(&of_bit))
				return false;
			edwards_row(&row, &of_bit);
			four_double(&sum, 1);
			four_add_row(&sum, &row);
		}
		four_export(part, &sum);
		for (size_t k = LANES; k-- > 0;) {
			for (size_t i = 0; i < BITS; i++)
				fast_point_dbl(out, out);
			fast_edwards_add(out, &part[k]);
		}
	}
	return true;
}

#else

bool fast_edwards_read(struct fast_edwards_niels *out, const uint8_t (*bytes)[32], size_t len)
{
	(void)out;
	(void)bytes;
	(void)len;
	return false;
}

bool fast_edwards_sum_many(struct fast_point *out, const struct fast_edwards_niels *points,
                           const uint8_t (*weights)[FAST_WEIGHT_BYTES], size_t len,
                           double work[static FAST_SUBSETS_DOUBLES])
{
	(void)out;
	(void)points;
	(void)weights;
	(void)len;
	(void)work;
	return false;
}

#endif
