/*
 * fast_select.h: writes a secret scalar as signed digits, and selects a digit's multiple of a point
 * from a table (fast_lanes.h).
 *
 * Constant time: every lookup reads all multiples, and keeps one by a mask.
 */
#ifndef KALPIS_GROUP_FAST_SELECT_H
#define KALPIS_GROUP_FAST_SELECT_H

#include "crypto/group/fast/fast_lanes.h"

enum { SELECT_BITS = 4, SELECT_DIGITS = 64, SELECT_MULTIPLES = 8 };

/* One digit for each lane, as masks. */
struct selection {
	__m256d has_magnitude[SELECT_MULTIPLES];   /* for the magnitudes 1..8 */
	__m256d is_negative;
};

/* Recodes k < 2^255 into digits in -7..8, so that k = the sum of out[i] * 16^i. */
static inline void select_recode(int8_t out[SELECT_DIGITS], const uint64_t k[4])
{
	int carry = 0;

	for (size_t i = 0; i < SELECT_DIGITS; i++) {
		int d = (int)(k[i / 16] >> (SELECT_BITS * (i % 16)) & 15) + carry;

		carry = (d + 7) >> SELECT_BITS;   /* a digit of 9 or more becomes d - 16 */
		out[i] = (int8_t)(d - carry * 16);
	}
}

/* Lane k gets digits[k * stride]. */
static LANES_INLINE void select_digits(struct selection *out, const int8_t *digits, size_t stride)
{
	__m256i digit = _mm256_set_epi64x(digits[3 * stride], digits[2 * stride], digits[stride],
	                                  digits[0]);
	__m256i is_negative = _mm256_cmpgt_epi64(_mm256_setzero_si256(), digit);
	__m256i magnitude = _mm256_sub_epi64(_mm256_xor_si256(digit, is_negative), is_negative);

	for (size_t i = 0; i < SELECT_MULTIPLES; i++)
		out->has_magnitude[i] =
			_mm256_castsi256_pd(_mm256_cmpeq_epi64(magnitude, lanes_all(i + 1)));
	out->is_negative = _mm256_castsi256_pd(is_negative);
}

/* Selects one coordinate: of[m - 1] for a digit of magnitude m, and of_identity for the digit 0. */
static LANES_INLINE void select_coordinate(struct lanes *out, const struct selection *s,
                                           const struct lanes of[SELECT_MULTIPLES],
                                           double of_identity)
{
	struct lanes kept = { 0 };

	kept.limb[0] = _mm256_set1_pd(of_identity);
	for (size_t i = 0; i < SELECT_MULTIPLES; i++)
		lanes_pick(&kept, &kept, &of[i], s->has_magnitude[i]);
	*out = kept;
}

#endif
