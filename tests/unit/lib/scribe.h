/*
 * scribe.h: a minimal ABCI application. Its items are consecutive numbers, at most one per block.
 * It checks that calls follow CometBFT's spec/abci ("expected behavior"), and is run against both
 * the real CometBFT and our fake one.
 *
 * Invariant: the item that was committed at a height never changes, even after a loss of state.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_SCRIBE_H
#define KALPIS_TESTS_UNIT_LIB_SCRIBE_H

#include "tally-server/engine/comet/socket.h"

enum { SCRIBE_HEIGHTS = 4096, SCRIBE_SEEN = 32 };

struct scribe {
	struct socket_server *socket;
	uint32_t wanted;                  /* items up to this one wait to be ordered */
	bool is_slow;                     /* answers to PROCESS_PROPOSAL wait for scribe_release */

	uint64_t height;                  /* height of the newest committed block */
	uint32_t items;                   /* and how many were ordered */

	bool is_decided;                  /* FINALIZE_BLOCK came, COMMIT did not */
	uint32_t decided;                 /* with this item; 0: none */
	bool is_held;
	struct socket_call held;
	bool is_known;                    /* INFO or INIT_CHAIN has been called */

	uint32_t at[SCRIBE_HEIGHTS];      /* each height's item plus 1; never erased */
	uint64_t seen[SCRIBE_SEEN];       /* how many calls of each kind */
	const char *wrong;                /* the first protocol violation, or NULL */
};

/* Starts listening at `name` in the folder, and keeps any earlier state. */
void scribe_wake(struct scribe *s, int folder, const char *name);
/* As if its process ended. */
void scribe_sleep(struct scribe *s);
void scribe_forget(struct scribe *s);

/* Answers pending requests, waiting at most wait_ms. Returns whether there were any. */
bool scribe_turn(struct scribe *s, int wait_ms);
void scribe_release(struct scribe *s);

#endif
