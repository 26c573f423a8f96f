/*
 * abandon.h: ends a vote without a result.
 *
 * Invariant: a round ends either here or with its result shown, never both. Once it has ended here,
 * nothing starts its nodes again or asks a trustee about it.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_ABANDON_H
#define KALPIS_HOST_MEETING_ROUND_ABANDON_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Kills the round's nodes with SIGKILL, which also ends hung ones. Their logs are crash-safe. */
void meeting_kill_nodes(const struct meeting *h);
/* Records that the open round has no result, and puts its questions back on the agenda. */
MUST_USE enum status meeting_record_uncounted(struct meeting *h, enum meeting_uncounted how,
                                              struct fault *fault);
/* Gives up the open round, which needs neither the nodes nor the trustees. It is refused if a
 * result has been shown. */
MUST_USE enum status meeting_abandon(struct meeting *h, struct fault *fault);

#endif
