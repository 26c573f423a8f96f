/*
 * test.c: initialises the cryptographic libraries for tests.
 */
#include "tests/unit/lib/test.h"

#include "crypto/group/group.h"
#include "crypto/mem.h"

#include <stdlib.h>

int test_start(void **state)
{
	const char *arithmetic = getenv("KALPIS_ARITHMETIC");

	if (crypto_init() != ST_OK)
		return -1;
	return arithmetic == NULL || group_arithmetic_choose(arithmetic) == ST_OK ? 0 : -1;
}
