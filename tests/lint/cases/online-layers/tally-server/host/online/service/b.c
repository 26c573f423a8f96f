/* b.c: includes a lower layer. */
#include "tally-server/host/online/paper/a.h"
