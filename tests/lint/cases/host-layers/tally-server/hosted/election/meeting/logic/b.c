/* b.c: must not include this header. */
#include "tally-server/hosted/election/meeting/web/a.h"
