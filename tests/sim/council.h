/*
 * council.h: a deterministic, single-threaded simulation of a group of nodes (a "council") with the
 * CometBFT engine. Engine, signer and their files are production code. tests/unit/lib/orderer.h
 * simulates CometBFT, and sim.h provides the application and the block store.
 *
 * Invariant: no key signs two blocks of one view, even if its node loses data, and the chain never
 * forks.
 */
#ifndef KALPIS_TESTS_SIM_COUNCIL_H
#define KALPIS_TESTS_SIM_COUNCIL_H

#include "common/define/manifest.h"
#include "tests/sim/sim.h"
#include "tests/unit/lib/orderer.h"

enum {
	COUNCIL_NODES = 7, COUNCIL_SEED_BYTES = 64, COUNCIL_PATH = 256, COUNCIL_CHAIN = 64,
	COUNCIL_WAITING = 4096   /* messages in flight */
};

/* The parts of a node's disk, each of which can be lost separately. */
enum council_memory {
	COUNCIL_ENGINE = 1,               /* CometBFT's folder */
	COUNCIL_STORE = 2,                /* our chain */
	COUNCIL_VOTES = 4,                /* the signer's log */
	COUNCIL_MEMORIES = 8              /* the number of subsets */
};

struct council_message {
	uint8_t from, to;
	size_t len;
	uint8_t *bytes;
};

struct council_node {
	struct council *council;
	struct replica *replica;          /* application and store */
	struct engine *engine;            /* NULL: it is down */
	struct signer *signer;
	char folder[COUNCIL_PATH];
	bool is_known;                    /* the signer knows that its key was used */
	uint64_t log_opened, votes_opened;   /* instance numbers of the two logs when last opened */
	bool was_started;                 /* CometBFT's process */
	uint64_t start_ms;                /* earliest next start */
	uint8_t signed_block[SIM_FACTS][BLOCK_ID_BYTES];   /* by view, up to SIM_FACTS; zero: none */
};

struct council {
	struct sim sim;
	struct sim_result result;         /* records the first violation */
	struct orderer orderer;
	struct manifest manifest;
	char chain[COUNCIL_CHAIN];        /* its name */
	struct card card[COUNCIL_NODES];
	uint8_t secret[COUNCIL_NODES][COUNCIL_SEED_BYTES];
	struct council_node node[COUNCIL_NODES];
	size_t n;
	struct council_message waiting[COUNCIL_WAITING];
	size_t first, count;              /* of the messages in `waiting` */
	unsigned int items;               /* submitted so far */
	uint8_t final[SIM_FACTS][BLOCK_ID_BYTES];          /* by height; zero: none yet */
};

/* Makes n nodes. `what` names the random seed, and `run` numbers the runs that share it. */
struct council *council_new(const char *what, size_t n, unsigned int run);
void council_free(struct council *c);

void council_start(struct council *c, size_t node);
/* Kills the node and its CometBFT. */
void council_stop(struct council *c, size_t node);
/* Erases these parts (enum council_memory) of a stopped node's disk. */
void council_lose(struct council *c, size_t node, unsigned int memories);

/* Submits one more transaction to all running nodes. */
void council_submit(struct council *c);
void council_turn(struct council *c);   /* one step of the simulation */
/* Have all running nodes finalised every transaction, and are they voting? */
bool council_is_done(const struct council *c);

#endif
