/*
 * programs.h: what meetings and online elections share besides the conductor.
 */
#ifndef KALPIS_HOST_PROGRAMS_H
#define KALPIS_HOST_PROGRAMS_H

#include "tally-server/host/nodes.h"
#include "tally-server/host/program.h"

enum { HOST_NODES = 3, HOST_THRESHOLD = 2 };

/* Are the programs for a meeting installed? */
MUST_USE enum status host_is_whole(struct fault *fault);
/* A short name in one of 16 static buffers, which are reused in turn. */
const char *host_name(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
