/*
 * counts.h: what the supervisor records outside an election's folder, so that no restore undoes it.
 *
 * The record has a copy of the automatic trustees' markers (docs/spec/auto-trustee.md 4.1), which a
 * restore puts back; the tallies that the service was about to count (count_guard.h); and the time
 * of the last restore that took the election back.
 */
#ifndef KALPIS_SUPERVISOR_COUNTS_H
#define KALPIS_SUPERVISOR_COUNTS_H

#include "tally-server/hosted/election/base/dir.h"

#define COUNTS_FOLDER "private/counts"   /* in the home folder; ID/ is an election's record */

/* Adds the election's new markers to the record. Nothing is ever replaced or removed. */
enum status counts_record(const struct dir *home, uint64_t id, struct fault *fault);
/* Copies the recorded markers into `restored`, an unpacked folder of that election. */
MUST_USE enum status counts_apply(const struct dir *restored, const struct dir *home, uint64_t id,
                                  struct fault *fault);
bool counts_has_record(const struct dir *home, uint64_t id);

/* Returns the folder of tallies, the only part of the record that the service can write. */
struct dir counts_tallies(const struct dir *home, uint64_t id);
/* Creates that folder, and the link to it among the service's settings. */
MUST_USE enum status counts_share(const struct dir *home, uint64_t id);
/* When that folder last changed; 0 if no service has had it. */
uint64_t counts_changed_ns(const struct dir *home, uint64_t id);
/* How many chains have a recorded end: one for an election, and one for each vote of a meeting. */
size_t counts_ends(const struct dir *home, uint64_t id);
/* Adds another copy's record. If both have an end of the same chain, prefers_other decides. */
MUST_USE enum status counts_merge(const struct dir *home, uint64_t id, const struct dir *other_home,
                                  uint64_t other_id, bool prefers_other, struct fault *fault);

/* Backups from before this Unix time may belong to a history that was abandoned. */
uint64_t counts_history_begins(const struct dir *home, uint64_t id);
MUST_USE enum status counts_begin_history(const struct dir *home, uint64_t id, uint64_t unix_s,
                                          struct fault *fault);

#endif
