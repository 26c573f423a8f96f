/*
 * papers.h: decides what the online service proposes to the trustees (online.md 6.1).
 */
#ifndef KALPIS_HOST_ONLINE_PAPERS_H
#define KALPIS_HOST_ONLINE_PAPERS_H

#include "tally-server/host/online/online.h"

online_step step_propose;

#endif
