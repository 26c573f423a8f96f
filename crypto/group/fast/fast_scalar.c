/*
 * fast_scalar.c: arithmetic modulo the group order q = 2^252 + c (fast.h).
 *
 * The loops of addition and multiplication are unrolled by hand, because compilers would not unroll
 * them.  Their conditional reductions use masks, for constant time and to avoid mispredicted
 * branches.
 */
#include "crypto/group/fast/fast.h"

#include "crypto/ct.h"

static const uint64_t C[2] = { 0x5812631a5cf5d3ed, 0x14def9dea2f79cd6 };
/* 2^260 modulo q */
static const uint64_t TOP[4] = { 0x45af48bd6721e6ed, 0x35e51b3bab5ac67e, 0xffffffffffffffeb,
	                         0x0fffffffffffffff };
static const uint64_t Q[4] = { 0x5812631a5cf5d3ed, 0x14def9dea2f79cd6, 0, (uint64_t)1 << 60 };

#define LOW_60 (((uint64_t)1 << 60) - 1)

/* *out = the low word of a * b + more + carry.  Returns the high word. */
static inline uint64_t put_product(uint64_t *out, uint64_t a, uint64_t b, uint64_t more,
                                   uint64_t carry)
{
	fast_wide all = fast_wide_mul(a, b) + more + carry;

	*out = (uint64_t)all;
	return (uint64_t)(all >> 64);
}

/* out[0..3] += a * b.  The carry is stored in out[4], not added to it. */
static inline void add_row(uint64_t *out, const uint64_t a[4], uint64_t b)
{
	uint64_t carry = put_product(&out[0], a[0], b, out[0], 0);

	carry = put_product(&out[1], a[1], b, out[1], carry);
	carry = put_product(&out[2], a[2], b, out[2], carry);
	out[4] = put_product(&out[3], a[3], b, out[3], carry);
}

/* out = a + (b & mask).  Returns the carry. */
static inline uint64_t add(uint64_t out[4], const uint64_t a[4], const uint64_t b[4],
                           uint64_t mask)
{
	fast_wide sum = (fast_wide)a[0] + (b[0] & mask);

	out[0] = (uint64_t)sum;
	sum = (fast_wide)a[1] + (b[1] & mask) + (uint64_t)(sum >> 64);
	out[1] = (uint64_t)sum;
	sum = (fast_wide)a[2] + (b[2] & mask) + (uint64_t)(sum >> 64);
	out[2] = (uint64_t)sum;
	sum = (fast_wide)a[3] + (b[3] & mask) + (uint64_t)(sum >> 64);
	out[3] = (uint64_t)sum;
	return (uint64_t)(sum >> 64);
}

/* out = a - b.  Returns all ones if there is a borrow, and 0 otherwise. */
static inline uint64_t subtract(uint64_t out[4], const uint64_t a[4], const uint64_t b[4])
{
	fast_wide rest = (fast_wide)a[0] - b[0];

	out[0] = (uint64_t)rest;
	rest = (fast_wide)a[1] - b[1] - ((uint64_t)(rest >> 64) & 1);
	out[1] = (uint64_t)rest;
	rest = (fast_wide)a[2] - b[2] - ((uint64_t)(rest >> 64) & 1);
	out[2] = (uint64_t)rest;
	rest = (fast_wide)a[3] - b[3] - ((uint64_t)(rest >> 64) & 1);
	out[3] = (uint64_t)rest;
	return ct_hide((uint64_t)(rest >> 64));
}

/* Reduces a < 2q modulo q. */
static inline void reduce(uint64_t out[4], const uint64_t a[4])
{
	uint64_t less[4];
	uint64_t is_below = subtract(less, a, Q);

	(void)add(out, less, Q, is_below);
}

/* Splits a at bit 252. */
static inline void cut(uint64_t low[4], uint64_t high[4], const uint64_t a[8])
{
	high[0] = a[3] >> 60 | a[4] << 4;
	high[1] = a[4] >> 60 | a[5] << 4;
	high[2] = a[5] >> 60 | a[6] << 4;
	high[3] = a[6] >> 60 | a[7] << 4;
	low[0] = a[0];
	low[1] = a[1];
	low[2] = a[2];
	low[3] = a[3] & LOW_60;
}

/*
 * Uses 2^252 = -c modulo q twice: a * b = l + 2^252 h = l - c h, and c h = l' + 2^252 h' = l' - c
 * h'.  So the product is l + c h' - l', which lies between -q and 2q, since c h' is below 2^252.
 */
static inline void multiply(uint64_t out[4], const uint64_t a[4], const uint64_t b[4],
                            bool is_short)
{
	uint64_t product[8] = { 0 }, times_c[8] = { 0 }, more[4];
	uint64_t high[4], low[4], less[4], carry;

	add_row(&product[0], b, a[0]);
	add_row(&product[1], b, a[1]);
	if (!is_short) {
		add_row(&product[2], b, a[2]);
		add_row(&product[3], b, a[3]);
	}
	cut(low, high, product);              /* high is below 2^254 */
	add_row(&times_c[0], high, C[0]);
	add_row(&times_c[1], high, C[1]);
	cut(less, high, times_c);             /* high is below 2^127 */
	carry = put_product(&more[0], high[0], C[0], 0, 0);
	carry = put_product(&more[1], high[1], C[0], 0, carry);
	more[2] = carry;
	carry = put_product(&more[1], high[0], C[1], more[1], 0);
	more[3] = put_product(&more[2], high[1], C[1], more[2], carry);
	(void)add(low, low, more, ~(uint64_t)0);
	carry = subtract(low, low, less);
	(void)add(low, low, Q, carry);
	reduce(out, low);
}

void fast_scalar_mul(uint64_t out[4], const uint64_t a[4], const uint64_t b[4])
{
	multiply(out, a, b, false);
}

/* Skips the products with a's upper two words if a has at most 128 bits, as the weights of batch
 * verification do. */
void fast_scalar_mul_var(uint64_t out[4], const uint64_t a[4], const uint64_t b[4])
{
	multiply(out, a, b, (a[2] | a[3]) == 0);
}

void fast_scalar_add(uint64_t out[4], const uint64_t a[4], const uint64_t b[4])
{
	uint64_t sum[4];

	(void)add(sum, a, b, ~(uint64_t)0);
	reduce(out, sum);
}

void fast_scalar_sub(uint64_t out[4], const uint64_t a[4], const uint64_t b[4])
{
	uint64_t rest[4];
	uint64_t is_below = subtract(rest, a, b);

	(void)add(out, rest, Q, is_below);
}

bool fast_scalar_load(uint64_t out[4], const uint8_t bytes[32])
{
	uint64_t less[4];

	for (size_t i = 0; i < 4; i++)
		out[i] = fast_word(bytes + 8 * i);
	return subtract(less, out, Q) != 0;
}

/* The 512-bit number is l + 2^252 m + 2^260 h, with h below 2^252.  Modulo q that is l - c m +
 * 2^260 h. */
void fast_scalar_wide(uint64_t out[4], const uint8_t bytes[64])
{
	uint64_t w[8], low[4], high[4], less[4] = { 0 };
	uint64_t middle, carry;

	for (size_t i = 0; i < 8; i++)
		w[i] = fast_word(bytes + 8 * i);
	middle = w[3] >> 60 | (w[4] & 15) << 4;
	for (size_t i = 0; i < 4; i++) {
		low[i] = w[i];
		high[i] = w[4 + i] >> 4 | (i < 3 ? w[5 + i] << 60 : 0);
	}
	low[3] &= LOW_60;
	carry = put_product(&less[0], C[0], middle, 0, 0);
	less[2] = put_product(&less[1], C[1], middle, 0, carry);
	fast_scalar_sub(low, low, less);
	fast_scalar_mul(high, high, TOP);
	fast_scalar_add(out, low, high);
}

void fast_scalar_center(uint64_t out[5], const uint64_t k[4])
{
	const bool is_upper = k[3] >> 59 != 0;

	for (size_t i = 0; i < 4; i++)
		out[i] = k[i];
	out[4] = is_upper ? subtract(out, k, Q) : 0;
}
