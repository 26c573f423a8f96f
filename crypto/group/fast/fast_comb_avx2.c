/*
 * fast_comb_avx2.c: multiplies a public point by a secret scalar, using a table (fast.h).
 *
 * The scalar is written as 64 signed 4-bit digits e_i in -8..8, and the product is
 *
 *     16 * (sum of e_(2m+1) * 256^m * base) + (sum of e_(2m) * 256^m * base),  m = 0..31.
 *
 * The table holds 1..8 times 256^m * base.  Lane k adds the terms with m = 4j + k.
 *
 * Constant time: see fast_select.h.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_four.h"
#include "crypto/group/fast/fast_select.h"
#include "crypto/mem.h"

enum { ROWS = 8, MULTIPLES = SELECT_MULTIPLES };

/* The multiples 1..8 of four points, one per lane, as y - x, y + x and 2dt. */
struct row {
	struct lanes coordinate[3][MULTIPLES];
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
					out->coordinate[n][i].limb[l][k] = terms[k * MULTIPLES + i].point.limb[n][l];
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

/* *sum += the sum over m of digits[2m] * 256^m * base, spread over the lanes. */
static LANES_CODE void add_digits(struct four_points *sum, const struct comb *comb,
                                  const int8_t *digits)
{
	struct selection s;
	struct lanes pair[2];   /* y - x and y + x, which a negative digit swaps */
	struct four_niels q;

	for (size_t j = 0; j < ROWS; j++) {
		select_digits(&s, &digits[8 * j], 2);
		select_coordinate(&pair[0], &s, comb->row[j].coordinate[0], 1);
		select_coordinate(&pair[1], &s, comb->row[j].coordinate[1], 1);
		select_coordinate(&q.t, &s, comb->row[j].coordinate[2], 0);
		lanes_pick(&q.minus, &pair[0], &pair[1], s.is_negative);
		lanes_pick(&q.plus, &pair[1], &pair[0], s.is_negative);
		lanes_negate_if(&q.t, &q.t, s.is_negative);
		four_add_niels(sum, &q);
	}
	mem_wipe(&s, sizeof(s));
	mem_wipe(pair, sizeof(pair));
	mem_wipe(&q, sizeof(q));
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
	int8_t digits[SELECT_DIGITS];
	struct four_points sum;

	select_recode(digits, k);
	four_identities(&sum);
	add_digits(&sum, table, digits + 1);
	four_double(&sum, SELECT_BITS);
	add_digits(&sum, table, digits);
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
