/*
 * restores.h: makes a restore from a backup known to the organiser, the members and observers.
 *
 * Votes that were cast after the backup are lost.  That is so even if the backup is from before the
 * opening, unless the server was also restored before the opening time.
 */
#ifndef KALPIS_HOST_ONLINE_RESTORES_H
#define KALPIS_HOST_ONLINE_RESTORES_H

#include "tally-server/host/online/online.h"

/* Acts on the file `restored`, which has the time of the backup, and then removes it. */
online_step step_restored;

/* One line for each restore that may have lost votes.  It contains no text of a user. */
void restores_describe(FILE *f, const struct online *o);
/* The name of the archive to publish: a copy with the texts of the restores' reports, if possible,
 * and otherwise the plain export. */
const char *restores_attach(const struct online *o);

#endif
