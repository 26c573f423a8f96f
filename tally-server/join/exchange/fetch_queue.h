/*
 * fetch_queue.h: which of the hosts that offer an object is asked for it.  One host has the turn,
 * and the others wait in the order in which they came.
 *
 * Invariant: a turn is overdue once the smallest waiting offer would have arrived at
 * FETCH_BYTES_PER_MS, plus FETCH_GRACE_MS.  The next host is then asked as well.  So whatever a
 * slow or dishonest host does, it delays an honest one by no more than that.
 */
#ifndef KALPIS_JOIN_EXCHANGE_FETCH_QUEUE_H
#define KALPIS_JOIN_EXCHANGE_FETCH_QUEUE_H

#include "common/transport/network/roster.h"

enum { FETCH_GRACE_MS = 3000, FETCH_BYTES_PER_MS = 64 };

/* All zeros is an empty queue. */
struct fetch_queue {
	bool is_taken;
	bool is_delivered; /* the turn lasts until the service has judged what came */
	unsigned int holder;
	uint64_t taken_ms, tickets;
	struct fetch_waiter {
		uint64_t ticket; /* 0: it does not wait */
		uint64_t bytes;
		bool is_away; /* its thread is talking to its host, which could keep it for ever */
	} host[SLOT_HOSTS];
};

/* Queues the host unless it waits already, and returns whether it has got the turn. */
bool fetch_queue_ask(struct fetch_queue *q, unsigned int slot, uint64_t bytes, uint64_t now_ms);
/* Ends the host's wait, and its turn unless that is delivered. */
void fetch_queue_leave(struct fetch_queue *q, unsigned int slot);

#endif
