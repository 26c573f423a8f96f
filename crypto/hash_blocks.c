/*
 * hash_blocks.c: the SHA-256 compression function with the x86 SHA extensions, or else with AVX2
 * and BMI2.  The extensions hold the state's eight words in two vectors, (a, b, e, f) and
 * (c, d, g, h), and do two rounds at a time.
 */
#include "crypto/hash_blocks.h"

#if defined(__x86_64__)

#include <cpuid.h>
#include <immintrin.h>
#include <stdbool.h>
#include <string.h>

#define SHA __attribute__((target("sha,sse4.1,ssse3")))
#define SHA_INLINE inline __attribute__((target("sha,sse4.1,ssse3"), always_inline))
#define BMI __attribute__((target("avx2,bmi2")))
#define BMI_INLINE inline __attribute__((target("avx2,bmi2"), always_inline))

struct words {
	__m128i abef;
	__m128i cdgh;
};

static const _Alignas(16) uint32_t K[64] = {
	0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
	0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
	0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
	0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
	0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
	0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
	0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
	0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
};

/* Four rounds, with the message words w and the four constants at k. */
static SHA_INLINE void rounds(struct words *s, __m128i w, const uint32_t *k)
{
	__m128i sum = _mm_add_epi32(w, _mm_load_si128((const __m128i *)(const void *)k));

	s->cdgh = _mm_sha256rnds2_epu32(s->cdgh, s->abef, sum);
	s->abef = _mm_sha256rnds2_epu32(s->abef, s->cdgh, _mm_shuffle_epi32(sum, 0x0e));
}

/* Message schedule: computes the next four words from the previous sixteen. */
static SHA_INLINE __m128i next(__m128i a, __m128i b, __m128i c, __m128i d)
{
	__m128i sum = _mm_add_epi32(_mm_sha256msg1_epu32(a, b), _mm_alignr_epi8(d, c, 4));

	return _mm_sha256msg2_epu32(sum, d);
}

static inline __attribute__((target("ssse3"), always_inline)) __m128i load(const uint8_t *p)
{
	const __m128i big_endian = _mm_set_epi64x(0x0c0d0e0f08090a0b, 0x0405060700010203);

	return _mm_shuffle_epi8(_mm_loadu_si128((const __m128i *)(const void *)p), big_endian);
}

static SHA_INLINE void compress(struct words *s, const uint8_t *p)
{
	const struct words before = *s;
	__m128i w0 = load(p), w1 = load(p + 16), w2 = load(p + 32), w3 = load(p + 48);

	rounds(s, w0, K);
	rounds(s, w1, K + 4);
	rounds(s, w2, K + 8);
	rounds(s, w3, K + 12);
	for (size_t i = 16; i < 64; i += 16) {
		w0 = next(w0, w1, w2, w3);
		rounds(s, w0, K + i);
		w1 = next(w1, w2, w3, w0);
		rounds(s, w1, K + i + 4);
		w2 = next(w2, w3, w0, w1);
		rounds(s, w2, K + i + 8);
		w3 = next(w3, w0, w1, w2);
		rounds(s, w3, K + i + 12);
	}
	s->abef = _mm_add_epi32(s->abef, before.abef);
	s->cdgh = _mm_add_epi32(s->cdgh, before.cdgh);
}

static SHA void compress_all(uint32_t state[static 8], const uint8_t *p, size_t blocks)
{
	__m128i *out = (__m128i *)(void *)state;
	__m128i cdab = _mm_shuffle_epi32(_mm_loadu_si128(out), 0xb1);
	__m128i efgh = _mm_shuffle_epi32(_mm_loadu_si128(out + 1), 0x1b);
	struct words s = { _mm_alignr_epi8(cdab, efgh, 8), _mm_blend_epi16(efgh, cdab, 0xf0) };

	for (; blocks > 0; blocks--, p += 64)
		compress(&s, p);
	cdab = _mm_shuffle_epi32(s.abef, 0x1b);        /* f e b a, lowest first */
	efgh = _mm_shuffle_epi32(s.cdgh, 0xb1);
	_mm_storeu_si128(out, _mm_blend_epi16(cdab, efgh, 0xf0));
	_mm_storeu_si128(out + 1, _mm_alignr_epi8(efgh, cdab, 8));
}

/* --- without the SHA extensions: a vectorised schedule beside scalar rounds ------------------- */

typedef uint32_t four_words __attribute__((vector_size(16)));

static BMI_INLINE __m128i sigma(__m128i words, int first, int second, int shift)
{
	const four_words v = (four_words)words;

	return (__m128i)((v >> first | v << (32 - first)) ^ (v >> second | v << (32 - second)) ^
	                 v >> shift);
}

/* Like next.  The last two words depend on the first two, and sigma of zero is zero. */
static BMI_INLINE __m128i next_bmi(__m128i a, __m128i b, __m128i c, __m128i d)
{
	__m128i sum = _mm_add_epi32(a, _mm_alignr_epi8(d, c, 4));

	sum = _mm_add_epi32(sum, sigma(_mm_alignr_epi8(b, a, 4), 7, 18, 3));
	sum = _mm_add_epi32(sum, sigma(_mm_srli_si128(d, 8), 17, 19, 10));
	return _mm_add_epi32(sum, sigma(_mm_slli_si128(sum, 8), 17, 19, 10));
}

static BMI_INLINE uint32_t rotr(uint32_t v, int bits)
{
	return v >> bits | v << (32 - bits);
}

/* Round i of eight.  The state is not shifted; instead the roles a..h rotate through s. */
static BMI_INLINE void one_round(uint32_t s[8], size_t i, uint32_t sum)
{
	const uint32_t a = s[(8 - i) % 8], b = s[(9 - i) % 8], c = s[(10 - i) % 8];
	const uint32_t e = s[(12 - i) % 8], f = s[(13 - i) % 8], g = s[(14 - i) % 8];
	uint32_t *d = &s[(11 - i) % 8], *h = &s[(15 - i) % 8];

	*h += sum + (g ^ (e & (f ^ g))) + (rotr(e, 6) ^ rotr(e, 11) ^ rotr(e, 25));
	*d += *h;
	*h += (((a ^ b) & (b ^ c)) ^ b) + (rotr(a, 2) ^ rotr(a, 13) ^ rotr(a, 22));
}

static BMI void compress_bmi(uint32_t state[static 8], const uint8_t *p, size_t blocks)
{
	_Alignas(16) volatile uint32_t sums[4];   /* extracting them from a register is slower */

	for (; blocks > 0; blocks--, p += 64) {
		__m128i w[4] = { load(p), load(p + 16), load(p + 32), load(p + 48) };
		uint32_t s[8];

		memcpy(s, state, sizeof(s));
#pragma GCC unroll 16
		for (size_t i = 0; i < 16; i++) {
			*(volatile __m128i *)(volatile void *)sums =
				_mm_add_epi32(w[i % 4], _mm_load_si128((const __m128i *)(const void *)(K + 4 * i)));
			if (i < 12)
				w[i % 4] = next_bmi(w[i % 4], w[(i + 1) % 4], w[(i + 2) % 4], w[(i + 3) % 4]);
#pragma GCC unroll 4
			for (size_t k = 0; k < 4; k++)
				one_round(s, (4 * i + k) % 8, sums[k]);
		}
#pragma GCC unroll 8
		for (size_t i = 0; i < 8; i++)
			state[i] += s[i];
	}
	*(volatile __m128i *)(volatile void *)sums = _mm_setzero_si128();   /* it may be secret */
}

hash_blocks *hash_blocks_for_cpu(void)
{
	unsigned int a, b, c, d;
	bool has_sse = __builtin_cpu_supports("ssse3") && __builtin_cpu_supports("sse4.1");

	if (has_sse && __get_cpuid_count(7, 0, &a, &b, &c, &d) != 0 && (b & bit_SHA) != 0)
		return compress_all;
	return __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi2") ? compress_bmi : NULL;
}

#else

hash_blocks *hash_blocks_for_cpu(void)
{
	return NULL;
}

#endif
