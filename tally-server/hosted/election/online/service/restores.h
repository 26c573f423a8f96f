/*
 * restores.h: makes a restore from a backup known to the organiser and, if votes may have been
 * lost, to the members and observers.
 *
 * Votes that were cast after the backup are lost, unless a server's restore has kept the chain
 * (restore_log.h). Even a backup from before the opening may lose votes, because the old server may
 * have opened the polls. None is lost if the restore happens before the opening time, or if the
 * backup is of an election that was already over.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_RESTORES_H
#define KALPIS_HOST_ONLINE_SERVICE_RESTORES_H

#include "tally-server/hosted/election/online/online.h"

/* Acts on the file `restored`, which has the time of the backup, and then removes it. */
online_step step_restored;

struct restores_loss {
	uint32_t restores;   /* that lost recorded ballots, or may have; gaps.h counts as one */
	uint32_t ballots;    /* known to be lost; their voters may have voted again */
};
struct restores_loss restores_loss(const struct online *o);

/* Describes the open gaps that no restore accounts for, or returns "". */
const char *restores_describe_gaps(char out[static ONLINE_TEXT], const struct online *o);
/* Writes one line for each restore that may have lost votes. The lines contain no text that a user
 * typed, so they need no escaping. */
void restores_describe(FILE *f, const struct online *o);
/* The name of the archive to publish: a copy with the texts of the restores' reports, if possible,
 * and otherwise the plain export. */
const char *restores_attach(const struct online *o);

#endif
