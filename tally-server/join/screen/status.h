/*
 * status.h: `kalpis status`, for elections over a network and for those with a USB drive.
 */
#ifndef KALPIS_JOIN_SCREEN_STATUS_H
#define KALPIS_JOIN_SCREEN_STATUS_H

#include "common/base/fault.h"

#include <stdbool.h>

/* Prints the state of every election in this home folder.  ST_NOT_FOUND if there is none.  Other
 * faults are printed, and only their status is returned. */
MUST_USE enum status status_print(const char *home, bool is_json, struct fault *fault);

#endif
