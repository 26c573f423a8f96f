/*
 * quick_start.c: leaves out the cryptographic self-tests when a program in build/cheap/ starts.
 *
 * They are a third of a short run, and give the same result each time. The unit tests and the
 * production programs still run them, on the same objects. The backend and its tables are those
 * that fast_trial.c selects on a working processor.
 */
#include "crypto/group/arithmetic.h"
#include "crypto/group/fast/fast.h"
#include "crypto/group/fast/fast_edwards.h"
#include "crypto/group/group_impl.h"
#include "crypto/sign.h"

#include <stdlib.h>

void __wrap_arithmetic_defer(void);
void __wrap_arithmetic_start(void);
void __wrap_fast_init(void);
enum status __wrap_sign_known_answers(void);

static bool is_deferred;

void __wrap_arithmetic_defer(void)
{
	is_deferred = true;
}

void __wrap_arithmetic_start(void)
{
	static _Alignas(64) unsigned char table[FAST_COMB_BYTES];
	const struct group *g = group_ristretto255();
	const struct fast_backend *backend = fast_ifma();
	struct element generator;

	if (backend == NULL && (backend = fast_avx2()) == NULL)
		backend = &fast_portable;
	if (backend->comb_make != NULL) {
		g->generator(g, &generator);
		backend->comb_make(table, (const struct fast_point *)(const void *)&generator);
		if (!fast_edwards_init())
			abort();
	}
	fast_choose(backend, fast_secret_of(backend), backend->comb_make != NULL ? table : NULL);
}

void __wrap_fast_init(void)
{
	if (!is_deferred)
		__wrap_arithmetic_start();
}

enum status __wrap_sign_known_answers(void)
{
	return ST_OK;
}
