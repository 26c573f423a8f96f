/*
 * zone.h: applies an election's time zone to one piece of work.
 *
 * The C library takes a zone only from the variable TZ. zone_enter sets TZ and zone_leave restores
 * it, so code and child programs outside such a pair of calls do not depend on the election's zone.
 */
#ifndef KALPIS_HOST_SYSTEM_ZONE_H
#define KALPIS_HOST_SYSTEM_ZONE_H

#include <stdbool.h>
#include <stdint.h>

/* name is as in the tz database, or "" for UTC.  Calls may be nested; the outermost zone holds. */
void zone_enter(const char *name);
void zone_leave(void);

bool zone_is_known(const char *name);
/* How many minutes clocks in this zone are ahead of UTC at that time. */
int zone_ahead(const char *name, uint64_t minutes);

#endif
