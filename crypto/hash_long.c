/*
 * hash_long.c: the SHA-512 compression function with AVX2 and BMI2 (hash_blocks.h).  The message
 * schedule is computed in vectors, two words at a time, interleaved with the rounds.
 */
#include "crypto/hash_blocks.h"

#include "crypto/mem.h"

#if defined(__x86_64__)

#include <immintrin.h>

#define LONG __attribute__((target("avx2,bmi2")))
#define LONG_INLINE inline __attribute__((target("avx2,bmi2"), always_inline))

static const _Alignas(16) uint64_t K[80] = {
	0x428a2f98d728ae22, 0x7137449123ef65cd, 0xb5c0fbcfec4d3b2f, 0xe9b5dba58189dbbc,
	0x3956c25bf348b538, 0x59f111f1b605d019, 0x923f82a4af194f9b, 0xab1c5ed5da6d8118,
	0xd807aa98a3030242, 0x12835b0145706fbe, 0x243185be4ee4b28c, 0x550c7dc3d5ffb4e2,
	0x72be5d74f27b896f, 0x80deb1fe3b1696b1, 0x9bdc06a725c71235, 0xc19bf174cf692694,
	0xe49b69c19ef14ad2, 0xefbe4786384f25e3, 0x0fc19dc68b8cd5b5, 0x240ca1cc77ac9c65,
	0x2de92c6f592b0275, 0x4a7484aa6ea6e483, 0x5cb0a9dcbd41fbd4, 0x76f988da831153b5,
	0x983e5152ee66dfab, 0xa831c66d2db43210, 0xb00327c898fb213f, 0xbf597fc7beef0ee4,
	0xc6e00bf33da88fc2, 0xd5a79147930aa725, 0x06ca6351e003826f, 0x142929670a0e6e70,
	0x27b70a8546d22ffc, 0x2e1b21385c26c926, 0x4d2c6dfc5ac42aed, 0x53380d139d95b3df,
	0x650a73548baf63de, 0x766a0abb3c77b2a8, 0x81c2c92e47edaee6, 0x92722c851482353b,
	0xa2bfe8a14cf10364, 0xa81a664bbc423001, 0xc24b8b70d0f89791, 0xc76c51a30654be30,
	0xd192e819d6ef5218, 0xd69906245565a910, 0xf40e35855771202a, 0x106aa07032bbd1b8,
	0x19a4c116b8d2d0c8, 0x1e376c085141ab53, 0x2748774cdf8eeb99, 0x34b0bcb5e19b48a8,
	0x391c0cb3c5c95a63, 0x4ed8aa4ae3418acb, 0x5b9cca4f7763e373, 0x682e6ff3d6b2b8a3,
	0x748f82ee5defb2fc, 0x78a5636f43172f60, 0x84c87814a1f0ab72, 0x8cc702081a6439ec,
	0x90befffa23631e28, 0xa4506cebde82bde9, 0xbef9a3f7b2c67915, 0xc67178f2e372532b,
	0xca273eceea26619c, 0xd186b8c721c0c207, 0xeada7dd6cde0eb1e, 0xf57d4f7fee6ed178,
	0x06f067aa72176fba, 0x0a637dc5a2c898a6, 0x113f9804bef90dae, 0x1b710b35131c471b,
	0x28db77f523047d84, 0x32caab7b40c72493, 0x3c9ebe0a15c9bebc, 0x431d67c49c100d4c,
	0x4cc5d4becb3e42b6, 0x597f299cfc657e2a, 0x5fcb6fab3ad6faec, 0x6c44198c4a475817,
};

/* --- message schedule ------------------------------------------------------------------------ */

static LONG_INLINE __m128i rotr(__m128i v, int right)
{
	return _mm_or_si128(_mm_srli_epi64(v, right), _mm_slli_epi64(v, 64 - right));
}

static LONG_INLINE __m128i sigma0(__m128i v)
{
	return _mm_xor_si128(_mm_xor_si128(rotr(v, 1), rotr(v, 8)), _mm_srli_epi64(v, 7));
}

static LONG_INLINE __m128i sigma1(__m128i v)
{
	return _mm_xor_si128(_mm_xor_si128(rotr(v, 19), rotr(v, 61)), _mm_srli_epi64(v, 6));
}

/* Replaces w[i] with the corresponding two words of the next sixteen. */
static LONG_INLINE void next(__m128i w[8], size_t i)
{
	__m128i second = _mm_alignr_epi8(w[(i + 1) % 8], w[i], 8);
	__m128i tenth = _mm_alignr_epi8(w[(i + 5) % 8], w[(i + 4) % 8], 8);

	w[i] = _mm_add_epi64(_mm_add_epi64(w[i], sigma0(second)),
	                     _mm_add_epi64(tenth, sigma1(w[(i + 7) % 8])));
}

static LONG_INLINE __m128i load(const uint8_t *p)
{
	const __m128i big_endian = _mm_set_epi64x(0x08090a0b0c0d0e0f, 0x0001020304050607);

	return _mm_shuffle_epi8(_mm_loadu_si128((const __m128i *)(const void *)p), big_endian);
}

/* Stores two message words plus their round constants, for the rounds. */
static LONG_INLINE void store_words(uint64_t sums[16], size_t i, __m128i w, const uint64_t *k)
{
	__m128i sum = _mm_add_epi64(w, _mm_load_si128((const __m128i *)(const void *)(k + 2 * i)));

	_mm_store_si128((__m128i *)(void *)(sums + 2 * i), sum);
}

/* --- the rounds ------------------------------------------------------------------------------ */

static LONG_INLINE uint64_t rotr64(uint64_t v, int bits)
{
	return v >> bits | v << (64 - bits);
}

/* Round i of eight.  The state is not shifted; instead the roles a..h rotate through s. */
static LONG_INLINE void one_round(uint64_t s[8], size_t i, uint64_t sum)
{
	const uint64_t a = s[(8 - i) % 8], b = s[(9 - i) % 8], c = s[(10 - i) % 8];
	const uint64_t e = s[(12 - i) % 8], f = s[(13 - i) % 8], g = s[(14 - i) % 8];
	uint64_t *d = &s[(11 - i) % 8], *h = &s[(15 - i) % 8];

	*h += sum + (g ^ (e & (f ^ g))) + (rotr64(e, 14) ^ rotr64(e, 18) ^ rotr64(e, 41));
	*d += *h;
	*h += (((a ^ b) & (b ^ c)) ^ b) + (rotr64(a, 28) ^ rotr64(a, 34) ^ rotr64(a, 39));
}

static LONG_INLINE void two_rounds(uint64_t s[8], size_t i, const uint64_t sums[16])
{
	one_round(s, 2 * i % 8, sums[2 * i]);
	one_round(s, (2 * i + 1) % 8, sums[2 * i + 1]);
}

static LONG_INLINE void compress(uint64_t state[static 8], const uint8_t *p, uint64_t sums[16])
{
	uint64_t s[8];
	__m128i w[8];

	for (size_t i = 0; i < 8; i++) {
		s[i] = state[i];
		w[i] = load(p + 16 * i);
		store_words(sums, i, w[i], K);
	}
	for (const uint64_t *k = K + 16; k < K + 80; k += 16) {
#pragma GCC unroll 8
		for (size_t i = 0; i < 8; i++) {
			two_rounds(s, i, sums);
			next(w, i);
			store_words(sums, i, w[i], k);
		}
	}
#pragma GCC unroll 8
	for (size_t i = 0; i < 8; i++)
		two_rounds(s, i, sums);
	for (size_t i = 0; i < 8; i++)
		state[i] += s[i];
}

static LONG void compress_all(uint64_t state[static 8], const uint8_t *p, size_t blocks)
{
	_Alignas(16) uint64_t sums[16];

	for (; blocks > 0; blocks--, p += 128)
		compress(state, p, sums);
	mem_wipe(sums, sizeof(sums));   /* the message may be a secret key */
}

hash512_blocks *hash512_blocks_for_cpu(void)
{
	return __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi2") ? compress_all : NULL;
}

#else

hash512_blocks *hash512_blocks_for_cpu(void)
{
	return NULL;
}

#endif
