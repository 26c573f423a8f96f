/* b.c: must not include this header. */
#include "tally-server/host/online/a.h"
