/*
 * count_guard.h: keeps a restored election from being counted a second time, whoever holds the key
 * (docs/spec/server-backup.md, "One count only").
 *
 * The record is a folder outside the election's. For each chain that has ended, a file named after
 * the fingerprint holds the id of the block with `end`.
 */
#ifndef KALPIS_HOST_CONDUCTOR_COUNT_GUARD_H
#define KALPIS_HOST_CONDUCTOR_COUNT_GUARD_H

#include "common/rules/election.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/base/layout.h"

#define COUNT_GUARD_LINK  "tallies"          /* in a hosted election's settings: the record */
#define COUNT_GUARD_HELD  "count-held"       /* there too: the server may be a stale copy */
#define COUNT_GUARD_WAITING "count-waiting"  /* and when it began to wait for the operator */
#define COUNT_GUARD_CHAIN "counted.kalpis"   /* in the record: the chain that was last recorded */

/* Records the end of a chain that has one. `settings` is the folder with COUNT_GUARD_LINK, or NULL.
 * Sets *is_other if a different end was recorded first. */
MUST_USE enum status count_guard_record(bool *is_other, const struct dir *settings,
                                        const struct dir *work, const struct election *e,
                                        struct fault *fault);
/* Has another end than this one been recorded for the election in `work`? */
bool count_guard_has_other(const struct dir *record, const struct dir *work,
                           const uint8_t end_block[static 32]);
enum status count_guard_refuse(struct fault *fault);   /* says so; returns ST_PHASE */
/* Must the count and the result wait for the supervisor's check (docs/spec/server-copies.md)? */
bool count_guard_is_held(const struct dir *settings, const struct dir *work);

/* For a restore whose record may be incomplete. If the lost server can have counted, people who
 * hold the key must confirm that they have not, and automatic trustees ask the operator. */
MUST_USE enum status count_guard_note_restore(const struct dir *work, struct fault *fault);
/* Does the same for a chain with an `end` that was never counted, if another copy has run on its
 * own since since_min, and so may have counted a different one. */
MUST_USE enum status count_guard_note_held_end(const struct dir *work, uint64_t since_min,
                                               struct fault *fault);
/* Returns the ID of the question to those people, or NULL if the count may go ahead. The operator's
 * approval of that ID stands in for the silent trustees, but never for one who has counted. */
const char *count_guard_awaited(char id[static FORMAT_BYTES], const struct dir *work);

enum count_guard_answer { COUNT_GUARD_SILENT, COUNT_GUARD_NOT_COUNTED, COUNT_GUARD_COUNTED };

/* The answers (docs/spec/online.md 3.8). Trustees count from 0. */
enum count_guard_answer count_guard_answer(const struct dir *work, unsigned int trustee);
/* Does this upload answer the current question? */
bool count_guard_is_answer(const struct dir *work, const uint8_t *bytes, size_t len);
MUST_USE enum status count_guard_take_answer(const struct dir *work, unsigned int trustee,
                                             const uint8_t *bytes, size_t len, struct fault *fault);
/* If the count waits for this trustee, adds the member "restore" for /state. */
void count_guard_put_json(json_t *to, const struct dir *work, unsigned int trustee);

#endif
