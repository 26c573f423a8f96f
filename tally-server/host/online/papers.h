/*
 * papers.h: decides what the online service proposes to the trustees (online.md 6.1).
 */
#ifndef KALPIS_HOST_ONLINE_PAPERS_H
#define KALPIS_HOST_ONLINE_PAPERS_H

#include "tally-server/host/online/online.h"

/* How long the trustees have to approve a request of the organiser. */
enum { PAPERS_WISH_MIN = 3 * DAY_MIN };

online_step step_propose;

/* Tells the organiser, once for each id, that a request was not carried out. */
MUST_USE enum status papers_tell_lapse(const struct online *o, const char *command, const char *id,
                                       struct fault *fault);

#endif
