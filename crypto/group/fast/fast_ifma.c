/*
 * fast_ifma.c: the eight-lane backend (fast.h, fast_eight.h), for processors with AVX-512 IFMA.
 * They all have AVX2 too, so secret scalars use the AVX2 tables.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_eight_backend.h"

static const struct fast_backend ifma = {
	.name = "ifma",
	EIGHT_BACKEND,
	.comb_make = fast_comb_make_avx2,
	.comb_mul = fast_comb_mul_avx2,
	.secret_sums = fast_secret_sums_avx2,
};

/* __builtin_cpu_supports also checks that the operating system saves the AVX-512 registers. */
const struct fast_backend *fast_ifma(void)
{
	return __builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512dq") &&
	       __builtin_cpu_supports("avx512vl") && __builtin_cpu_supports("avx512ifma") &&
	       fast_avx2() != NULL ? &ifma : NULL;
}

#else

const struct fast_backend *fast_ifma(void)
{
	return NULL;
}

#endif
