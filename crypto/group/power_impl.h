/*
 * power_impl.h: private declarations shared by the two implementations of multi-exponentiation,
 * power.c and power_quad.c (AVX2).
 *
 * Invariant: both implementations give the same results.  power_sums_var chooses between them.
 */
#ifndef KALPIS_GROUP_POWER_IMPL_H
#define KALPIS_GROUP_POWER_IMPL_H

#include "crypto/group/power.h"
#include "crypto/group/quad.h"

enum {
	POWER_TEETH = 8,                           /* rows of the comb: scalar bits per lookup */
	POWER_BLOCK_LEN = (1 << POWER_TEETH) - 1   /* entry 0, the identity, is not stored */
};

/*
 * The shape of a fixed-base comb table.  The scalar's bits are arranged in POWER_TEETH rows of
 * row_len bits, and the columns are divided into blocks of block_len.  Entry i of block b is the
 * sum, over the set bits j of i, of 2^(j * row_len + b * block_len) * base.
 */
struct power_comb {
	size_t row_len;
	size_t block_len;
	size_t blocks;
};

struct power_comb power_comb_of(const struct group *g);

static inline const uint64_t *power_words(const struct scalar *k)   /* k as 64-bit words */
{
	return (const uint64_t *)(const void *)k->opaque;
}

static inline uint32_t power_bit(const uint64_t *words, size_t bits, size_t pos)
{
	return pos < bits ? (uint32_t)(words[pos / 64] >> pos % 64 & 1) : 0;
}

/* The table entry for column r of block b, counted from 1; 0 means the identity. */
size_t power_comb_index(const struct group *g, const struct power_comb *c, const struct scalar *k,
                        size_t b, size_t r);

void power_quad_table(const struct quad_prime *prime, const struct group *g,
                      struct quad_number *table, const struct element *base);
void power_quad_sums(const struct quad_prime *prime, const struct group *g,
                     struct power_base *bases, size_t bases_len, struct power_sum *sums,
                     size_t sums_len);

#endif
