/*
 * rites.h: runs the key ceremony (DKG) on the real rules with backtracking. Every block can be
 * undone, so a test can explore all continuations of a state.
 *
 * Invariant: the chain holds only what election_check and chain_build accepted.
 */
#ifndef KALPIS_TESTS_RITES_H
#define KALPIS_TESTS_RITES_H

#include "tests/unit/lib/ceremony.h"
#include "tests/unit/lib/town.h"

enum { RITES_STORY = 4096 };

/* A transaction with its cached verdict. */
struct rites_move {
	struct town_tx tx;
	struct verdict verdict;
	enum status checked;
};

struct rites {
	struct town *town;
	uint8_t *body;              /* of the block that is built */
	char story[RITES_STORY];    /* a trace of the moves, for failure messages */
	size_t story_len;
	unsigned long blocks;
};

/* A state to backtrack to. */
struct rites_mark {
	uint64_t height;
	uint64_t minutes;
	size_t story_len;
};

/* `town` must outlive w, and must not build blocks itself. */
void rites_new(struct rites *w, struct town *town);
void rites_free(struct rites *w);

struct rites_mark rites_here(const struct rites *w);
void rites_back(struct rites *w, const struct rites_mark *to);
__attribute__((format(printf, 2, 3)))
void rites_tell(struct rites *w, const char *format, ...);

/* The move owns the transaction. */
struct rites_move rites_move(struct town_tx tx);
void rites_move_free(struct rites_move *m);
/* Applies these moves as one block. If one is refused, returns the reason and changes nothing. */
MUST_USE enum status rites_play(struct rites *w, struct rites_move *const *moves, size_t len);
/* The same for a single transaction, which is freed. */
MUST_USE enum status rites_play_one(struct rites *w, struct town_tx tx);

#endif
