/* b.c: includes a higher layer. */
#include "tally-server/hosted/election/online/paper/a.h"
