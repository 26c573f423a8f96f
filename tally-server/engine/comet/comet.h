/*
 * comet.h: the "cometbft" engine. CometBFT orders the blocks, and our own signatures prove the
 * order (docs/spec/engines.md).
 *
 * comet.c is the engine interface (kind.h). calls.c handles ABCI requests, and votes.c collects the
 * signatures. home.c writes CometBFT's folder, child.c runs its process, and reach.c watches its
 * peers. socket.c and abci_*.c are the transport and the encoding.
 *
 * A CometBFT block is empty, or has one of our blocks as its only transaction. Each node signs a
 * decided block with a FINALIZE vote. With a quorum of these the block is final and is delivered to
 * the node. Each view has one block, so view and height are equal.
 *
 * Invariant: only blocks that CometBFT has decided and synced to its store are signed. decided[0]
 * extends the node's newest block, and each further entry extends the one before it.
 */
#ifndef KALPIS_COMET_COMET_H
#define KALPIS_COMET_COMET_H

#include "common/define/manifest.h"
#include "tally-server/engine/comet/socket.h"
#include "tally-server/engine/kind.h"

#include <sys/types.h>

enum {
	COMET_DECIDED_MAX = 512,          /* awaiting a certificate; then CometBFT must wait */
	COMET_BACKLOG = 8,                /* no new block is requested with this many waiting */
	COMET_TALLIES = 64,               /* views past the final one whose votes are kept */
	COMET_SEED_BYTES = 32,
	COMET_BLOCK_BYTES = 2 << 20,      /* size limit of a CometBFT block */
	COMET_CLOCK_S = 60,               /* allowed clock difference between nodes */
	COMET_AHEAD_S = 600               /* a block this far ahead means a clock is wrong */
};

struct comet_block {
	struct block_header header;
	uint8_t id[BLOCK_ID_BYTES];
	uint64_t decided_ms;
	uint64_t sign_ms;                 /* earliest time to sign; a certificate may come first */
	bool is_signed;                   /* vote holds our FINALIZE vote */
	struct vote vote;
};

/* FINALIZE votes of one view. */
struct comet_tally {
	uint64_t view;
	uint16_t has;                     /* bit i is set if node i has voted */
	uint8_t block[LIMIT_TRUSTEES][BLOCK_ID_BYTES];
	uint8_t sig[LIMIT_TRUSTEES][VOTE_SIG_BYTES];
};

/* A proposed or decided block whose request stays open while the application validates it. */
struct comet_held {
	bool is_open;
	uint64_t from;   /* the request's connection (struct socket_call) */
	enum abci_kind kind;
	struct comet_block block;
};

struct comet_peer {
	uint64_t waits_ms;                /* when the peer's request for a new block expires */
	uint64_t answer_ms;               /* earliest time to send it another certificate */
	uint64_t ignored_ms;              /* ignored until then, after an invalid signature */
	bool blamed;                      /* its double vote has been reported */
};

struct comet_child {
	pid_t pid;                        /* 0: not running */
	int pidfd;
	int rpc_fd;                       /* a connection to its RPC socket, or -1 */
	uint64_t wakeups;                 /* number of wake-ups sent */
	uint64_t start_ms;                /* earliest time for the next start */
	uint64_t started_ms;
	uint32_t failures;                /* consecutive exits soon after a start */
	bool is_replaced;                 /* we killed it in order to restart it */
};

/* The peers' addresses in CometBFT's settings, and the timers that detect a stall (reach.c). */
struct comet_reach {
	char host[LIMIT_TRUSTEES][ADDRESS_HOST_MAX + 1];   /* "" if left out */
	uint64_t began_ms;                /* when the name lookups began */
	uint64_t check_ms;                /* time of the next check */
	uint64_t quorum_ms;               /* since when our links have had a quorum, or 0 */
	uint64_t moved_ms;                /* when CometBFT last committed a block */
	uint64_t patience_ms;             /* restart it after this long without a block */
};

struct comet {
	struct engine base;
	struct engine_config cfg;
	int home;                         /* descriptor of CometBFT's home folder */
	char path[LIMIT_PATH_BYTES];
	int events;                       /* epoll: socket, child */
	struct socket_server *socket;
	struct comet_child child;
	struct comet_reach reach;

	uint64_t engine_height;           /* the last CometBFT height committed with us */
	uint64_t noted_height;            /* the last height that home_save_height wrote */
	uint64_t next_height;             /* finalised by CometBFT, but not yet committed */
	bool has_next;
	struct comet_block next;          /* our block at next_height, if has_next */
	struct comet_held held;
	struct comet_block *decided;      /* COMET_DECIDED_MAX */
	size_t decided_len;
	struct consensus_delivery *deliveries;
	struct comet_tally tally[COMET_TALLIES];   /* indexed by view % COMET_TALLIES */
	uint8_t *frame;                   /* encoding buffer of COMET_BLOCK_BYTES */

	struct comet_peer peer[LIMIT_TRUSTEES];
	uint64_t began_s;                 /* start time by the wall clock, which may jump */
	uint64_t began_ms;                /* start time by the monotonic clock */
	uint8_t *seed;                    /* seeds of our two CometBFT keys; guarded memory */
	bool is_guarded;                  /* our votes may be lost: sign none until is_fresh */
	bool has_random_key;              /* CometBFT's votes may be lost: it has a random key */
	bool is_fresh;                    /* a block was decided since start-up */
	uint64_t work_ms;                 /* since when work has been waiting, or 0 */
	uint64_t resend_ms;               /* when to resend votes and certificate requests */
	uint64_t status_ms;               /* when to broadcast our status again */
	uint64_t wake_ms;                 /* earliest time for the next child_wake */
	uint64_t deadline_ms;
	enum status failed;               /* the first fatal error, or ST_OK */
};

static inline struct comet *comet_of(struct engine *e)
{
	return (struct comet *)e;
}

static inline uint64_t comet_now(const struct comet *c)
{
	return c->cfg.node.now_ms(c->cfg.node.ctx);
}

/* The newest block, final or only decided, and its id. */
const struct block_header *comet_top(const struct comet *c, uint8_t id[static BLOCK_ID_BYTES]);
/* Whether pending transactions call for a new block now. *at is when they will, or CONSENSUS_NEVER
 * if there are none or COMET_BACKLOG blocks await a certificate. */
bool comet_is_due(const struct comet *c, uint64_t *at);
/* Whether even an empty block is needed: a node waits for one to resume voting, or a decided block
 * is stuck without a certificate. */
bool comet_needs_block(const struct comet *c, uint64_t now_ms);
/* Record a fatal error. Only the first is kept. */
void comet_fail(struct comet *c, const char *where, enum status st);

/* --- calls.c ---------------------------------------------------------------------------------- */

/* Handle all pending requests that can be answered now. */
void calls_answer(struct comet *c);

/* --- votes.c ---------------------------------------------------------------------------------- */

/* Add a block that CometBFT has committed to the list of decided blocks. */
void votes_decided(struct comet *c, const struct comet_block *b);
/* Sign decided blocks, send the messages that are due, and deliver certified blocks. */
MUST_USE enum status votes_poll(struct comet *c);
MUST_USE enum status votes_receive(struct comet *c, uint8_t peer, const uint8_t *bytes, size_t len);
/* Let the signer vote again above the newest view. Call only when a block has certainly been
 * decided since start-up. */
MUST_USE enum status votes_guard(struct comet *c);

/* --- home.c ----------------------------------------------------------------------------------- */

/*
 * Create or open CometBFT's home folder. past is the signer's record of this election. *openings is
 * set to how often the folder has been opened, including now.
 */
MUST_USE enum status home_open(struct comet *c, const struct engine_past *past, uint64_t *openings,
                               struct fault *fault);
/* Write config.toml, with the addresses in c->reach.host. Called before each start. */
MUST_USE enum status home_settings(const struct comet *c);
/* Save, and read back, the height up to which CometBFT need not replay its blocks. */
void home_save_height(struct comet *c);
uint64_t home_saved_height(struct comet *c);
/* Restore CometBFT's real validator key, for votes above this CometBFT height. */
MUST_USE enum status home_own_key(struct comet *c, uint64_t above);
/* The chain id: "kalpis-" and a prefix of the election's id. */
enum { HOME_CHAIN_CHARS = 48 };
void home_chain(char out[static HOME_CHAIN_CHARS], const struct comet *c);
/* A node's CometBFT id: the address of its peer key, in hexadecimal. */
enum { HOME_ID_CHARS = 2 * ABCI_ADDRESS_BYTES + 1 };
void home_id(char out[static HOME_ID_CHARS], const struct card *trustee);

/* --- child.c ---------------------------------------------------------------------------------- */

/* Reap the CometBFT process if it has exited, and start it when a start is due. Does nothing if
 * CometBFT is managed externally. */
void child_poll(struct comet *c, uint64_t now_ms);
void child_wake(struct comet *c);   /* sends a dummy transaction, so that CometBFT proposes */
/* Stop the child cleanly. The next child_poll starts it again. */
void child_end(struct comet *c);
/* Kill the child so that it is restarted. CometBFT recovers from being killed at any point. */
void child_replace(struct comet *c, const char *why);
uint64_t child_deadline(const struct comet *c);   /* when child_poll is next due */
/* Truncate CometBFT's log file if it has grown too long. */
void child_tidy(const struct comet *c);

/* --- reach.c ---------------------------------------------------------------------------------- */

/* Fill c->reach.host before CometBFT starts. Returns false if a peer's address is still unknown and
 * the initial wait for name lookups has not run out. */
bool reach_prepare(struct comet *c, uint64_t now_ms);
/* Restart CometBFT if a peer's address has changed, or if it has stalled. */
void reach_poll(struct comet *c, uint64_t now_ms);
/* Note that CometBFT has committed a block. */
void reach_moved(struct comet *c);
uint64_t reach_deadline(const struct comet *c);   /* when reach_poll is next due */

#endif
