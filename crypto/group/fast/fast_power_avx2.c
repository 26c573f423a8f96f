/*
 * fast_power_avx2.c: the exponentiation of fast_power.c with AVX2, for decoding and encoding
 * points.
 *
 * Constant time.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_lanes.h"

/* a = a^(2^times) * b */
static LANES_CODE void step(struct chains *a, int times, const struct chains *b)
{
	struct lanes t = a->at[0], u;

	if (!a->has_second) {
		for (int i = 0; i < times; i++)
			lanes_sqr(&t, &t);
		lanes_mul(&a->at[0], &t, &b->at[0]);
		return;
	}
	u = a->at[1];
	for (int i = 0; i < times; i++) {
		lanes_sqr(&t, &t);
		lanes_sqr(&u, &u);
	}
	lanes_mul(&a->at[0], &t, &b->at[0]);
	lanes_mul(&a->at[1], &u, &b->at[1]);
}

LANES_CODE void fast_power_avx2(struct chains *a)
{
	struct chains run = *a, kept = *a;

	for (size_t i = 0; i < FAST_STEPS_LEN; i++) {
		step(&run, FAST_STEPS[i].squares, FAST_STEPS[i].uses_kept ? &kept : a);
		if (FAST_STEPS[i].is_kept)
			kept = run;
	}
	*a = run;
}

#endif
