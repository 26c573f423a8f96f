/*
 * quad_ifma.c: the Montgomery multiplication of quad.h with AVX-512 IFMA.  One number fills five
 * vectors.  Two products are interleaved, because each row of a product depends on the one before.
 *
 * Bounds: factors below 2p give a product below (4p^2 + Rp) / R < 2p, so nothing is subtracted at
 * the end.  A column adds at most 160 values of 52 bits and one carry, so it stays below 2^60.
 */
#include "crypto/group/quad.h"

#if defined(__x86_64__)

#include <immintrin.h>

#define CODE __attribute__((target("avx512f,avx512dq,avx512ifma")))
#define INLINE inline CODE __attribute__((always_inline))
#define UNROLL _Pragma("GCC unroll 5")

enum { WIDTH = 8, VECTORS = QUAD_IFMA_LIMBS / WIDTH };

static INLINE void load(__m512i out[VECTORS], const struct quad_number *a)
{
	UNROLL for (size_t i = 0; i < VECTORS; i++)
		out[i] = _mm512_cvttpd_epu64(_mm512_loadu_pd(&a->limb[WIDTH * i]));
}

/* Propagates the carries of the columns, and stores the limbs. */
static INLINE void store(struct quad_number *out, const __m512i sum[VECTORS])
{
	uint64_t column[QUAD_IFMA_LIMBS], carry = 0;

	UNROLL for (size_t i = 0; i < VECTORS; i++)
		_mm512_storeu_si512(&column[WIDTH * i], sum[i]);
	for (size_t i = 0; i < QUAD_IFMA_LIMBS; i++) {
		carry += column[i];
		column[i] = carry & (((uint64_t)1 << QUAD_IFMA_BITS) - 1);
		carry >>= QUAD_IFMA_BITS;
	}
	for (size_t i = 0; i < QUAD_IFMA_LIMBS; i += WIDTH)
		_mm512_storeu_pd(&out->limb[i], _mm512_cvtepu64_pd(_mm512_loadu_si512(&column[i])));
}

/* sum = (sum + a * limb + k * p) / 2^52, with the k that makes the division exact.  sum has one
 * more vector, which stays 0. */
static INLINE void add_row(__m512i *sum, const __m512i *a, double limb, const __m512i *p,
                           __m512i p_inv)
{
	const __m512i by = _mm512_cvttpd_epu64(_mm512_set1_pd(limb));
	__m512i k, carry;

	UNROLL for (size_t i = 0; i < VECTORS; i++)
		sum[i] = _mm512_madd52lo_epu64(sum[i], a[i], by);
	k = _mm512_broadcastq_epi64(_mm512_castsi512_si128(sum[0]));
	k = _mm512_madd52lo_epu64(_mm512_setzero_si512(), k, p_inv);
	UNROLL for (size_t i = 0; i < VECTORS; i++)
		sum[i] = _mm512_madd52lo_epu64(sum[i], p[i], k);
	carry = _mm512_maskz_srli_epi64(1, sum[0], QUAD_IFMA_BITS);
	UNROLL for (size_t i = 0; i < VECTORS; i++) {
		sum[i] = _mm512_alignr_epi64(sum[i + 1], sum[i], 1);
		sum[i] = _mm512_madd52hi_epu64(_mm512_madd52hi_epu64(sum[i], a[i], by), p[i], k);
	}
	sum[0] = _mm512_add_epi64(sum[0], carry);
}

CODE void quad_ifma_products(const struct quad *q)
{
	const __m512i p_inv = _mm512_set1_epi64((long long)q->prime->modp->p_inv);
	__m512i p[VECTORS];

	load(p, &q->prime->modulus);
	for (size_t n = 0; n < q->len; n += 2) {
		__m512i a[VECTORS], b[VECTORS], first[VECTORS + 1], second[VECTORS + 1];

		UNROLL for (size_t i = 0; i < VECTORS; i++)
			first[i] = second[i] = _mm512_setzero_si512();
		first[VECTORS] = second[VECTORS] = _mm512_setzero_si512();
		load(a, q->a[n]);
		load(b, q->a[n + 1]);
		for (size_t i = 0; i < QUAD_IFMA_LIMBS; i++) {
			add_row(first, a, q->b[n]->limb[i], p, p_inv);
			add_row(second, b, q->b[n + 1]->limb[i], p, p_inv);
		}
		store(q->out[n], first);
		store(q->out[n + 1], second);
	}
}

#else

#include <stdlib.h>

void quad_ifma_products(const struct quad *q)
{
	(void)q;
	abort();
}

#endif
