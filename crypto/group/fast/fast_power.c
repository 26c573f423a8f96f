/*
 * fast_power.c: the exponentiation behind square roots and inverses in the field (fast.h).
 */
#include "crypto/group/fast/fast.h"

/* a = a^(2^times) * b */
static void step(struct fast_number *a, int times, const struct fast_number *b)
{
	struct fast_number t = *a;

	for (int i = 0; i < times; i++)
		fast_sqr(&t, &t);
	fast_mul(a, &t, b);
}

void fast_power(struct fast_number *a)
{
	struct fast_number run = *a, kept = *a;

	for (size_t i = 0; i < FAST_STEPS_LEN; i++) {
		step(&run, FAST_STEPS[i].squares, FAST_STEPS[i].uses_kept ? &kept : a);
		if (FAST_STEPS[i].is_kept)
			kept = run;
	}
	*a = run;
}

/* 1 / a = a^(p - 2), and p - 2 = 8 * ((p - 5) / 8) + 3. */
void fast_invert(struct fast_number *a)
{
	struct fast_number cube;

	fast_sqr(&cube, a);
	fast_mul(&cube, &cube, a);
	fast_power(a);
	step(a, 3, &cube);
}
