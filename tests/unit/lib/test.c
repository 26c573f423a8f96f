/*
 * test.c: initialises the cryptographic libraries for tests.
 */
#include "tests/unit/lib/test.h"

#include "crypto/mem.h"

int test_start(void **state)
{
	return crypto_init() == ST_OK ? 0 : -1;
}
