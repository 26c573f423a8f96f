/*
 * embargo.h: holds back a result until the organiser announces it, or until the time that voters
 * were told (docs/spec/online.md §10).
 *
 * Invariant: during the embargo, no file that anybody may fetch has a decryption share, a mix step
 * or the result.
 */
#ifndef KALPIS_HOST_EMBARGO_H
#define KALPIS_HOST_EMBARGO_H

#include "common/rules/election.h"
#include "tally-server/hosted/election/base/layout.h"

/* Sets the time at which the embargo ends, in minutes since 1970; 0: there is no embargo. */
MUST_USE enum status embargo_set(const struct election_dir *dir, uint64_t until,
                                 struct fault *fault);
/* Returns that time, or 0 if there is no embargo or it has been lifted. */
uint64_t embargo_until(const struct election_dir *dir);
/* Publishes LAYOUT_ARCHIVE, whose state is e. During an embargo, only trustees get the count. */
MUST_USE enum status embargo_publish_chain(const struct election_dir *dir, const struct election *e,
                                           struct fault *fault);
/* Publishes the whole chain, and has the service publish the result. It may be repeated. */
MUST_USE enum status embargo_lift(const struct election_dir *dir, struct fault *fault);

/* The private folder that takes the place of dir->result. */
struct dir embargo_folder(const struct election_dir *dir);
/* True from the count until the result is published, which is shortly after embargo_lift. */
bool embargo_holds_result(const struct election_dir *dir);
/* Returns ST_PHASE, with advice, while a result is held. */
MUST_USE enum status embargo_check_announced(const struct election_dir *dir, struct fault *fault);

#endif
