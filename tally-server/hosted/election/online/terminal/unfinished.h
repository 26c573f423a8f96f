/*
 * unfinished.h: hands over a setup that `kalpis online` stored but never started, so that its
 * organiser can hold the election on a server.
 */
#ifndef KALPIS_HOST_ONLINE_TERMINAL_UNFINISHED_H
#define KALPIS_HOST_ONLINE_TERMINAL_UNFINISHED_H

#include "tally-server/hosted/election/online/online.h"

/* Shows the dates, the trustees and the ballot, and says how to enter everything in a console. */
void unfinished_show(const struct online *o);
/* Prints the members as a CSV file that a console reads. */
MUST_USE enum status unfinished_print_members(const struct online *o, struct fault *fault);

#endif
