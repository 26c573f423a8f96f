/*
 * toy_app.h: a minimal ABCI application. Its items are consecutive numbers, at most one per block.
 * It checks that calls follow CometBFT's spec/abci ("expected behavior"), and is run against both
 * the real CometBFT and our fake one.
 *
 * Invariant: the item that was committed at a height never changes, even after a loss of state.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_TOY_APP_H
#define KALPIS_TESTS_UNIT_LIB_TOY_APP_H

#include "tally-server/engine/comet/socket.h"

enum { TOY_APP_HEIGHTS = 4096, TOY_APP_SEEN = 32 };

struct toy_app {
	struct socket_server *socket;
	uint32_t wanted;                  /* items up to this one wait to be ordered */
	bool is_slow;                     /* answers to PROCESS_PROPOSAL wait for toy_app_release */

	uint64_t height;                  /* height of the newest committed block */
	uint32_t items;                   /* and how many were ordered */

	bool is_decided;                  /* FINALIZE_BLOCK came, COMMIT did not */
	uint32_t decided;                 /* with this item; 0: none */
	bool is_held;                     /* `held` waits for toy_app_release */
	struct socket_call held;
	bool is_known;                    /* INFO or INIT_CHAIN has been called */

	uint32_t at[TOY_APP_HEIGHTS];     /* each height's item plus 1; never erased */
	uint64_t seen[TOY_APP_SEEN];      /* how many calls of each kind */
	const char *wrong;                /* the first protocol violation, or NULL */
};

/* Starts listening at `name` in the folder, and keeps any earlier state. */
void toy_app_start(struct toy_app *s, int folder, const char *name);
/* As if its process ended. */
void toy_app_stop(struct toy_app *s);
void toy_app_forget(struct toy_app *s);   /* loses its committed blocks */

/* Answers pending requests, waiting at most wait_ms. Returns whether there were any. */
bool toy_app_turn(struct toy_app *s, int wait_ms);
void toy_app_release(struct toy_app *s);

#endif
