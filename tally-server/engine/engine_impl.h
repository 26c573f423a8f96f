/*
 * engine_impl.h: private declarations of the embedded engine (engine.h, kind.h).
 *
 * drive.c carries out the decisions of consensus in the order of rule R0 (consensus.md). recover.c
 * restores final blocks that are in the log but not in the store. open.c opens, replays and
 * compacts the logs.
 */
#ifndef KALPIS_ENGINE_IMPL_H
#define KALPIS_ENGINE_IMPL_H

#include "tally-server/consensus/consensus.h"
#include "tally-server/engine/disk_times.h"
#include "tally-server/engine/kind.h"
#include "tally-server/log/wal.h"

enum {
	ENGINE_RECORD = 1,            /* wal.log's only record type; the payload has a subtype */
	/* Queue size for signed votes. A node that was offline votes for a whole window at once. */
	ENGINE_VOTES_MAX = 4 * CONSENSUS_VIEWS
};

struct kalpis {   /* the embedded engine's state */
	struct engine base;
	struct engine_config cfg;
	struct wal *log;
	struct consensus *core;
	void *core_memory;
	uint8_t *frame;               /* encoding buffer of LIMIT_FRAME_BULK bytes */
	uint64_t deadline_ms;
	struct disk_times disks;
	bool is_closed;               /* it may not vote yet, after lost state (R15) */
	uint64_t lost_view;           /* the store has lost final blocks up to this view; 0: none */
	bool again;                   /* run another consensus step immediately */
	struct vote *votes;           /* ENGINE_VOTES_MAX */
	size_t votes_next, votes_len;
};

static inline struct kalpis *kalpis_of(struct engine *e)
{
	return (struct kalpis *)e;
}

enum status kalpis_open(struct engine **out, const struct engine_config *cfg, struct fault *fault);
void kalpis_close(struct engine *e);
enum status kalpis_tidy(struct engine *e, bool anew);

/* Release the pointers that the application returned. Called before each step and each encoding. */
void engine_release_borrowed(const struct kalpis *e);

/* Log that this node does not vote until its peers have shown it the current view (R15). */
void engine_say_guarded(struct kalpis *e);

/* The findings from replaying the log (recover.c). */
struct engine_recovery {
	struct kalpis *e;
	enum status st;               /* ST_OK while the log is consistent */
	bool has_unknown_vote;        /* a certificate has a vote that the signer lacks */
	bool gap;                     /* blocks are missing between the store and the log */
	uint64_t final_view;          /* highest view with a finality certificate */
	uint8_t final[BLOCK_ID_BYTES];   /* id of the block of final_view */
	uint64_t put;                 /* number of final blocks added to the store */
	struct fault *fault;
};
/* Add the log's final blocks to the store. On failure rec->fault has the reason. */
MUST_USE enum status engine_recover(struct engine_recovery *rec);
/* Whether this record lies beyond a gap in the store, so that consensus must not replay it. */
bool engine_is_beyond_gap(const struct engine_recovery *rec, const uint8_t *payload, size_t len);

#endif
