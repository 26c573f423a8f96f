/*
 * programs.h: constants and small helpers for meetings and online elections.
 */
#ifndef KALPIS_HOST_PROGRAMS_H
#define KALPIS_HOST_PROGRAMS_H

#include "tally-server/host/nodes.h"
#include "tally-server/host/program.h"

enum { HOST_NODES = 3 };

/* Checks that the Kalpis programs needed for a meeting on one computer are installed. The gateway,
 * which only voting on phones needs, is not checked. */
MUST_USE enum status host_is_whole(struct fault *fault);
/* Formats a string of up to 63 bytes in one of 16 static buffers, which are reused in turn. */
const char *host_name(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
