/*
 * integrity.h: checks the block store's integrity in a background thread while the node replays it.
 *
 * Invariant: the check uses its own read-only database connection.
 */
#ifndef KALPIS_NODE_INTEGRITY_H
#define KALPIS_NODE_INTEGRITY_H

#include "crypto/status.h"

#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>

/* The caller sets the first two members. */
struct integrity {
	const char *path;          /* of the store, which must not be written meanwhile */
	const volatile bool *stop; /* ends any wait for another program's lock on the file */
	pthread_t thread;
	bool has_thread;
	enum status st;
	uint64_t height;
};

void integrity_begin(struct integrity *s);
/* Waits for the check. The result and s->height are those of store_integrity and store_check. */
MUST_USE enum status integrity_end(struct integrity *s);

#endif
