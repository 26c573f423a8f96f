/*
 * rng_scalar.c: draws a uniformly random nonzero scalar (rng.h).  It is separate so that rng.c does
 * not depend on the groups.
 */
#include "crypto/rng.h"

#include "crypto/mem.h"

#include <assert.h>

void rng_scalar(const struct group *g, struct scalar *out)
{
	uint8_t wide[GROUP_WIDE_BYTES_MAX];
	size_t len = group_wide_len(g);

	assert(len <= sizeof(wide));
	/* Zero has probability 1/q.  A retry reveals only that the discarded value was zero. */
	do {
		rng_bytes(wide, len);
		group_scalar_wide(g, out, wide);
	} while (group_scalar_is_zero(g, out));
	mem_wipe(wide, sizeof(wide));
}
