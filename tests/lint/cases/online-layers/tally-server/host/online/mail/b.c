/* b.c: includes a higher layer. */
#include "tally-server/host/online/paper/a.h"
