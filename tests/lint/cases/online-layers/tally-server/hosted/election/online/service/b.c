/* b.c: includes a lower layer. */
#include "tally-server/hosted/election/online/paper/a.h"
