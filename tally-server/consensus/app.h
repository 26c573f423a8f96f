/*
 * app.h: the interface between an ordering engine and the application that executes its blocks
 * (engine.h, consensus.h). R3 and R10 are rules in docs/spec/consensus.md.
 *
 * Invariant: nothing here depends on the consensus algorithm.
 */
#ifndef KALPIS_CONSENSUS_APP_H
#define KALPIS_CONSENSUS_APP_H

#include "common/ledger/block.h"
#include "common/ledger/certificate.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	CONSENSUS_ALL = 0xff,             /* destination of a broadcast */
	CONSENSUS_VIEWS = 1024,           /* usual limit on blocks that await finality */
	CONSENSUS_EARLY_MIN = 1,          /* minutes a block's time may be ahead of our clock (R3) */
	CONSENSUS_LATE_MIN = 10           /* minutes it may be behind, and still get our vote */
};

/* No deadline. */
#define CONSENSUS_NEVER UINT64_MAX

/* --- callbacks into the application ----------------------------------------------------------- */

/* A summary of the application's mempool. */
struct consensus_pending {
	uint32_t count;
	uint64_t oldest_ms;               /* oldest transaction's arrival, on `now`'s clock */
};

/* Limits on the next block. */
struct consensus_limits {
	uint32_t items;                   /* 0: the block must be empty (R10, backpressure) */
	uint32_t body_bytes;              /* limit for a block with more than one transaction */
	bool is_stalled;                  /* body_bytes also limits a lone transaction */
	uint32_t time_min;                /* the header's time; 0 for the application's clock */
};

enum consensus_verdict { CONSENSUS_VALID, CONSENSUS_INVALID, CONSENSUS_WAIT };

/*
 * The application and its block store. The consensus state machine calls these during a step, and
 * they must not call back into it. Pointers that they return stay valid until end_loans is called,
 * which happens before the next step or the next encoding of a message or record.
 */
struct consensus_app {
	void *ctx;
	/*
	 * Summarise the transactions that could extend the branch ending in parent. If parent is not an
	 * unfinalised block that check accepted, use the finalised chain. Transactions that can never
	 * enter a block must not be counted.
	 */
	void (*pending)(void *ctx, struct consensus_pending *out, const uint8_t parent[static 32]);
	/*
	 * Build a block on parent. *header already has the block's position. build sets time_min,
	 * n_items, log_size, log_root and state_hash and makes the body; the caller adds the body's
	 * length and hash. The body may be empty, and must be when limits requires it. ST_AGAIN: try
	 * later.
	 */
	enum status (*build)(void *ctx, struct block_header *header, const uint8_t **body,
	                     size_t *body_len, const struct block_header *parent,
	                     const uint8_t parent_id[static 32],
	                     const struct consensus_limits *limits);
	/*
	 * Execute a block on its valid parent. The verdict is deterministic, but WAIT may come first,
	 * while proofs are being verified or the block's time is too far from our clock
	 * (consensus_is_timely). The caller then asks again at its next step. certified: a quorum has
	 * notarized the block, so its time is not checked against the clock. On INVALID, *why has the
	 * reason.
	 */
	enum consensus_verdict (*check)(void *ctx, enum status *why, const struct block_header *header,
	                                const uint8_t id[static 32], bool certified);
	/*
	 * The block store. put stores a block; the log record that makes it durable follows in the same
	 * update. If put fails, the block is treated as not received. get finds a stored or committed
	 * block, or returns ST_NOT_FOUND. With body and body_len both NULL it returns only the header.
	 */
	enum status (*put)(void *ctx, const struct block_header *header, const uint8_t id[static 32],
	                   const uint8_t *body, size_t body_len);
	enum status (*get)(void *ctx, struct block_header *header, const uint8_t **body,
	                   size_t *body_len, const uint8_t id[static 32]);
	/* The id of the committed block at a height, for peers that catch up; or ST_NOT_FOUND. */
	enum status (*committed)(void *ctx, uint8_t id[static 32], uint64_t height);
	/* The highest block in [from, to] with its own finality certificate; or ST_NOT_FOUND. */
	enum status (*certified)(void *ctx, uint64_t *height, struct certificate *cert, uint64_t from,
	                         uint64_t to);
	/* Optional. Called by the state machine's driver when pointers from get are no longer used. */
	void (*end_loans)(void *ctx);
};

/*
 * R3: whether a block with this time may get our vote before a quorum has voted for it, when our
 * clock shows clock_min. Both are whole minutes since 1970.
 */
bool consensus_is_timely(uint64_t time_min, uint64_t clock_min);

/* --- results ---------------------------------------------------------------------------------- */

/* A finalised block. Blocks are delivered in height order, without gaps. */
struct consensus_delivery {
	struct block_header header;
	uint8_t id[32];
	bool has_cert;                    /* false if only a descendant's certificate finalises it */
	struct certificate cert;
};

enum consensus_evidence_type { CONSENSUS_DOUBLE_VOTE, CONSENSUS_UNSOUND_PROPOSAL };

/* Signed proof of one node's misbehaviour. Anyone with the manifest can verify it. */
struct consensus_evidence {
	enum consensus_evidence_type type;
	struct vote a;
	struct vote b;                    /* DOUBLE_VOTE: contradicts a */
	struct block_header header;       /* UNSOUND_PROPOSAL: the block that a notarizes */
	enum status why;
};

#endif
