/*
 * init.c: initialises the libraries that crypto/ uses, and runs the self-tests.  Programs call
 * crypto_init (mem.h) before anything else.
 */
#include "crypto/mem.h"

#include "crypto/group/fast/fast.h"
#include "crypto/group/group_impl.h"
#include "crypto/hash.h"
#include "crypto/rng.h"
#include "crypto/sign.h"

#include <sodium.h>
#include <stdint.h>
#include <string.h>

/*
 * Detects a random number generator that is stuck or repeats itself, as in a sandbox without
 * getrandom or with a stub from a test build.  It does not test the quality of the randomness.
 */
static enum status rng_self_test(void)
{
	uint8_t a[64];
	uint8_t b[64];
	enum status st = ST_RANDOM;

	memset(a, 0, sizeof(a));
	memset(b, 0, sizeof(b));
	rng_bytes(a, sizeof(a));
	rng_bytes(b, sizeof(b));
	if (mem_is_equal(a, b, sizeof(a)) || mem_is_zero(a, sizeof(a)) || mem_is_zero(b, sizeof(b)))
		goto out;
	for (size_t i = 0; i + 32 <= sizeof(a); i += 32)
		if (mem_is_equal(a + i, b, 32) || mem_is_equal(a, b + i, 32))
			goto out;
	st = ST_OK;
out:
	mem_wipe(a, sizeof(a));
	mem_wipe(b, sizeof(b));
	return st;
}

enum status crypto_init(void)
{
	static bool is_ready;
	enum status st;

	if (is_ready)
		return ST_OK;
	if (sodium_init() < 0)
		return ST_INTERNAL;
	(void)hash_by_processor(true);   /* use the CPU's SHA instructions, if it has them */
	group_modp_init();
	fast_init();
	st = rng_self_test();
	if (st == ST_OK)
		st = sign_known_answers();
	is_ready = st == ST_OK;
	return st;
}
