/*
 * fast_eight_windows.h: the bucket method (fast.h) on eight adjacent windows in parallel, one per
 * lane.  Each window has its own buckets, so two lanes never update the same bucket.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_WINDOWS_H
#define KALPIS_GROUP_FAST_EIGHT_WINDOWS_H

#include "crypto/group/fast/fast_eight_points.h"

/* Buckets are prefetched this many terms ahead, because they do not fit in the fastest cache. */
enum { EIGHT_AHEAD = 4 };

/* A term's bucket in each window, and the windows in which it is subtracted. */
struct eight_picks {
	struct eight_row *bucket[EIGHT];
	uint8_t is_negative;   /* bit k: window k */
	bool is_any;           /* false: all digits are 0, and `bucket` is not set */
};

/* The number of buckets per window, for the digits 0..2^(bits - 1).  Bucket 0 is written but never
 * read. */
static inline size_t eight_bucket_count(const struct fast_windows *w)
{
	return ((size_t)1 << (w->bits - 1)) + 1;
}

/* --- filling the buckets ---------------------------------------------------------------------- */

/* Broadcasts `one`, or `other` in the lanes whose mask bit is set. */
static WORDS_INLINE struct words eight_limb(uint64_t one, uint64_t other, uint8_t mask)
{
	return words_pick(words_splat(one), words_splat(other), mask);
}

static WORDS_INLINE void eight_spread(struct eight *out, const struct fast_number *one,
                                      const struct fast_number *other, uint8_t mask)
{
	out->limb[0] = eight_limb(one->limb[0], other->limb[0], mask);
	out->limb[1] = eight_limb(one->limb[1], other->limb[1], mask);
	out->limb[2] = eight_limb(one->limb[2], other->limb[2], mask);
	out->limb[3] = eight_limb(one->limb[3], other->limb[3], mask);
	out->limb[4] = eight_limb(one->limb[4], other->limb[4], mask);
}

static WORDS_CODE inline void eight_add_term(const struct eight_picks *to,
                                             const struct fast_term *term)
{
	const struct fast_number *n = term->point.number;
	struct eight_niels niels;
	struct eight_points p;

	/* Negating a point swaps y - x and y + x. */
	eight_spread(&niels.minus, &n[0], &n[1], to->is_negative);
	eight_spread(&niels.plus, &n[1], &n[0], to->is_negative);
	eight_splat(&niels.t, &n[2]);
	eight_load_points(&p, to->bucket);
	eight_add_niels(&p, &niels, to->is_negative);
	eight_store_points(to->bucket, &p);
}

/* Picks the buckets of four windows, whose digits fit into one word. */
static inline void eight_pick_half(struct eight_picks *out, const struct fast_windows *w,
                                   uint64_t digits, size_t from)
{
	struct eight_row *const buckets = w->buckets;

	for (size_t k = from; k < from + EIGHT / 2; k++) {
		int32_t digit = fast_digit(digits, w->bits);
		size_t size = (size_t)(digit < 0 ? -digit : digit);

		out->is_negative |= (uint8_t)((digit < 0) << k);
		out->bucket[k] = &buckets[k * eight_bucket_count(w) + size];
		__builtin_prefetch(&out->bucket[k]->limb[0]);
		__builtin_prefetch(&out->bucket[k]->limb[2]);
		__builtin_prefetch(&out->bucket[k]->limb[4]);
		digits >>= w->bits;
	}
}

static inline void eight_pick_buckets(struct eight_picks *out, const struct fast_windows *w,
                                      size_t first, size_t i)
{
	uint64_t low = 0, high = 0;

	if (i < w->len) {
		low = fast_digits(&w->terms[i], first, w->bits, EIGHT / 2);
		high = fast_digits(&w->terms[i], first + EIGHT / 2, w->bits, EIGHT / 2);
	}
	out->is_any = (low | high) != 0;
	out->is_negative = 0;
	if (!out->is_any)
		return;
	eight_pick_half(out, w, low, 0);
	eight_pick_half(out, w, high, EIGHT / 2);
}

static WORDS_CODE inline void eight_fill(const struct fast_windows *w, size_t first)
{
	const struct eight_row zero = { .limb[0] = { 1, 1, 1, 0 } };
	struct eight_row *const buckets = w->buckets;
	struct eight_picks picks[EIGHT_AHEAD];

	for (size_t b = 0; b < EIGHT * eight_bucket_count(w); b++)
		buckets[b] = zero;
	for (size_t i = 0; i < EIGHT_AHEAD; i++)
		eight_pick_buckets(&picks[i], w, first, i);
	for (size_t i = 0; i < w->len; i++) {
		struct eight_picks *next = &picks[i % EIGHT_AHEAD];

		if (next->is_any)
			eight_add_term(next, &w->terms[i]);
		eight_pick_buckets(next, w, first, i + EIGHT_AHEAD);
	}
}

/* --- adding the buckets ----------------------------------------------------------------------- */

/* Computes 1 * buckets[1] + 2 * buckets[2] + ... for each window, with two running sums. */
static WORDS_CODE void eight_windows(struct fast_point sums[FAST_WINDOWS],
                                     const struct fast_windows *w, size_t first)
{
	const size_t count = eight_bucket_count(w);
	struct eight_row *const buckets = w->buckets;
	struct eight_points running, next, sum;

	eight_fill(w, first);
	eight_identities(&running);
	eight_identities(&sum);
	for (size_t b = count - 1; b > 0; b--) {
		struct eight_row *from[EIGHT];

		for (size_t k = 0; k < EIGHT; k++)
			from[k] = &buckets[k * count + b];
		eight_load_points(&next, from);
		eight_add_points(&running, &next);
		eight_add_points(&sum, &running);
	}
	eight_export(sums, &sum);
}

/* Stores a term's point.  Multiplying each coordinate by 1 propagates its carries. */
static void eight_prepare(struct fast_term *out, const struct fast_number niels[3])
{
	for (size_t i = 0; i < 3; i++)
		fast_mul_small(&out->point.number[i], &niels[i], 1);
}

#endif
