/*
 * fast_trial.c: tests the arithmetic backends at start-up, and selects the fastest that passes.
 *
 * Invariant: the selected backend has given the same results as libdecaf, on this processor and
 * with the installed library.  The selection is made before any thread starts.
 */
#include "crypto/group/fast/fast.h"

#include "crypto/group/arithmetic.h"
#include "crypto/group/fast/fast_edwards.h"
#include "crypto/group/group_impl.h"
#include "crypto/mem.h"

#include <string.h>

static bool is_sound = true, is_deferred;
static _Alignas(64) unsigned char base[FAST_COMB_BYTES];

bool group_arithmetic_is_sound(void)
{
	return is_sound;
}

/* --- comparison with libdecaf ----------------------------------------------------------------- */

enum { POINTS = FAST_LANES, BYTES = 32 };

struct trial {
	struct element want[POINTS];       /* 1..8 times the generator, computed by libdecaf */
	uint8_t bytes[POINTS][BYTES];
	struct element read[POINTS];
	struct element by_bit[4];          /* expected sums by bit: 1 + 2 + 4 + 8 = 15, and 3 + 5 + 6 +
	                                    * 7 = 21 */
};

static bool test_decode(struct trial *t, const struct group *g)
{
	struct element *out[POINTS];
	const uint8_t *in[POINTS];
	uint8_t corrupt[BYTES];

	for (size_t i = 0; i < POINTS; i++) {
		out[i] = &t->read[i];
		in[i] = t->bytes[i];
	}
	if (group_decode_many_var(g, out, in, POINTS) != ST_OK)
		return false;
	for (size_t i = 0; i < POINTS; i++) {
		if (!g->is_equal(g, &t->read[i], &t->want[i]))
			return false;
		memcpy(corrupt, t->bytes[i], BYTES);
		corrupt[0] ^= 1;               /* an odd value is never a valid encoding */
		if (g->decode(g, &t->read[0], corrupt))
			return false;
	}
	return g->decode(g, &t->read[0], t->bytes[0]);
}

static bool test_add(const struct trial *t, const struct group *g)
{
	struct element ours = t->read[0], theirs = t->want[0];

	for (size_t i = 0; i < POINTS; i++) {
		g->add_var(g, &ours, &ours, &t->read[i]);
		g->dbl_var(g, &ours, &ours);
		g->sub_var(g, &ours, &ours, &t->want[POINTS - 1 - i]);
		g->add(g, &theirs, &theirs, &t->want[i]);
		g->add(g, &theirs, &theirs, &theirs);
		g->sub(g, &theirs, &theirs, &t->want[POINTS - 1 - i]);
		if (!g->is_equal(g, &ours, &theirs))
			return false;
	}
	return true;
}

/* Tests the constant-time sums, each lane against libdecaf.  t->want has points with z other than
 * 1, and the last lane gets one term fewer than the others. */
static bool test_secret_sums(const struct trial *t, const struct group *g,
                             const struct fast_backend *backend, const struct scalar k[POINTS])
{
	const uint64_t *scalars[POINTS];
	const struct fast_point *points[POINTS];
	struct element sums[4], product;
	bool is_good = true;

	if (backend->secret_sums == NULL)
		return true;
	for (size_t i = 0; i < POINTS; i++) {
		scalars[i] = (const uint64_t *)(const void *)&k[i];
		points[i] = (const struct fast_point *)(const void *)&t->want[i];
	}
	backend->secret_sums((struct fast_point *)(void *)sums, scalars, points, POINTS - 1);
	for (size_t i = 0; i < POINTS - 1; i++) {
		g->mul_var(g, &product, &t->want[i], &k[i]);
		g->sub(g, &sums[i % 4], &sums[i % 4], &product);
	}
	for (size_t i = 0; i < 4; i++)
		is_good = is_good && group_is_identity(g, &sums[i]);
	return is_good;
}

/* Tests multi-scalar multiplication with a large workspace, which allows Straus's method, and with
 * a small one, which forces buckets. */
static bool test_sum(const struct trial *t, const struct group *g,
                     const struct fast_backend *backend)
{
	static const size_t SIZES[] = { 24576, 8192 };
	_Alignas(64) unsigned char work[24576];
	struct scalar k[POINTS], all, place;
	struct element ours, theirs;

	g->scalar_u64(g, &all, 0);
	for (size_t i = 0; i < POINTS; i++) {
		g->scalar_u64(g, &k[i], UINT64_MAX - i);
		g->scalar_mul(g, &k[i], &k[i], &k[i]);
		g->scalar_mul(g, &k[i], &k[i], &k[i]);
		g->scalar_u64(g, &place, i + 1);
		g->scalar_mul(g, &place, &place, &k[i]);
		g->scalar_add(g, &all, &all, &place);
	}
	g->mul_base(g, &theirs, &all);
	for (size_t i = 0; i < sizeof(SIZES) / sizeof(SIZES[0]); i++)
		if (!fast_sum(backend, (struct fast_point *)(void *)&ours,
		              (const uint64_t *)(const void *)k, sizeof(k[0]) / sizeof(uint64_t),
		              (const struct fast_point *)(const void *)t->read, POINTS, work,
		              SIZES[i]) ||
		    !g->is_equal(g, &ours, &theirs))
			return false;
	return test_secret_sums(t, g, backend, k);
}

/* Tests the constant-time batch operations.  t->right has points with z other than 1. */
static bool test_secret_ops(const struct trial *t, const struct group *g,
                            const struct fast_secret *backend)
{
	static const uint8_t BITS[POINTS] = { 1, 1, 0, 1, 0, 0, 0, 1 };
	const struct fast_point *want = (const struct fast_point *)(const void *)t->want;
	const struct fast_point *read = (const struct fast_point *)(const void *)t->read;
	uint8_t bytes[POINTS][BYTES];
	struct element sums[4];

	if (backend == NULL)
		return true;
	backend->write_all(bytes[0], want, POINTS);
	backend->sum_by_bit((struct fast_point *)(void *)sums, want, read, BITS, POINTS);
	for (size_t i = 0; i < 4; i++)
		if (!g->is_equal(g, &sums[i], &t->by_bit[i]))
			return false;
	return mem_is_equal(bytes, t->bytes, sizeof(bytes));
}

static bool agrees(const struct fast_backend *backend)
{
	const struct group *g = group_ristretto255();
	struct trial t;
	bool is_good;

	g->generator(g, &t.want[0]);
	for (size_t i = 0; i < POINTS; i++) {
		if (i > 0)
			g->add(g, &t.want[i], &t.want[i - 1], &t.want[0]);
		g->encode(g, t.bytes[i], &t.want[i]);
	}
	g->add(g, &t.by_bit[0], &t.want[7], &t.want[6]);
	g->add(g, &t.by_bit[1], &t.by_bit[0], &t.want[5]);
	t.by_bit[2] = t.by_bit[0];
	t.by_bit[3] = t.by_bit[1];
	fast_choose(backend, NULL, NULL);
	is_good = test_decode(&t, g) && test_add(&t, g) && test_sum(&t, g, backend) &&
	          test_secret_ops(&t, g, fast_secret_of(backend));
	fast_choose(NULL, NULL, NULL);
	return is_good;
}

/* Builds the generator's table, and tests it with powers of 2^64 - 1 as scalars. */
static bool test_comb(const struct fast_backend *backend)
{
	const struct group *g = group_ristretto255();
	struct element ours, theirs;
	struct scalar k, factor;

	g->generator(g, &theirs);
	backend->comb_make(base, (const struct fast_point *)(const void *)&theirs);
	g->scalar_u64(g, &factor, UINT64_MAX);
	g->scalar_u64(g, &k, 1);
	for (size_t i = 0; i < POINTS; i++) {
		backend->comb_mul((struct fast_point *)(void *)&ours, base,
		                  (const uint64_t *)(const void *)&k);
		g->mul_base(g, &theirs, &k);
		if (!g->is_equal(g, &ours, &theirs))
			return false;
		g->scalar_mul(g, &k, &k, &factor);
	}
	return true;
}

/* --- choosing --------------------------------------------------------------------------------- */

bool fast_try_backend(const struct fast_backend *backend)
{
	if (backend == NULL)
		return false;
	fast_choose(NULL, NULL, NULL);
	if (!agrees(backend) ||
	    (backend->comb_make != NULL && !(test_comb(backend) && fast_edwards_init()))) {
		is_sound = false;
		return false;
	}
	fast_choose(backend, fast_secret_of(backend), backend->comb_make != NULL ? base : NULL);
	return true;
}

void arithmetic_defer(void)
{
	is_deferred = true;
}

void arithmetic_start(void)
{
	if (!fast_try_backend(fast_ifma()) && !fast_try_backend(fast_avx2()))
		(void)fast_try_backend(&fast_portable);
}

void fast_init(void)
{
	if (!is_deferred)
		arithmetic_start();
}

enum status group_arithmetic_choose(const char *name)
{
	const struct fast_backend *const backends[] = { fast_ifma(), fast_avx2(), &fast_portable };

	fast_choose(NULL, NULL, NULL);
	if (strcmp(name, "library") == 0)
		return ST_OK;
	for (size_t i = 0; i < sizeof(backends) / sizeof(backends[0]); i++)
		if (backends[i] != NULL && strcmp(name, backends[i]->name) == 0)
			return fast_try_backend(backends[i]) ? ST_OK : ST_NOT_FOUND;
	return ST_NOT_FOUND;
}
