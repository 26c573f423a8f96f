/*
 * fast_edwards.c: portable arithmetic on single points of the Ed25519 curve (fast_edwards.h).
 */
#include "crypto/group/fast/fast_edwards.h"
#include "crypto/mem.h"

#include <string.h>

enum { BITS = 5, DIGITS = FAST_EDWARDS_DIGITS, MULTIPLES = FAST_EDWARDS_MULTIPLES, BYTES = 32 };

_Static_assert(MULTIPLES == (1 << (BITS - 1)) + 1, "one multiple for each digit magnitude");
_Static_assert(BITS * DIGITS >= 254, "a scalar below 2^253 fits, with its sign");

/* The generator (RFC 8032, 5.1), with y = 4/5 and an even x, and its order. */
static const struct fast_number BASE_X = { {
	0x62d608f25d51a, 0x412a4b4f6592a, 0x75b7171a4b31d, 0x1ff60527118fe, 0x216936d3cd6e5 } };
static const struct fast_number BASE_Y = { {
	0x6666666666658, 0x4cccccccccccc, 0x1999999999999, 0x3333333333333, 0x6666666666666 } };
static const uint64_t ORDER[4] = { 0x5812631a5cf5d3ed, 0x14def9dea2f79cd6, 0,
	                           (uint64_t)1 << 60 };

/* --- encoding --------------------------------------------------------------------------------- */

/* Solves x^2 = u / v, with u = y^2 - 1 and v = dy^2 + 1 (RFC 8032, 5.1.3).  False if there is no
 * root. */
static bool find_x(struct fast_number *x, const struct fast_number *y)
{
	struct fast_number u, v, v3, t, check;

	fast_sqr(&t, y);
	fast_sub(&u, &t, &FAST_ONE);
	fast_reduce(&u);
	fast_mul(&v, &t, &EDWARDS_D);
	fast_add(&v, &v, &FAST_ONE);
	fast_sqr(&v3, &v);
	fast_mul(&v3, &v3, &v);
	fast_sqr(&t, &v3);
	fast_mul(&t, &t, &v);
	fast_mul(&t, &t, &u);
	fast_power(&t);                /* (u v^7)^((p - 5) / 8) */
	fast_mul(x, &u, &v3);
	fast_mul(x, x, &t);
	fast_sqr(&check, x);
	fast_mul(&check, &check, &v);
	if (fast_is_equal(&check, &u))
		return true;
	fast_mul(x, x, &FAST_ROOT);
	fast_add(&check, &check, &u);
	return fast_is_zero(&check);
}

/* Encodes p.  The caller supplies inverse = 1 / z. */
static void write_point(uint8_t out[static BYTES], const struct fast_point *p,
                        const struct fast_number *inverse)
{
	struct fast_number x, y;
	uint64_t word[4];

	fast_mul(&x, &p->x.n, inverse);
	fast_mul(&y, &p->y.n, inverse);
	fast_reduce(&y);
	word[0] = y.limb[0] | y.limb[1] << 51;
	word[1] = y.limb[1] >> 13 | y.limb[2] << 38;
	word[2] = y.limb[2] >> 26 | y.limb[3] << 25;
	word[3] = y.limb[3] >> 39 | y.limb[4] << 12 | (uint64_t)fast_is_odd(&x) << 63;
	memcpy(out, word, BYTES);      /* the processor is little-endian */
}

/* One inversion serves all points (Montgomery's trick).  The first loop overwrites each t with the
 * product of all earlier z. */
void fast_edwards_write(uint8_t (*out)[BYTES], struct fast_point *a, size_t len)
{
	struct fast_number all = FAST_ONE, inverse;

	for (size_t i = 0; i < len; i++) {
		a[i].t.n = all;
		fast_mul(&all, &all, &a[i].z.n);
	}
	fast_invert(&all);
	for (size_t i = len; i-- > 0;) {
		fast_mul(&inverse, &all, &a[i].t.n);
		fast_mul(&all, &all, &a[i].z.n);
		write_point(out[i], &a[i], &inverse);
	}
}

bool fast_edwards_decode(struct fast_point *out, const uint8_t bytes[static BYTES])
{
	static const struct fast_number zero;
	const bool is_odd = bytes[BYTES - 1] >> 7;
	uint8_t number[BYTES], again[BYTES];

	memcpy(number, bytes, BYTES);
	number[BYTES - 1] &= 127;
	(void)fast_load(&out->y.n, number);   /* its check for an even value does not apply here */
	if (!find_x(&out->x.n, &out->y.n))
		return false;
	if (fast_is_odd(&out->x.n) != is_odd) {
		fast_sub(&out->x.n, &zero, &out->x.n);
		fast_reduce(&out->x.n);
	}
	out->z.n = FAST_ONE;
	fast_mul(&out->t.n, &out->x.n, &out->y.n);
	/* Encoding again rejects non-canonical input: y >= p, or a sign bit with x = 0. */
	write_point(again, out, &FAST_ONE);
	return mem_is_equal(again, bytes, BYTES);
}

/* --- addition and multiplication -------------------------------------------------------------- */

/* p += q or p -= q, by the same formulas as in fast_points.c. */
static void add_or_sub(struct fast_point *p, const struct fast_point *q, bool is_sub)
{
	struct fast_number a, b, c, d, e, f, g, less, more;

	fast_sub(&less, &q->y.n, &q->x.n);
	fast_add(&more, &q->y.n, &q->x.n);
	fast_sub(&a, &p->y.n, &p->x.n);
	fast_mul(&a, &a, is_sub ? &more : &less);
	fast_add(&b, &p->y.n, &p->x.n);
	fast_mul(&b, &b, is_sub ? &less : &more);
	fast_mul(&c, &p->t.n, &q->t.n);
	fast_mul(&c, &c, &EDWARDS_TWICE_D);
	fast_mul(&d, &p->z.n, &q->z.n);
	fast_add(&d, &d, &d);
	fast_sub(&e, &b, &a);
	fast_add(&b, &b, &a);
	fast_sub(&f, &d, &c);
	fast_add(&d, &d, &c);
	g = is_sub ? f : d;
	f = is_sub ? d : f;
	fast_mul(&p->x.n, &e, &f);
	fast_mul(&p->y.n, &g, &b);
	fast_mul(&p->z.n, &f, &g);
	fast_mul(&p->t.n, &e, &b);
}

void fast_edwards_add(struct fast_point *p, const struct fast_point *q)
{
	add_or_sub(p, q, false);
}

/* A point of order 1, 2 or 4 has x = 0 or y = 0.  One of order 8 doubles to y = 0, so it has x^2 +
 * y^2 = 0.  Together: xy(x^2 + y^2) = 0. */
bool fast_edwards_is_small(const struct fast_point *p)
{
	struct fast_number a, b;

	fast_sqr(&a, &p->x.n);
	fast_sqr(&b, &p->y.n);
	fast_add(&a, &a, &b);
	fast_mul(&b, &p->x.n, &p->y.n);
	fast_mul(&a, &a, &b);
	return fast_is_zero(&a);
}

/* multiple[i] = i * a, for i = 0..16. */
static void fill(struct fast_point multiple[MULTIPLES], const struct fast_point *a)
{
	fast_point_identity(&multiple[0]);
	for (size_t i = 1; i < MULTIPLES; i++) {
		multiple[i] = multiple[i - 1];
		fast_edwards_add(&multiple[i], a);
	}
}

static void add_digit(struct fast_point *p, const struct fast_point multiple[MULTIPLES],
                      const struct fast_term *scalar, size_t digit, bool is_minus)
{
	int32_t d = fast_digit(fast_digits(scalar, digit, BITS, 1), BITS);

	if (d != 0)
		add_or_sub(p, &multiple[d < 0 ? -d : d], (d < 0) != is_minus);
}

void fast_edwards_mul_sub(struct fast_point *out, const uint64_t s[4], const uint64_t h[4],
                          const struct fast_point *a)
{
	const struct fast_term plus = fast_edwards_digits(s), minus = fast_edwards_digits(h);
	struct fast_point base = { .x.n = BASE_X, .y.n = BASE_Y, .z.n = FAST_ONE };
	struct fast_point of_base[MULTIPLES], of_a[MULTIPLES];

	fast_mul(&base.t.n, &BASE_X, &BASE_Y);
	fill(of_base, &base);
	fill(of_a, a);
	fast_point_identity(out);
	for (size_t digit = DIGITS; digit-- > 0;) {
		for (size_t i = 0; i < BITS && digit < DIGITS - 1; i++)
			fast_point_dbl(out, out);
		add_digit(out, of_base, &plus, digit, false);
		add_digit(out, of_a, &minus, digit, true);
	}
}

bool fast_edwards_has_prime_order(const struct fast_point *p)
{
	static const uint64_t zero[4];
	struct fast_point all;

	fast_edwards_mul_sub(&all, zero, ORDER, p);
	return fast_is_zero(&all.x.n) && fast_is_equal(&all.y.n, &all.z.n) && !fast_edwards_is_small(p);
}
