/*
 * fast_sum.c: multi-scalar multiplication of public points (fast.h), by Pippenger's bucket method
 * (1976).  Each scalar is cut into windows, and each window's digit selects the point's bucket.
 *
 * Invariant: the workspace holds the terms first, then the buckets of the current windows.
 */
#include "crypto/group/fast/fast.h"

#include <string.h>

enum {
	BUCKET_BYTES = sizeof(struct fast_point),
	BITS_MIN = 2,            /* the narrowest window */
	SIZES = 8,               /* classes of scalar length, 32 bits apart */
	TERM_COST = 7,           /* costs, in field multiplications */
	BUCKET_COST = 2 * 9
};

/* The scalars, grouped by bit length into SIZES classes: the number of scalars in each class, and
 * the bit length of its longest. */
struct shape {
	size_t len[SIZES];
	size_t bits[SIZES];
};

/* The bit length without the sign bit; -2^n has n bits. */
static size_t bit_length(const uint64_t k[FAST_WORDS])
{
	for (size_t i = FAST_WORDS; i-- > 0;) {
		uint64_t word = k[i] ^ (0 - (k[FAST_WORDS - 1] >> 63));

		if (word != 0)
			return 64 * i + 64 - (size_t)__builtin_clzll(word);
	}
	return 0;
}

/* The scalar's bit length.  The term stores twice the scalar. */
static size_t term_bits(const struct fast_term *t)
{
	size_t bits = bit_length(t->twice);

	return bits == 0 ? 0 : bits - 1;
}

/* The number of passes over the terms, each of which handles `lanes` windows.  Signed digits need
 * one extra bit. */
static size_t steps(size_t scalar_bits, size_t bits, size_t lanes)
{
	return (scalar_bits + bits * lanes) / (bits * lanes);
}

static size_t buckets_bytes(const struct fast_backend *backend, size_t bits)
{
	return backend->lanes * (((size_t)1 << (bits - 1)) + 1) * BUCKET_BYTES;
}

static size_t cost(const struct fast_backend *backend, const struct shape *s, size_t bits)
{
	size_t total = 0, most = 0;

	for (size_t i = 0; i < SIZES; i++) {
		if (s->len[i] == 0)
			continue;
		most = steps(s->bits[i], bits, backend->lanes);
		total += s->len[i] * most * TERM_COST;
	}
	return total + most * BUCKET_COST * ((size_t)1 << (bits - 1));
}

/* The cheapest window width whose buckets fit into `room` bytes; 0 if none fits. */
static size_t best_bits(const struct fast_backend *backend, const struct shape *s, size_t room)
{
	size_t best = 0, least = SIZE_MAX;

	for (size_t bits = BITS_MIN; bits <= FAST_BITS_MAX; bits++) {
		if (buckets_bytes(backend, bits) > room)
			break;
		if (cost(backend, s, bits) < least) {
			least = cost(backend, s, bits);
			best = bits;
		}
	}
	return best;
}

/* --- terms ------------------------------------------------------------------------------------ */

static void put_scalar(struct fast_term *t, const uint64_t k[4])
{
	uint64_t near[FAST_WORDS];

	fast_scalar_center(near, k);
	t->twice[0] = near[0] << 1;
	for (size_t i = 1; i < FAST_WORDS; i++)
		t->twice[i] = near[i] << 1 | near[i - 1] >> 63;
}

static void put_point(const struct fast_backend *backend, struct fast_term *out,
                      const struct fast_number *x, const struct fast_number *y,
                      const struct fast_number *t)
{
	struct fast_number niels[3];

	fast_sub(&niels[0], y, x);
	fast_add(&niels[1], y, x);
	fast_mul_small(&niels[2], t, (uint64_t)2 * FAST_D);
	backend->prepare(out, niels);
}

static bool is_affine(const struct fast_point *p)
{
	return fast_has_limbs(&p->z.n, &FAST_ONE);
}

/*
 * Converts the points to z = 1.  Freshly decoded points already have that.  The others share one
 * inversion (Montgomery's trick): the first loop stores in each term the product of all earlier z.
 */
void fast_put_points(const struct fast_backend *backend, struct fast_term *terms,
                     const struct fast_point *a, size_t len, bool are_public)
{
	struct fast_number all = FAST_ONE, inverse, x, y, t;

	for (size_t i = 0; i < len; i++) {
		if (are_public && is_affine(&a[i]))
			continue;
		terms[i].point.number[0] = all;
		fast_mul(&all, &all, &a[i].z.n);
	}
	if (!are_public || !fast_has_limbs(&all, &FAST_ONE))
		fast_invert(&all);
	for (size_t i = len; i-- > 0;) {
		if (are_public && is_affine(&a[i])) {
			put_point(backend, &terms[i], &a[i].x.n, &a[i].y.n, &a[i].t.n);
			continue;
		}
		fast_mul(&inverse, &all, &terms[i].point.number[0]);
		fast_mul(&all, &all, &a[i].z.n);
		fast_mul(&x, &a[i].x.n, &inverse);
		fast_mul(&y, &a[i].y.n, &inverse);
		fast_mul(&t, &x, &y);
		put_point(backend, &terms[i], &x, &y, &t);
	}
}

/* --- sums ------------------------------------------------------------------------------------- */

/* Horner's rule, from the top window down: *out = 2^bits * *out + the window's sum. */
static void add_windows(const struct fast_backend *backend, struct fast_point *out,
                        const struct fast_windows *w, size_t windows)
{
	struct fast_point sums[FAST_WINDOWS];

	fast_point_identity(out);
	for (size_t first = windows; first > 0;) {
		first -= backend->lanes;
		backend->windows(sums, w, first);
		for (size_t k = backend->lanes; k-- > 0;) {
			for (size_t i = 0; i < w->bits; i++)
				fast_point_dbl(out, out);
			fast_point_add(out, out, &sums[k]);
		}
	}
}

/* The workspace for Straus's tables. */
static size_t few_bytes(size_t len)
{
	return (len + 3) * (size_t)FAST_FEW_BYTES;
}

size_t fast_sum_bytes(const struct fast_backend *backend, size_t len)
{
	const struct shape s = { .len = { len }, .bits = { 252 } };
	size_t buckets = buckets_bytes(backend, best_bits(backend, &s, SIZE_MAX));
	size_t tables = len <= backend->few_max ? few_bytes(len) : 0;

	return len * sizeof(struct fast_term) + (tables > buckets ? tables : buckets);
}

void fast_put_terms(const struct fast_backend *backend, struct fast_term *terms, const uint64_t *k,
                    size_t stride, const struct fast_point *a, size_t len)
{
	for (size_t i = 0; i < len; i++)
		put_scalar(&terms[i], &k[i * stride]);
	fast_put_points(backend, terms, a, len, true);
}

bool fast_sum_terms(const struct fast_backend *backend, struct fast_point *out,
                    const struct fast_term *terms, size_t len, void *work, size_t work_bytes)
{
	struct fast_windows w = { .terms = terms, .len = len, .buckets = work };
	struct shape s = { 0 };
	size_t most = 0;

	if (backend->few != NULL && len <= backend->few_max && work_bytes >= few_bytes(len)) {
		backend->few(out, terms, len, work);
		return true;
	}
	for (size_t i = 0; i < len; i++) {
		size_t bits = term_bits(&terms[i]);
		size_t size = bits == 0 ? 0 : (bits - 1) / 32;

		s.len[size]++;
		s.bits[size] = bits > s.bits[size] ? bits : s.bits[size];
		most = bits > most ? bits : most;
	}
	w.bits = best_bits(backend, &s, work_bytes);
	if (w.bits == 0)
		return false;
	add_windows(backend, out, &w, steps(most, w.bits, backend->lanes) * backend->lanes);
	return true;
}

bool fast_sum(const struct fast_backend *backend, struct fast_point *out, const uint64_t *k,
              size_t stride, const struct fast_point *a, size_t len, void *work, size_t work_bytes)
{
	struct fast_term *terms = work;

	if (work_bytes / sizeof(*terms) < len ||
	    work_bytes - len * sizeof(*terms) < buckets_bytes(backend, BITS_MIN))
		return false;
	fast_put_terms(backend, terms, k, stride, a, len);
	return fast_sum_terms(backend, out, terms, len, terms + len, work_bytes - len * sizeof(*terms));
}
