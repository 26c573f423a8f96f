/*
 * fast_power_pair.c: applies fast_power (fast.h) to several numbers in parallel, with SSE2.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_pair.h"

enum { AT_ONCE = 2 * PAIR };

/* Two pairs of numbers.  Their squarings are interleaved, to hide each other's latency. */
struct chains {
	struct pair at[2];
};

/* a = a^(2^times) * b */
static void step(struct chains *a, int times, const struct chains *b)
{
	struct pair t = a->at[0], u = a->at[1];

	for (int i = 0; i < times; i++) {
		pair_sqr(&t, &t);
		pair_sqr(&u, &u);
	}
	pair_mul(&a->at[0], &t, &b->at[0]);
	pair_mul(&a->at[1], &u, &b->at[1]);
}

static void power(struct chains *a)
{
	struct chains run = *a, kept = *a;

	for (size_t i = 0; i < FAST_STEPS_LEN; i++) {
		step(&run, FAST_STEPS[i].squares, FAST_STEPS[i].uses_kept ? &kept : a);
		if (FAST_STEPS[i].is_kept)
			kept = run;
	}
	*a = run;
}

void fast_power_many(struct fast_number *a, size_t len)
{
	struct chains chains;

	for (; len >= AT_ONCE; a += AT_ONCE, len -= AT_ONCE) {
		pair_load(&chains.at[0], &a[0], &a[1]);
		pair_load(&chains.at[1], &a[2], &a[3]);
		power(&chains);
		pair_store(&a[0], &a[1], &chains.at[0]);
		pair_store(&a[2], &a[3], &chains.at[1]);
	}
	for (size_t i = 0; i < len; i++)
		fast_power(&a[i]);
}

#else

void fast_power_many(struct fast_number *a, size_t len)
{
	for (size_t i = 0; i < len; i++)
		fast_power(&a[i]);
}

#endif
