/*
 * fast_secret_avx2.c: sums of secret multiples of points that have no table (fast.h), by Straus's
 * method (1964).  Each lane computes one sum, whose terms share the doublings.
 *
 * Constant time in the scalars and the points: the formulas of fast_four.h have no special cases,
 * and every digit, even 0, costs one lookup (fast_select.h) and one addition.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_gather.h"
#include "crypto/group/fast/fast_select.h"
#include "crypto/mem.h"

#include <assert.h>

/* Four terms, one in each lane: 1..8 times the point, as y - x, y + x, 2z and 2dt, and the digits
 * of the scalar. */
struct terms {
	struct lanes minus[SELECT_MULTIPLES], plus[SELECT_MULTIPLES];
	struct lanes z[SELECT_MULTIPLES], t[SELECT_MULTIPLES];
	int8_t digits[LANES][SELECT_DIGITS];
};

/* Temporary values, which are wiped once for the whole sum. */
struct scratch {
	struct fast_point points[LANES];
	struct four_points p, first, row;
	struct selection digit;
};

/* Fills the table with the multiples of w->p. */
static LANES_CODE void make_table(struct terms *out, struct scratch *w)
{
	for (size_t i = 0; i < SELECT_MULTIPLES; i++) {
		four_to_row(&w->row, &w->p);
		out->minus[i] = w->row.x;
		out->plus[i] = w->row.y;
		out->z[i] = w->row.z;
		out->t[i] = w->row.t;
		if (i == 0)
			w->first = w->row;
		if (i + 1 < SELECT_MULTIPLES)
			four_add_row(&w->p, &w->first);
	}
}

/* Loads the first four of len terms.  A spare lane gets the first point, and the scalar 0. */
static LANES_CODE void load_terms(struct terms *out, struct scratch *w, const uint64_t *const k[],
                                  const struct fast_point *const a[], size_t len)
{
	static const uint64_t ZERO[4] = { 0 };

	for (size_t i = 0; i < LANES; i++) {
		w->points[i] = *a[i < len ? i : 0];
		select_recode(out->digits[i], i < len ? k[i] : ZERO);
	}
	four_import(&w->p, w->points);
	make_table(out, w);
}

/* In each lane, w->p += the term's point times its digit `at`. */
static LANES_CODE void add_digit(struct scratch *w, const struct terms *terms, size_t at)
{
	select_digits(&w->digit, (const int8_t *)terms->digits + at, SELECT_DIGITS);
	select_coordinate(&w->row.x, &w->digit, terms->minus, 1);
	select_coordinate(&w->row.y, &w->digit, terms->plus, 1);
	select_coordinate(&w->row.z, &w->digit, terms->z, 2);
	select_coordinate(&w->row.t, &w->digit, terms->t, 0);
	four_add_signed_row(&w->p, &w->row, w->digit.is_negative);
}

LANES_CODE void fast_secret_sums_avx2(struct fast_point sums[4], const uint64_t *const k[],
                                      const struct fast_point *const a[], size_t len)
{
	const size_t count = (len + LANES - 1) / LANES;
	struct terms terms[FAST_SECRET_MAX / LANES];
	struct scratch w;

	assert(len <= FAST_SECRET_MAX);
	for (size_t i = 0; i < len; i += LANES)
		load_terms(&terms[i / LANES], &w, k + i, a + i, len - i);
	four_identities(&w.p);
	for (size_t at = SELECT_DIGITS; at-- > 0;) {
		for (size_t i = 0; i < count; i++)
			add_digit(&w, &terms[i], at);
		if (at > 0)
			four_double(&w.p, SELECT_BITS);
	}
	four_export(sums, &w.p);
	mem_wipe(terms, count * sizeof(*terms));
	mem_wipe(&w, sizeof(w));
}

#endif
