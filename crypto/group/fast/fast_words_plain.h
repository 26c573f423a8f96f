/*
 * fast_words_plain.h: emulates fast_words_ifma.h in plain C, so that fast_eight.h can be tested on
 * any processor.  It is slow, and only tests use it.
 */
#ifndef KALPIS_GROUP_FAST_WORDS_PLAIN_H
#define KALPIS_GROUP_FAST_WORDS_PLAIN_H

#include "crypto/group/fast/fast_field.h"

#include <stddef.h>
#include <string.h>

#define WORDS_CODE
#define WORDS_INLINE inline

enum { WORDS = 8 };

struct words {
	uint64_t all[WORDS];
};

static inline struct words words_splat(uint64_t v)
{
	return (struct words){ { v, v, v, v, v, v, v, v } };
}

static inline struct words words_load(const uint64_t from[WORDS])
{
	struct words a;

	memcpy(a.all, from, sizeof(a.all));
	return a;
}

static inline void words_store(uint64_t to[WORDS], struct words a)
{
	memcpy(to, a.all, sizeof(a.all));
}

static inline struct words words_add(struct words a, struct words b)
{
	for (size_t k = 0; k < WORDS; k++)
		a.all[k] += b.all[k];
	return a;
}

static inline struct words words_sub(struct words a, struct words b)
{
	for (size_t k = 0; k < WORDS; k++)
		a.all[k] -= b.all[k];
	return a;
}

static inline struct words words_and(struct words a, struct words b)
{
	for (size_t k = 0; k < WORDS; k++)
		a.all[k] &= b.all[k];
	return a;
}

static inline struct words words_or(struct words a, struct words b)
{
	for (size_t k = 0; k < WORDS; k++)
		a.all[k] |= b.all[k];
	return a;
}

static inline struct words words_shl(struct words a, unsigned int bits)
{
	for (size_t k = 0; k < WORDS; k++)
		a.all[k] <<= bits;
	return a;
}

static inline struct words words_shr(struct words a, unsigned int bits)
{
	for (size_t k = 0; k < WORDS; k++)
		a.all[k] >>= bits;
	return a;
}

/* --- products --------------------------------------------------------------------------------- */

static inline fast_wide words_product(uint64_t a, uint64_t b)
{
	const uint64_t mask = ((uint64_t)1 << 52) - 1;

	return fast_wide_mul(a & mask, b & mask);
}

static inline struct words words_low(struct words sum, struct words a, struct words b)
{
	for (size_t k = 0; k < WORDS; k++)
		sum.all[k] += (uint64_t)words_product(a.all[k], b.all[k]) << 12 >> 12;
	return sum;
}

static inline struct words words_high(struct words sum, struct words a, struct words b)
{
	for (size_t k = 0; k < WORDS; k++)
		sum.all[k] += (uint64_t)(words_product(a.all[k], b.all[k]) >> 52);
	return sum;
}

/* --- masks ------------------------------------------------------------------------------------ */

static inline struct words words_pick(struct words a, struct words b, uint8_t mask)
{
	for (size_t k = 0; k < WORDS; k++)
		a.all[k] = mask >> k & 1 ? b.all[k] : a.all[k];
	return a;
}

static inline uint8_t words_are_zero(struct words a)
{
	unsigned int mask = 0;

	for (size_t k = 0; k < WORDS; k++)
		mask |= (unsigned int)(a.all[k] == 0) << k;
	return (uint8_t)mask;
}

static inline uint8_t words_are_odd(struct words a)
{
	unsigned int mask = 0;

	for (size_t k = 0; k < WORDS; k++)
		mask |= (unsigned int)(a.all[k] & 1) << k;
	return (uint8_t)mask;
}

static inline struct words words_permute(struct words a, const uint64_t from[WORDS])
{
	struct words out;

	for (size_t k = 0; k < WORDS; k++)
		out.all[k] = a.all[from[k]];
	return out;
}

/* --- rows and columns ------------------------------------------------------------------------- */

static inline struct words words_load_two(const uint64_t low[4], const uint64_t high[4])
{
	struct words a;

	memcpy(a.all, low, sizeof(a.all) / 2);
	memcpy(a.all + 4, high, sizeof(a.all) / 2);
	return a;
}

static inline void words_store_two(uint64_t low[4], uint64_t high[4], struct words a)
{
	memcpy(low, a.all, sizeof(a.all) / 2);
	memcpy(high, a.all + 4, sizeof(a.all) / 2);
}

static inline struct words words_even(struct words a, struct words b)
{
	return (struct words){ { a.all[0], b.all[0], a.all[2], b.all[2], a.all[4], b.all[4], a.all[6],
		                 b.all[6] } };
}

static inline struct words words_odd(struct words a, struct words b)
{
	return (struct words){ { a.all[1], b.all[1], a.all[3], b.all[3], a.all[5], b.all[5], a.all[7],
		                 b.all[7] } };
}

static inline struct words words_even_pairs(struct words a, struct words b)
{
	return (struct words){ { a.all[0], a.all[1], a.all[4], a.all[5], b.all[0], b.all[1], b.all[4],
		                 b.all[5] } };
}

static inline struct words words_odd_pairs(struct words a, struct words b)
{
	return (struct words){ { a.all[2], a.all[3], a.all[6], a.all[7], b.all[2], b.all[3], b.all[6],
		                 b.all[7] } };
}

static inline struct words words_lower_pairs(struct words a, struct words b)
{
	return (struct words){ { a.all[0], a.all[1], b.all[0], b.all[1], a.all[2], a.all[3], b.all[2],
		                 b.all[3] } };
}

static inline struct words words_upper_pairs(struct words a, struct words b)
{
	return (struct words){ { a.all[4], a.all[5], b.all[4], b.all[5], a.all[6], a.all[7], b.all[6],
		                 b.all[7] } };
}

#endif
