/*
 * paper.h: the service's part in an election with paper ballots (docs/spec/paper.md).
 */
#ifndef KALPIS_HOST_ONLINE_PAPER_PAPER_H
#define KALPIS_HOST_ONLINE_PAPER_PAPER_H

#include "common/audit/stated.h"
#include "tally-server/host/online/online.h"

/* Accepts or refuses the waiting envelopes, follows the typing, and warns if time runs short. */
online_step step_paper;
/* Adds what the chain does not show about the papers. */
void paper_state(struct stated *s, const struct election_dir *dir);
/* In minutes since 1970; 0 without paper ballots, or before voting opens. */
uint64_t paper_typing_ends(const struct election_dir *dir);

#endif
