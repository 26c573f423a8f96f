/* b.c: includes a subfolder. */
#include "tally-server/hosted/election/online/paper/a.h"
