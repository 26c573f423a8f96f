/*
 * fast_words_ifma.h: operations on vectors of eight 64-bit words, with AVX-512 IFMA.  They are all
 * that fast_eight.h needs from the processor.
 *
 * Invariant: fast_words_plain.h has the same functions, with the same results.
 */
#ifndef KALPIS_GROUP_FAST_WORDS_IFMA_H
#define KALPIS_GROUP_FAST_WORDS_IFMA_H

#include <immintrin.h>
#include <stdint.h>

#define WORDS_CODE __attribute__((target("avx512f,avx512dq,avx512vl,avx512ifma")))
#define WORDS_INLINE \
	inline __attribute__((target("avx512f,avx512dq,avx512vl,avx512ifma"), always_inline))

struct words {
	__m512i all;
};

static WORDS_INLINE struct words words_splat(uint64_t v)
{
	return (struct words){ _mm512_set1_epi64((long long)v) };
}

static WORDS_INLINE struct words words_load(const uint64_t from[8])
{
	return (struct words){ _mm512_loadu_si512(from) };
}

static WORDS_INLINE void words_store(uint64_t to[8], struct words a)
{
	_mm512_storeu_si512(to, a.all);
}

static WORDS_INLINE struct words words_add(struct words a, struct words b)
{
	return (struct words){ _mm512_add_epi64(a.all, b.all) };
}

static WORDS_INLINE struct words words_sub(struct words a, struct words b)
{
	return (struct words){ _mm512_sub_epi64(a.all, b.all) };
}

static WORDS_INLINE struct words words_and(struct words a, struct words b)
{
	return (struct words){ _mm512_and_si512(a.all, b.all) };
}

static WORDS_INLINE struct words words_or(struct words a, struct words b)
{
	return (struct words){ _mm512_or_si512(a.all, b.all) };
}

static WORDS_INLINE struct words words_shl(struct words a, unsigned int bits)
{
	return (struct words){ _mm512_slli_epi64(a.all, (uint8_t)bits) };
}

static WORDS_INLINE struct words words_shr(struct words a, unsigned int bits)
{
	return (struct words){ _mm512_srli_epi64(a.all, (uint8_t)bits) };
}

/* --- sum + the lower or upper 52 bits of the product of two 52-bit factors -------------------- */

static WORDS_INLINE struct words words_low(struct words sum, struct words a, struct words b)
{
	return (struct words){ _mm512_madd52lo_epu64(sum.all, a.all, b.all) };
}

static WORDS_INLINE struct words words_high(struct words sum, struct words a, struct words b)
{
	return (struct words){ _mm512_madd52hi_epu64(sum.all, a.all, b.all) };
}

/* --- masks: bit k refers to word k ------------------------------------------------------------ */

/* Selects b where the mask bit is set, and a elsewhere. */
static WORDS_INLINE struct words words_pick(struct words a, struct words b, uint8_t mask)
{
	return (struct words){ _mm512_mask_blend_epi64(mask, a.all, b.all) };
}

static WORDS_INLINE uint8_t words_are_zero(struct words a)
{
	return _mm512_testn_epi64_mask(a.all, a.all);
}

static WORDS_INLINE uint8_t words_are_odd(struct words a)
{
	return _mm512_test_epi64_mask(a.all, _mm512_set1_epi64(1));
}

/* Word k is word from[k] of a. */
static WORDS_INLINE struct words words_permute(struct words a, const uint64_t from[8])
{
	return (struct words){ _mm512_permutexvar_epi64(_mm512_loadu_si512(from), a.all) };
}

/* --- transposing eight rows of four words ----------------------------------------------------- */

/* Loads four words from each address. */
static WORDS_INLINE struct words words_load_two(const uint64_t low[4], const uint64_t high[4])
{
	__m256i first = _mm256_loadu_si256((const __m256i *)(const void *)low);
	__m256i second = _mm256_loadu_si256((const __m256i *)(const void *)high);

	return (struct words){ _mm512_inserti64x4(_mm512_castsi256_si512(first), second, 1) };
}

static WORDS_INLINE void words_store_two(uint64_t low[4], uint64_t high[4], struct words a)
{
	_mm256_storeu_si256((__m256i *)(void *)low, _mm512_castsi512_si256(a.all));
	_mm256_storeu_si256((__m256i *)(void *)high, _mm512_extracti64x4_epi64(a.all, 1));
}

/* words_even gives a0 b0 a2 b2 a4 b4 a6 b6, and words_odd gives a1 b1 a3 b3 a5 b5 a7 b7. */
static WORDS_INLINE struct words words_even(struct words a, struct words b)
{
	return (struct words){ _mm512_unpacklo_epi64(a.all, b.all) };
}

static WORDS_INLINE struct words words_odd(struct words a, struct words b)
{
	return (struct words){ _mm512_unpackhi_epi64(a.all, b.all) };
}

/* The next two functions give a0 a1 a4 a5 b0 b1 b4 b5, and a2 a3 a6 a7 b2 b3 b6 b7. */
static WORDS_INLINE struct words words_even_pairs(struct words a, struct words b)
{
	return (struct words){ _mm512_shuffle_i64x2(a.all, b.all, 0x88) };
}

static WORDS_INLINE struct words words_odd_pairs(struct words a, struct words b)
{
	return (struct words){ _mm512_shuffle_i64x2(a.all, b.all, 0xdd) };
}

/* The next two functions give a0 a1 b0 b1 a2 a3 b2 b3, and a4 a5 b4 b5 a6 a7 b6 b7. */
static WORDS_INLINE struct words words_lower_pairs(struct words a, struct words b)
{
	const __m512i from = _mm512_set_epi64(11, 10, 3, 2, 9, 8, 1, 0);

	return (struct words){ _mm512_permutex2var_epi64(a.all, from, b.all) };
}

static WORDS_INLINE struct words words_upper_pairs(struct words a, struct words b)
{
	const __m512i from = _mm512_set_epi64(15, 14, 7, 6, 13, 12, 5, 4);

	return (struct words){ _mm512_permutex2var_epi64(a.all, from, b.all) };
}

#endif
