/*
 * idle.c: chooses between the usual and the long timers.
 */
#include "common/base/idle.h"

#include "common/base/address_filter.h"

#include <stdlib.h>

/* A process that contacts partners can be recognised by its address filter. */
int idle_interval_ms(int usual_ms, int long_ms)
{
	return getenv(IDLE_VARIABLE) != NULL && getenv(ADDRESS_FILTER_VARIABLE) == NULL ? long_ms :
	       usual_ms;
}
