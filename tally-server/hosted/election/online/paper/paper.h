/*
 * paper.h: the service's part in an election with paper ballots (docs/spec/paper.md).
 */
#ifndef KALPIS_HOST_ONLINE_PAPER_PAPER_H
#define KALPIS_HOST_ONLINE_PAPER_PAPER_H

#include "common/audit/stated.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/envelopes.h"

/* Accepts or refuses the waiting envelopes, follows the typing, and warns if time runs short. */
online_step step_paper;
/* After the restore with this key: if papers can still be typed, warns the organisers, and sets
 * *to_members to a text for the members' mail. */
MUST_USE enum status paper_restored(const char **to_members, const struct online *o,
                                    const char *key, struct fault *fault);
/* Adds what the chain does not show about the papers. */
void paper_add_stated(struct stated *s, const struct election_dir *dir);
/* The papers that were checked in, and neither typed nor marked as spoiled. */
uint32_t paper_untyped(const struct election_dir *dir);

/* Records the mistake and tells the member. The caller holds the election's lock. */
MUST_USE enum status mistakes_record(const struct online *o, size_t member, bool wants_code,
                                     struct fault *fault);

#endif
