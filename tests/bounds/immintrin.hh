/*
 * immintrin.hh: models of the SIMD intrinsics that crypto/group/ uses, in the interval arithmetic
 * of bounds.hh. A mask's value is unknown, so a selection covers both of its inputs.
 */
#ifndef KALPIS_TESTS_BOUNDS_IMMINTRIN_H
#define KALPIS_TESTS_BOUNDS_IMMINTRIN_H

#include "tests/bounds/bounds.hh"

template<int LEN> struct vector_of {
	int at[LEN];               /* each lane's handle, in memory order */
};
typedef vector_of<4> __m256d, __m256i;
typedef vector_of<2> __m128i, __m128d;

enum { MASK = -1, SIGN = -2 };  /* special handles: 0 or all ones; 0 or only the sign bit */

template<int LEN, class F> static inline vector_of<LEN> each(F f)
{
	vector_of<LEN> v;

	for (int i = 0; i < LEN; i++)
		v.at[i] = f(i);
	return v;
}
#define EACH(LEN, what) each<LEN>([&](int i) { return what; })

static inline int both_or_mask(int a, int b, int (*f)(int, int))
{
	return a == MASK || b == MASK ? (a == SIGN || b == SIGN ? SIGN : MASK) : f(a, b);
}
static inline int plain_or(int a, int b) { return int_or(a, b, false); }
static inline int plain_xor(int a, int b) { return int_or(a, b, true); }
static inline int and_mask(int a, int b)
{
	if (a == MASK && b >= 0)
		return either(b, 0);
	return b == MASK && a >= 0 ? either(a, 0) : both_or_mask(a, b, int_and);
}
/* The instruction ignores the upper 32 bits, so they must be zero. */
static inline int mul_32(int a, int b)
{
	if (bounds_of(a).hi >= bounds_power(32) || bounds_of(b).hi >= bounds_power(32))
		bounds_fail("a factor may exceed 32 bits");
	return int_mul(a, b);
}
static inline int minus_real(int a) { return real_add(0, a, -1); }

#define REAL(v) bounded_double(v).handle
#define WORD(v) bounded(v).handle

/* --- doubles --- */
static inline __m256d _mm256_set1_pd(bounded_double a)
{
	return EACH(4, a.handle);
}
static inline __m256d bounds_sign() { return EACH(4, SIGN); }
static inline __m256d _mm256_setzero_pd() { return EACH(4, 0); }
static inline __m256d _mm256_add_pd(__m256d a, __m256d b)
{
	return EACH(4, real_add(a.at[i], b.at[i], 1));
}
static inline __m256d _mm256_sub_pd(__m256d a, __m256d b)
{
	return EACH(4, real_add(a.at[i], b.at[i], -1));
}
static inline __m256d _mm256_fmadd_pd(__m256d a, __m256d b, __m256d c)
{
	return EACH(4, real_fma(a.at[i], b.at[i], c.at[i]));
}
static inline __m256d _mm256_blendv_pd(__m256d a, __m256d b, __m256d)
{
	return EACH(4, either(a.at[i], b.at[i]));
}
static inline __m256d _mm256_xor_pd(__m256d a, __m256d b)
{
	return EACH(4, b.at[i] == SIGN ? either(a.at[i], minus_real(a.at[i])) : MASK);
}
static inline __m256d _mm256_and_pd(__m256d a, __m256d b)
{
	return EACH(4, a.at[i] == SIGN || b.at[i] == SIGN ? SIGN : MASK);
}
static inline __m256d _mm256_or_pd(__m256d, __m256d) { return EACH(4, MASK); }
static inline __m256d _mm256_andnot_pd(__m256d, __m256d) { return EACH(4, MASK); }
static inline int _mm256_movemask_pd(__m256d) { return 15; }
static inline __m256d _mm256_loadu_pd(const bounded_double *p) { return EACH(4, p[i].handle); }
static inline void _mm256_storeu_pd(bounded_double *p, __m256d a) { memcpy(p, a.at, sizeof(a.at)); }
static inline __m256d _mm256_broadcast_sd(const bounded_double *p) { return EACH(4, p->handle); }
static inline __m256d _mm256_unpacklo_pd(__m256d a, __m256d b)
{
	return { { a.at[0], b.at[0], a.at[2], b.at[2] } };
}
static inline __m256d _mm256_unpackhi_pd(__m256d a, __m256d b)
{
	return { { a.at[1], b.at[1], a.at[3], b.at[3] } };
}
static inline __m256d _mm256_permute2f128_pd(__m256d a, __m256d b, int how)
{
	return how == 0x20 ? __m256d{ { a.at[0], a.at[1], b.at[0], b.at[1] } } :
	                     __m256d{ { a.at[2], a.at[3], b.at[2], b.at[3] } };
}
static inline __m256i _mm256_castpd_si256(__m256d a) { return a; }
static inline __m256d _mm256_castsi256_pd(__m256i a) { return a; }

/* --- integers --- */
static inline __m256i _mm256_set1_epi64x(bounded a) { return EACH(4, a.handle); }
static inline __m256i _mm256_set_epi64x(bounded d, bounded c, bounded b, bounded a)
{
	return { { a.handle, b.handle, c.handle, d.handle } };
}
static inline __m256i _mm256_setzero_si256() { return EACH(4, 0); }
static inline __m256i _mm256_add_epi64(__m256i a, __m256i b)
{
	return EACH(4, int_add(a.at[i], b.at[i], 1));
}
static inline __m256i _mm256_sub_epi64(__m256i a, __m256i b)
{
	return EACH(4, (a.at[i] == 0 || a.at[i] == MASK) && b.at[i] == MASK ?
	               MASK : int_add(a.at[i], b.at[i], -1));
}
static inline __m256i _mm256_slli_epi64(__m256i a, int n)
{
	return EACH(4, int_mul(a.at[i], bounds_constant(bounds_power(n), false)));
}
static inline __m256i _mm256_srli_epi64(__m256i a, int n)
{
	return EACH(4, int_right(a.at[i], (unsigned int)n));
}
static inline __m256i _mm256_and_si256(__m256i a, __m256i b)
{
	return EACH(4, and_mask(a.at[i], b.at[i]));
}
static inline __m256i _mm256_or_si256(__m256i a, __m256i b)
{
	return EACH(4, both_or_mask(a.at[i], b.at[i], plain_or));
}
static inline __m256i _mm256_mul_epu32(__m256i a, __m256i b)
{
	return EACH(4, mul_32(a.at[i], b.at[i]));
}
static inline __m256i _mm256_cmpeq_epi64(__m256i, __m256i) { return EACH(4, MASK); }
static inline __m256i _mm256_cmpgt_epi64(__m256i, __m256i) { return EACH(4, MASK); }
static inline __m256i _mm256_xor_si256(__m256i, __m256i) { return EACH(4, MASK); }
static inline __m256i _mm256_loadu_si256(const __m256i *p) { return *p; }
static inline void _mm256_storeu_si256(__m256i *p, __m256i a) { *p = a; }

/* --- SSE2 --- */
static inline __m128i _mm_set1_epi64x(bounded a) { return EACH(2, a.handle); }
static inline __m128i _mm_set_epi64x(bounded b, bounded a) { return { { a.handle, b.handle } }; }
static inline __m128i _mm_setzero_si128() { return EACH(2, 0); }
static inline __m128i _mm_add_epi64(__m128i a, __m128i b)
{
	return EACH(2, int_add(a.at[i], b.at[i], 1));
}
static inline __m128i _mm_sub_epi64(__m128i a, __m128i b)
{
	return EACH(2, int_add(a.at[i], b.at[i], -1));
}
static inline __m128i _mm_slli_epi64(__m128i a, int n)
{
	return EACH(2, int_mul(a.at[i], bounds_constant(bounds_power(n), false)));
}
static inline __m128i _mm_srli_epi64(__m128i a, int n)
{
	return EACH(2, int_right(a.at[i], (unsigned int)n));
}
static inline __m128i _mm_and_si128(__m128i a, __m128i b)
{
	return EACH(2, int_and(a.at[i], b.at[i]));
}
static inline __m128i _mm_xor_si128(__m128i a, __m128i b)
{
	return EACH(2, plain_xor(a.at[i], b.at[i]));
}
static inline __m128i _mm_mul_epu32(__m128i a, __m128i b)
{
	return EACH(2, mul_32(a.at[i], b.at[i]));
}
static inline __m128d _mm_castsi128_pd(__m128i a) { return a; }
static inline __m128d _mm_unpackhi_pd(__m128d a, __m128d b) { return { { a.at[1], b.at[1] } }; }
static inline bounded_double _mm_cvtsd_f64(__m128d a) { return bounded_double::of(a.at[0]); }
static inline void _mm_storel_epi64(__m128i *p, __m128i a) { memcpy(p, a.at, sizeof(int)); }

#endif
