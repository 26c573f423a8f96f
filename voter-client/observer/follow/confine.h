/*
 * confine.h: keeps a monitor on an official's computer away from that person's files.
 */
#ifndef KALPIS_FOLLOW_CONFINE_H
#define KALPIS_FOLLOW_CONFINE_H

#include "voter-client/observer/follow/follow.h"

/* From now on, this process and its children can write only to the copy and the page, which must
 * exist. They can read only those, the source of the copy and the installed programs. Without
 * Landlock, only Unix sockets are refused. Call it before any thread starts. */
MUST_USE enum status confine_monitor(const struct follow_options *options);

#endif
