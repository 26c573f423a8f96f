/*
 * continuity.h: remembers, in memory only, each record of presence as it was last saved
 * (docs/spec/server-copies.md 3.3). No snapshot of a disk includes that memory.
 *
 * A record is named by its election's number, or 0 for the server's, and by the folder that has it.
 * The caller holds presence_lock.
 */
#ifndef KALPIS_COPIES_CONTINUITY_H
#define KALPIS_COPIES_CONTINUITY_H

#include "tally-server/hosted/election/base/dir.h"

/* The supervisor calls this once. It shares the memory with its forked children. */
MUST_USE enum status continuity_open(struct fault *fault);
/* Call it every second. If the clock has been set ahead, or nobody has called it for a minute, this
 * may be a snapshot that was resumed with its memory, so all records are forgotten. Returns a
 * number that changes whenever they are. */
uint64_t continuity_watch(void);
void continuity_forget(void);

/* `period` is what continuity_watch returned before the record was judged. */
void continuity_remember(uint64_t id, const struct dir *work, uint64_t period);
/* Is the record exactly as it was remembered in this period, or as it was just handed over? */
bool continuity_holds(uint64_t id, const struct dir *work, uint64_t period);
/* Hands the record over to a supervisor that sees it within two minutes, in this boot. No process
 * may be serving the election. This needs no continuity_open, and a failure only leaves a gap. */
void continuity_hand_over(uint64_t id, const struct dir *work);

#endif
