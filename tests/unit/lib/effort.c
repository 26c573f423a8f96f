/* effort.c: see effort.h. */
#include "tests/unit/lib/effort.h"

#include <stdlib.h>

unsigned effort(unsigned quick, unsigned full)
{
	const char *text = getenv("EFFORT");
	unsigned factor = text == NULL ? 0 : (unsigned)strtoul(text, NULL, 10);

	return factor == 0 ? quick : factor * full;
}

bool is_full_effort(void)
{
	return effort(0, 1) > 0;
}

unsigned effort_step(unsigned quick)
{
	return is_full_effort() ? 1 : quick;
}
