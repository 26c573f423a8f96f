/* b.c: may include this header. */
#include "tally-server/host/online/a.h"
