/* case_filter.c: linked into every unit test, so that CASE=NAME runs that case alone. */
#include "tests/unit/lib/test.h"

#include <stdlib.h>

__attribute__((constructor)) static void filter_cases(void)
{
	const char *name = getenv("CASE");

	if (name != NULL && name[0] != '\0')
		cmocka_set_test_filter(name);
}
