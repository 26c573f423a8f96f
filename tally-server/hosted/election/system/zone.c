/*
 * zone.c: sets and restores TZ, and looks zones up in the tz database.
 */
#include "tally-server/hosted/election/system/zone.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/base/dir.h"

#include <stdlib.h>
#include <string.h>

enum { ZONE_BYTES_MAX = 1 << 20 };

static unsigned int depth;
static char *inherited;   /* NULL: TZ was not set */

void zone_enter(const char *name)
{
	const char *own = getenv("TZ");

	if (depth++ > 0)
		return;
	inherited = own == NULL ? NULL : strdup(own);
	(void)setenv("TZ", name[0] == '\0' ? "UTC" : name, 1);
	clock_find_zone();
}

void zone_leave(void)
{
	if (--depth > 0)
		return;
	if (inherited == NULL)
		(void)unsetenv("TZ");
	else
		(void)setenv("TZ", inherited, 1);
	free(inherited);
	clock_find_zone();
}

/* The zoneinfo folder also holds tables that are not zones, and its subfolder right/ holds zones
 * that count leap seconds. Both are refused. */
bool zone_is_known(const char *name)
{
	static const struct dir ZONES = { "/usr/share/zoneinfo" };
	uint8_t *bytes = NULL;
	size_t len;
	const bool is_found = name[0] != '/' && strchr(name, '.') == NULL &&
	                      strncmp(name, "right/", 6) != 0 &&
	                      dir_read(&ZONES, name, &bytes, &len, ZONE_BYTES_MAX) == ST_OK &&
	                      strncmp((const char *)bytes, "TZif", 4) == 0;

	free(bytes);
	return is_found || strcmp(name, "UTC") == 0;
}

int zone_ahead(const char *name, uint64_t minutes)
{
	int ahead;

	zone_enter(name);
	ahead = clock_ahead_here(minutes);
	zone_leave();
	return ahead;
}
