/*
 * papers.h: the trustees' uploads, and the proposals that they approve.
 */
#ifndef KALPIS_HOST_ONLINE_PAPERS_H
#define KALPIS_HOST_ONLINE_PAPERS_H

#include "tally-server/host/online/online.h"

online_step step_cards, step_papers, step_propose, step_carry;

#endif
