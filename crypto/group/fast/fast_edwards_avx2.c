/*
 * fast_edwards_avx2.c: multiplies repeatedly used Ed25519 public keys by scalars, with precomputed
 * tables and AVX2.
 *
 * A scalar has 52 signed 5-bit digits in -16..16 (fast_digit).  The table has a row of multiples
 * for each digit, so no doubling is needed.  Four digits are added at a time, one in each lane.
 */
#include "crypto/group/fast/fast_edwards.h"

#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_edwards_rows.h"
#include "crypto/group/fast/fast_gather.h"
#include "crypto/mem.h"

#include <string.h>

enum { BITS = 5, DIGITS = FAST_EDWARDS_DIGITS, MULTIPLES = FAST_EDWARDS_MULTIPLES, BYTES = 32 };

_Static_assert(MULTIPLES == (1 << (BITS - 1)) + 1, "one multiple for each digit magnitude");
_Static_assert(BITS * DIGITS >= 254, "a scalar below 2^253 fits, with its sign");
_Static_assert(DIGITS % LANES == 0, "the digits fill all lanes");
_Static_assert(sizeof(struct four_row) == sizeof(double[5][4]), "a table entry is a four_row");

static struct fast_edwards generator;

/* --- tables and multiplication ---------------------------------------------------------------- */

static struct four_row *row_at(struct fast_edwards *table, size_t digit, size_t multiple)
{
	return (struct four_row *)(void *)table->limb[digit][multiple];
}

LANES_CODE bool fast_edwards_make(struct fast_edwards *out, const uint8_t bytes[static BYTES])
{
	struct fast_point at, first[LANES];
	struct four_points p, one, row;

	if (!fast_edwards_decode(&at, bytes))
		return false;
	for (size_t digit = 0; digit < DIGITS; digit += LANES) {
		for (size_t k = 0; k < LANES; k++) {
			first[k] = at;
			for (size_t i = 0; i < BITS; i++)
				fast_point_dbl(&at, &at);
		}
		four_import(&p, first);
		edwards_row(&one, &p);
		four_identities(&p);
		for (size_t m = 0; m < MULTIPLES; m++) {
			struct four_row *const to[LANES] = {
				row_at(out, digit, m), row_at(out, digit + 1, m),
				row_at(out, digit + 2, m), row_at(out, digit + 3, m),
			};

			if (m > 0)
				four_add_row(&p, &one);
			edwards_row(&row, &p);
			four_store(to, &row);
		}
	}
	return true;
}

/* Adds to p the multiples for four digits, starting at `first`.  With is_minus it subtracts
 * them. */
static LANES_CODE void add_digits(struct four_points *p, struct fast_edwards *table,
                                  const struct fast_term *scalar, size_t first, bool is_minus)
{
	struct four_row *from[LANES];
	int64_t negative[LANES];
	struct four_points q;
	__m256d mask;

	for (size_t k = 0; k < LANES; k++) {
		int32_t d = fast_digit(fast_digits(scalar, first + k, BITS, 1), BITS);

		negative[k] = -(int64_t)((d < 0) != is_minus);
		from[k] = row_at(table, first + k, (size_t)(d < 0 ? -d : d));
	}
	four_load(&q, from);
	mask = _mm256_castsi256_pd(_mm256_loadu_si256((const __m256i *)(const void *)negative));
	four_add_signed_row(p, &q, mask);
}

LANES_CODE bool fast_edwards_sum(struct fast_point *out, const uint64_t s[4],
                                 const uint64_t h[4], struct fast_edwards *table)
{
	const struct fast_term plus = fast_edwards_digits(s), minus = fast_edwards_digits(h);
	struct fast_point part[LANES];
	struct four_points sum;

	four_identities(&sum);
	for (size_t first = 0; first < DIGITS; first += LANES) {
		add_digits(&sum, &generator, &plus, first, false);
		add_digits(&sum, table, &minus, first, true);
	}
	four_export(part, &sum);
	*out = part[0];
	for (size_t k = 1; k < LANES; k++)
		fast_edwards_add(out, &part[k]);
	return !fast_edwards_is_small(out);
}

/* --- known-answer test ------------------------------------------------------------------------ */

static const uint8_t GENERATOR[BYTES] = {
	0x58, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66,
	0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66
};
/* The public key of test 2 in RFC 8032, 7.1, and two scalars whose difference is its secret
 * scalar. */
static const uint8_t KEY[BYTES] = {
	0x3d, 0x40, 0x17, 0xc3, 0xe8, 0x43, 0x89, 0x5a, 0x92, 0xb7, 0x0a, 0xa7, 0x4d, 0x1b, 0x7e, 0xbc,
	0x9c, 0x98, 0x2c, 0xcf, 0x2e, 0xc4, 0x96, 0x8c, 0xc0, 0xcd, 0x55, 0xf1, 0x2a, 0xf4, 0x66, 0x0c
};
static const uint64_t TEST_S[4] = { 0xea90b55d244dcb3f, 0xf48bff1cd733b9c7, 0xfa969a15decc702d,
	                            0x0e4351211223aad9 };
static const uint64_t TEST_H[4] = { 0x7a1722881d7c3178, 0x526cebab809420e2, 0x9c7a1796a36103af,
	                            0x0d1500f261ff10b4 };

bool fast_edwards_init(void)
{
	uint8_t key[1][BYTES];
	struct fast_point sum;

	if (!fast_edwards_make(&generator, GENERATOR) ||
	    !fast_edwards_sum(&sum, TEST_S, TEST_H, &generator))
		return false;
	fast_edwards_write(key, &sum, 1);
	return mem_is_equal(key[0], KEY, BYTES);
}

#else

bool fast_edwards_init(void)
{
	return false;
}

bool fast_edwards_make(struct fast_edwards *out, const uint8_t bytes[static 32])
{
	(void)out;
	(void)bytes;
	return false;
}

bool fast_edwards_sum(struct fast_point *out, const uint64_t s[4], const uint64_t h[4],
                      struct fast_edwards *table)
{
	(void)out;
	(void)s;
	(void)h;
	(void)table;
	return false;
}

#endif
