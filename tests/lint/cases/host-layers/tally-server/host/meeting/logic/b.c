/* b.c: must not include this header. */
#include "tally-server/host/meeting/web/a.h"
