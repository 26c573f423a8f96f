/*
 * fast_few_avx2.c: multi-scalar multiplication with few terms (fast.h), by Straus's method (1964).
 * Each point has a table of its multiples up to 2^(BITS - 1), and all points share the doublings.
 * Each lane handles a quarter of the digits.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_gather.h"

enum {
	BITS = 4,                    /* bits per digit */
	DIGITS = 16,                 /* digits per lane: 256 bits in all */
	TABLE = (1 << (BITS - 1)) + 1
};

_Static_assert(sizeof(struct four_row) * TABLE == FAST_FEW_BYTES, "one table per term");
_Static_assert(BITS * DIGITS * LANES >= 253, "a scalar with its sign fits");

/* Builds the tables 0, P, 2P, ... for four points, as y - x, y + x, 2z and 2dt. */
static LANES_CODE void make_tables(struct four_row *tables, const struct fast_term *const terms[])
{
	struct four_points p, row;
	struct four_niels one;

	for (size_t i = 0; i < 5; i++) {
		one.minus.limb[i] = _mm256_set_pd(terms[3]->point.limb[0][i], terms[2]->point.limb[0][i],
		                                  terms[1]->point.limb[0][i], terms[0]->point.limb[0][i]);
		one.plus.limb[i] = _mm256_set_pd(terms[3]->point.limb[1][i], terms[2]->point.limb[1][i],
		                                 terms[1]->point.limb[1][i], terms[0]->point.limb[1][i]);
		one.t.limb[i] = _mm256_set_pd(terms[3]->point.limb[2][i], terms[2]->point.limb[2][i],
		                              terms[1]->point.limb[2][i], terms[0]->point.limb[2][i]);
	}
	four_identities(&p);
	for (size_t m = 0; m < TABLE; m++) {
		struct four_row *const first = &tables[m];
		struct four_row *const to[LANES] = { first, first + TABLE, first + (size_t)2 * TABLE,
			                             first + (size_t)3 * TABLE };

		if (m > 0)
			four_add_niels(&p, &one);
		four_to_row(&row, &p);
		four_store(to, &row);
	}
}

/* In each lane k, adds the term's point multiplied by digit `at` of quarter k of its scalar. */
static LANES_CODE void add_digits(struct four_points *p, struct four_row *table,
                                  const struct fast_term *term, size_t at)
{
	struct four_row *from[LANES];
	struct four_points q;
	int64_t negative[LANES];
	__m256d mask;

	for (size_t k = 0; k < LANES; k++) {
		int32_t digit = fast_digit(fast_digits(term, k * DIGITS + at, BITS, 1), BITS);

		negative[k] = digit >> 31;
		from[k] = &table[digit < 0 ? -digit : digit];
	}
	mask = _mm256_castsi256_pd(_mm256_loadu_si256((const __m256i *)(const void *)negative));
	four_load(&q, from);
	four_add_signed_row(p, &q, mask);
}

/* --- doubling one point ----------------------------------------------------------------------- */

/* Turns the lanes (x, y, z, t) into (x, y, z, x + y). */
static LANES_INLINE __m256d begin_doubling(__m256d p)
{
	const __m256d last = _mm256_set_pd(1, 0, 0, 0);

	return _mm256_fmadd_pd(_mm256_permute4x64_pd(p, 0x55), last, _mm256_permute4x64_pd(p, 0x24));
}

/* Turns the lanes (x^2, y^2, z^2, (x + y)^2) into (e, g, f, h), with e = 2xy, g = y^2 - x^2, f =
 * 2z^2 - g and h = y^2 + x^2. */
static LANES_INLINE __m256d join_squares(__m256d p)
{
	const __m256d x = _mm256_set_pd(1, 1, -1, -1), y = _mm256_set_pd(0, -1, 0, -1);
	__m256d sum = _mm256_mul_pd(_mm256_permute4x64_pd(p, 0x67), _mm256_set_pd(1, 2, 1, 1));

	sum = _mm256_fmadd_pd(_mm256_permute4x64_pd(p, 0x00), x, sum);
	return _mm256_fmadd_pd(_mm256_permute4x64_pd(p, 0x55), y, sum);
}

/* Turns the lanes (e, g, f, h) into (f, h, g, e). */
static LANES_INLINE __m256d other_factors(__m256d p)
{
	return _mm256_permute4x64_pd(p, 0x1e);
}

static LANES_INLINE void for_all_limbs(struct lanes *out, const struct lanes *p,
                                       __m256d (*step)(__m256d limb))
{
	out->limb[0] = step(p->limb[0]);
	out->limb[1] = step(p->limb[1]);
	out->limb[2] = step(p->limb[2]);
	out->limb[3] = step(p->limb[3]);
	out->limb[4] = step(p->limb[4]);
}

/* *p = 2^times * *p, with one coordinate in each lane. */
static LANES_CODE void double_one(struct fast_point *p, size_t times)
{
	struct fast_number number[LANES] = { p->x.n, p->y.n, p->z.n, p->t.n };
	struct lanes all, other;

	lanes_load(&all, number);
	for (size_t i = 0; i < times; i++) {
		for_all_limbs(&all, &all, begin_doubling);
		lanes_tighten(&all);
		lanes_sqr(&all, &all);
		for_all_limbs(&all, &all, join_squares);
		lanes_tighten(&all);
		for_all_limbs(&other, &all, other_factors);
		lanes_mul(&all, &all, &other);
	}
	lanes_store(number, &all);
	*p = (struct fast_point){ .x.n = number[0], .y.n = number[1], .z.n = number[2],
		                  .t.n = number[3] };
}

/* --- the sum ---------------------------------------------------------------------------------- */

LANES_CODE void fast_few_avx2(struct fast_point *out, const struct fast_term *terms, size_t len,
                              void *work)
{
	struct fast_point quarters[LANES];
	struct four_row *tables = work;
	struct four_points sum;

	for (size_t i = 0; i < len; i += LANES) {
		const struct fast_term *const four[LANES] = {
			&terms[i], &terms[i + 1 < len ? i + 1 : i], &terms[i + 2 < len ? i + 2 : i],
			&terms[i + 3 < len ? i + 3 : i],
		};

		make_tables(&tables[i * TABLE], four);
	}
	four_identities(&sum);
	for (size_t at = DIGITS; at-- > 0;) {
		if (at + 1 < DIGITS)
			four_double(&sum, BITS);
		for (size_t i = 0; i < len; i++)
			add_digits(&sum, &tables[i * TABLE], &terms[i], at);
	}
	four_export(quarters, &sum);
	*out = quarters[LANES - 1];
	for (size_t k = LANES - 1; k-- > 0;) {
		double_one(out, (size_t)BITS * DIGITS);
		fast_point_add(out, out, &quarters[k]);
	}
}

#endif
