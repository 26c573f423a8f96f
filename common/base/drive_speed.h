/*
 * drive_speed.h: measures how long a drive takes to make a small write durable.
 */
#ifndef KALPIS_BASE_DRIVE_SPEED_H
#define KALPIS_BASE_DRIVE_SPEED_H

#include "crypto/status.h"

#include <stdint.h>

/* A voter waits for about eleven syncs in a row, which from here on take over two seconds. */
enum { DRIVE_SLOW_MS = 200 };

/*
 * Times up to three syncs of a temporary file in `folder`.  It stops at the first that takes less
 * than DRIVE_SLOW_MS and gives the shortest, so that other programs' writes do not make a good
 * drive look slow.  On failure *ms is unchanged.
 */
MUST_USE enum status drive_sync_ms(uint32_t *ms, const char *folder);

#endif
