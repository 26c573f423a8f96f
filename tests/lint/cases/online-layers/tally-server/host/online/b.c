/* b.c: includes a subfolder. */
#include "tally-server/host/online/paper/a.h"
