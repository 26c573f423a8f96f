/*
 * merging.h: merges another copy of the server into this stopped one
 * (docs/spec/server-copies.md §4).
 *
 * Invariant: an election's folder is replaced in one step, after it has been set aside. Every
 * function can be repeated after a crash. The caller holds the backup's lock.
 */
#ifndef KALPIS_COPIES_MERGING_H
#define KALPIS_COPIES_MERGING_H

#include "tally-server/hosted/election/backup/restore_log.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/records.h"

struct merging {
	const struct settings *s;
	const char *recovery_key;
	struct store store;            /* this copy's database */
	struct parts own, other;
	struct file_names names;       /* of the other copy's parts */
	struct part_name server;       /* its newest part PARTS_SERVER, */
	struct dir home;               /* and where that is unpacked */
	struct dir scratch;
	bool is_newer;                 /* the other copy is the newer one */
	bool is_complete;              /* it had stopped before its last backup */
	bool lacks_earlier_time;       /* it may lack ballots even from before that backup */
	bool is_preview;               /* only say what would be kept and lost */
	bool may_ask;                  /* the preview lets the operator choose between two states */
	int keep;                      /* if there is a choice: 1 the other state, -1 this disk's */
	json_t *choices;               /* unless `keep` is set: the same for each election's number */
	bool asks_person;              /* the preview found a member's two ballots, or a deletion */
	uint64_t losses;               /* the ballots, decisions, nominations and keys given up */
	uint64_t accepted;             /* how many of those the operator has agreed to */
};

/* Merges the elections, the database and the settings (merging_records.c). A preview changes
 * nothing. ST_DENIED: more would be lost than was accepted. */
MUST_USE enum status merging_run(struct merging *m, struct fault *fault);

struct merging_election {
	const struct record *own, *other;   /* their numbers may differ */
	bool is_other_changed_last;         /* by an organiser */
	bool takes_other;                   /* set by merging_election */
};

/* Merges the two folders and records of counts, and prints the outcome. This copy's folder may be
 * missing. */
MUST_USE enum status merging_election(struct merging *m, struct merging_election *e,
                                      struct fault *fault);
/* Has the service of the election or meeting in `folder` announce a loss. With RESTORE_LOG_UNKNOWN,
 * a count that may be the second waits for people's answers. */
MUST_USE enum status merging_note_loss(const struct dir *folder, struct restore_log_entry entry,
                                       struct fault *fault);

#endif
