/*
 * fast_windows_avx2.c: the bucket method (fast.h) on four adjacent windows in parallel, one per
 * lane.  Each window has its own buckets, so two lanes never update the same bucket.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_gather.h"

#include <string.h>

/* Buckets are prefetched this many terms ahead, because they do not fit in the fastest cache. */
enum { AHEAD = 4 };

/* A term's bucket in each window, and the windows in which it is subtracted. */
struct picks {
	struct four_row *bucket[LANES];
	__m256i is_negative;
	bool is_any;
};

/* --- adding a term ---------------------------------------------------------------------------- */

/* Broadcasts *one, or *other in the lanes whose mask is set. */
static LANES_INLINE __m256d limb_of(const double *one, const double *other, __m256i mask)
{
	return _mm256_blendv_pd(_mm256_broadcast_sd(one), _mm256_broadcast_sd(other),
	                        _mm256_castsi256_pd(mask));
}

static LANES_INLINE void pick_number(struct lanes *out, const double one[5], const double other[5],
                                     __m256i mask)
{
	out->limb[0] = limb_of(&one[0], &other[0], mask);
	out->limb[1] = limb_of(&one[1], &other[1], mask);
	out->limb[2] = limb_of(&one[2], &other[2], mask);
	out->limb[3] = limb_of(&one[3], &other[3], mask);
	out->limb[4] = limb_of(&one[4], &other[4], mask);
}

/* Broadcasts *a, negated in the lanes whose mask is set. */
static LANES_INLINE __m256d signed_limb(const double *a, __m256i mask)
{
	const __m256d sign = _mm256_and_pd(_mm256_castsi256_pd(mask), _mm256_set1_pd(-0.0));

	return _mm256_xor_pd(_mm256_broadcast_sd(a), sign);
}

static LANES_INLINE void signed_number(struct lanes *out, const double a[5], __m256i mask)
{
	out->limb[0] = signed_limb(&a[0], mask);
	out->limb[1] = signed_limb(&a[1], mask);
	out->limb[2] = signed_limb(&a[2], mask);
	out->limb[3] = signed_limb(&a[3], mask);
	out->limb[4] = signed_limb(&a[4], mask);
}

static LANES_CODE void add_term(const struct picks *to, const struct fast_term *term)
{
	struct four_niels niels;
	struct four_points p;

	pick_number(&niels.minus, term->point.limb[0], term->point.limb[1], to->is_negative);
	pick_number(&niels.plus, term->point.limb[1], term->point.limb[0], to->is_negative);
	signed_number(&niels.t, term->point.limb[2], to->is_negative);
	four_load(&p, to->bucket);
	four_add_niels(&p, &niels);
	four_store(to->bucket, &p);
}

/* --- a window in each lane -------------------------------------------------------------------- */

/* The constants with which each lane extracts its digit. */
struct cutter {
	const struct fast_windows *w;
	struct four_row *buckets;
	size_t first;
	__m256i place;        /* the digit's bit offset */
	__m256i mask;         /* covers a digit and the bit below it */
	__m256i stride;       /* index of the lane's first bucket */
	__m128i bits;
};

static LANES_CODE struct cutter cutter_of(const struct fast_windows *w, size_t first)
{
	const long long bits = (long long)w->bits, stride = (1LL << (bits - 1)) + 1;

	return (struct cutter){
		.w = w, .buckets = w->buckets, .first = first,
		.place = _mm256_set_epi64x(3 * bits, 2 * bits, bits, 0),
		.mask = lanes_all(((uint64_t)2 << bits) - 1),
		.stride = _mm256_set_epi64x(3 * stride, 2 * stride, stride, 0),
		.bits = _mm_cvtsi64_si128(bits),
	};
}

/* Computes the digits as fast_digit does, and picks their buckets.  Bucket 0 is written but never
 * read. */
static LANES_INLINE void pick(struct picks *out, const struct cutter *c, size_t i)
{
	uint64_t digits = i < c->w->len ?
	                  fast_digits(&c->w->terms[i], c->first, c->w->bits, LANES) : 0;
	uint64_t at[LANES];
	__m256i v, top, digit, negative;

	out->is_any = digits != 0;
	if (!out->is_any)
		return;
	v = _mm256_and_si256(_mm256_srlv_epi64(lanes_all(digits), c->place), c->mask);
	top = _mm256_sll_epi64(_mm256_srl_epi64(v, c->bits), c->bits);
	digit = _mm256_sub_epi64(_mm256_srli_epi64(_mm256_add_epi64(v, lanes_all(1)), 1), top);
	negative = _mm256_cmpgt_epi64(_mm256_setzero_si256(), digit);
	digit = _mm256_sub_epi64(_mm256_xor_si256(digit, negative), negative);
	_mm256_storeu_si256((__m256i *)(void *)at, _mm256_add_epi64(digit, c->stride));
	out->is_negative = negative;
	for (size_t k = 0; k < LANES; k++) {
		out->bucket[k] = &c->buckets[at[k]];
		__builtin_prefetch(&out->bucket[k]->limb[0]);
		__builtin_prefetch(&out->bucket[k]->limb[2]);
		__builtin_prefetch(&out->bucket[k]->limb[4]);
	}
}

static LANES_CODE void fill(const struct fast_windows *w, size_t first, struct four_row *buckets)
{
	const size_t stride = ((size_t)1 << (w->bits - 1)) + 1;
	const struct cutter cutter = cutter_of(w, first);
	struct picks picks[AHEAD];

	memset(buckets, 0, LANES * stride * sizeof(*buckets));
	for (size_t b = 0; b < LANES * stride; b++)
		buckets[b].limb[0][1] = buckets[b].limb[0][2] = 1;   /* y = z = 1 */
	for (size_t i = 0; i < AHEAD; i++)
		pick(&picks[i], &cutter, i);
	for (size_t i = 0; i < w->len; i++) {
		if (picks[i % AHEAD].is_any)
			add_term(&picks[i % AHEAD], &w->terms[i]);
		pick(&picks[i % AHEAD], &cutter, i + AHEAD);
	}
}

/* Computes 1 * buckets[1] + 2 * buckets[2] + ... for each window, with two running sums. */
static LANES_CODE void add_up(struct four_points *sum, const struct fast_windows *w,
                              struct four_row *buckets)
{
	const size_t count = (size_t)1 << (w->bits - 1);
	struct four_points running, next;

	four_identities(&running);
	four_identities(sum);
	for (size_t b = count; b > 0; b--) {
		struct four_row *const from[LANES] = {
			&buckets[b], &buckets[count + 1 + b], &buckets[2 * (count + 1) + b],
			&buckets[3 * (count + 1) + b],
		};

		four_load(&next, from);
		four_add(&running, &next);
		four_add(sum, &running);
	}
}

static LANES_CODE void windows(struct fast_point sums[FAST_WINDOWS], const struct fast_windows *w,
                               size_t first)
{
	struct four_points sum;

	fill(w, first, w->buckets);
	add_up(&sum, w, w->buckets);
	four_export(sums, &sum);
}

/* Converts to signed limbs of size 1 (fast_lanes.h). */
static LANES_CODE void prepare(struct fast_term *out, const struct fast_number niels[3])
{
	const struct fast_number numbers[LANES] = { niels[0], niels[1], niels[2] };
	struct lanes balanced;
	double limb[LANES];

	lanes_load(&balanced, numbers);
	for (size_t i = 0; i < 5; i++) {
		_mm256_storeu_pd(limb, balanced.limb[i]);
		out->point.limb[0][i] = limb[0];
		out->point.limb[1][i] = limb[1];
		out->point.limb[2][i] = limb[2];
	}
}

static const struct fast_backend avx2 = {
	.name = "avx2",
	.lanes = LANES,
	.terms_min = 6,
	.read = fast_read_avx2,
	.prepare = prepare,
	.windows = windows,
	.few = fast_few_avx2,
	.few_max = 90,
	.comb_make = fast_comb_make_avx2,
	.comb_mul = fast_comb_mul_avx2,
	.secret_sums = fast_secret_sums_avx2,
};

const struct fast_backend *fast_avx2(void)
{
	return __builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma") ? &avx2 : NULL;
}

#else

const struct fast_backend *fast_avx2(void)
{
	return NULL;
}

#endif
