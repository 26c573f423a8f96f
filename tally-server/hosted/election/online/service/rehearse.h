/*
 * rehearse.h: a rehearsal of an online election on this machine.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_REHEARSE_H
#define KALPIS_HOST_ONLINE_SERVICE_REHEARSE_H

#include "tally-server/hosted/election/online/online.h"

MUST_USE enum status rehearse(struct online *o, struct fault *fault);

#endif
