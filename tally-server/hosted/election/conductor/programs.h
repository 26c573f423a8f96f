/*
 * programs.h: the programs and nodes that an election on one machine needs.
 */
#ifndef KALPIS_HOST_PROGRAMS_H
#define KALPIS_HOST_PROGRAMS_H

#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/conductor/nodes.h"

enum { HOST_NODES = 3 };

/* Checks that the Kalpis programs needed for a meeting on one computer are installed. The gateway,
 * which only voting on phones needs, is not checked. */
MUST_USE enum status programs_check(struct fault *fault);

#endif
