/*
 * fast_few_avx2.c: multi-scalar multiplication with few terms (fast.h), by Straus's method (1964).
 * Each point has a table of its multiples up to 2^(BITS - 1), and all points share the doublings.
 * Each lane handles a quarter of the digits.  For separate multiples, each lane handles one term.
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
		lanes_sub(&row.x, &p.y, &p.x);
		lanes_tighten(&row.x);
		lanes_add(&row.y, &p.y, &p.x);
		lanes_tighten(&row.y);
		lanes_add(&row.z, &p.z, &p.z);
		lanes_tighten(&row.z);
		lanes_mul_small(&row.t, &p.t, 2 * FAST_D);
		four_store(to, &row);
	}
}

/* In each lane, adds a term's point multiplied by a digit.  With are_separate, lane k takes digit
 * `at` of term k.  Otherwise it takes that digit of quarter k of the only term. */
static LANES_CODE void add_digits(struct four_points *p, struct four_row *tables,
                                  const struct fast_term *terms, size_t at, bool are_separate)
{
	struct four_row *from[LANES];
	struct lanes a, b, c, d, minus;
	struct four_points q;
	int64_t negative[LANES];
	__m256d mask;

	for (size_t k = 0; k < LANES; k++) {
		const size_t term = are_separate ? k : 0, place = are_separate ? at : k * DIGITS + at;
		int32_t digit = fast_digit(fast_digits(&terms[term], place, BITS, 1), BITS);

		negative[k] = digit >> 31;
		from[k] = &tables[term * TABLE + (size_t)(digit < 0 ? -digit : digit)];
	}
	mask = _mm256_castsi256_pd(_mm256_loadu_si256((const __m256i *)(const void *)negative));
	four_load(&q, from);
	lanes_pick(&minus, &q.x, &q.y, mask);
	lanes_pick(&q.y, &q.y, &q.x, mask);
	mask = _mm256_and_pd(mask, _mm256_set1_pd(-0.0));
	for (size_t i = 0; i < 5; i++)
		q.t.limb[i] = _mm256_xor_pd(q.t.limb[i], mask);
	lanes_sub(&a, &p->y, &p->x);
	lanes_mul(&a, &a, &minus);
	lanes_add(&b, &p->y, &p->x);
	lanes_mul(&b, &b, &q.y);
	lanes_mul(&c, &p->t, &q.t);
	lanes_mul(&d, &p->z, &q.z);
	four_finish(p, &a, &b, &c, &d);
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
		for (size_t i = 0; i < BITS && at + 1 < DIGITS; i++)
			four_double(&sum);
		for (size_t i = 0; i < len; i++)
			add_digits(&sum, &tables[i * TABLE], &terms[i], at, false);
	}
	four_export(quarters, &sum);
	*out = quarters[LANES - 1];
	for (size_t k = LANES - 1; k-- > 0;) {
		double_one(out, (size_t)BITS * DIGITS);
		fast_point_add(out, out, &quarters[k]);
	}
}

/* --- separate multiples ----------------------------------------------------------------------- */

LANES_CODE void fast_multiples_avx2(struct fast_point *a, const uint64_t *k, size_t stride,
                                    size_t len)
{
	for (size_t first = 0; first < len; first += LANES) {
		const size_t count = len - first < LANES ? len - first : LANES;
		struct four_row tables[LANES * TABLE];
		struct fast_term terms[LANES];
		struct fast_point products[LANES];
		struct four_points sum;

		fast_put_terms(fast_avx2(), terms, k + first * stride, stride, a + first, count);
		for (size_t i = count; i < LANES; i++)
			terms[i] = terms[0];
		make_tables(tables, (const struct fast_term *[]){ terms, terms + 1, terms + 2, terms + 3 });
		four_identities(&sum);
		for (size_t at = (size_t)DIGITS * LANES; at-- > 0;) {
			for (size_t i = 0; i < BITS; i++)
				four_double(&sum);
			add_digits(&sum, tables, terms, at, true);
		}
		four_export(products, &sum);
		for (size_t i = 0; i < count; i++)
			a[first + i] = products[i];
	}
}

#endif
