/*
 * bounces.h: what a hosted election does when its mail comes back (docs/spec/server.md §8).
 *
 * Invariant: nothing here changes a voting card.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_BOUNCES_H
#define KALPIS_HOST_ONLINE_MEMBERS_BOUNCES_H

#include "tally-server/hosted/election/online/online.h"

/* Marks the members whose invitation came back, and tells the organiser. If the sender may have
 * been at fault, it later mails them again. */
online_step step_bounces;

/* Says why a member's invitation came back. False, and `out` is unchanged, if it did not. */
bool bounces_explain(char out[static FAULT_TEXT_BYTES], const struct election_dir *dir,
                     size_t member, const char *language);

#endif
