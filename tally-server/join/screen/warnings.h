/*
 * warnings.h: what the officials' screen says besides the situation: what other members have tried
 * without the right to, and what could make this computer drop out.
 */
#ifndef KALPIS_JOIN_SCREEN_WARNINGS_H
#define KALPIS_JOIN_SCREEN_WARNINGS_H

#include "common/prompt/notices.h"
#include "tally-server/join/roles.h"

/* Both need a sound main role. */
void warnings_of_election(struct notices *to, const struct roles *all);
/* Standing advice goes to `advice`.  So do the set-up's warnings, once the polls are open. */
void warnings_of_computer(struct notices *to, struct notices *advice, const struct roles *all);
/* Says so if the member's disk is full. */
void warnings_of_disk(struct notices *to, const struct member *m);
/* Warns if this folder is in RAM.  To be called before any key is made there. */
void warnings_print_folder(const char *folder);

#endif
