/*
 * quad_avx2.c: the Montgomery multiplication of quad.h, one in each AVX2 lane.
 *
 * Column k has the weight 2^(50 k).  The halves of a product are read as integers from the bit
 * patterns of two doubles, WHOLE + low and SPLIT + high.  The total of these offsets is known for
 * each column, and is subtracted in the column's initial value.
 *
 * Invariant: at most four products are accumulated in a pair of doubles.  Adding 4 * 2^98 to SPLIT,
 * or 4 * 2^49 to WHOLE, leaves the exponent unchanged.
 */
#include "crypto/group/quad.h"

#if defined(__x86_64__)

#include <immintrin.h>

#define CODE __attribute__((target("avx2,fma")))
#define INLINE inline __attribute__((target("avx2,fma"), always_inline))

#define SPLIT 0x1.8p102   /* its unit in the last place is 2^50 */
#define WHOLE 0x1.8p52    /* its unit in the last place is 1 */
/* The bit patterns of these two doubles. */
#define SPLIT_BITS ((uint64_t)0x4658 << 48)
#define WHOLE_BITS ((uint64_t)0x4338 << 48)

enum {
	ROWS = 4,
	/* The reduction clears limbs four at a time up to the first bound, then singly with above_one
	 * up to the second.  For the remaining limbs that shortcut would make the result too large. */
	CLEARED_BY_FOUR = 36,
	CLEARED_BY_ONE = 39
};

#define LIMB_MASK (((uint64_t)1 << QUAD_BITS) - 1)
#define LIMB_HALF ((uint64_t)1 << (QUAD_BITS - 1))
#define OFFSET ((uint64_t)1 << 62)   /* makes a value positive before a shift */

static INLINE __m256i splat(uint64_t v)
{
	return _mm256_set1_epi64x((long long)v);
}

/* --- columns --------------------------------------------------------------------------------- */

/* The products of one column, in two halves. */
struct halves {
	__m256d high, low;
};

static INLINE struct halves first(__m256d a, __m256d b)
{
	struct halves h;

	h.high = _mm256_fmadd_pd(a, b, _mm256_set1_pd(SPLIT));
	h.low = _mm256_fmadd_pd(a, b, _mm256_sub_pd(_mm256_set1_pd(SPLIT + WHOLE), h.high));
	return h;
}

static INLINE struct halves madd(struct halves h, __m256d a, __m256d b)
{
	__m256d high = _mm256_fmadd_pd(a, b, h.high);

	h.low = _mm256_add_pd(h.low, _mm256_fmadd_pd(a, b, _mm256_sub_pd(h.high, high)));
	h.high = high;
	return h;
}

/* A cursor over the columns of a multiplication.  sum is the current column's value. */
struct rows {
	__m256i *column;
	__m256i sum;
};

static INLINE void next(struct rows *r, struct halves h)
{
	r->column[0] = _mm256_add_epi64(r->sum, _mm256_castpd_si256(h.low));
	r->sum = _mm256_add_epi64(r->column[1], _mm256_castpd_si256(h.high));
	r->column++;
}

static INLINE struct halves four(const __m256d by[ROWS], __m256d x3, __m256d x2, __m256d x1,
                                 __m256d x0)
{
	return madd(madd(madd(first(x3, by[3]), x2, by[2]), x1, by[1]), x0, by[0]);
}

/* columns += x * (by[0] + by[1] 2^50 + ...); len is 1 more than a multiple of 4, and not 1. */
static INLINE void add_rows(__m256i *columns, const __m256d *x, size_t len,
                            const __m256d by[ROWS])
{
	struct rows r = {columns, columns[0]};
	__m256d a = x[0], b = x[1], c = x[2], d = x[3];

	next(&r, first(a, by[0]));
	next(&r, madd(first(a, by[1]), b, by[0]));
	next(&r, madd(madd(first(a, by[2]), b, by[1]), c, by[0]));
	next(&r, four(by, a, b, c, d));
	for (size_t i = 4; i + 1 < len; i += 4) {
		a = x[i];
		next(&r, four(by, b, c, d, a));
		b = x[i + 1];
		next(&r, four(by, c, d, a, b));
		c = x[i + 2];
		next(&r, four(by, d, a, b, c));
		d = x[i + 3];
		next(&r, four(by, a, b, c, d));
	}
	a = x[len - 1];
	next(&r, four(by, b, c, d, a));
	next(&r, madd(madd(first(c, by[3]), d, by[2]), a, by[1]));
	next(&r, madd(first(d, by[3]), a, by[2]));
	next(&r, first(a, by[3]));
	r.column[0] = r.sum;
}

static INLINE void add_row(__m256i *columns, const __m256d *x, size_t len, __m256d by)
{
	struct rows r = {columns, columns[0]};

	for (size_t i = 0; i < len; i++)
		next(&r, first(x[i], by));
	r.column[0] = r.sum;
}

/* Adds x[i] * x[j] for all i < j. */
static INLINE void add_pairs(__m256i *columns, const __m256d *x)
{
	for (size_t i = 0; i + ROWS < QUAD_LIMBS; i += ROWS) {
		const __m256d *by = &x[i];
		struct rows r = {columns + 2 * i + 1, columns[2 * i + 1]};

		next(&r, first(by[0], by[1]));
		next(&r, first(by[0], by[2]));
		next(&r, madd(first(by[0], by[3]), by[1], by[2]));
		next(&r, first(by[1], by[3]));
		next(&r, first(by[2], by[3]));
		r.column[0] = r.sum;
		if (i + ROWS + 1 < QUAD_LIMBS)
			add_rows(columns + 2 * i + ROWS, by + ROWS, QUAD_LIMBS - ROWS - i, by);
		else
			add_row(columns + 2 * i + ROWS, by, ROWS, by[ROWS]);
	}
}

static INLINE void add_squares(__m256i *columns, const __m256d *x)
{
	for (size_t i = 0; i < QUAD_LIMBS; i++) {
		struct halves h = first(x[i], x[i]);
		__m256i *c = &columns[2 * i];

		c[0] = _mm256_add_epi64(_mm256_add_epi64(c[0], c[0]), _mm256_castpd_si256(h.low));
		c[1] = _mm256_add_epi64(_mm256_add_epi64(c[1], c[1]), _mm256_castpd_si256(h.high));
	}
}

/* --- reduction ------------------------------------------------------------------------------- */

/* floor(v / 2^50), for a signed v. */
static INLINE __m256i carry_of(__m256i v)
{
	__m256i positive = _mm256_add_epi64(v, splat(OFFSET));

	return _mm256_sub_epi64(_mm256_srli_epi64(positive, QUAD_BITS), splat(OFFSET >> QUAD_BITS));
}

/* Splits v into a limb centred on 0, which is returned, and a carry. */
static INLINE __m256i limb_of(__m256i v, __m256i *carry)
{
	__m256i up = _mm256_add_epi64(v, splat(LIMB_HALF));

	*carry = carry_of(up);
	return _mm256_sub_epi64(_mm256_and_si256(up, splat(LIMB_MASK)), splat(LIMB_HALF));
}

/* Converts an integer below 2^51 in magnitude to a double. */
static INLINE __m256d to_double(__m256i v)
{
	__m256i bits = _mm256_add_epi64(v, splat(WHOLE_BITS));

	return _mm256_sub_pd(_mm256_castsi256_pd(bits), _mm256_set1_pd(WHOLE));
}

/* The limb of column + *carry.  *carry becomes the carry into the next column. */
static INLINE __m256d digit_of(__m256i column, __m256i *carry)
{
	return to_double(limb_of(_mm256_add_epi64(column, *carry), carry));
}

/* The multiple of p that must be added to clear the lowest limb of v. */
static INLINE __m256d times_p(__m256i v, double p_inv)
{
	const __m256d split = _mm256_set1_pd(SPLIT), by = _mm256_set1_pd(p_inv);
	__m256i ignored;
	__m256d limb = to_double(limb_of(v, &ignored));
	__m256d high = _mm256_fmadd_pd(limb, by, split);

	return _mm256_fmadd_pd(limb, by, _mm256_sub_pd(split, high));
}

static INLINE const __m256d *limbs_of(const struct quad_splat *a)
{
	return (const __m256d *)(const void *)a->limb;
}

/* Montgomery reduction: adds multiples of p until the lower half of the columns is 0. */
static INLINE void clear(const struct quad_prime *prime, __m256i *columns)
{
	__m256i carry = _mm256_setzero_si256();
	__m256d by[ROWS];
	size_t i = 0;

	for (; i < CLEARED_BY_FOUR; i += ROWS) {
		/* Unrolled by hand: a loop would put these values in memory, on the critical path. */
		by[0] = digit_of(columns[i], &carry);
		by[1] = digit_of(columns[i + 1], &carry);
		by[2] = digit_of(columns[i + 2], &carry);
		by[3] = digit_of(columns[i + 3], &carry);
		add_rows(columns + i + ROWS, limbs_of(&prime->above_four), QUAD_LIMBS, by);
	}
	for (; i < CLEARED_BY_ONE; i++) {
		by[0] = digit_of(columns[i], &carry);
		add_row(columns + i + 1, limbs_of(&prime->above_one), QUAD_LIMBS, by[0]);
	}
	for (; i < QUAD_LIMBS; i++) {
		columns[i] = _mm256_add_epi64(columns[i], carry);
		add_row(columns + i, limbs_of(&prime->p), QUAD_LIMBS,
		        times_p(columns[i], prime->p_inv));
		carry = carry_of(_mm256_sub_epi64(columns[i], splat(WHOLE_BITS)));
	}
	columns[i] = _mm256_add_epi64(columns[i], carry);
}

/* --- initial values that cancel the offsets -------------------------------------------------- */

/* Subtracts the offsets of `times` products in each of len columns: a low half there, and a high
 * half in the next column. */
static void count(uint64_t *column, size_t from, size_t len, uint64_t times)
{
	for (size_t i = from; i < from + len; i++) {
		column[i] -= times * WHOLE_BITS;
		column[i + 1] -= times * SPLIT_BITS;
	}
}

/* Accounts for the offsets that `clear` adds.  A column of the lower half counts only those that
 * are added before it is cleared. */
static void count_clear(uint64_t *column)
{
	uint64_t all_of[QUAD_COLUMNS + 1] = {0};
	size_t i = 0;

	for (; i < CLEARED_BY_FOUR; i += ROWS) {
		for (size_t k = i; k < i + ROWS; k++)
			column[k] += all_of[k];
		count(all_of, i + ROWS, QUAD_LIMBS + ROWS - 1, 1);
	}
	for (; i < QUAD_LIMBS; i++) {
		column[i] += all_of[i];
		count(all_of, i < CLEARED_BY_ONE ? i + 1 : i, QUAD_LIMBS, 1);
	}
	for (; i < QUAD_COLUMNS; i++)
		column[i] += all_of[i];
}

void quad_constants(struct quad_constants *c)
{
	uint64_t product[QUAD_COLUMNS + 1] = {0}, square[QUAD_COLUMNS + 1] = {0};
	size_t i = 0;

	for (; i + 1 < QUAD_LIMBS; i += ROWS) {
		count(product, i, QUAD_LIMBS + ROWS - 1, 1);
		count(square, 2 * i + 1, ROWS + 1, 2);
		if (i + ROWS + 1 < QUAD_LIMBS)
			count(square, 2 * i + ROWS, QUAD_LIMBS - i - 1, 2);
		else
			count(square, 2 * i + ROWS, ROWS, 2);
	}
	count(product, i, QUAD_LIMBS, 1);
	for (i = 0; i < QUAD_LIMBS; i++)
		count(square, 2 * i, 1, 1);
	count_clear(product);
	count_clear(square);
	for (i = 0; i < QUAD_COLUMNS; i++) {
		c->product[i] = product[i];
		c->square[i] = square[i] / 2;   /* add_squares doubles it; it is even */
	}
}

/* --- four numbers ---------------------------------------------------------------------------- */

static INLINE void transpose(__m256d *a, __m256d *b, __m256d *c, __m256d *d)
{
	__m256d ab0 = _mm256_unpacklo_pd(*a, *b), ab1 = _mm256_unpackhi_pd(*a, *b);
	__m256d cd0 = _mm256_unpacklo_pd(*c, *d), cd1 = _mm256_unpackhi_pd(*c, *d);

	*a = _mm256_permute2f128_pd(ab0, cd0, 0x20);
	*b = _mm256_permute2f128_pd(ab1, cd1, 0x20);
	*c = _mm256_permute2f128_pd(ab0, cd0, 0x31);
	*d = _mm256_permute2f128_pd(ab1, cd1, 0x31);
}

static INLINE void load(__m256d out[QUAD_ROOM], const struct quad_number *const a[QUAD_LANES])
{
	for (size_t i = 0; i < QUAD_ROOM; i += QUAD_LANES) {
		__m256d w = _mm256_loadu_pd(&a[0]->limb[i]), x = _mm256_loadu_pd(&a[1]->limb[i]);
		__m256d y = _mm256_loadu_pd(&a[2]->limb[i]), z = _mm256_loadu_pd(&a[3]->limb[i]);

		transpose(&w, &x, &y, &z);
		out[i] = w;
		out[i + 1] = x;
		out[i + 2] = y;
		out[i + 3] = z;
	}
}

/* Each carry moves up only one limb, so the limbs do not depend on each other. */
static INLINE __m256d limb_out(__m256i column, __m256i *carry)
{
	__m256i above, low = limb_of(column, &above);
	__m256d limb = to_double(_mm256_add_epi64(low, *carry));

	*carry = above;
	return limb;
}

/* Stores the result.  The last limb keeps all higher bits. */
static INLINE void store(struct quad_number *const out[QUAD_LANES], const __m256i *columns)
{
	__m256i carry = _mm256_setzero_si256();
	__m256d w, x, y, z;

	for (size_t i = 0; i < QUAD_ROOM; i += QUAD_LANES) {
		if (i + 1 < QUAD_LIMBS) {
			w = limb_out(columns[i], &carry);
			x = limb_out(columns[i + 1], &carry);
			y = limb_out(columns[i + 2], &carry);
			z = limb_out(columns[i + 3], &carry);
		} else {
			w = to_double(_mm256_add_epi64(columns[i], carry));
			x = y = z = _mm256_setzero_pd();
		}
		transpose(&w, &x, &y, &z);
		_mm256_storeu_pd(&out[0]->limb[i], w);
		_mm256_storeu_pd(&out[1]->limb[i], x);
		_mm256_storeu_pd(&out[2]->limb[i], y);
		_mm256_storeu_pd(&out[3]->limb[i], z);
	}
}

/* --- products -------------------------------------------------------------------------------- */

static INLINE void begin(__m256i columns[QUAD_COLUMNS], const uint64_t constant[QUAD_COLUMNS])
{
	for (size_t i = 0; i < QUAD_COLUMNS; i++)
		columns[i] = splat(constant[i]);
}

CODE void quad_products(const struct quad_prime *prime, struct quad_number *const out[QUAD_LANES],
                        const struct quad_number *const a[QUAD_LANES],
                        const struct quad_number *const b[QUAD_LANES])
{
	__m256i columns[QUAD_COLUMNS];
	__m256d x[QUAD_ROOM], y[QUAD_ROOM];
	size_t i = 0;

	load(x, a);
	load(y, b);
	begin(columns, prime->constants.product);
	for (; i + 1 < QUAD_LIMBS; i += ROWS)
		add_rows(columns + i, x, QUAD_LIMBS, &y[i]);
	add_row(columns + i, x, QUAD_LIMBS, y[i]);
	clear(prime, columns);
	store(out, columns + QUAD_LIMBS);
}

CODE void quad_squares(const struct quad_prime *prime, struct quad_number *const out[QUAD_LANES],
                       const struct quad_number *const a[QUAD_LANES])
{
	__m256i columns[QUAD_COLUMNS];
	__m256d x[QUAD_ROOM];

	load(x, a);
	begin(columns, prime->constants.square);
	add_pairs(columns, x);
	add_squares(columns, x);
	clear(prime, columns);
	store(out, columns + QUAD_LIMBS);
}

bool quad_is_supported(void)
{
	return __builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma");
}

#else

#include <stdlib.h>

void quad_constants(struct quad_constants *c)
{
	(void)c;
}

void quad_products(const struct quad_prime *prime, struct quad_number *const out[QUAD_LANES],
                   const struct quad_number *const a[QUAD_LANES],
                   const struct quad_number *const b[QUAD_LANES])
{
	(void)prime;
	(void)out;
	(void)a;
	(void)b;
	abort();
}

void quad_squares(const struct quad_prime *prime, struct quad_number *const out[QUAD_LANES],
                  const struct quad_number *const a[QUAD_LANES])
{
	(void)prime;
	(void)out;
	(void)a;
	abort();
}

bool quad_is_supported(void)
{
	return false;
}

#endif
