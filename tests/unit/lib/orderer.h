/*
 * orderer.h: a fake CometBFT that orders blocks for several nodes.
 *
 * It makes the ABCI calls that spec/abci ("expected behavior") allows: unseen and repeated
 * proposals, undecided rounds, lagging nodes, and the handshakes and replays of consensus/replay.go
 * in v0.38. It has no votes, signatures or network, and decides centrally. It is deterministic,
 * given its seed, the supplied time and deterministic applications.
 *
 * Invariant: one block is decided per height, after more than two thirds accepted it. Only
 * orderer_forget loses state.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_ORDERER_H
#define KALPIS_TESTS_UNIT_LIB_ORDERER_H

#include "tests/unit/lib/wakeup.h"
#include "tests/unit/lib/caller.h"
#include "tests/unit/lib/prng.h"

enum { ORDERER_NODES = 13, ORDERER_HEIGHTS = 4096, ORDERER_ROUND_MS = 500 };

enum orderer_stage {
	ORDERER_AWAY,                     /* not started, or ended */
	ORDERER_INFO,                     /* the handshake */
	ORDERER_INIT,                     /* INIT_CHAIN is unanswered */
	ORDERER_READY,                    /* in consensus, or catching up */
	ORDERER_PREPARES,                 /* from here on: that ABCI call is unanswered */
	ORDERER_PROCESSES,
	ORDERER_FINALIZES,
	ORDERER_COMMITS
};

/* The steps of a round. In ORDERER_SILENCE nobody proposes. */
enum orderer_step { ORDERER_BEGIN, ORDERER_SILENCE, ORDERER_PREPARING, ORDERER_VOTING };

struct orderer_block {
	uint8_t *tx;                      /* NULL: an empty block */
	size_t len;
	int64_t time_s;
	uint8_t proposer;
};

struct orderer_node {
	enum orderer_stage stage;
	struct caller consensus, mempool, query, snapshot;
	struct wakeup wakeup;

	uint64_t stored;                  /* blocks in its store */
	uint64_t state;                   /* blocks executed */

	uint64_t replayed;                /* the application's height; at most `stored` */
	bool has_pending;                 /* its mempool is not empty */
	bool is_woken;                    /* a wake-up is waiting to be checked */
	bool is_asked;                    /* for a vote, in this round */
	bool has_random_key;              /* it votes with a non-validator key */
	uint32_t ended;                   /* how often it refused to go on, or its application ended */
};

struct orderer {
	struct prng prng;
	size_t n;                         /* nodes */
	struct orderer_node node[ORDERER_NODES];
	struct abci_request genesis;      /* what INIT_CHAIN says */
	uint8_t address[ORDERER_NODES][ABCI_ADDRESS_BYTES];

	/* Percentages of rounds without a proposal, in which a node misses it, and without a
	 * decision. */
	unsigned int silent, blind, undecided;

	uint64_t height;                  /* decided */
	struct orderer_block block[ORDERER_HEIGHTS];   /* [height] */

	uint32_t round;
	uint64_t round_ms;                /* the round's deadline */
	enum orderer_step step;
	struct orderer_block proposal;
	bool is_valid;                    /* it was accepted in an earlier round, and comes again */
	unsigned int accepts;             /* votes for the proposal */

	int64_t now_s, voted_s;           /* voted_s: the timestamp for the next block */
	uint64_t rounds, again, rejected; /* rounds, repeated proposals, rejections */
	const char *wrong;                /* an application's protocol violation, or NULL */
};

/* Takes the validators and the chain from `genesis`, which is borrowed. Starts no node. */
void orderer_open(struct orderer *o, struct prng seed, const struct abci_request *genesis);
void orderer_close(struct orderer *o);

/* Start a node's CometBFT, kill it, or erase its state. It connects to app.sock in `home`, and
 * listens on rpc.sock. orderer_start returns false if the application is not listening. */
bool orderer_start(struct orderer *o, size_t node, const char *home);
void orderer_stop(struct orderer *o, size_t node);
void orderer_forget(struct orderer *o, size_t node);

/* Signals that the node's mempool has a transaction. */
void orderer_wake(struct orderer *o, size_t node);

/* Does all pending work, and returns whether there was any. */
bool orderer_turn(struct orderer *o, uint64_t now_ms, int64_t now_s);

#endif
