/*
 * pins.h: parts of the backup that are kept for a time although no generation needs them. An
 * erasure still deletes them. Callers hold the backup's lock.
 */
#ifndef KALPIS_OPERATOR_PINS_H
#define KALPIS_OPERATOR_PINS_H

#include "tally-server/hosted/election/base/json.h"

#define PINS_FILE "private/pinned-parts"

/* Returns the pins that have not expired, as an object with the parts' names as keys. */
json_t *pins_read(const struct dir *home);
/* Adds a pin to that object, or extends it. The name "" is ignored. */
void pins_set(json_t *pins, const char *part, uint64_t kept_s);
/* Does the same in the file. */
MUST_USE enum status pins_add(const struct dir *home, const char *part, uint64_t kept_s,
                              struct fault *fault);

#endif
