/*
 * actions.h: tells from the files whether voting has closed.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_ACTIONS_H
#define KALPIS_HOST_ONLINE_SERVICE_ACTIONS_H

#include "tally-server/host/online/online.h"

MUST_USE enum status action_check_not_closed(const struct online *o, struct fault *fault);
/* Returns online_closes as the service last wrote it, or 0. */
uint64_t action_read_closes(const struct online *o);

#endif
