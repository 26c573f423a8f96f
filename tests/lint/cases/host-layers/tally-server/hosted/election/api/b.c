/* b.c: may include this header. */
#include "tally-server/hosted/election/online/a.h"
