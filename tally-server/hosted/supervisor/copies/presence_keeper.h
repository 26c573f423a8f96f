/*
 * presence_keeper.h: keeps the records of presence of the server and of its unfinished elections
 * (docs/spec/server-copies.md §3).
 *
 * Invariant: a span grows only while continuity.h vouches for its record. Whatever else happens
 * leaves an absence, so a failure here can only add doubt.
 */
#ifndef KALPIS_COPIES_PRESENCE_KEEPER_H
#define KALPIS_COPIES_PRESENCE_KEEPER_H

#include "tally-server/hosted/election/backup/gaps.h"

/* --- in the supervisor and its forked children ------------------------------------------------ */

/* Brings all records up to the present. It does so once a minute and after a break, however often
 * it is called. */
void presence_keeper_tick(const struct dir *home);
/* Does that now for one election, or with 0 for the server. A new draft's record begins with the
 * server's recent open gaps. ST_AGAIN: the record is locked, or the clock is distrusted.
 * ST_INCOMPLETE: it was saved, but the chain could not be read. */
MUST_USE enum status presence_keeper_update(const struct dir *home, uint64_t id);
/* Once every service has ended: hands the records over, so that a prompt restart leaves no gap. */
void presence_keeper_leave(const struct dir *home);

/* --- in the operator's commands --------------------------------------------------------------- */

struct presence_return {
	bool is_restore;        /* the state may be older than the last one that was served */
	enum gap_answer answer; /* did any machine take ballots from since_min on? */
	uint64_t since_min;     /* the time of the backup, or of a move's stop */
};

/* For `restore` and `recover`, while nothing is served: begins a span in every record, or in one. A
 * no clears only those of the new gaps that begin at since_min or later. */
MUST_USE enum status presence_keeper_resume(const struct dir *home, struct presence_return how,
                                            struct fault *fault);
MUST_USE enum status presence_keeper_resume_one(const struct dir *home, uint64_t id,
                                                struct presence_return how, struct fault *fault);
/* Gives a state from an earlier release a record that ends at `minute`, unless it has one. */
MUST_USE enum status presence_keeper_seed(const struct dir *work, uint64_t minute,
                                          struct fault *fault);
/* For a stopped copy: makes its next backup take the records, although nothing else has changed. */
MUST_USE enum status presence_keeper_end(const struct dir *home, struct fault *fault);

#endif
