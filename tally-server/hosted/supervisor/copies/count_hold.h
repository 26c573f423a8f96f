/*
 * count_hold.h: holds an election's count until this copy has been checked
 * (docs/spec/server-copies.md §2). The service obeys COUNT_GUARD_HELD in its folder of settings,
 * where the question to the operator is stored too. No backup has that folder, but it has the
 * reasons for the question (doubts.h). Failures are retried at the next check.
 */
#ifndef KALPIS_COPIES_COUNT_HOLD_H
#define KALPIS_COPIES_COUNT_HOLD_H

#include "tally-server/hosted/supervisor/copies/decision.h"
#include "tally-server/hosted/supervisor/records.h"

/* Call it before the election's service starts. Meetings and counted elections are not held. */
MUST_USE enum status count_hold_set(const struct dir *home, const struct record *r);
/* Has the count been held since before the chain had `end`? */
bool count_hold_is_unbroken(const struct dir *home, uint64_t id);
/* Writes those elections' numbers, each between two spaces. */
const char *count_hold_list_unbroken(char out[static DIR_TEXT], const struct dir *home);
/* Rule 1: is the hold unbroken, or has this disk made the `end` and the trustees still await an
 * answer before they count it? */
bool count_hold_is_uncounted(const struct dir *home, uint64_t id);
/* Records that another copy may have counted this election. */
void count_hold_break(const struct dir *home, uint64_t id);
/* Deletes the record of an uncounted `end`, so that another can be counted. */
MUST_USE enum status count_hold_drop_end(const struct dir *home, uint64_t id, struct fault *fault);
/* After a recovery: drops the question, and any note of missing ballots. The count stays held. */
void count_hold_forget(const struct dir *home, uint64_t id);
/* Records that another copy may have ballots that this one lacks. The count then needs approval. */
void count_hold_note_missing(const struct dir *home, uint64_t id);

/* These concern every election whose members may have voted, and whose count is held. The first
 * records that the server has no records since from_min, if that is over ten minutes ago. It does
 * so for meetings with an open vote too. */
MUST_USE enum status count_hold_note_gap(const struct settings *s, uint64_t from_min);
MUST_USE enum status count_hold_note_unconfirmed(const struct dir *home, struct fault *fault);
/* Would one of them be counted without a check, even if the destination confirmed this copy now? */
bool count_hold_has_doubt(const struct dir *home);

/* Is the count held, although voting has ended? */
bool count_hold_is_waiting(const struct dir *home, uint64_t id);
/* Would count_hold_update act now, without new evidence? */
bool count_hold_is_due(const struct dir *home, uint64_t id);
/* Adds the election's own evidence to that of the witnesses. Then it asks the operator, or settles
 * the question. With is_waiting, it also releases the count if it may. */
void count_hold_update(const struct settings *s, uint64_t id, bool is_waiting,
                       struct decision_evidence e);

#endif
