/*
 * recovery.h: the operator's command `recover` (docs/spec/server-copies.md §4). The server may be
 * running. Each function prints what it has done, and can be repeated after a crash.
 */
#ifndef KALPIS_COPIES_RECOVERY_H
#define KALPIS_COPIES_RECOVERY_H

#include "common/base/cli.h"
#include "tally-server/hosted/supervisor/operator/restore.h"

/* Asks the witnesses, prints "copy=", and returns the exit code. */
enum cli_exit recovery_check(const struct settings *s);

struct recovery_request {
	bool has_place, is_confirmed;
	enum gap_answer answer;     /* did any machine take ballots since a move's stop? */
	uint64_t rolled_back_min;   /* the operator says that the disk went back to then; or 0 */
};

/* Does what needs no recovery key: nothing for the newest copy, calling off a move, or announcing a
 * rollback that no backup shows. Otherwise it sets *needs_merge, unless another copy is live. */
MUST_USE enum status recovery_begin(const struct settings *s, bool *needs_merge,
                                    struct recovery_request request, struct fault *fault);
/* Asks at the terminal whether to go ahead. ST_DENIED: the answer is no, or there is none. */
MUST_USE enum status recovery_ask(struct fault *fault);
/* Merges the backup at the request's place, or at the destination, and lets this copy run. */
restore_action recovery_merge;
/* Lets a stopped copy run without the other state. */
MUST_USE enum status recovery_overrule(const struct settings *s, bool is_confirmed,
                                       struct fault *fault);

#endif
