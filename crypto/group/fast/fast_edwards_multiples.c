/*
 * fast_edwards_multiples.c: Yao's method (1976) and fixed-base tables on Ed25519, with one point
 * in each AVX2 lane.
 *
 * Invariant: every stored point has size 1 (fast_lanes.h), as each formula used here needs and
 * leaves it.
 */
#include "crypto/group/fast/fast_edwards_multiples.h"

#include <assert.h>

#if defined(__x86_64__)

#include "crypto/group/fast/fast_edwards_rows.h"
#include "crypto/group/fast/fast_gather.h"

#include <stdlib.h>

enum { BITS = 4, DIGITS = 64, BUCKETS = (1 << (BITS - 1)) + 1, TABLE_BITS = 5 };

_Static_assert((int)LANES == (int)FAST_EDWARDS_LANES, "one point in each lane");
_Static_assert(FAST_EDWARDS_MULTIPLES == (1 << (TABLE_BITS - 1)) + 1, "the tables' digits");

/* One round under way.  bucket[m] sums the powers whose digit is m or -m; bucket[0] is unused. */
struct gathering {
	struct fast_term k[LANES];
	struct four_row bucket[BUCKETS][LANES];
};

static void read_scalars(struct fast_term out[LANES], const struct fast_edwards_round *round)
{
	static const uint64_t ZERO[4];

	for (size_t i = 0; i < LANES; i++)
		out[i] = fast_edwards_digits(round->k[i] != NULL ? round->k[i] : ZERO);
}

/* p += row, or p -= row in the lanes with a negative digit.  It is not inlined, so that the loops
 * fit into the micro-op cache. */
static LANES_CODE __attribute__((noinline)) void add_signed(struct four_points *p,
                                                            const struct four_points *row,
                                                            const int32_t digit[LANES])
{
	const __m256i negative = _mm256_set_epi64x(-(digit[3] < 0), -(digit[2] < 0), -(digit[1] < 0),
	                                           -(digit[0] < 0));

	four_add_signed_row(p, row, _mm256_castsi256_pd(negative));
}

static LANES_CODE void add(struct four_points *p, const struct four_points *q)
{
	static const int32_t POSITIVE[LANES];
	struct four_points row;

	edwards_row(&row, q);
	add_signed(p, &row, POSITIVE);
}

static LANES_CODE void deliver(const struct fast_edwards_round *round, const struct four_points *p)
{
	struct fast_point out[LANES];

	four_export(out, p);
	for (size_t i = 0; i < LANES; i++)
		if (round->k[i] != NULL)
			fast_edwards_add(round->to[i], &out[i]);
}

/* Adds 16^at times the points, given as `row`, to the buckets of digit `at`. */
static LANES_CODE void gather(struct gathering *g, const struct four_points *row, size_t at)
{
	struct four_row *bucket[LANES];
	struct four_points p;
	int32_t digit[LANES];

	for (size_t i = 0; i < LANES; i++) {
		digit[i] = fast_digit(fast_digits(&g->k[i], at, BITS, 1), BITS);
		bucket[i] = &g->bucket[abs(digit[i])][i];
	}
	if ((digit[0] | digit[1] | digit[2] | digit[3]) == 0)
		return; /* as for half of the group order's digits */
	four_load(&p, bucket);
	add_signed(&p, row, digit);
	four_store(bucket, &p);
}

static LANES_CODE void load_bucket(struct four_points *out, struct four_row bucket[LANES])
{
	four_load(out, (struct four_row *const[]){ bucket, bucket + 1, bucket + 2, bucket + 3 });
}

/* *sum = 1 bucket[1] + 2 bucket[2] + ..., as a sum of running sums. */
static LANES_CODE void sum_buckets(struct four_points *sum, struct gathering *g)
{
	struct four_points running, next;

	load_bucket(&running, g->bucket[BUCKETS - 1]);
	*sum = running;
	for (size_t m = BUCKETS - 2; m > 0; m--) {
		load_bucket(&next, g->bucket[m]);
		add(&running, &next);
		add(sum, &running);
	}
}

LANES_CODE void fast_edwards_add_multiples(const struct fast_edwards_round *rounds, size_t count,
                                           const struct fast_point points[static LANES])
{
	static const struct four_row IDENTITY = { .limb[0] = { 0, 1, 1, 0 } };
	struct gathering gathering[FAST_EDWARDS_ROUNDS];
	struct four_points power, row, sum;

	assert(count <= FAST_EDWARDS_ROUNDS);
	for (size_t r = 0; r < count; r++) {
		read_scalars(gathering[r].k, &rounds[r]);
		for (size_t m = 0; m < BUCKETS; m++)
			for (size_t i = 0; i < LANES; i++)
				gathering[r].bucket[m][i] = IDENTITY;
	}
	four_import(&power, points);
	for (size_t at = 0; at < DIGITS; at++) {
		if (at > 0)
			four_double(&power, BITS);
		edwards_row(&row, &power);
		for (size_t r = 0; r < count; r++)
			gather(&gathering[r], &row, at);
	}
	for (size_t r = 0; r < count; r++) {
		sum_buckets(&sum, &gathering[r]);
		deliver(&rounds[r], &sum);
	}
}

LANES_CODE void fast_edwards_add_fixed(const struct fast_edwards_round *round,
                                       const struct fast_edwards *const tables[static LANES])
{
	struct fast_term k[LANES];
	struct four_points sum, row;

	read_scalars(k, round);
	four_identities(&sum);
	for (size_t at = 0; at < FAST_EDWARDS_DIGITS; at++) {
		struct four_row *from[LANES]; /* only read */
		int32_t digit[LANES];

		for (size_t i = 0; i < LANES; i++) {
			digit[i] = fast_digit(fast_digits(&k[i], at, TABLE_BITS, 1), TABLE_BITS);
			from[i] = (struct four_row *)(const void *)tables[i]->limb[at][abs(digit[i])];
		}
		four_load(&row, from);
		add_signed(&sum, &row, digit);
	}
	deliver(round, &sum);
}

#else

void fast_edwards_add_multiples(const struct fast_edwards_round *rounds, size_t count,
                                const struct fast_point points[static FAST_EDWARDS_LANES])
{
	(void)rounds;
	(void)count;
	(void)points;
	assert(false);
}

void fast_edwards_add_fixed(const struct fast_edwards_round *round,
                            const struct fast_edwards *const tables[static FAST_EDWARDS_LANES])
{
	(void)round;
	(void)tables;
	assert(false);
}

#endif
