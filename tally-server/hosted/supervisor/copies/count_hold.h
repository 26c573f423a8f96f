/*
 * count_hold.h: holds an election's count until this copy has been checked, and while a gap or
 * another copy needs the operator (docs/spec/server-copies.md §3). The service obeys
 * COUNT_GUARD_HELD in its folder of settings. No backup has that folder, so gaps and answers are
 * in the election's own (election/backup/gaps.h). Failures are retried at the next check.
 */
#ifndef KALPIS_COPIES_COUNT_HOLD_H
#define KALPIS_COPIES_COUNT_HOLD_H

#include "tally-server/hosted/supervisor/copies/decision.h"
#include "tally-server/hosted/supervisor/records.h"

/* Call it before the election's service starts. Meetings and counted elections are not held. */
MUST_USE enum status count_hold_set(const struct dir *home, const struct record *r);
/* Has the count been held since before the chain had `end`? */
bool count_hold_is_unbroken(const struct dir *home, uint64_t id);
/* Does the chain have an `end` that has not been held ever since? */
bool count_hold_may_have_been_released(const struct dir *home, uint64_t id);
/* Writes the numbers of the elections with an unbroken hold, each between two spaces. */
const char *count_hold_list_unbroken(char out[static DIR_TEXT], const struct dir *home);
/* Rule 1: is the hold unbroken, or has this disk made the `end` and the trustees still await an
 * answer before they count it? */
bool count_hold_is_uncounted(const struct dir *home, uint64_t id);
/* Records that another copy may have counted this election. */
void count_hold_break(const struct dir *home, uint64_t id);
/* Deletes the record of an uncounted `end`, so that another can be counted. */
MUST_USE enum status count_hold_drop_end(const struct dir *home, uint64_t id, struct fault *fault);
/* After a recovery: drops the question about another copy, and any refusal. The count stays held,
 * and every doubt stays. */
void count_hold_forget(const struct dir *home, uint64_t id);
/* Records that another copy may have ballots that this one lacks. The count then needs approval. */
void count_hold_note_missing(const struct dir *home, uint64_t id);

/* Takes over what releases up to 0.9.0 kept about a gap in the folder of settings. */
MUST_USE enum status count_hold_upgrade(const struct dir *home, uint64_t id);
/* Is there a held election with a doubt that members have not been told of, or one that had started
 * by lacked_min? */
bool count_hold_has_doubt(const struct dir *home, uint64_t lacked_min);

/* Is the count held, although voting has ended? */
bool count_hold_is_waiting(const struct dir *home, uint64_t id);
/* Would count_hold_update act now, without new evidence? */
bool count_hold_is_due(const struct dir *home, uint64_t id);
/* Adds the election's own evidence to that of the witnesses. Then it mails the operator any
 * open questions. With is_waiting, it releases the count if it may. */
void count_hold_update(const struct settings *s, uint64_t id, bool is_waiting,
                       struct decision_evidence e);

#endif
