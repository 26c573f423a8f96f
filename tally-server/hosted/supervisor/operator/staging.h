/*
 * staging.h: prepares the folder to which one election is restored (docs/spec/server-backup.md).
 *
 * The files come from one part of the backup. The chain and the orders come from the newest state
 * that can be read: the election's own folder, or a later part. That state is never changed.
 */
#ifndef KALPIS_OPERATOR_STAGING_H
#define KALPIS_OPERATOR_STAGING_H

#include "tally-server/hosted/election/backup/chains.h"
#include "tally-server/hosted/election/backup/restore_log.h"
#include "tally-server/hosted/supervisor/operator/parts.h"

struct staging_request {
	const struct parts *parts;
	const struct file_names *names;   /* of all parts */
	const char *recovery_key;
	const struct dir *home;           /* has the record of counts */
	uint64_t id;
	enum generations_stage stage;     /* parts of a lower stage are not used */
	const char *time;                 /* as generations_find takes it; NULL: go back no further
	                                   * than necessary */
	const char *newest;               /* unless NULL: later parts give only chain and orders */
	bool is_undo;                     /* choose among the states that were set aside */
	bool is_server_lost;              /* the election has no folder, and the record may be old */
	bool is_move;                     /* `newest` has all that the old server recorded */
	bool is_trial;                    /* only find out what would be lost; the election may run */
	struct dir folder, scratch;       /* both are emptied first; the caller removes them */
};

struct staging_outcome {
	struct restore_log_entry entry;
	bool has_newest;                  /* the files came from the request's `newest` */
	bool has_own_orders;              /* the orders came from the election's own folder */
	bool is_too_early;                /* see election_files_is_too_early; also set on failure */
	bool keeps_chain;                 /* that folder's nodes had nothing that is lost */
	bool drops_end;                   /* an undo gives up an `end` that was never counted */
};

MUST_USE enum status staging_prepare(struct staging_outcome *out,
                                     const struct staging_request *request, struct fault *fault);
/* Calls replay_run in a confined process. */
MUST_USE enum status staging_replay(const struct dir *work, const struct chains_copy *newest,
                                    const struct chains_copy *kept, struct fault *fault);
/* Prints to which time the election was restored, and what was lost. */
void staging_report(uint64_t id, const struct restore_log_entry *entry);

#endif
