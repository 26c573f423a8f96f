/*
 * integrity.h: checks the block store's integrity in a background thread while the node replays it.
 *
 * Invariant: the check uses its own read-only database connection.
 */
#ifndef KALPIS_NODE_INTEGRITY_H
#define KALPIS_NODE_INTEGRITY_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stdint.h>

struct integrity;

/* Start checking the store at path, which must not be written meanwhile. Setting *stop ends any
 * wait for another program's lock on the file. */
MUST_USE enum status integrity_begin(struct integrity **out, const char *path,
                                     const volatile bool *stop);
/* Wait for the check and free s. The result and *height are those of store_integrity and
 * store_check. */
MUST_USE enum status integrity_end(struct integrity *s, uint64_t *height);

#endif
