/*
 * dkg_sim.h: runs the key ceremony (DKG) on the real rules with backtracking. Every block can be
 * undone, so a test can explore all continuations of a state.
 *
 * Invariant: the chain holds only what election_check and chain_build accepted.
 */
#ifndef KALPIS_TESTS_DKG_SIM_H
#define KALPIS_TESTS_DKG_SIM_H

#include "tests/unit/lib/ceremony.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

enum { DKG_SIM_TRACE = 4096 };

/* A transaction with its cached verdict. */
struct dkg_sim_move {
	struct town_tx tx;
	struct verdict verdict;
	enum status checked;   /* what election_check returned */
};

struct dkg_sim {
	struct town *town;
	uint8_t *body;              /* of the block that is built */
	char trace[DKG_SIM_TRACE];  /* a trace of the moves, for failure messages */
	size_t trace_len;
	unsigned long blocks;       /* applied so far, including undone ones */
};

/* A state to backtrack to. */
struct dkg_sim_mark {
	uint64_t height;
	uint64_t minutes;
	size_t trace_len;
};

/* `town` must outlive w, and must not build blocks itself. */
void dkg_sim_new(struct dkg_sim *w, struct town *town);
void dkg_sim_free(struct dkg_sim *w);

struct dkg_sim_mark dkg_sim_save(const struct dkg_sim *w);
void dkg_sim_undo(struct dkg_sim *w, const struct dkg_sim_mark *to);
__attribute__((format(printf, 2, 3)))
void dkg_sim_trace(struct dkg_sim *w, const char *format, ...);

/* The move owns the transaction. */
struct dkg_sim_move dkg_sim_move(struct town_tx tx);
void dkg_sim_move_free(struct dkg_sim_move *m);
/* Applies these moves as one block. If one is refused, returns the reason and changes nothing. */
MUST_USE enum status dkg_sim_play(struct dkg_sim *w, struct dkg_sim_move *const *moves, size_t len);
/* The same for a single transaction, which is freed. */
MUST_USE enum status dkg_sim_play_one(struct dkg_sim *w, struct town_tx tx);

#endif
