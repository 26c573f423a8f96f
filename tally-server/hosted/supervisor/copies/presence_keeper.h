/*
 * presence_keeper.h: keeps the records of presence of the server and of its unfinished elections
 * (docs/spec/server-copies.md §3).
 *
 * Invariant: a span grows only over time that this process has seen pass, or over a restart of a
 * few minutes. Whatever else happens leaves an absence, so a failure here can only add doubt.
 */
#ifndef KALPIS_COPIES_PRESENCE_KEEPER_H
#define KALPIS_COPIES_PRESENCE_KEEPER_H

#include "tally-server/hosted/election/backup/gaps.h"

/* For the supervisor, before it serves anything: records the present, unless it has done so since
 * presence_keeper_pause. Its monitor inherits that, and calls presence_keeper_tick every second.
 * Neither records a time that clock_guard.h distrusts. */
void presence_keeper_begin(const struct dir *home);
void presence_keeper_pause(void);
void presence_keeper_tick(const struct dir *home);

/* Gives a new draft its record, which begins with the server's recent open gaps. */
MUST_USE enum status presence_keeper_create(const struct dir *home, uint64_t id);
/* Gives a state from an earlier release a record that ends at `minute`, unless it has one. */
MUST_USE enum status presence_keeper_seed(const struct dir *work, uint64_t minute,
                                          struct fault *fault);
/* Examines the chain again. Returns true if the election's record then reaches the present. */
bool presence_keeper_is_complete(const struct dir *home, uint64_t id);
/* For a stopped copy: makes its next backup take the records, although nothing else has changed. */
MUST_USE enum status presence_keeper_end(const struct dir *home, struct fault *fault);

struct presence_return {
	bool is_restore;        /* the state may be older than the last one that was served */
	enum gap_answer answer; /* about the absences that end now */
	const char *witness;    /* see struct presence_absence; NULL: this disk's own uploads */
	uint64_t backup_min;    /* where the records of an earlier release's backup end, or 0 */
};

/* For `restore` and `recover`, before the copy runs again: begins a span in every record. */
MUST_USE enum status presence_keeper_resume(const struct dir *home, struct presence_return how,
                                            struct fault *fault);
/* For `restore --election`: does for this record what the monitor would do only in its next minute.
 * Does nothing if the server's own record ends before the previous minute: the server has then
 * stopped, and its start updates every record. */
void presence_keeper_catch_up(const struct dir *home, uint64_t id);
/* Clears every absence that names this run of uploads, which another host has just confirmed. */
void presence_keeper_confirm(const struct dir *home, const char *witness);
/* Returns the last minute in the server's own record. */
uint64_t presence_keeper_last_min(const struct dir *home);
/* Does that record end in a gap before this minute? A server that was stopped or backed up while it
 * was not running may have been rolled back, and no evidence about the time since covers that. */
bool presence_keeper_has_gap_before(const struct dir *home, uint64_t minute);

#endif
