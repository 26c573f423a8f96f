/*
 * vote_log.h: opens the signer's vote log and checks it against the memory file, a record kept
 * outside the data folder (memory.h).
 *
 * Invariant: while the memory file is current, a log that lacks something that this key signed
 * opens with the amnesia flag set (signer.h). The memory file records each opening before anything
 * is signed.
 */
#ifndef KALPIS_SIGNER_VOTE_LOG_H
#define KALPIS_SIGNER_VOTE_LOG_H

#include "tally-server/log/memory.h"
#include "tally-server/signer/signer.h"

/* What the memory file records about the signing key in one election, read before the logs are
 * opened. */
struct vote_log {
	const char *memory;               /* path of the memory file; borrowed */
	bool known;                       /* the key has been used, so the logs must exist */
	struct memory openings;           /* instance numbers of both logs when last opened */
	struct wal_reach votes;           /* the vote log's last recorded position */
};

/* Reads the election's entry from the memory file at the path `memory`. Errors are those of
 * memory_read and memory_mark_read. */
MUST_USE enum status vote_log_read(struct vote_log *out, const char *memory,
                                   const uint8_t election_id[static 32]);

struct vote_log_log {   /* the arguments of vote_log_open */
	const char *path;                 /* path of the vote log */
	const struct sign_secret *secret; /* copied */
	const struct committee *committee;/* copied */
	uint8_t self;
	bool create;                      /* if the key is unused, create the log, without amnesia */
	uint64_t node_instance;           /* instance number of the node's own, already open log */
};
/*
 * Opens the vote log, and records the opening in the memory file. Sets *older if the vote log or
 * the node's log is an older copy. ST_AGAIN: another process has locked the vote log. Other errors
 * are those of signer_open and memory_write.
 */
MUST_USE enum status vote_log_open(struct signer **out, struct wal_report *report, bool *older,
                                   const struct vote_log *past, const struct vote_log_log *log);

#endif
