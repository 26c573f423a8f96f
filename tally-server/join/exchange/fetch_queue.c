/*
 * fetch_queue.c: a ticket queue whose turns expire (fetch_queue.h).
 */
#include "tally-server/join/exchange/fetch_queue.h"

bool fetch_queue_ask(struct fetch_queue *q, unsigned int slot, uint64_t bytes, uint64_t now_ms)
{
	struct fetch_waiter *me = &q->host[slot];
	uint64_t least = bytes;

	*me = (struct fetch_waiter){ me->ticket != 0 ? me->ticket : ++q->tickets, bytes, false };
	for (const struct fetch_waiter *w = q->host; w < q->host + SLOT_HOSTS; w++) {
		if (w->ticket == 0 || w->is_away)
			continue;
		if (w->ticket < me->ticket)
			return false;
		least = w->bytes < least ? w->bytes : least;
	}
	if (q->is_taken && now_ms < q->taken_ms + FETCH_GRACE_MS + least / FETCH_BYTES_PER_MS)
		return false;
	me->ticket = 0;
	q->is_taken = true;
	q->is_delivered = false;
	q->holder = slot;
	q->taken_ms = now_ms;
	return true;
}

void fetch_queue_leave(struct fetch_queue *q, unsigned int slot)
{
	q->host[slot].ticket = 0;
	if (q->holder == slot && !q->is_delivered)
		q->is_taken = false;
}
