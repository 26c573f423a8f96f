/*
 * plan.c: watches the folders of plan.h with inotify.
 */
#include "tally-server/join/plan.h"

#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

bool report_reached(struct address *out, const struct exchange_report *r, unsigned int slot)
{
	return address_parse(out, r->reached[slot], strnlen(r->reached[slot], ADDRESS_TEXT_MAX)) ==
	       ST_OK;
}

enum status folder_watch(int *fd, const char *folder)
{
	if (*fd < 0)
		*fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	return *fd >= 0 && inotify_add_watch(*fd, folder, IN_MOVED_TO) >= 0 ? ST_OK : ST_IO;
}

bool folder_drain(int fd)
{
	char events[4096];
	bool has_any = false;

	while (read(fd, events, sizeof(events)) > 0)
		has_any = true;
	return has_any;
}
