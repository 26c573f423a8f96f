/*
 * fast_comb_avx2.c: multiplies a public point by a secret scalar, using a table (fast.h).
 *
 * The scalar is written as 64 signed 4-bit digits e_i in -8..8, and the product is
 *
 *     16 * (sum of e_(2m+1) * 256^m * base) + (sum of e_(2m) * 256^m * base),  m = 0..31.
 *
 * The table holds 1..8 times 256^m * base.  Lane k adds the terms with m = 4j + k.
 *
 * Constant time: every lookup reads a whole row, and signs are applied with masks.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_four.h"
#include "crypto/mem.h"

#include <assert.h>

enum { DIGITS = 64, ROWS = 8, MULTIPLES = 8 };

/* The multiples 1..8 of four points, one per lane, as limbs of y - x, y + x and 2dt. */
struct row {
	double limb[MULTIPLES][3][5][LANES];
};

struct comb {
	struct row row[ROWS];
};

_Static_assert(sizeof(struct comb) <= FAST_COMB_BYTES, "the table fits FAST_COMB_BYTES");

/* --- the table -------------------------------------------------------------------------------- */

static void put_row(struct row *out, const struct fast_term terms[LANES * MULTIPLES])
{
	for (size_t i = 0; i < MULTIPLES; i++)
		for (size_t n = 0; n < 3; n++)
			for (size_t l = 0; l < 5; l++)
				for (size_t k = 0; k < LANES; k++)
					out->limb[i][n][l][k] = terms[k * MULTIPLES + i].point.limb[n][l];
}

void fast_comb_make_avx2(void *table, const struct fast_point *base)
{
	struct fast_point points[LANES * MULTIPLES], at = *base;
	struct fast_term terms[LANES * MULTIPLES];
	struct comb *comb = table;

	for (size_t j = 0; j < ROWS; j++) {
		for (size_t k = 0; k < LANES; k++) {
			struct fast_point *first = &points[k * MULTIPLES];

			first[0] = at;
			for (size_t i = 1; i < MULTIPLES; i++)
				fast_point_add_secret(&first[i], &first[i - 1], &at);
			for (size_t i = 0; i < 8; i++)
				fast_point_dbl(&at, &at);
		}
		fast_put_points(fast_avx2(), terms, points, (size_t)LANES * MULTIPLES, false);
		put_row(&comb->row[j], terms);
	}
}

/* --- multiplication --------------------------------------------------------------------------- */

/* Recodes k into signed digits, so that k = the sum of out[i] * 16^i. */
static void digits_of(int64_t out[DIGITS], const uint64_t k[4])
{
	int64_t carry = 0;

	for (size_t i = 0; i < DIGITS; i++) {
		int64_t d = (int64_t)(k[i / 16] >> (4 * (i % 16)) & 15) + carry;

		carry = (d + 7) >> 4;          /* a digit of 9 or more becomes d - 16 */
		out[i] = d - carry * 16;
	}
}

/* Reads one limb of multiples i and i + 1, and keeps the one whose mask is set. */
static LANES_INLINE __m256d read_two(const struct row *row, size_t i, size_t n, size_t l,
                                     const __m256d mask[MULTIPLES])
{
	return _mm256_or_pd(_mm256_and_pd(mask[i], _mm256_loadu_pd(row->limb[i][n][l])),
	                    _mm256_and_pd(mask[i + 1], _mm256_loadu_pd(row->limb[i + 1][n][l])));
}

static LANES_INLINE __m256d read_limb(const struct row *row, size_t n, size_t l,
                                      const __m256d mask[MULTIPLES])
{
	return _mm256_or_pd(_mm256_or_pd(read_two(row, 0, n, l, mask), read_two(row, 2, n, l, mask)),
	                    _mm256_or_pd(read_two(row, 4, n, l, mask), read_two(row, 6, n, l, mask)));
}

static LANES_INLINE void read_number(struct lanes *out, const struct row *row, size_t n,
                                     const __m256d mask[MULTIPLES])
{
	out->limb[0] = read_limb(row, n, 0, mask);
	out->limb[1] = read_limb(row, n, 1, mask);
	out->limb[2] = read_limb(row, n, 2, mask);
	out->limb[3] = read_limb(row, n, 3, mask);
	out->limb[4] = read_limb(row, n, 4, mask);
}

/* Lane k of *out = digit[k] times that lane's point. */
static LANES_CODE void read_row(struct four_niels *out, const struct row *row, __m256i digit)
{
	const __m256i zero = _mm256_setzero_si256();
	__m256i is_negative = _mm256_cmpgt_epi64(zero, digit);
	__m256i size = _mm256_sub_epi64(_mm256_xor_si256(digit, is_negative), is_negative);
	__m256d sign = _mm256_castsi256_pd(is_negative), one, mask[MULTIPLES];
	struct lanes minus, plus;

	for (size_t i = 0; i < MULTIPLES; i++)
		mask[i] = _mm256_castsi256_pd(_mm256_cmpeq_epi64(size, lanes_all(i + 1)));
	read_number(&minus, row, 0, mask);
	read_number(&plus, row, 1, mask);
	read_number(&out->t, row, 2, mask);
	/* The digit 0 gives the identity: x = t = 0, y = 1. */
	one = _mm256_and_pd(_mm256_castsi256_pd(_mm256_cmpeq_epi64(size, zero)), _mm256_set1_pd(1));
	minus.limb[0] = _mm256_or_pd(minus.limb[0], one);
	plus.limb[0] = _mm256_or_pd(plus.limb[0], one);
	lanes_pick(&out->minus, &minus, &plus, sign);
	lanes_pick(&out->plus, &plus, &minus, sign);
	for (size_t l = 0; l < 5; l++)
		out->t.limb[l] = _mm256_xor_pd(out->t.limb[l], _mm256_and_pd(sign, _mm256_set1_pd(-0.0)));
}

/* *sum += the sum over m of e_(2m + odd) * 256^m * base, spread over the lanes. */
static LANES_CODE void add_digits(struct four_points *sum, const struct comb *comb,
                                  const int64_t digits[DIGITS], size_t odd)
{
	struct four_niels niels;

	for (size_t j = 0; j < ROWS; j++) {
		const int64_t *e = &digits[8 * j + odd];

		read_row(&niels, &comb->row[j], _mm256_set_epi64x(e[6], e[4], e[2], e[0]));
		four_add_niels(sum, &niels);
	}
	mem_wipe(&niels, sizeof(niels));
}

/* Rotates the lanes: lane k gets lane k + 2 if by_two, and lane k + 1 otherwise. */
static LANES_INLINE void rotate(struct lanes *out, const struct lanes *a, bool by_two)
{
	for (size_t l = 0; l < 5; l++)
		out->limb[l] = by_two ? _mm256_permute4x64_pd(a->limb[l], 0x4e) :
		                        _mm256_permute4x64_pd(a->limb[l], 0x39);
}

static LANES_INLINE void add_rotated(struct four_points *p, bool by_two)
{
	struct four_points q;

	rotate(&q.x, &p->x, by_two);
	rotate(&q.y, &p->y, by_two);
	rotate(&q.z, &p->z, by_two);
	rotate(&q.t, &p->t, by_two);
	four_add(p, &q);
}

LANES_CODE void fast_comb_mul_avx2(struct fast_point *out, const void *table, const uint64_t k[4])
{
	struct fast_number four[LANES];
	int64_t digits[DIGITS];
	struct four_points sum;

	digits_of(digits, k);
	four_identities(&sum);
	add_digits(&sum, table, digits, 1);
	for (size_t i = 0; i < 4; i++)
		four_double(&sum);
	add_digits(&sum, table, digits, 0);
	add_rotated(&sum, true);
	add_rotated(&sum, false);
	lanes_store(four, &sum.x);
	out->x.n = four[0];
	lanes_store(four, &sum.y);
	out->y.n = four[0];
	lanes_store(four, &sum.z);
	out->z.n = four[0];
	lanes_store(four, &sum.t);
	out->t.n = four[0];
	mem_wipe(digits, sizeof(digits));
	mem_wipe(four, sizeof(four));
	mem_wipe(&sum, sizeof(sum));
}

#endif
