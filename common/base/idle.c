/*
 * idle.c: chooses between the usual and the long timers.
 */
#include "common/base/idle.h"

#include "common/base/address_filter.h"

#include <stdlib.h>

/* Every process that contacts a partner has the address filter. */
int idle_interval_ms(int usual_ms, int long_ms)
{
	return getenv(IDLE_VARIABLE) != NULL && getenv(ADDRESS_FILTER_VARIABLE) == NULL ? long_ms :
	       usual_ms;
}
