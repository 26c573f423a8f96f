/*
 * engine.h: the node's interface to a consensus engine.
 *
 * The node supplies the application (consensus/app.h), a signer, the network, the store and a
 * clock. The engine orders blocks, keeps its own log, and always acts in the same sequence
 * (consensus.md, R0): persist, sign, send, wait, deliver. The simulator runs the same code with
 * simulated parts (simulation.md). The manifest names the kind of engine (kind.h).
 *
 * All calls come from one thread. A callback may call only engine_info and engine_certificate.
 *
 * Invariant: nothing is signed, sent or delivered before the records that justify it are on disk.
 */
#ifndef KALPIS_ENGINE_ENGINE_H
#define KALPIS_ENGINE_ENGINE_H

#include "common/base/fault.h"
#include "common/define/manifest.h"
#include "common/ledger/certificate.h"
#include "common/wire/address.h"
#include "tally-server/consensus/app.h"

enum { ENGINE_KINDS = 32 };   /* a message with a smaller first byte is for the engine */

/* --- callbacks into the node ------------------------------------------------------------------ */

/* What the signer has recorded about the election, outside the node's data folder. */
struct engine_past {
	bool known;                       /* the signing key was used, so logs must exist */
	uint64_t log_instance;            /* how often the engine's log has been opened */
};

/* Called for each stored vote. Any result but ST_OK stops the replay. */
typedef enum status engine_vote_fn(void *ctx, const struct vote *v);

/* The signer, which alone holds the node's signing key and the log of votes (signer.h). */
struct engine_signer {
	void *ctx;
	enum status (*past)(void *ctx, struct engine_past *out, struct fault *fault);
	/*
	 * Open the vote log, or with create, start one. This records that the signing key is in use,
	 * and that the engine's log has been opened log_instance times.
	 */
	enum status (*open)(void *ctx, bool create, uint64_t log_instance, struct fault *fault);
	/* Whether votes may have been lost. If so, nothing is signed until guard is called. */
	bool (*has_amnesia)(void *ctx);   /* amnesia: the vote log was lost */
	enum status (*set_amnesia)(void *ctx);   /* persists across restarts */
	enum status (*guard)(void *ctx, uint64_t above);   /* resume signing above this view */
	/* Vote i is signed and on disk if each[i] is ST_OK. On failure no signature is returned. */
	enum status (*sign)(void *ctx, struct vote *votes, enum status *each, size_t count);
	enum status (*has)(void *ctx, bool *has, const struct vote *v);   /* is v in the vote log? */
	enum status (*replay)(void *ctx, engine_vote_fn *each, void *to); /* `to` is each's ctx */
	/* Votes up to this view are no longer needed, and may be compacted away. */
	enum status (*tidy)(void *ctx, uint64_t final_view);
};

struct engine_node {
	void *ctx;
	uint64_t (*now_ms)(void *ctx);    /* monotonic */
	uint64_t (*wall_s)(void *ctx);    /* seconds since 1970; unused by the embedded engine */
	/* to is a node or CONSENSUS_ALL. A message that cannot be sent now is dropped; the engine
	 * resends. */
	void (*send)(void *ctx, uint8_t to, bool bulk, const uint8_t *bytes, size_t len);
	/* Store these final blocks atomically. Any result but ST_OK is fatal. */
	enum status (*deliver)(void *ctx, const struct consensus_delivery *blocks, size_t count);
	/* The newest block of the store. */
	const struct block_header *(*tip)(void *ctx);
	/* During recovery: store the next block, which the log shows as final but the store lacks. */
	enum status (*restore)(void *ctx, const uint8_t id[static 32], const struct certificate *own,
	                       struct fault *fault);
	void (*accuse)(void *ctx, const struct consensus_evidence *e); /* reports proven misbehaviour */
	void (*blame)(void *ctx, uint8_t peer);   /* invalid signature or chain */
	/* Only an external engine uses `host` and `heard`. If `host` is NULL, the engine uses the
	 * addresses in the manifest. */
	/* Get a peer's numeric address without the port, or return false if it is unknown. On entry out
	 * has the previous address, which is kept while it is still valid. */
	bool (*host)(void *ctx, char out[static ADDRESS_HOST_MAX + 1], uint8_t peer);
	unsigned int (*heard)(void *ctx); /* number of connected nodes, including this one */
};

/* --- the engine ------------------------------------------------------------------------------- */

/* Extra settings for an external engine. All zero for the embedded one. */
struct engine_external {
	const struct manifest *manifest;  /* keys and addresses of the nodes */
	const char *program;              /* NULL if it is managed externally */
	const char *bind;                 /* the local interface to listen on */
	const uint8_t *secret;            /* seeds of our engine keys; read only by engine_open */
};

struct engine_config {
	const char *kind;                 /* as the manifest names it; "kalpis" is embedded */
	const char *folder;               /* the log's folder; borrowed */
	struct committee committee;
	uint8_t self;                     /* this node's index in the committee */
	uint64_t seed;                    /* any random number */
	uint32_t delta_ms;                /* assumed bound on message delay */
	uint32_t batch_min;               /* from the manifest */
	uint32_t batch_wait_ms;           /* longest wait for batch_min transactions */
	uint32_t views;                   /* CONSENSUS_VIEWS, except in simulations */
	uint32_t body_bytes;              /* 0 (LIMIT_BLOCK_BYTES), except in simulations */
	vote_verify_fn *verify;           /* vote_verify_ed25519, except in simulations */
	struct consensus_app app;
	struct engine_signer signer;
	struct engine_node node;
	struct engine_external outside;
};

struct engine;

/*
 * Open the engine's log and the vote log, add any final blocks that the store lacks, and restore
 * the engine's state. On failure *out is NULL and fault has the reason.
 */
MUST_USE enum status engine_open(struct engine **out, const struct engine_config *cfg,
                                 struct fault *fault);
/* Opens one of a node's own logs in `folder`, and says in the log what was found.  With create, a
 * missing one is begun without amnesia.  openings: how often it is known to have been opened. */
struct wal;
MUST_USE enum status engine_open_log(struct wal **out, const char *folder, const char *name,
                                     const struct committee *c, uint8_t self, bool create,
                                     uint64_t openings);

/* Explains why the logs in this folder cannot be opened, and returns st. */
enum status engine_refuse_logs(const char *folder, enum status st, struct fault *fault);

/* Close without a shutdown protocol, as if the process had ended. e may be NULL. */
void engine_close(struct engine *e);

/*
 * Each of these handles one event completely before it returns. Any result but ST_OK is fatal, and
 * the node must stop.
 */
MUST_USE enum status engine_start(struct engine *e);
/* Call at the deadline, or when the application's state has changed. It is cheap. */
MUST_USE enum status engine_tick(struct engine *e);
MUST_USE enum status engine_peer_up(struct engine *e, uint8_t peer);
/* peer is the authenticated sender. *use is ST_OK, or the reason why the message was ignored. */
MUST_USE enum status engine_message(struct engine *e, enum status *use, uint8_t peer,
                                    const uint8_t *bytes, size_t len);
/* When to call engine_tick, or CONSENSUS_NEVER. */
uint64_t engine_deadline(const struct engine *e);
/* A fixed descriptor, or -1. Also call engine_tick when it is readable. */
int engine_fd(const struct engine *e);
/* Call periodically, between events, to compact logs that have grown. With anew, the embedded
 * engine rewrites its log whatever its size; the CometBFT engine ignores anew. */
MUST_USE enum status engine_tidy(struct engine *e, bool anew);

struct engine_info {
	uint64_t view;
	uint64_t waiting_ms;              /* how long work has waited without a final block */
	uint32_t disk_delay_ms;           /* by how much slow disks have lengthened delta (R16) */
	bool guarded;                     /* it does not sign yet, after lost state (R15) */
	bool is_closed;                   /* guarded, or not yet in a view where it may vote */
	bool has_lost_blocks;             /* the store was behind the log, and has not caught up */
};
void engine_info(const struct engine *e, struct engine_info *out);
/* Replaces the embedded engine's log with the certificate of the store's last block, and ends its
 * amnesia (consensus.md §6). The engine can only be closed afterwards. */
MUST_USE enum status engine_restart_log(struct engine *base, const struct certificate *last);
/* Get a certificate of a view near the last final one, for the archive; or ST_NOT_FOUND. The
 * CometBFT engine keeps none, so it always returns ST_NOT_FOUND. */
MUST_USE enum status engine_certificate(const struct engine *e, struct certificate *out,
                                        enum vote_type type, uint64_t view);

#endif
