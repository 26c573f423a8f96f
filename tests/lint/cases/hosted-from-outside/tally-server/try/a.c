/* a.c: a case of the lint. */
#include "tally-server/hosted/election/base/a.h"
