/*
 * expiry.h: ends forgotten elections on a server, which would keep their member lists for ever.
 *
 * Invariant: an election in which voting has opened is never ended here.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_EXPIRY_H
#define KALPIS_HOST_ONLINE_SERVICE_EXPIRY_H

#include "tally-server/hosted/election/online/online.h"

online_step step_expire;

#endif
