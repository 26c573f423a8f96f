/* b.c: must not include this header. */
#include "tally-server/host/api/a.h"
